/**
 * A cloud's network. The lab's namespace is a router with a link to each machine, so all traffic passes its firewall.
 * The operator is outside, in another namespace.
 */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import type { World } from '../../judges/fake-cloud/world';
import { must } from '../../judges/run';
import { judge } from '../../judges/shared';
import { startDaemon } from '../daemon';
import { write } from '../files';
import { inNamespace, ip, Network, removeNamespace } from '../network';
import { OPERATOR_PORT, renderBalancerTargets, renderFirewall } from './firewall';
import { subnetOf } from './subnet';

/** The servers are on the "Internet". This range, the operator's and that of the public addresses are reserved for documentation. */
const SERVERS = '203.0.113';
export const OPERATOR_ADDRESS = '192.0.2.10';
const OPERATOR_GATEWAY = '192.0.2.1';
/** The operator has no default route. The router drops what is sent to the private ranges, as the Internet would. */
const OPERATOR_ROUTES = ['198.51.100.0/24', `${SERVERS}.0/24`, '10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16'];

export class CloudNetwork extends Network {
  /** @param folder For its settings and logs. */
  public constructor(
    namespace: string,
    private readonly folder: string,
  ) {
    super(namespace, SERVERS);
  }

  public override get operatorNamespace(): string {
    return `${this.namespace}_operator`;
  }

  /** The source address of the operator's connections. */
  public get operatorAddress(): string {
    return readFileSync(this.operatorFile, 'utf8');
  }

  public override async create(): Promise<void> {
    const { namespace, operatorNamespace } = this;
    for (const name of [namespace, operatorNamespace]) {
      await ip(`netns add ${name}`);
      await ip(`-n ${name} link set lo up`);
    }
    await ip(`netns exec ${namespace} sysctl -qw net.ipv4.ip_forward=1`);
    await ip(`-n ${namespace} address add ${this.gateway}/32 dev lo`);
    // Packets to a machine that is off must vanish, without an ICMP error.
    await ip(`-n ${namespace} route add blackhole default`);
    await ip(`-n ${namespace} link add ${OPERATOR_PORT} up type veth peer name eth0 netns ${operatorNamespace}`);
    await ip(`-n ${namespace} address add ${OPERATOR_GATEWAY}/24 dev ${OPERATOR_PORT}`);
    await ip(`-n ${operatorNamespace} link set eth0 up`);
    await this.moveOperator(existsSync(this.operatorFile) ? this.operatorAddress : OPERATOR_ADDRESS);

    write(this.targetsFile, '');
    const checks = [join(__dirname, 'health-checks.sh'), this.targetsFile];
    startDaemon('ip', inNamespace(namespace, ...checks), join(this.folder, 'health-checks.log'));
  }

  /** Gives the operator its own /etc/hosts, and no name server. */
  public setOperatorHosts(content: Buffer): void {
    write(join(this.operatorEtc, 'hosts'), content);
    write(join(this.operatorEtc, 'resolv.conf'), 'nameserver 127.0.0.1\n');
  }

  /** Gives the operator another address in 192.0.2.0/24. Its open connections break. */
  public async moveOperator(address: string): Promise<void> {
    const { operatorNamespace: name } = this;
    if (!address.startsWith('192.0.2.') || address === OPERATOR_GATEWAY) {
      throw new Error(`${address} is not a free address in 192.0.2.0/24`);
    }
    await ip(`-n ${name} -4 address flush dev eth0`);
    await ip(`-n ${name} address add ${address}/24 dev eth0`);
    for (const range of OPERATOR_ROUTES) await ip(`-n ${name} route replace ${range} via ${OPERATOR_GATEWAY}`);
    write(this.operatorFile, address);
  }

  /** Makes the gateways, the public addresses, the security groups and the load balancers those of the cloud. */
  public async update(world: World): Promise<void> {
    const gateways = new Set(world.instances.map((instance) => subnetOf(world, instance).gateway));
    for (const gateway of gateways) await ip(`-n ${this.namespace} address replace ${gateway}/32 dev lo`);
    const rules = join(this.folder, 'firewall.nft');
    write(rules, renderFirewall(world, this.gateway));
    await must('ip', inNamespace(this.namespace, judge('nft'), '--file', rules));
    write(`${this.targetsFile}.new`, renderBalancerTargets(world));
    await must('mv', [`${this.targetsFile}.new`, this.targetsFile]);
  }

  /** Does nothing: here, packets to an address that no host has always vanish. */
  public override dropPacketsTo(): Promise<void> {
    return Promise.resolve();
  }

  /** Ends the operator's processes, and the fake cloud, which runs next to them. */
  public async removeOperator(): Promise<void> {
    await removeNamespace(this.operatorNamespace);
    rmSync(this.operatorEtc, { recursive: true, force: true });
  }

  /** Machines in different subnets can have the same last number. */
  protected override portOf(address: string): string {
    return `port${Buffer.from(address.split('.').map(Number)).toString('hex')}`;
  }

  protected override async plugIn(address: string): Promise<void> {
    const port = this.portOf(address);
    await ip(`-n ${this.namespace} route add ${address}/32 dev ${port}`);
    // The router answers for the other machines of the subnet.
    const proxy = `net.ipv4.conf.${port}.proxy_arp=1 net.ipv4.neigh.${port}.proxy_delay=0`;
    await ip(`netns exec ${this.namespace} sysctl -qw ${proxy}`);
  }

  /** `ip netns exec` mounts the files in this folder over those in /etc. */
  private get operatorEtc(): string {
    return join('/etc/netns', this.operatorNamespace);
  }

  private get operatorFile(): string {
    return join(this.folder, 'operator-address');
  }

  private get targetsFile(): string {
    return join(this.folder, 'balancer-targets');
  }
}
