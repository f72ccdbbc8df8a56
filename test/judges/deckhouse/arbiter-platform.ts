/** `StaticPlatform` with an etcd arbiter: the node with the label is an etcd member, and has nothing else of a control plane. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { giveKubelet } from '../kubernetes/static-pods';
import { GROUP, WAITS } from './platform-objects';
import type { ApiObject } from './static-platform';
import { StaticPlatform } from './static-platform';

const LABEL = 'node.deckhouse.io/etcd-arbiter';

export class ArbiterPlatform extends StaticPlatform {
  public static override async start(): Promise<ArbiterPlatform> {
    return (await super.start()) as ArbiterPlatform;
  }

  /** Installs a machine that nobody has used yet, and that runs nothing but etcd. kubectl does not work there. */
  public async newArbiter(name: string): Promise<void> {
    await this.newMachine(name);
    const disk = join(this.hosts.folder, name);
    rmSync(join(disk, 'etc/kubernetes/admin.conf'));
    giveKubelet(this.hosts, [name]);
    const kubelet = join(disk, 'opt/bin/systemctl');
    writeFileSync(kubelet, readFileSync(kubelet, 'utf8').replace("pods='etcd kube-apiserver'", 'pods=etcd'));
  }

  protected override async serve(object: ApiObject): Promise<void> {
    const { kind, metadata, status } = object;
    const { name, labels = {} } = metadata;
    if (kind === 'Node') return this.serveNode(object);
    const isFree = status?.currentStatus?.phase === 'Pending' && labels[WAITS] !== 'false';
    if (labels['node-group'] !== 'arbiter' || !isFree) return super.serve(object);
    if (Number(await this.valueOf(['nodegroup', 'arbiter'], '.spec.staticInstances.count')) < 1) return;
    this.deeds.push(`node ${name}`);
    await this.setPhase(name, 'Bootstrapping');
    await this.hosts.shell(name, 'mkdir -p /var/lib/bashible');
    await this.putNode(name, { [GROUP]: 'arbiter' });
    await this.setPhase(name, 'Running');
  }

  protected override async hasRoom(): Promise<boolean> {
    const masters = await this.kubectl(['get', 'nodes', '-l', 'node-role.kubernetes.io/control-plane', '-o', 'name']);
    const count = await this.valueOf(['nodegroup', 'master'], '.spec.staticInstances.count');
    return masters.trim().split('\n').length - 1 < Number(count);
  }

  /** A node of the group of the arbiter stays what it is when it joins etcd. */
  protected override async addNode(name: string): Promise<void> {
    const group = await this.valueOf(['node', name], '.metadata.labels');
    if (!group.includes('"arbiter"')) await super.addNode(name);
  }

  private async serveNode(object: ApiObject): Promise<void> {
    const { name, labels = {} } = object.metadata;
    const hasLabel = LABEL in labels;
    if (labels[GROUP] === 'arbiter') {
      const wanted = (await this.valueOf(['nodegroup', 'arbiter'], '.spec.nodeTemplate.labels')).includes(LABEL);
      if (wanted !== hasLabel) {
        await this.kubectl(['label', 'node', name, wanted ? `${LABEL}=` : `${LABEL}-`]);
        return;
      }
    }
    if (!hasLabel) return super.serve(object);
    const arbiters = await this.kubectl(['get', 'nodes', '-l', LABEL, '-o', 'name']);
    if (arbiters.trim().includes('\n')) throw new Error(`there are two arbiters: ${arbiters}`);
    // On a machine that is not a node yet, nobody looks after etcd.
    const isNode = (await this.hosts.shell(name, 'test -e /var/lib/bashible')).code === 0;
    // While etcd has no majority, nobody can tell.
    const members = await this.members().catch(() => undefined);
    if (!isNode || members === undefined || members.includes(name)) return;
    this.deeds.push(`arbiter ${name}`);
    await this.makeMaster(name);
  }
}
