import type { Diagnostic } from '../../core/errors/diagnostic';
import type { FindingType } from '../../core/errors/finding-type';
import { Cidr, Ipv4 } from '../../core/values/ip';
import { formatNames } from '../../deckhouse/rules/engine/listed';
import type { FilePlace } from '../source-text';
import { BETWEEN_FILES } from './cluster-codes';
import type { Address, ApiBackend, ClusterModel } from './cluster-model';

type Rule = (model: ClusterModel) => readonly Diagnostic<FilePlace>[];

const RULES: readonly Rule[] = [
  validateEndpointHost,
  validateEndpointPort,
  validateMissingEndpoint,
  validateVirtualAddresses,
  validateNetworks,
  validateBinds,
  (model) => model.backends.flatMap((backend) => validateBackend(model, backend)),
];

/** Reports where the files of a cluster disagree. Only IPv4 addresses are evidence: a DNS name may mean any host. */
export function validateCluster(model: ClusterModel): readonly Diagnostic<FilePlace>[] {
  return model.hasSeveralClusters ? [] : RULES.flatMap((rule) => rule(model));
}

/** Whether two addresses are in the same /24, which suggests that they are in the same subnet. */
export function areNeighbors(a: string, b: string): boolean {
  return Ipv4.isValid(a) && Ipv4.isValid(b) && Cidr.lenient(`${a}/24`)!.contains(Ipv4.parse(b));
}

function at(place: FilePlace, type: FindingType, message: string, fix?: string): Diagnostic<FilePlace> {
  return { ...place, type, details: fix === undefined ? { message } : { message, fix } };
}

function where({ place: { file, span } }: { readonly place: FilePlace }): string {
  return file.placeOf(span);
}

function isRoutable(host: string): boolean {
  return Ipv4.isValid(host) && !host.startsWith('127.');
}

function hostsOf(addresses: readonly Address[]): ReadonlySet<string> {
  return new Set(addresses.map(({ host }) => host).filter(isRoutable));
}

/** The addresses that objects give to masters. */
function declaredMasters({ hosts, virtualAddresses }: ClusterModel): readonly Address[] {
  const virtual = hostsOf(virtualAddresses);
  return hosts.filter(({ host, isMaster }) => isMaster && isRoutable(host) && !virtual.has(host));
}

/** The addresses of the masters by any source, and how many masters there are at least. A master may have several addresses. */
function allMasters(model: ClusterModel): { readonly addresses: ReadonlySet<string>; readonly count: number } {
  const virtual = hostsOf(model.virtualAddresses);
  const masters = model.hosts.filter(({ isMaster }) => isMaster);
  const sources = [
    masters.filter(({ kind }) => kind === 'Node'),
    masters.filter(({ kind }) => kind !== 'Node'),
    ...model.backends.map(({ servers }) => servers),
  ].map((addresses) => addresses.filter(({ host }) => !virtual.has(host)));
  const count = sources.reduce((most, addresses) => Math.max(most, new Set(addresses.map(({ host }) => host)).size), 0);
  return { addresses: hostsOf(sources.flat()), count };
}

function validateEndpointHost(model: ClusterModel): ReturnType<Rule> {
  const { endpoint, virtualAddresses, routers, backends } = model;
  if (endpoint === undefined || !isRoutable(endpoint.host) || hostsOf(virtualAddresses).has(endpoint.host)) return [];
  const { host, place } = endpoint;
  const masters = allMasters(model);
  const nearby = virtualAddresses.find((virtual) => areNeighbors(virtual.host, host));
  const fix =
    nearby && `use the virtual address ${nearby.host} of ${where(nearby)}, and add it to the certificates first`;
  if (masters.addresses.has(host))
    return masters.count > 1 || nearby !== undefined
      ? [at(place, BETWEEN_FILES.singleHost, `the endpoint ${host} is the address of a single master`, fix)]
      : [];
  if (routers.some(({ source, peers }) => source === host || peers.includes(host)))
    return [
      at(place, BETWEEN_FILES.singleHost, `the endpoint ${host} is the address of a single keepalived host`, fix),
    ];
  // keepalived alone may serve something else, such as an ingress controller.
  const servesApi = backends.length > 0 || routers.length === 0;
  if (nearby === undefined || !servesApi || backends.some(({ binds }) => hostsOf(binds).has(host))) return [];
  const message = `the endpoint is ${host}, but the virtual address is ${nearby.host} (${where(nearby)})`;
  return [at(place, BETWEEN_FILES.otherAddress, message)];
}

function validateEndpointPort({ endpoint, routers, backends }: ClusterModel): ReturnType<Rule> {
  const binds = backends.flatMap((backend) => backend.binds);
  if (endpoint === undefined || binds.length === 0) return [];
  const { host, port, place } = endpoint;
  const reachesHaproxy = routers.some(({ addresses }) => addresses.includes(host)) || hostsOf(binds).has(host);
  const mayMatch = (bind: Address): boolean =>
    (bind.host === host || !Ipv4.isValid(bind.host)) && (bind.port ?? port) === port;
  if (!reachesHaproxy || binds.some(mayMatch)) return [];
  const bound = formatNames(new Set(binds.map((bind) => `${bind.host}:${bind.port}`)));
  const message = `the endpoint is ${host}:${port}, but haproxy listens for the API on ${bound} (${where(binds[0]!)})`;
  return [at(place, BETWEEN_FILES.unboundPort, message)];
}

