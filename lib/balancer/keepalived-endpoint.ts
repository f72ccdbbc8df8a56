import type { Diagnostic } from '../core/errors/diagnostic';
import { problem, throwIfProblems } from '../core/errors/diagnostic';
import { KvorumError, raise } from '../core/errors/error';
import { Findings } from '../core/errors/findings';
import { hasMark } from '../core/mark';
import { OutputFile } from '../core/output/output-file';
import { checkProps } from '../core/schema/props';
import type { FieldsOf } from '../core/schema/schema';
import { decimal, instance, integer, object, optional, required, text } from '../core/schema/schema';
import { IPV4_FORM, NETWORK_FORM } from '../core/values/ip';
import { INTERFACE_PATTERN } from '../machine/entries/patterns';
import type { ClusterContext } from '../roles/cluster-context';
import type { ClusterDescription } from '../roles/cluster-description';
import type { EndpointPlan, HostParts, HostPlan, PlannedHost } from '../roles/plans';
import type { IApiEndpoint } from '../roles/roles';
import type { AddressHolder } from '../topology/api-route';
import type { ClusterStep } from '../topology/cluster-step';
import type { ApiServer } from './api-server-balancer';
import { API_SERVER_PORT, ApiServerBalancer } from './api-server-balancer';
import { apiServersOf, plannedMasters, reportOnce, withClusterPath } from './api-servers';
import { BalancerHosts, bareAddress } from './balancer-hosts';
import { BALANCER, KEEPALIVED } from './codes';
import type { EndpointDefaults } from './endpoint-defaults';
import { defaultPrograms, fillEndpoint } from './endpoint-defaults';
import type { BalancerEndpointProps } from './endpoint-props';
import { BALANCER_ENDPOINT, givenOptions, validateName } from './endpoint-props';
import { HaproxyService } from './services/haproxy-service';
import { installScript } from './install-script';
import type { VirtualAddressProps } from './keepalived/virtual-address';
import { validateAddress, VirtualAddress } from './keepalived/virtual-address';
import { KeepalivedService } from './services/keepalived-service';
import { markOwnProps } from './own-props';
import type { BalancerProgram, BalancerPrograms } from './programs';
import { claimRouterId } from './router-ids';

/** A virtual IP, and how its hosts agree on who holds it. */
export interface VirtualIpOptions {
  /**
   * The address that moves between the hosts: a free address in their subnet. For external clients, DNS resolves the
   * endpoint's name to it.
   */
  readonly virtualIp: string;
  /**
   * The network interface of the masters in the cluster's network, for example eth0.
   *
   * @default - the one that has the master's own address, found at each start of keepalived; or that of the `BalancerHosts`
   */
  readonly interface?: string;
  /**
   * The subnet of the masters, for example 10.150.0.0/24.
   *
   * @default - that of the `BalancerHosts`; on masters unknown, with a warning
   */
  readonly subnet?: string;
  /**
   * The virtual router ID, 1 to 255 but not 51, unique in the subnet.
   *
   * @default - derived from the cluster's name and the address
   */
  readonly virtualRouterId?: number;
  /**
   * The interval of VRRP advertisements in seconds. Use 1 if the hosts are virtual machines that are paused for
   * snapshots.
   *
   * @default 0.3
   */
  readonly advertInterval?: number;
}

/** Props of `KeepalivedEndpoint`. */
export interface KeepalivedEndpointProps extends BalancerEndpointProps, VirtualIpOptions {
  /** The hosts that can hold the address: the masters, or servers outside the cluster. */
  readonly on: 'masters' | BalancerHosts;
}

/** The fields of `VirtualIpOptions`. */
export const VIRTUAL_IP_FIELDS: FieldsOf<VirtualIpOptions> = {
  virtualIp: required(text(IPV4_FORM)),
  interface: optional(text(INTERFACE_PATTERN)),
  subnet: optional(text(NETWORK_FORM)),
  virtualRouterId: optional(integer({ min: 1, max: 255 })),
  advertInterval: optional(decimal({ min: 0.01, max: 40, unit: 's' })),
};

const PROPS = object<KeepalivedEndpointProps>({
  ...BALANCER_ENDPOINT,
  ...VIRTUAL_IP_FIELDS,
  on: required(
    instance(
      "'masters', or BalancerHosts.of([...])",
      (value) => value === 'masters' || BalancerHosts.isBalancerHosts(value),
    ),
  ),
});

const MARK = Symbol.for('kvorum/KeepalivedEndpoint');

/**
 * A virtual address in front of the API servers: haproxy and keepalived on the masters, or on servers outside the
 * cluster.
 */
