/** A lab whose hosts are the instances of a fake Yandex Cloud. Terraform creates them. See ../README.md. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { CloudAccount } from '../../judges/fake-cloud/account';
import { judge, judgesFolder } from '../../judges/shared';
import { startDaemon } from '../daemon';
import { folderOfLab, Lab } from '../lab';
import { inNamespace, namespaceFile } from '../network';
import type { LabRelease } from '../releases';
import { publishStockPackages } from '../stock-disk';
import { CloudNetwork } from './network';

/** More would overload the machine. */
const MOST_RUNNING_HOSTS = 4;

/** Opens a lab that may already exist, as the kind that it was started as. */
export function openLab(name: string): Lab {
  return existsSync(join(folderOfLab(name), 'cloud')) ? new CloudLab(name) : new Lab(name);
}

export class CloudLab extends Lab {
  declare public readonly network: CloudNetwork;
  /** The cloud's state, and its console. */
  public readonly cloud: CloudAccount;

  public constructor(name: string) {
    super(name, (namespace, folder) => new CloudNetwork(namespace, join(folder, 'cloud')));
    const enter = () => ['ip', ...inNamespace(this.network.operatorNamespace)];
    this.cloud = new CloudAccount(join(this.folder, 'cloud'), enter);
  }

  /** It also has `terraform` and `yc`. */
  public override get path(): string {
    return `${this.cloud.bin}:${super.path}`;
  }

  public override get environment(): Readonly<Record<string, string>> {
    return { ...super.environment, ...this.cloud.env };
  }

  public override get savedPaths(): readonly string[] {
    return [...super.savedPaths, 'cloud/world.json', 'cloud/operator-address'];
  }

  /** Starts an empty cloud, whose only quota is the number of running machines. */
  public override async up(releases?: readonly LabRelease[]): Promise<void> {
    await super.up(releases);
    // The first build needs a network, which the process that creates the hosts does not have.
    await publishStockPackages(this);
    await this.cloud.setQuotas({ runningMachines: MOST_RUNNING_HOSTS });
  }

  /** Boots the hosts that the cloud lists as running. */
  public override async bootHosts(): Promise<void> {
    const { world } = this.cloud;
    await this.network.moveOperator(this.network.operatorAddress);
    await this.network.update(world);
    for (const host of this.hosts) if (world.instance(host.instanceId).status === 'RUNNING') await host.powerOn();
  }

  /** Whether the operator can open a TCP connection. `no answer` means that its packets vanish. */
  public async connect(address: string, port: number): Promise<'open' | 'refused' | 'no answer'> {
    const { code, stderr } = await this.run(`timeout 3 bash -c ': < /dev/tcp/${address}/${port}'`);
    if (code === 0) return 'open';
    if (code === 124) return 'no answer';
    if (stderr.includes('Connection refused')) return 'refused';
    throw new Error(`cannot connect to ${address}:${port}: ${stderr}`);
  }

  public override async halt(): Promise<void> {
    // The cloud ends first, so that it boots no further host.
    await this.network.removeOperator();
    await super.halt();
  }

  protected override async startServices(): Promise<void> {
    const { cloud, network } = this;
    await super.startServices();
    await cloud.writeFiles();
    network.setOperatorHosts(readFileSync(cloud.hostsFile));
    await network.update(cloud.world);

    const settings = { KVORUM_LAB: this.name, KVORUM_LAB_DISKS: dirname(this.folder), KVORUM_JUDGES: judgesFolder };
    const variables = Object.entries(settings).map(([name, value]) => `${name}=${value}`);
    const hook = ['env', ...variables, join(__dirname, '../lab.sh'), 'cloud-changed'];
    // `ip netns exec` would also create a mount namespace, and hide the hook's new network namespaces from other processes.
    const server = [`--net=${namespaceFile(network.operatorNamespace)}`, judge('fake-cloud'), cloud.folder, ...hook];
    startDaemon('nsenter', server, join(cloud.folder, 'server.log'));
    await cloud.waitForServer();
  }
}
