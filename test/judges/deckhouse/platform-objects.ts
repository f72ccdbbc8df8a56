/** The objects of a Deckhouse that tests play, on a real API server. */
import { hostNamed } from '../etcd/etcd-hosts';
import type { ApiServer } from '../kubernetes/apiserver';
import { kubectl } from '../kubernetes/kubectl';
import { upstream } from './release';

/** The label of a StaticInstance that Deckhouse leaves alone while its value is `false`. */
export const WAITS = 'node.deckhouse.io/allow-bootstrap';
/** The label of a node with the name of its group. */
export const GROUP = 'node.deckhouse.io/group';
/** The label of a node that is a master. */
export const MASTER = 'node-role.kubernetes.io/control-plane';
const ACCOUNT = 'system:serviceaccount:d8-system:deckhouse';
const MANAGER = 'd8-control-plane-manager';

export class PlatformObjects {
  /** Whether masters have a ControlPlaneNode, as they do from 1.77 on. */
  private hasControlPlaneNodes = false;

  protected constructor(public readonly api: ApiServer) {}

  /** Applies a file or a folder with the rights of `admin.conf`. */
  public async applyAsAdmin(path: string): Promise<void> {
    const { accepted, stderr } = await kubectl(this.api.kubeconfigOf('kubernetes-admin'), [
      'apply',
      '--filename',
      path,
    ]);
    if (!accepted) throw new Error(stderr);
  }

  /** From now on control-plane-manager works as in 1.77. */
  public async useControlPlaneNodes(): Promise<void> {
    await this.api.loadCrds(upstream('control-plane-crds'), ACCOUNT);
    this.hasControlPlaneNodes = true;
    const masters = await this.valueOf(['nodes', '-l', MASTER], '.items[*].metadata.name');
    for (const name of masters.split(' ').filter(Boolean)) await this.addControlPlane(name);
  }

  /** Sets whether a static Pod is ready. */
  public async setPodReady(pod: string, isReady: boolean): Promise<void> {
    await this.setStatus(['pod', pod, '-n', 'kube-system'], {
      conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }],
    });
  }

  /** Runs kubectl as Deckhouse's service account. The text on its standard output. */
  public async kubectl(args: readonly string[], input?: object): Promise<string> {
    const kubeconfig = this.api.kubeconfigOf(ACCOUNT);
    const { accepted, stdout, stderr } = await kubectl(kubeconfig, args, input && JSON.stringify(input));
    if (!accepted) throw new Error(`kubectl ${args.join(' ')}: ${stderr}`);
    return stdout;
  }

  /** A value of an object, or of several: `valueOf(['nodes'], '.items[*].metadata.name')`. Empty where there is none. */
  public valueOf(object: readonly string[], path: string): Promise<string> {
    return this.kubectl(['get', ...object, '--ignore-not-found', '-o', `jsonpath={${path}}`]);
  }

  protected async apply(object: object): Promise<void> {
    await this.kubectl(['apply', '--filename=-'], object);
  }

  protected async setPhase(name: string, phase: string): Promise<void> {
    await this.setStatus(['staticinstance', name], { currentStatus: { phase } });
  }

  protected async setStatus(object: readonly string[], status: object): Promise<void> {
    const patch = `--patch=${JSON.stringify({ status })}`;
    await this.kubectl(['patch', ...object, '--subresource=status', '--type=merge', patch]);
  }

  /** Makes a node that is Ready. */
  protected async putNode(
    name: string,
    labels: Readonly<Record<string, string>>,
    address = hostNamed(name).address,
  ): Promise<void> {
    const taints = MASTER in labels ? [{ key: MASTER, effect: 'NoSchedule' }] : [];
    await this.apply({ apiVersion: 'v1', kind: 'Node', metadata: { name, labels }, spec: { taints } });
    const addresses = [{ type: 'InternalIP', address }];
    await this.setStatus(['node', name], { addresses, conditions: [{ type: 'Ready', status: 'True' }] });
  }

  /** Makes the DaemonSet whose Pods care for the control planes. Nothing makes its Pods: see `addNode`. */
  protected async addManagers(): Promise<void> {
    const labels = { app: MANAGER };
    const template = { metadata: { labels }, spec: { containers: [{ name: 'manager', image: 'none' }] } };
    await this.apply({
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { name: MANAGER, namespace: 'kube-system' },
      spec: { selector: { matchLabels: labels }, template },
    });
  }

  /** Makes the node of a master, with a manager of its control plane. */
  public async addNode(name: string, address?: string): Promise<void> {
    await this.putNode(name, { [MASTER]: '', 'node-role.kubernetes.io/master': '', [GROUP]: 'master' }, address);
    const pod = `manager-${name}`;
    const uid = await this.valueOf(['daemonset', MANAGER, '-n', 'kube-system'], '.metadata.uid');
    const owner = { apiVersion: 'apps/v1', kind: 'DaemonSet', name: MANAGER, uid, controller: true };
    await this.apply({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: pod, namespace: 'kube-system', labels: { app: MANAGER }, ownerReferences: [owner] },
      spec: { nodeName: name, containers: [{ name: 'manager', image: 'none' }] },
    });
    const conditions = [{ type: 'ContainersReady', status: 'True' }];
    await this.setStatus(['pod', pod, '-n', 'kube-system'], { conditions });
    if (this.hasControlPlaneNodes) await this.addControlPlane(name);
  }

  /** Makes the mirror Pods of a master, and its ControlPlaneNode. */
  private async addControlPlane(name: string): Promise<void> {
    const uid = await this.valueOf(['node', name], '.metadata.uid');
    const pods = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].map((pod) => `${pod}-${name}`);
    const mirror = {
      namespace: 'kube-system',
      annotations: { 'kubernetes.io/config.mirror': 'hash' },
      ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name, uid, controller: true }],
    };
    const spec = { nodeName: name, containers: [{ name: 'main', image: 'none' }] };
    const metadata = { name, namespace: 'kube-system', labels: { heritage: 'deckhouse' } };
    const items = [
      ...pods.map((pod) => ({ apiVersion: 'v1', kind: 'Pod', metadata: { name: pod, ...mirror }, spec })),
      { apiVersion: 'control-plane.deckhouse.io/v1alpha1', kind: 'ControlPlaneNode', metadata, spec: {} },
    ];
    await this.apply({ apiVersion: 'v1', kind: 'List', items });
    for (const pod of pods) await this.setPodReady(pod, true);
    const common = { status: 'True', reason: 'Ready', message: '', lastTransitionTime: '2026-01-01T00:00:00Z' };
    const conditions = ['Etcd', 'APIServer', 'ControllerManager', 'Scheduler'].map((part) => ({
      type: `${part}Ready`,
      ...common,
    }));
    await this.setStatus(['controlplanenode', name, '-n', 'kube-system'], { conditions });
  }
}
