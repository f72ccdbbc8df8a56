import { prelude } from '../../../core/output/prelude';
import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookHost } from '../../../runbooks/host';
import type { Procedure } from '../../../runbooks/procedure';
import { endedCases, LOST_MASTER } from '../../../runbooks/procedures/ended-certificates';
import { renewOwnKubelets, renewWorkerKubelets } from '../../../runbooks/procedures/renew-kubelets';
import type { Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { backUpBeforeRepair, findTools } from '../../../runbooks/steps/backup';
import { handOver } from '../../../runbooks/steps/leader';
import { checkMembers } from '../../../runbooks/steps/members';
import { MOVE_COPIES } from '../../../runbooks/steps/processes';
import { restartFunctions } from '../../../runbooks/steps/static-pods';
import { checkMasterHealth } from '../../../runbooks/steps/works';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import { renewExpired } from '../renew-certificates';
import { signKubelet } from '../steps/renew-kubelets';
import { CA_LIST_FILE, COMPARE_CAS, COMPARE_CLUSTER_INFO, DELIVERY_MARK } from './compare';
import source from './deliver-ca.sh';

const BASH = new BashFile(source);
const NO_ROLLBACK = text('none is needed: the old and the new certificate of a CA verify the same certificates');

type Parts = Readonly<Record<string, string>>;

/** Gives a running cluster the certificates of CAs that were renewed with the same keys. It also works after they have expired. */
export function deliverCa(cluster: KubeadmRunbookCluster): Procedure {
  const parts = partsOf(cluster);
  const sign = signKubelet(cluster);
  const workers = cluster.workers.map(({ name }) => name);
  return {
    name: 'deliver-ca',
    purpose: text('Delivers the renewed certificates of the CAs to all nodes and kubeconfigs.'),
    notFor: text('For a CA with another key or subject. For other certificates, use `renew-certificates`.'),
    needs: text('The renewed certificates in the secrets of the program, and all masters.'),
    options: [
      {
        name: 'certificates',
        variable: 'certificates_file',
        type: 'file',
        help: text('the file with the certificates (default: the one that the synth has written)'),
        otherwise: `$(dirname "$0")/../${CA_LIST_FILE}`,
      },
    ],
    opening: BASH.lines('opening'),
    variables: ['ca_certificates'],
    usesKubectl: false,
    takesOver: true,
    steps: [
      // The steps before the member check need neither etcd nor an API server.
      ...writeCertificates(cluster, parts),
      // The controller manager ends each kubelet's certificate no later than the CA, and such a kubelet starts no Pod.
      renewOwnKubelets(sign, cluster.masterNames),
      renewExpired(cluster),
      restartIfExpired(cluster, parts),
      updateOwnKubeconfig(parts),
      checkMembers(cluster, { seconds: 180, back: LOST_MASTER }),
      findTools(['serving']),
      backUpBeforeRepair(cluster, 24),
      ...cluster.masters.flatMap((host) => [restartMaster(host, parts), checkMasterHealth(cluster, host)]),
      ...(workers.length === 0 ? [] : [renewWorkerKubelets(sign, workers), updateWorkers(cluster, parts)]),
      ...updateObjects(cluster, parts),
    ],
    afterwards: text(
      'Before the old certificate expires, restart your own Pods that use the API, and give the new one to other kubeconfigs and load balancers.',
    ),
    cases: endedCases(cluster),
  };
}

/** The values of all placeholders in the bash file. */
function partsOf(cluster: KubeadmRunbookCluster): Parts {
  const { hasEtcd, pki, places } = cluster;
  const paths = { pki, mark: DELIVERY_MARK };
  const restartServices = BASH.lines('restart_services', paths);
  return {
    ...paths,
    compare_cas: COMPARE_CAS,
    compare_cluster_info: COMPARE_CLUSTER_INFO,
    reject_others: BASH.lines('reject_others'),
    write_certificates: BASH.lines('write_certificates', paths),
    read_own: BASH.lines('read_own', { is_same_ca: prelude('is_same_ca') }),
    hand_over: handOver(cluster),
    restart_services: restartServices,
    restart_control_plane: BASH.lines('restart_control_plane', {
      ...paths,
      restart_functions: restartFunctions(places),
      move_copies: MOVE_COPIES,
      stop_etcd: hasEtcd ? 'stop_for_restart etcd' : '',
      restart_services: restartServices,
      pods: `${hasEtcd ? 'etcd ' : ''}kube-apiserver kube-controller-manager kube-scheduler`,
    }),
  };
}

function writeCertificates({ masterNames: hosts, pki }: KubeadmRunbookCluster, parts: Parts): readonly Step[] {
  const look = `openssl x509 -noout -subject -dates -in ${pki}/ca.crt`;
  return [
    {
      ...BASH.step('same_cas', parts),
      id: 'keys',
      title: text('The CAs of the program are those of the cluster'),
      hosts,
      expect: text('Each CA has the same key and subject as in the program, and is not newer.'),
      look,
      seconds: 5,
      back: text('nothing was changed yet'),
      effects: [],
    },
    {
      ...BASH.step('write_cas', parts),
      id: 'files',
      title: text('The masters have the renewed certificates, also in their kubeconfigs'),
      hosts,
      expect: text('The new expiry date.'),
      look,
      seconds: 60,
      back: NO_ROLLBACK,
      changesHost: true,
      effects: [],
    },
  ];
}

function restartIfExpired({ masterNames: hosts }: KubeadmRunbookCluster, parts: Parts): Step {
  return {
    ...BASH.step('replace_expired', parts),
    id: 'expired',
    title: text('No master runs with an expired CA'),
    hosts,
    expect: text('If a CA has expired, all masters restart at once, because they cannot reach each other.'),
    seconds: 420,
    back: NO_ROLLBACK,
    effects: [{ type: 'mend', ailment: 'ended certificate', hosts }],
  };
}

function updateOwnKubeconfig(parts: Parts): Step {
  return {
    ...BASH.step('update_own_kubeconfig', parts),
    id: 'kubeconfig',
    title: text('Your kubeconfig has the renewed certificate'),
    hosts: ['workstation'],
    expect: text('The file of `kvorum kubeconfig` has it, if there is one. Other kubeconfigs are not changed.'),
    seconds: 10,
    back: NO_ROLLBACK,
    effects: [],
  };
}

function restartMaster(host: RunbookHost, parts: Parts): Step {
  return {
    ...BASH.step('restart_master', parts),
    id: stepId('restart', host),
    title: text('The master has restarted with the renewed certificates'),
    hosts: [host.name],
    expect: text('Its control plane, its kubelet and its haproxy have read them.'),
    seconds: 420,
    back: text('move what is in /etc/kubernetes/stopped back to /etc/kubernetes/manifests'),
    effects: [
      { type: 'hand over', host: host.name },
      { type: 'restart', host: host.name },
    ],
  };
}

function updateWorkers({ workers, pki }: KubeadmRunbookCluster, parts: Parts): Step {
  return {
    ...BASH.step('update_worker', parts),
    id: 'workers',
    title: text('The workers run with the renewed certificate'),
    hosts: workers.map(({ name }) => name),
    isInTurn: true,
    expect: text('The new expiry date.'),
    look: `openssl x509 -noout -dates -in ${pki}/ca.crt`,
    seconds: 60 + 10 * workers.length,
    back: NO_ROLLBACK,
    changesHost: true,
    effects: [],
  };
}

function updateObjects({ masterNames }: KubeadmRunbookCluster, parts: Parts): readonly Step[] {
  const common = { hosts: masterNames.slice(0, 1), back: NO_ROLLBACK, effects: [] };
  return [
    {
      ...BASH.step('update_cluster_info', parts),
      ...common,
      id: 'cluster-info',
      title: text('New nodes get the renewed certificate'),
      expect: text('The ConfigMap cluster-info has it.'),
      seconds: 60,
    },
    {
      ...BASH.step('restart_addons', parts),
      ...common,
      id: 'addons',
      title: text('kube-proxy, CoreDNS and flannel get new Pods'),
      expect: text('Their Pods are replaced, because a Pod reads the CA only when it starts.'),
      seconds: 600,
    },
  ];
}