function validateMissingEndpoint(model: ClusterModel): ReturnType<Rule> {
  const { count } = allMasters(model);
  if (model.kubeadm === undefined || model.endpoint !== undefined || count < 2) return [];
  const message = `there is no controlPlaneEndpoint, but the files name ${count} API servers`;
  return [at(model.kubeadm, BETWEEN_FILES.noEndpoint, message)];
}

function validateVirtualAddresses({ hosts, virtualAddresses }: ClusterModel): ReturnType<Rule> {
  const byHost = new Map(virtualAddresses.map((virtual) => [virtual.host, virtual]));
  return hosts.flatMap(({ host, place }) => {
    const virtual = byHost.get(host);
    if (virtual === undefined || !isRoutable(host)) return [];
    const message = `${host} is the virtual address (${where(virtual)}), not the address of this host`;
    return [at(place, BETWEEN_FILES.virtualAsOwn, message)];
  });
}

function validateNetworks(model: ClusterModel): ReturnType<Rule> {
  const { networks, hosts, virtualAddresses, backends, routers, endpoint } = model;
  const addresses = [
    // The rules of Deckhouse report its StaticInstances.
    ...hosts.filter(({ kind }) => kind !== 'StaticInstance'),
    ...backends.flatMap(({ servers }) => servers),
    ...routers.flatMap(({ source, placeOf }) => (source ? [{ host: source, place: placeOf('unicast_src_ip') }] : [])),
    ...virtualAddresses,
    ...(endpoint === undefined ? [] : [endpoint]),
  ].filter(({ host }) => isRoutable(host));
  return networks.flatMap(({ name, cidr, place }) => {
    const inside = addresses.filter(({ host }) => cidr.contains(Ipv4.parse(host)));
    if (inside.length === 0) return [];
    const message = `the ${name} network ${cidr.toString()} contains the host addresses ${formatNames(hostsOf(inside))} (${where(inside[0]!)})`;
    return [at(place, BETWEEN_FILES.hostInNetwork, message)];
  });
}

function validateBinds({ backends, routers, hasHaproxyPod }: ClusterModel): ReturnType<Rule> {
  const vrrpHosts = new Set(routers.flatMap(({ source, peers }) => [source, ...peers]));
  return backends.flatMap(({ binds, servers }) => {
    const local = servers.filter(
      ({ host }) => hasHaproxyPod || vrrpHosts.has(host) || /^(?:127\.0\.0\.1|localhost)$/.test(host),
    );
    const localPorts = new Set(local.map(({ port }) => port));
    const taken = new Set(servers.map(({ host, port }) => `${host}:${port}`));
    // An API server may listen on its host's address only, which leaves the port free on the virtual address.
    return binds
      .filter(
        ({ host, port }) => port !== undefined && (host === '' ? localPorts.has(port) : taken.has(`${host}:${port}`)),
      )
      .map(({ port, place }) =>
        at(
          place,
          BETWEEN_FILES.portTaken,
          `haproxy runs on the masters, where kube-apiserver already uses port ${port}`,
        ),
      );
  });
}

function validateBackend(model: ClusterModel, { name, place, servers }: ApiBackend): ReturnType<Rule> {
  const masters = declaredMasters(model);
  const [known, listed] = [hostsOf(masters), hostsOf(servers)];
  // Without a common address, haproxy may reach the masters through another network.
  if (!servers.every(({ host }) => isRoutable(host)) || !servers.some(({ host }) => known.has(host))) return [];
  const missing = masters.filter(
    ({ host }) => !listed.has(host) && servers.some((one) => areNeighbors(one.host, host)),
  );
  const nodes = model.hosts.filter(({ kind }) => kind === 'Node');
  // Only Nodes list all masters, and a single Node may be an excerpt.
  const hasAllMasters = nodes.filter(({ isMaster }) => isMaster).length > 1;
  const others = hostsOf([...nodes, ...model.virtualAddresses]);
  const byHost = new Map(masters.filter(({ port }) => port !== undefined).map((master) => [master.host, master]));
  const wrongServers = servers.flatMap(({ host, port, place: line }) => {
    const master = byHost.get(host);
    if (!known.has(host) && (hasAllMasters || others.has(host)))
      return [at(line, BETWEEN_FILES.otherServers, `the server ${host} of ${name} is not a master`)];
    if (master === undefined || port === undefined || master.port === port) return [];
    const message = `the API server on ${host} listens on port ${master.port} (${where(master)}), not on ${port}`;
    return [at(line, BETWEEN_FILES.otherServers, message)];
  });
  if (missing.length === 0) return wrongServers;
  const message = `${name} has no server for the masters ${formatNames(hostsOf(missing))} (${where(missing[0]!)})`;
  return [at(place, BETWEEN_FILES.otherServers, message), ...wrongServers];
}
