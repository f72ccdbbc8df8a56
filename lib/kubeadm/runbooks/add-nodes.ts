import { BashFile } from '../../runbooks/bash-file';
import type { RunbookHost } from '../../runbooks/host';
import type { Procedure } from '../../runbooks/procedure';
import type { Step } from '../../runbooks/step';
import { stepId } from '../../runbooks/step';
import { checkKubectlTarget } from '../../runbooks/steps/nodes';
import { joinNames, text } from '../../runbooks/text';
import source from './add-nodes.sh';
import type { KubeadmRunbookCluster } from './cluster';
import { joinWorker } from './join/join';

const BASH = new BashFile(source);
const VALUES = { unless_node: BASH.lines('unless_node') };

/** Joins workers on hosts that their owner has prepared. A host that is already a node is left alone. */
export function addNodes(cluster: KubeadmRunbookCluster, hosts: readonly RunbookHost[]): Procedure {
  const release = cluster.kubernetes.split('.').slice(0, 2).join('.');
  return {
    name: 'add-nodes',
    purpose: text('Joins these workers to the cluster: {names}.', { names: joinNames(hosts.map(({ name }) => name)) }),
    notFor: text('To add masters, use `scale-masters`.'),
    needs: text('Hosts with a container runtime, and with kubeadm and the kubelet of Kubernetes {release}.', {
      release,
    }),
    newHosts: hosts,
    steps: [
      checkKubectlTarget(),
      ...hosts.map((host) => checkPrepared(host, release)),
      // These hosts were never masters, so the model of the etcd members has nothing to prove.
      ...hosts.map((host) => ({
        ...joinWorker(cluster, host),
        question: BASH.lines('is_registered', VALUES),
        effects: [],
      })),
    ],
    isForAnyLoss: true,
  };
}

/** The join ignores the files of an earlier attempt, so kubeadm would not notice that the host is in use. */
function checkPrepared(host: RunbookHost, release: string): Step {
  return {
    ...BASH.step('prepared_worker', { ...VALUES, release }),
    id: stepId('prepared', host),
    title: text('The host is prepared for Kubernetes {release}', { release }),
    hosts: [host.name],
    expect: text('Both programs have this version, and there is no kubelet.conf.'),
    look: 'kubeadm version -o short && kubelet --version && ls /etc/kubernetes',
    seconds: 30,
    back: text('nothing was changed by this step'),
    effects: [],
  };
}
