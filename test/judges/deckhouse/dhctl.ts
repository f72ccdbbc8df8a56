/**
 * The cloud and the cluster that dhctl works on. Machines, members and nodes are real. Like dhctl, it knows the machines by its state,
 * which is in Secrets.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { load } from 'js-yaml';

import { HOSTS } from '../etcd/etcd-hosts';
import { until } from '../run';
import type { Cloud, KnownMaster, MasterSettings } from './dhctl-commands';
import type { StaticPlatform } from './static-platform';

const SECRET = ['-n', 'kube-system', 'get', 'secret', 'd8-provider-cluster-configuration'];
const LEASE = ['lease', 'd8-converge-lock', '-n', 'd8-system'];
const KEY = 'cloud-provider-cluster-configuration.yaml';
const ROLES = ['node-role.kubernetes.io/control-plane', 'node-role.kubernetes.io/master', 'node.deckhouse.io/group'];
const STATE = 'node.deckhouse.io/terraform-state';
const NAME = 'node.deckhouse.io/node-name';

interface Secret {
  readonly metadata: { readonly labels: Readonly<Record<string, string>> };
  readonly data: Readonly<Record<string, string>>;
}

/** The state of one master: its machine, and the image of that. */
interface MasterState {
  readonly machine: string;
  readonly image: string;
}

/** The cloud for `DhctlCommands`, and shortcuts for an operator who runs dhctl in a second terminal. */
export class Dhctl implements Cloud {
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
    await this.writeConfiguration(text);
    if ((await this.states()).size > 0) return;
    await this.platform.kubectl(['create', 'namespace', 'd8-system']);
    await this.write('d8-system', 'd8-cluster-terraform-state', { state: 'network' });
    await this.remember(this.nameOf(0), imageID);
  }

  /** A `dhctl converge` that creates the masters that are new, and then those whose machines are gone, the last one first. */
  public async converge(): Promise<void> {
    const { replicas, instanceClass } = await this.settings();
    const known = await this.masters();
    const names = Array.from({ length: replicas }, (_, i) => this.nameOf(i));
    const gone = names.filter((name) => known.get(name)?.exists === false).reverse();
    for (const name of [...names.filter((one) => !known.has(one)), ...gone])
      await this.create(name, instanceClass.imageID);
  }

  public nameOf(index: number): string {
    return HOSTS[index]!.name;
  }

  public async readConfiguration(): Promise<string> {
    const { data } = JSON.parse(await this.platform.kubectl([...SECRET, '-o', 'json'])) as Secret;
    return Buffer.from(data[KEY]!, 'base64').toString();
  }

  public writeConfiguration(text: string): Promise<void> {
    return this.write('kube-system', 'd8-provider-cluster-configuration', { [KEY]: text });
  }

  public async settings(): Promise<MasterSettings> {
    return (load(await this.readConfiguration()) as { masterNodeGroup: MasterSettings }).masterNodeGroup;
  }

  public async masters(): Promise<ReadonlyMap<string, KnownMaster>> {
    const states = [...(await this.states())];
    return new Map(
      states.map(([name, { machine, image }]) => [name, { image, exists: machine === this.machineOf(name) }]),
    );
  }

  public async create(name: string, image: string): Promise<void> {
    if (this.machineOf(name) !== undefined) throw new Error(`the cloud has a machine ${name} already`);
    this.platform.deeds.push(`make ${name}`);
    await this.platform.newMachine(name);
    this.equip(name);
    await this.platform.makeMaster(name);
    await this.remember(name, image);
  }

  public async destroy(name: string): Promise<void> {
    const { hosts, deeds } = this.platform;
    if (this.platform.voice === name) this.platform.voice = this.nameOf(name === this.nameOf(0) ? 1 : 0);
    await this.platform.kubectl(['label', 'node', name, ...ROLES.map((role) => `${role}-`)]);
    const members = (): Promise<string> => hosts.etcdctl(this.platform.voice, 'member', 'list');
    await until(`${name} has left etcd`, async () => !(await members()).includes(`, ${name}, `));
    await this.platform.kubectl(['delete', 'node', name]);
    await hosts.powerOff(name, true);
    deeds.push(`destroy ${name}`);
  }

  public async forget(name: string): Promise<void> {
    await this.platform.kubectl(['-n', 'd8-system', 'delete', 'secret', `d8-node-terraform-state-${name}`]);
  }

  public async isLocked(): Promise<boolean> {
    return (await this.platform.kubectl(['get', ...LEASE, '--ignore-not-found', '-o', 'name'])) !== '';
  }

  public async setLock(isHeld: boolean): Promise<void> {
    const spec = { leaseDurationSeconds: 300, renewTime: new Date().toISOString().replace('Z', '000Z') };
    const metadata = { name: 'd8-converge-lock', namespace: 'd8-system' };
    const lease = { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata, spec };
    await (isHeld
      ? this.platform.kubectl(['create', '--filename=-'], lease)
      : this.platform.kubectl(['delete', ...LEASE]));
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