export class KeepalivedEndpoint implements IApiEndpoint {
  /** Whether `x` is a KeepalivedEndpoint, including one from another copy of the library. */
  public static isKeepalivedEndpoint(x: unknown): x is KeepalivedEndpoint {
    return hasMark(x, MARK);
  }

  /** `keepalived`. */
  public readonly name = 'keepalived';
  private readonly props: KeepalivedEndpointProps;
  private holders: readonly AddressHolder[] = [];

  /**
   * @throws KV12xx for invalid props, KV6103 for an interface with `BalancerHosts`, KV6201 for a port that is already in
   * use, KV6202 for an address instead of a name.
   */
  public constructor(props: KeepalivedEndpointProps) {
    this.props = checkProps('', PROPS, props, validateEndpoint);
    Object.defineProperty(this, MARK, { value: true });
  }

  /**
   * The virtual address, with parts for the masters or files for the `BalancerHosts`.
   *
   * @throws KV2201 for a master without a fixed address, KV6101 to KV6107 for an address that its hosts cannot hold,
   * KV6202 if it needs a name, KV6203 if the masters' system has no default source of the binaries.
   */
  public bindEndpoint(context: ClusterContext, plan: HostPlan): EndpointPlan {
    return this._bind(context, plan, { ca: context.caFile });
  }

  /** The virtual address, and the hosts that can hold it. */
  public describe(): ClusterDescription {
    return { route: { virtualIp: this.props.virtualIp, holders: this.holders } };
  }

  /** @internal */
  public _props(): KeepalivedEndpointProps {
    return this.props;
  }

  /**
   * Like `bindEndpoint`, for use as the public endpoint of a node-local one.
   *
   * @internal
   */
  public _bind(context: ClusterContext, plan: HostPlan, defaults: EndpointDefaults): EndpointPlan {
    const { virtualIp, on, subnet } = this.props;
    // Servers outside the cluster do not get its CA file.
    const filled = fillEndpoint(context, this.props, on === 'masters' ? defaults : { ...defaults, ca: undefined });
    const { name, port, programs } = filled;
    const servers = apiServersOf(context, plan, 'the list of servers of haproxy');
    const balancer = withClusterPath(context, () => new ApiServerBalancer({ servers, port, ...givenOptions(filled) }));
    if (on !== 'masters') this.refuseTakenAddress(context, servers, on, port);
    const address = this.virtualAddress(context, servers);
    claimRouterId(context.chart, address.virtualRouterId, virtualIp, on === 'masters' ? subnet : on.subnet);
    this.warn(context, address);
    this.holders = [...address.hosts]
      .sort((a, b) => (b.priority ?? 0) - (a.priority ?? 0))
      .map((host) => {
        const zone = on === 'masters' ? undefined : on.hosts.find((own) => own.name === host.name)?.zone;
        return { name: host.name, address: host.address, ...(zone !== undefined && { zone }) };
      });
    const held = {
      address: virtualIp,
      port,
      hosts: on === 'masters' ? servers.map((server) => server.name) : [],
      ...(this.props.interface !== undefined && { interface: this.props.interface }),
    };
    const endpoint = { host: name, port, certSans: [name, virtualIp], address: virtualIp, virtualIp: held };
    if (on !== 'masters') return { ...endpoint, steps: this.writeFiles(context, on, balancer, address) };
    return { ...endpoint, parts: this.parts(context, plannedMasters(plan), balancer, address, programs) };
  }

  private virtualAddress(context: ClusterContext, servers: readonly ApiServer[]): VirtualAddress {
    const { virtualIp, on, subnet, healthPort, virtualRouterId, advertInterval } = this.props;
    const hosts =
      on === 'masters'
        ? servers.map((server) => ({
            ...server,
            ...(this.props.interface !== undefined && { interface: this.props.interface }),
          }))
        : on.hosts.map((host) => ({
            name: host.name,
            address: bareAddress(host),
            interface: host.interface,
            ...(host.priority !== undefined && { priority: host.priority }),
          }));
    const known = on === 'masters' ? subnet : on.subnet;
    const props: VirtualAddressProps = {
      cluster: context.name,
      address: virtualIp,
      hosts,
      ...(known === undefined ? {} : { subnet: known }),
      ...(healthPort === undefined ? {} : { healthPort }),
      ...(virtualRouterId === undefined ? {} : { virtualRouterId }),
      ...(advertInterval === undefined ? {} : { advertInterval }),
    };
    throwIfProblems(context.chart, validateAddress(props).map(toEndpointDiagnostic));
    return new VirtualAddress(markOwnProps(props));
  }

