import { SECRET_WORDS } from '../../../core/secrets/secret-names';
import { BashFile } from '../../../runbooks/bash-file';
import type { Procedure } from '../../../runbooks/procedure';
import type { Step } from '../../../runbooks/step';
import { FIND_COPIES, MOVE_COPIES } from '../../../runbooks/steps/processes';
import { restartFunctions, SET_MANIFEST } from '../../../runbooks/steps/static-pods';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import { COMPARE_FILES, COMPARE_HOST, WORKS } from '../host-state/compare';
import { restoreNode } from '../host-state/node';
import { credentialLines, findAgreedFiles, restartServices, restoreFiles } from '../host-state/repair-steps';
import type { AcceptedSettings } from '../settings/accepted';
import { withConfiguration } from '../steps/accepted-settings';
import { reinstall } from '../steps/installer-steps';
import { confirmEditsOfOthers } from '../steps/manual-edits';
import source from './repair-host.sh';

const BASH = new BashFile(source);
const KEPT = text('the old files are in /var/lib/kvorum/before-repair');

/** A balancer on a host, and its file. */
interface Balancer {
  readonly program: 'haproxy' | 'keepalived';
  readonly name: string;
  readonly path: string;
}

const BALANCERS: readonly Balancer[] = [
  { program: 'haproxy', name: 'haproxy.cfg', path: '/etc/haproxy/haproxy.cfg' },
  { program: 'keepalived', name: 'keepalived.conf', path: '/etc/keepalived/keepalived.conf' },
];

/**
 * Restores what was delivered to one host: its files, credentials, services and Node. A component that responds keeps
 * its manifest, even if it was edited, unless `--manifest` names it.
 *
 * @param accepted The settings of the planned manifests. By default they are read from the ConfigMap.
 */
export function repairHost(cluster: KubeadmRunbookCluster, accepted?: AcceptedSettings): Procedure {
  const { hasEtcd, masters, workers } = cluster;
  const lines = linesOf(cluster, accepted);
  const { planned_manifests, works } = lines;
  const procedure: Procedure = {
    name: 'repair-host',
    purpose: text('Restores what was delivered to a host: its files, certificates, services, labels and taints.'),
    notFor: text('For a broken audit policy: `repair-api-server`. For lost etcd data: `replace-master`.'),
    needs: text(
      'Access to the host and to most masters. To repair manifests on a host without a record, an API server must answer.',
    ),
    options: [
      {
        name: 'node',
        type: 'host',
        hosts: [...masters, ...workers].map(({ name }) => name),
        help: text('the host to repair, one at a time'),
      },
      {
        name: 'manifest',
        type: 'word',
        help: text('a component whose manifest is replaced even if it answers, for example kube-apiserver'),
        otherwise: "''",
      },
    ],
    variables: ['masters', 'role', 'agreed'],
    opening: BASH.lines('show_differences', {
      copies: FIND_COPIES,
      compare_files: COMPARE_FILES,
      credentials: credentialLines(cluster).credentials,
      find_agreed: findAgreedFiles(cluster),
      works,
      planned_manifests,
      pods: lines.pods,
      secret_words: SECRET_WORDS,
    }),
    steps: [
      moveDuplicatesAway(),
      ...restoreFiles(cluster, accepted),
      // Load balancers come first: the other components reach the API through them.
      ...(cluster.installer === undefined ? BALANCERS.map(restoreConfiguration) : [reinstall()]),
      restartServices(cluster),
      ...confirmEditsOfOthers(cluster, 'repair', BASH.lines('unless_manifests_stay', lines)),
      ...(hasEtcd ? [restoreManifests(lines, 'etcd', ['etcd'])] : []),
      restoreManifests(lines, 'api-server', ['kube-apiserver'], hasEtcd ? 'etcd' : undefined),
      restoreManifests(lines, 'controllers', ['kube-controller-manager', 'kube-scheduler'], 'kube-apiserver'),
      hostAnswers(lines),
      ...restoreNode(cluster.marks, cluster.prunesMarks),
    ],
    ifUnchanged: text(
      'If the problem remains, look for its cause in `journalctl -u kubelet` and /var/log/containers on $node. For expired certificates, run `renew-certificates`.',
    ),
  };
  return withConfiguration(procedure, accepted);
}

