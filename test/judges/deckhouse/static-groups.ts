/**
 * `StaticPlatform` with groups of workers: it keeps as many machines as the count of a group says, adopts nodes, and empties machines above
 * the count. It chooses them itself, and here never the one that the operator means.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { GROUP, WAITS } from './platform-objects';
import type { ApiObject } from './static-platform';
import { StaticPlatform } from './static-platform';

const SKIP = 'static.node.deckhouse.io/skip-bootstrap-phase';

const CLEAN_UP = `#!/bin/bash
[ "$1" = --yes-i-am-sane-and-i-understand-what-i-am-doing ] || exit 1
rm -rf /var/lib/bashible
`;

interface Instance extends ApiObject {
  readonly metadata: ApiObject['metadata'] & { readonly annotations?: Readonly<Record<string, string>> };
}

interface Group {
  readonly count: number;
  readonly used: readonly string[];
  readonly free: readonly string[];
}

/** Static hosts of which some are workers. */
export class StaticGroups extends StaticPlatform {
  /** Makes a worker of a machine, as a person does it with the script of the group. */
  public async addWorker(name: string, group = 'worker'): Promise<void> {
    const folder = join(this.hosts.folder, name, 'var/lib/bashible');
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'cleanup_static_node.sh'), CLEAN_UP);
    await this.putNode(name, { [GROUP]: group, [`node-role.kubernetes.io/${group}`]: '' });
    await this.register(name);
  }

  /** The node says which machine it is, and that it is a static one. */
  public async register(name: string): Promise<void> {
    const machineID = readFileSync(join(this.hosts.folder, name, 'etc/machine-id'), 'utf8').trim();
    await this.setStatus(['node', name], { nodeInfo: { machineID } });
    await this.kubectl(['patch', 'node', name, '--patch={"spec":{"providerID":"static://"}}']);
  }

  protected override async serve(object: Instance): Promise<void> {
    const { kind, metadata, status } = object;
    const { name, labels = {}, annotations = {} } = metadata;
    const group = labels['node-group'] ?? '';
    if (kind !== 'StaticInstance' || (group === 'master' && !(SKIP in annotations))) return super.serve(object);
    const phase = status?.currentStatus?.phase;
    if (phase === undefined) return this.setPhase(name, 'Pending');
    const { count, used, free } = await this.groupNamed(group);
    if (phase === 'Pending' && free.includes(name) && used.length < count) {
      return this.takeIn(name, SKIP in annotations);
    }
    if (phase === 'Bootstrapping') return this.takeIn(name, false);
    if (phase !== 'Running') return undefined;
    if (labels[WAITS] === 'false') return this.letGo(name);
    return used.length > count ? this.letGo(used[0]!) : undefined;
  }

  private async takeIn(name: string, isNode: boolean): Promise<void> {
    // It keeps trying to log in.
    if (!isNode && (await this.hosts.shell(name, 'true')).code !== 0) return this.setPhase(name, 'Bootstrapping');
    this.deeds.push(`${isNode ? 'adopt' : 'set up'} ${name}`);
    if (!isNode) await this.addWorker(name);
    const uid = await this.valueOf(['node', name], '.metadata.uid');
    await this.setStatus(['staticinstance', name], { currentStatus: { phase: 'Running' }, nodeRef: { name, uid } });
    await this.kubectl(['annotate', 'staticinstance', name, `${SKIP}-`]);
  }

  private async letGo(name: string): Promise<void> {
    await this.setPhase(name, 'Cleaning');
    // It gives up on a machine that does not answer.
    if ((await this.hosts.shell(name, 'true')).code === 0) await this.clean(name);
    else await this.setPhase(name, 'Pending');
  }

  /** The machines that a group has, and those that it may take. One that is on its way out does not count. */
  private async groupNamed(group: string): Promise<Group> {
    // The count is read first: a test that holds a machine back does so before it raises the count.
    const count = await this.valueOf(['nodegroup', group], '.spec.staticInstances.count');
    const selector = `--selector=node-group=${group},${WAITS}!=false`;
    const { items } = JSON.parse(await this.kubectl(['get', 'staticinstances', selector, '-o', 'json'])) as {
      items: readonly ApiObject[];
    };
    const inPhase = (phase: string): readonly string[] =>
      items.filter(({ status }) => status?.currentStatus?.phase === phase).map(({ metadata }) => metadata.name);
    return { count: Number(count), used: inPhase('Running'), free: inPhase('Pending') };
  }
}