  /** For `BalancerHosts`: rejects a virtual address that a master has, and port 6443 if one of the hosts is a master. */
  private refuseTakenAddress(
    { chart }: ClusterContext,
    servers: readonly ApiServer[],
    { hosts }: BalancerHosts,
    port: number,
  ): void {
    const { virtualIp } = this.props;
    const master = servers.find(({ address }) => address === virtualIp);
    if (master !== undefined) {
      const message = `the virtual address is already used by the master ${master.name}`;
      raise(
        new KvorumError(KEEPALIVED.addressTaken, chart, { message, property: 'endpoint.virtualIp', given: virtualIp }),
      );
    }
    const both = hosts.find((host) => servers.some(({ address }) => address === bareAddress(host)));
    if (both === undefined || port !== API_SERVER_PORT) return;
    const message = `the port is already used by the API server on the master ${both.name}`;
    raise(new KvorumError(BALANCER.portTaken, chart, { message, property: 'endpoint.port', given: String(port) }));
  }

  private warn({ chart }: ClusterContext, { hosts }: VirtualAddress): void {
    const { on, subnet } = this.props;
    const report = Findings.of(chart);
    if (hosts.length === 1) {
      const given = hosts.map((host) => host.name).join(', ');
      report.report(KEEPALIVED.oneHost, {
        message: 'only one host can hold the virtual address, so it cannot fail over',
        property: 'endpoint',
        given,
      });
    }
    if (on === 'masters' && subnet === undefined) {
      const message = 'the subnet of the masters is missing';
      report.report(KEEPALIVED.unknownSubnet, { message, property: 'endpoint.subnet' });
    }
  }

  private parts(
    context: ClusterContext,
    masters: readonly PlannedHost[],
    { haproxy }: ApiServerBalancer,
    address: VirtualAddress,
    programs: BalancerPrograms | undefined,
  ): readonly HostParts[] {
    reportOnce(context, haproxy);
    return masters.map((host) => {
      const source = (program: BalancerProgram): BalancerPrograms =>
        programs ?? defaultPrograms(context, host, program);
      return {
        host: host.name,
        parts: [
          new HaproxyService({ haproxy, programs: source('haproxy') })._quiet(),
          new KeepalivedService({ keepalived: address.keepalived(host.name), programs: source('keepalived') }),
        ],
      };
    });
  }

  private writeFiles(
    context: ClusterContext,
    { hosts }: BalancerHosts,
    { haproxy }: ApiServerBalancer,
    address: VirtualAddress,
  ): readonly ClusterStep[] {
    reportOnce(context, haproxy);
    return hosts.map((host): ClusterStep => {
      const folder = `${context.folder}/hosts/${host.name}`;
      const id = `balancer-${host.name.replaceAll('.', '-')}`;
      const keepalived = address.keepalived(host.name);
      const write = (name: string, content: string, mode?: number): OutputFile =>
        new OutputFile(context.chart, `${id}-${name.replace(/\..*/, '')}`, {
          path: `${folder}/${name}`,
          content,
          ...(mode === undefined ? {} : { mode }),
        });
      const files = [write('haproxy.cfg', haproxy.toString()), write('keepalived.conf', keepalived.toString())];
      const caFiles = haproxy._caFiles();
      const script = installScript({ cluster: context.name, host, caFiles });
      const install = write('install.sh', script, 0o755);
      return {
        id,
        title: `Install the balancer on ${host.name}: copy the folder there, and run the script as root`,
        where: 'host',
        run: ['sh', { file: `files/${install.path}` }],
        files: files.map(({ path }) => ({ file: `files/${path}` })),
      };
    });
  }
}

/** Maps a diagnostic of the virtual address to the endpoint's props. */
function toEndpointDiagnostic({ type, details }: Diagnostic): Diagnostic {
  const { property = '' } = details;
  const own = property === 'address' ? 'virtualIp' : property.startsWith('hosts') ? `on.${property}` : property;
  return { type, details: { ...details, property: `endpoint.${own}` } };
}

function validateEndpoint(props: KeepalivedEndpointProps): readonly Diagnostic[] {
  const { on, port } = props;
  const problems = [...validateName(props)];
  if (on === 'masters' && port === API_SERVER_PORT) {
    const more = { given: String(port) };
    problems.push(
      problem(BALANCER.portTaken, 'port', 'the port is already used by the API server on each master', more),
    );
  }
  if (on !== 'masters' && props.interface !== undefined) {
    const more = { fix: 'set the interface in each of the BalancerHosts' };
    problems.push(
      problem(
        KEEPALIVED.noInterface,
        'interface',
        'interface has no effect here: it applies only if the load balancer runs on the masters',
        more,
      ),
    );
  }
  return problems;
}