type Lines = Readonly<Record<'works' | 'planned_manifests' | 'pods' | 'only_with_data' | 'restart_functions', string>>;

function linesOf(cluster: KubeadmRunbookCluster, accepted: AcceptedSettings | undefined): Lines {
  const { hasEtcd } = cluster;
  return {
    works: WORKS,
    restart_functions: restartFunctions(cluster.places),
    only_with_data: BASH.lines('only_with_data', { data_dir: cluster.places.dataDir }),
    planned_manifests: BASH.lines('planned_manifests', {
      ...credentialLines(cluster, accepted),
      etcd_too: hasEtcd ? BASH.lines('etcd_too') : '',
    }),
    pods: `${hasEtcd ? 'etcd ' : ''}kube-apiserver kube-controller-manager kube-scheduler`,
  };
}

/**
 * Moves duplicate manifests away. If a component has two, the kubelet may use either one, and would restart a stopped
 * component from the copy.
 */
function moveDuplicatesAway(): Step {
  return {
    ...BASH.step('put_copies_away', { copies: FIND_COPIES, move_copies: MOVE_COPIES }),
    id: 'copies',
    title: text('The manifests directory has no stray copies'),
    hosts: ['$node'],
    expect: text('One file for each component. The kubelet also runs files that end with `.bak` or `.old`.'),
    look: 'ls -A /etc/kubernetes/manifests',
    seconds: 60,
    back: KEPT,
    effects: [],
  };
}

/**
 * Restores the planned manifests of components that do not respond.
 *
 * @param needs Another component, which must respond before these can.
 */
function restoreManifests(lines: Lines, id: string, pods: readonly string[], needs = ''): Step {
  const isEtcd = id === 'etcd';
  const values = {
    ...lines,
    compare_files: COMPARE_FILES,
    pods: pods.join(' '),
    needs,
    set_manifest: SET_MANIFEST,
    only_with_data: isEtcd ? lines.only_with_data : '',
  };
  return {
    ...BASH.step('put_manifests_back', values),
    id,
    kind: `put_manifests_back_${id.replace('-', '_')}`,
    title: text('No manifest is broken: {pods}', { pods: pods.join(', ') }),
    hosts: ['$node'],
    expect: text('The processes keep running and do not restart every few seconds.'),
    look: 'ps -o lstart=,args= -p "$(pgrep -d, -f \'^(etcd|kube-[a-z-]+) \')"',
    seconds: 180,
    back: KEPT,
    effects: [],
  };
}

/** Restores the load balancer file that the program generated for this host. */
function restoreConfiguration({ program, name, path }: Balancer): Step {
  const prepare = program === 'keepalived' ? BASH.lines('write_interface', { path }) : '';
  return {
    ...BASH.step('put_configuration_back', { program, name, path, prepare }),
    id: program,
    kind: `put_${program}_back`,
    title: text('{program} runs with its planned configuration', { program }),
    hosts: ['$node'],
    expect: text('`active`. If the program has no such service for this host, there is nothing to do.'),
    look: `systemctl is-active ${program}`,
    seconds: 60,
    back: KEPT,
    effects: [],
  };
}

function hostAnswers({ works, pods }: Lines): Step {
  return {
    ...BASH.step('host_answers', { works, pods, compare_host: COMPARE_HOST }),
    id: 'works',
    title: text('Everything on the host answers'),
    hosts: ['$node'],
    expect: text('`Ready`, and no control plane Pod is in a crash loop.'),
    look: 'kubectl get nodes && kubectl -n kube-system get pods -o wide',
    seconds: 180,
    back: text('look for the cause in `journalctl -u kubelet`, or at the end of a log in /var/log/pods'),
    effects: [],
  };
}
