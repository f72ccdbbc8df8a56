/**
 * As much of dhctl as a runbook meets in a cloud: it makes the masters that its configuration names and those whose machines are gone, and
 * takes others away, with the last one first and a question before each. Machines, members and nodes are real; it never asks whether the
 * other masters are well. It knows the machines by its state, which is in Secrets.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { load } from 'js-yaml';

import { until } from '../run';
import type { StaticPlatform } from './static-platform';

const SECRET = ['-n', 'kube-system', 'get', 'secret', 'd8-provider-cluster-configuration'];
const KEY = 'cloud-provider-cluster-configuration.yaml';
const ROLES = ['node-role.kubernetes.io/control-plane', 'node-role.kubernetes.io/master', 'node.deckhouse.io/group'];
const STATE = 'node.deckhouse.io/terraform-state';
const NAME = 'node.deckhouse.io/node-name';

interface Configuration {
  readonly masterNodeGroup: { readonly replicas: number; readonly instanceClass: { readonly imageID: string } };
}

interface Secret {
  readonly metadata: { readonly labels: Readonly<Record<string, string>> };
  readonly data: Readonly<Record<string, string>>;
}

/** The state of one master: its machine, and the image of that. */
interface MasterState {
  readonly machine: string;
  readonly image: string;
}

/** dhctl, and the operator who types its commands and answers its questions. */
export class Dhctl {
  /** @param equip Gives a machine more than its platform does, before it becomes a master. */
  public constructor(
    private readonly platform: StaticPlatform,
    private readonly equip: (name: string) => void = () => undefined,
  ) {}

  /** `dhctl config edit provider-cluster-configuration`. */
  public async edit(replicas: number, imageID = 'old'): Promise<void> {
    const text = [
      'apiVersion: deckhouse.io/v1',
      'kind: YandexClusterConfiguration',
      'nodeGroups: [{name: system, replicas: 2}]',
      'masterNodeGroup:',
      '  # As many as there are zones.',
      `  replicas: ${replicas}`,
      `  instanceClass: {cores: 4, imageID: ${imageID}}`,
    ].join('\n');
    await this.write('kube-system', 'd8-provider-cluster-configuration', { [KEY]: text });
    if ((await this.states()).size > 0) return;
    await this.platform.kubectl(['create', 'namespace', 'd8-system']);
    await this.write('d8-system', 'd8-cluster-terraform-state', { state: 'network' });
    await this.remember('etcd-1', imageID);
  }

  /**
   * `dhctl converge`.
   *
   * @param mayGo Ends when the operator says yes to the question about a master.
   */
  public async converge(mayGo: (name: string) => Promise<void> = () => Promise.resolve()): Promise<void> {
    const { replicas, instanceClass } = (await this.configuration()).masterNodeGroup;
    const before = await this.states();
    for (let number = 1; number <= replicas; number++) {
      if (!before.has(`etcd-${number}`)) await this.make(`etcd-${number}`, instanceClass.imageID);
    }
    for (const name of [...before.keys()].sort().reverse()) {
      const isExtra = Number(name.slice('etcd-'.length)) > replicas;
      const { machine, image } = before.get(name)!;
      const isThere = machine === this.machineOf(name);
      if (isThere && !isExtra && image === instanceClass.imageID) continue;
      await mayGo(name);
      if (isThere) await this.destroy(name);
      if (!isExtra) await this.make(name, instanceClass.imageID);
    }
  }

  /** Writes the state of a master: with the machine that it has, or with another one. */
  public async remember(name: string, image: string, machine = this.machineOf(name) ?? ''): Promise<void> {
    const state: MasterState = { machine, image };
    const labels = { [STATE]: '', [NAME]: name };
    await this.write('d8-system', `d8-node-terraform-state-${name}`, { state: JSON.stringify(state) }, labels);
  }

  private async states(): Promise<ReadonlyMap<string, MasterState>> {
    const list = await this.platform.kubectl(['-n', 'd8-system', 'get', 'secrets', '-l', STATE, '-o', 'json']);
    const { items } = JSON.parse(list) as { items: readonly Secret[] };
    const stateOf = ({ data }: Secret): MasterState =>
      JSON.parse(Buffer.from(data.state!, 'base64').toString()) as MasterState;
    return new Map(items.map((secret) => [secret.metadata.labels[NAME]!, stateOf(secret)]));
  }

  /** The machine that the cloud has for a master; undefined if it has none. */
  private machineOf(name: string): string | undefined {
    const file = join(this.platform.hosts.folder, name, 'etc/machine-id');
    return existsSync(file) ? readFileSync(file, 'utf8').trim() : undefined;
  }

  private async configuration(): Promise<Configuration> {
    const { data } = JSON.parse(await this.platform.kubectl([...SECRET, '-o', 'json'])) as Secret;
    return load(Buffer.from(data[KEY]!, 'base64').toString()) as Configuration;
  }

  private async make(name: string, image: string): Promise<void> {
    if (this.machineOf(name) !== undefined) throw new Error(`the cloud has a machine ${name} already`);
    this.platform.deeds.push(`make ${name}`);
    await this.platform.newMachine(name);
    this.equip(name);
    await this.platform.makeMaster(name);
    await this.remember(name, image);
  }

  private async destroy(name: string): Promise<void> {
    const { hosts, deeds, voice } = this.platform;
    await this.platform.kubectl(['label', 'node', name, ...ROLES.map((role) => `${role}-`)]);
    const members = (): Promise<string> => hosts.etcdctl(voice, 'member', 'list');
    await until(`${name} has left etcd`, async () => !(await members()).includes(`, ${name}, `));
    await this.platform.kubectl(['delete', 'node', name]);
    await hosts.powerOff(name, true);
    await this.platform.kubectl(['-n', 'd8-system', 'delete', 'secret', `d8-node-terraform-state-${name}`]);
    deeds.push(`destroy ${name}`);
  }

  private async write(
    namespace: string,
    name: string,
    stringData: Readonly<Record<string, string>>,
    labels = {},
  ): Promise<void> {
    const metadata = { name, namespace, labels: { heritage: 'deckhouse', ...labels } };
    await this.platform.kubectl(['apply', '--filename=-'], { apiVersion: 'v1', kind: 'Secret', metadata, stringData });
  }
}
