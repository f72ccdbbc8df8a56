import { SECRET_WORDS } from '../../core/secrets/secret-names';
import { BashFile } from '../../runbooks/bash-file';
import type { Procedure } from '../../runbooks/procedure';
import type { Step } from '../../runbooks/step';
import { COPIES, MOVE_COPIES } from '../../runbooks/steps/processes';
import { text } from '../../runbooks/text';
import type { KubeadmRunbookCluster } from './cluster';
import source from './repair-host.sh';
import { reinstall } from './steps/installer-steps';
import { kubeadmApi } from './steps/new-master';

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
 * Restores one host's files to their planned content: the control plane manifests and the load balancer configurations.
 * A component that responds keeps its manifest, even if it was edited.
 */
export function repairHost(cluster: KubeadmRunbookCluster): Procedure {
  const { hasEtcd, masters, workers } = cluster;
  const lines = linesOf(cluster);
  const { planned_manifests, works } = lines;
  return {
    name: 'repair-host',
    purpose: text(
      'Restores broken files on a host to their planned contents: manifests, haproxy.cfg, keepalived.conf.',
    ),
    notFor: text('For a broken audit policy: `repair-api-server`. For lost etcd data: `replace-master`.'),
    needs: text(
      'Access to the host. To repair manifests, you also need an API server that answers, unless the host is the first master.',
    ),
    options: [
      {
        name: 'node',
        type: 'host',
        hosts: [...masters, ...workers].map(({ name }) => name),
        help: text('the host to repair, one at a time'),
      },
    ],
    opening: BASH.lines('show_differences', {
      copies: COPIES,
      works,
      planned_manifests,
      pods: lines.pods,
      secret_words: SECRET_WORDS,
    }),
    steps: [
      moveDuplicatesAway(),
      // Load balancers come first: the other components reach the API through them.
      ...(cluster.installer === undefined ? BALANCERS.map(restoreConfiguration) : [reinstall()]),
      ...(hasEtcd ? [restoreManifests(lines, 'etcd', ['etcd'])] : []),
      restoreManifests(lines, 'api-server', ['kube-apiserver'], hasEtcd ? 'etcd' : undefined),
      restoreManifests(lines, 'controllers', ['kube-controller-manager', 'kube-scheduler'], 'kube-apiserver'),
      hostAnswers(lines),
    ],
  };
}

type Lines = Readonly<Record<'works' | 'planned_manifests' | 'pods' | 'only_with_data', string>>;

function linesOf(cluster: KubeadmRunbookCluster): Lines {
  const { hasEtcd } = cluster;
  return {
    works: BASH.lines('works'),
    only_with_data: BASH.lines('only_with_data', { data_dir: cluster.places.dataDir }),
    planned_manifests: BASH.lines('planned_manifests', {
      api: kubeadmApi(cluster),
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
    ...BASH.step('put_copies_away', { copies: COPIES, move_copies: MOVE_COPIES }),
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
function restoreManifests(lines: Lines, id: string, pods: readonly string[], needs?: string): Step {
  const isEtcd = id === 'etcd';
  const values = {
    ...lines,
    pods: pods.join(' '),
    unless_needed: needs === undefined ? '' : BASH.lines('unless_needed', { needs }),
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
  return {
    ...BASH.step('put_configuration_back', { program, name, path }),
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
    ...BASH.step('host_answers', { works, pods }),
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
