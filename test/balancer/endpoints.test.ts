import { join } from 'node:path';

import { ClusterApp, ExistingHosts, HostAddress, MultiMasterCluster, OutputFile } from '../../lib';
import type { IApiEndpoint, IInfrastructure } from '../../lib';
import {
  BalancerHosts,
  BalancerPrograms,
  ExternalEndpoint,
  KeepalivedEndpoint,
  NodeLocalEndpoint,
} from '../../lib/balancer';
import type { KeepalivedEndpointProps } from '../../lib/balancer';
import { HostsEntries, MachineOs } from '../../lib/machine';
import type { IMachinePart } from '../../lib/machine';
import { ToyKubeadm } from '../cluster/lab';
import { asRunning } from '../deckhouse/running';
import { refusals } from '../support/errors';
import { found } from '../support/findings';
import { freshFolder, pathsBelow, textsBelow } from '../support/folders';
import { silentStderr } from '../support/stderr';

const NAME = 'api.lab.internal';
const CA = '/etc/kubernetes/pki/ca.crt';
const masters = [1, 2, 3].map((i) => ({ name: `master0${i}`, address: `10.150.0.16${i}` }));
const workers = [{ name: 'worker01', address: '10.150.0.171' }];
const programs = BalancerPrograms.inImage();
const SERVERS = BalancerHosts.of(
  ['3', '4', '5'].map((i) => ({ name: `node${i}`, address: `10.150.0.${i}/24`, interface: 'br0' })),
);

const folder = freshFolder();
silentStderr();

function keepalived(change: Partial<KeepalivedEndpointProps> = {}): KeepalivedEndpoint {
  const on = { on: 'masters', interface: 'eth0', subnet: '10.150.0.0/24', programs } as const;
  return new KeepalivedEndpoint({ name: NAME, virtualIp: '10.150.0.160', port: 8443, ca: CA, ...on, ...change });
}

function onServers(change: Partial<KeepalivedEndpointProps> = {}): KeepalivedEndpoint {
  return new KeepalivedEndpoint({ name: NAME, virtualIp: '10.150.0.160', port: 8443, ca: CA, on: SERVERS, ...change });
}

function lab(
  app: ClusterApp,
  endpoint: IApiEndpoint,
  parts: readonly IMachinePart[] = [],
  id = 'lab',
): MultiMasterCluster {
  const infrastructure = new ExistingHosts({ masters, workers, os: MachineOs.altContainer(), parts });
  return new MultiMasterCluster(app, id, { replicas: 3, distribution: new ToyKubeadm(), infrastructure, endpoint });
}

function partsOf(cluster: MultiMasterCluster, host: string): Readonly<Record<string, string>> {
  const { storage, systemd } = cluster.machine(host).toButane();
  const files = (storage?.files ?? []).map(({ path, contents }): [string, string] => [
    path,
    contents !== undefined && 'inline' in contents ? String(contents.inline) : '',
  ]);
  return Object.fromEntries([...files, ...(systemd?.units ?? []).map(({ name }) => [name, ''])]);
}

describe('KeepalivedEndpoint', () => {
  it('on the masters: both services on each, the name in every hosts file', () => {
    const cluster = lab(new ClusterApp(), keepalived());
    expect(cluster.endpoint).toMatchObject({
      ...{ host: NAME, port: 8443, address: '10.150.0.160', certSans: [NAME, '10.150.0.160'] },
    });
    const first = partsOf(cluster, 'master01');
    expect(Object.keys(first)).toEqual(expect.arrayContaining(['haproxy.service', 'keepalived.service']));
    expect(first['/etc/keepalived/keepalived.conf']).toContain('priority 250\n');
    expect(partsOf(cluster, 'master02')['/etc/keepalived/keepalived.conf']).toContain('priority 200\n');
    expect(first['/etc/haproxy/haproxy.cfg']).toContain('    bind :8443\n');
    const worker = partsOf(cluster, 'worker01');
    expect(worker['/etc/hosts']).toContain(`10.150.0.160 ${NAME}\n`);
    expect(Object.keys(worker)).not.toContain('haproxy.service');
  });

  it('on servers of their own: files and a script for each, for masters of any distribution', () => {
    const at = (name: string): string => join(folder(), name);
    const app = new ClusterApp({ outdir: at('dist'), kvorumOutdir: at('kvorum.out') });
    const infrastructure = new ExistingHosts({ masters });
    const cluster = asRunning(
      new MultiMasterCluster(app, 'prod', { replicas: 3, infrastructure, endpoint: onServers() }),
    );
    app.synth();
    expect(pathsBelow(at('kvorum.out/prod/hosts')).filter((path) => path.includes('.'))).toEqual(
      ['node3', 'node4', 'node5'].flatMap((host) =>
        ['haproxy.cfg', 'install.sh', 'keepalived.conf'].map((file) => `${host}/${file}`),
      ),
    );
    expect(textsBelow(at('kvorum.out/prod/hosts/node4'))).toMatchSnapshot();
    expect(cluster.steps.map(({ id }) => id)).toEqual(expect.arrayContaining(['balancer-node3', 'balancer-node5']));
  });

  it('keeps the name of the cluster inside of its comment', () => {
    const app = new ClusterApp();
    const infrastructure = new ExistingHosts({ masters });
    asRunning(new MultiMasterCluster(app, 'a\u202eb', { replicas: 3, infrastructure, endpoint: onServers() }));
    const files = app.node.findAll().filter((one): one is OutputFile => OutputFile.isOutputFile(one));
    const script = files.find(({ path }) => path.endsWith('node3/install.sh'))!;
    expect(String(script._produce())).toContain('# The balancer of the cluster a\\u202eb on the host node3');
  });

  it('has parts that a distribution without machine configs does not install', () => {
    const infrastructure = new ExistingHosts({ masters });
    const make = () =>
      new MultiMasterCluster(new ClusterApp(), 'prod', { replicas: 3, infrastructure, endpoint: keepalived() });
    expect(new Set(refusals(make))).toEqual(new Set(['KV2206 endpoint']));
  });

  it.each([
    ['an address for a name', () => keepalived({ name: '10.150.0.160' }), ['KV6202 name']],
    ['no name', () => keepalived({ name: 'Api_Lab' }), ['KV1206 name']],
    ['an interface of servers', () => onServers({ interface: 'eth0' }), ['KV6103 interface']],
    ['the port of the API server', () => keepalived({ port: 6443 }), ['KV6201 port']],
    ['another place', () => keepalived({ on: 'workers' as never }), ['KV1203 on']],
  ])('refuses %s', (_, make, faults) => {
    expect(refusals(make)).toEqual(faults);
  });

  it.each([
    ['an address in another subnet', keepalived({ virtualIp: '10.140.0.160' }), ['KV6101 endpoint.virtualIp']],
    ['the address of a master', keepalived({ virtualIp: '10.150.0.162' }), ['KV6102 endpoint.virtualIp']],
    ['the address of a master, on servers', onServers({ virtualIp: '10.150.0.162' }), ['KV6102 endpoint.virtualIp']],
    ['the address of a server', onServers({ virtualIp: '10.150.0.4' }), ['KV6102 endpoint.virtualIp']],
    [
      'masters outside the subnet',
      keepalived({ subnet: '10.150.0.160/30' }),
      ['KV6101 endpoint.virtualIp', 'KV6101 endpoint.on.hosts[2].address'],
    ],
    ['the id 51', keepalived({ virtualRouterId: 51 }), ['KV6105 endpoint.virtualRouterId']],
    ['no programs', keepalived({ programs: undefined }), ['KV6203 endpoint.programs']],
    ['the health page on the port of clients', keepalived({ healthPort: 8443 }), ['KV6201 port']],
  ])('of a cluster refuses %s', (_, endpoint, faults) => {
    expect(refusals(() => lab(new ClusterApp(), endpoint))).toEqual(faults);
  });

  it('refuses servers that are masters and have their port', () => {
    const on = BalancerHosts.of([
      { name: 'master01', address: '10.150.0.161/24', interface: 'eth0' },
      { name: 'node4', address: '10.150.0.4/24', interface: 'br0' },
    ]);
    expect(refusals(() => lab(new ClusterApp(), onServers({ on, port: 6443 })))).toEqual(['KV6201 endpoint.port']);
    expect(() => lab(new ClusterApp(), onServers({ port: 6443 }))).not.toThrow();
  });

  it('needs masters that are known, by addresses that are known', () => {
    const endpoint = onServers();
    expect(refusals(() => new MultiMasterCluster(new ClusterApp(), 'prod', { replicas: 3, endpoint }))).toEqual([
      'KV6207 endpoint',
    ]);
    const infrastructure: IInfrastructure = {
      name: 'a cloud',
      bindHosts: () => ({ hosts: [{ name: 'm0', role: 'master', address: HostAddress.NONE }] }),
      bindMachines: () => ({}),
    };
    const props = { replicas: 1, infrastructure, endpoint: onServers() } as const;
    expect(refusals(() => new MultiMasterCluster(new ClusterApp(), 'prod', props))).toEqual(['KV2201 infrastructure']);
  });

  it('warns of a subnet that is not known, of a single host and of checks that do not verify', () => {
    const app = new ClusterApp();
    lab(app, keepalived({ subnet: undefined }));
    expect(found(app)).toEqual(['KV6114 lab endpoint.subnet']);
    const other = new ClusterApp();
    const on = BalancerHosts.of([SERVERS.hosts[0]!]);
    lab(other, onServers({ on, ca: undefined }));
    expect(found(other)).toEqual(['KV6010 lab endpoint.ca', 'KV6108 lab endpoint']);
  });

  it('refuses one virtual router id twice in a subnet, and only there', () => {
    const app = new ClusterApp();
    const byHand = { virtualRouterId: 7 };
    lab(app, onServers(byHand), [], 'one');
    lab(app, onServers({ ...byHand, virtualIp: '10.150.0.159' }), [], 'two');
    lab(app, onServers({ virtualIp: '10.150.0.158' }), [], 'three');
    expect(found(app).filter((line) => line.includes('KV6106'))).toEqual(['KV6106 two']);

    const apart = new ClusterApp();
    lab(apart, keepalived(byHand), [], 'one');
    const hosts = BalancerHosts.of([
      { name: 'a', address: '10.9.0.3/24', interface: 'br0' },
      { name: 'b', address: '10.9.0.4/24', interface: 'br0' },
    ]);
    lab(apart, onServers({ ...byHand, on: hosts, virtualIp: '10.9.0.9' }), [], 'two');
    expect(found(apart).filter((line) => line.includes('KV6106'))).toEqual([]);
  });

  it('does not count a cluster that was refused', () => {
    const app = new ClusterApp();
    const clash = [new HostsEntries({ entries: [{ address: '10.0.0.9', names: [NAME] }] })];
    expect(refusals(() => lab(app, keepalived({ virtualRouterId: 7 }), clash))).not.toEqual([]);
    lab(app, keepalived({ virtualRouterId: 7, virtualIp: '10.150.0.159' }));
    expect(found(app)).toEqual([]);
  });
});

describe('NodeLocalEndpoint', () => {
  it('on every node: haproxy on 127.0.0.1, and the name there', () => {
    const cluster = lab(new ClusterApp(), new NodeLocalEndpoint({ name: NAME, port: 8443, programs, ca: CA }));
    expect(cluster.endpoint).toMatchObject({ host: NAME, address: '127.0.0.1', certSans: [NAME, '127.0.0.1'] });
    for (const host of ['master01', 'worker01']) {
      const parts = partsOf(cluster, host);
      expect(parts['/etc/haproxy/haproxy.cfg']).toContain('    bind 127.0.0.1:8443\n');
      expect(parts['/etc/hosts']).toContain(`127.0.0.1 ${NAME}\n`);
      expect(Object.keys(parts)).not.toContain('keepalived.service');
    }
  });

  it('with an address for people on the masters', () => {
    const open = keepalived({ programs: undefined });
    const cluster = lab(
      new ClusterApp(),
      new NodeLocalEndpoint({ name: NAME, port: 8443, programs, ca: CA, public: open }),
    );
    expect(cluster.endpoint).toMatchObject({
      ...{ host: NAME, address: '127.0.0.1', certSans: [NAME, '10.150.0.160', '127.0.0.1'] },
    });
    const master = partsOf(cluster, 'master01');
    expect(master['/etc/haproxy/haproxy.cfg']).toContain('    bind :8443\n');
    expect(Object.keys(master)).toContain('keepalived.service');
    expect(partsOf(cluster, 'worker01')['/etc/haproxy/haproxy.cfg']).toContain('    bind 127.0.0.1:8443\n');
  });

  it('with an address for people on servers of their own', () => {
    const endpoint = new NodeLocalEndpoint({ name: NAME, port: 8443, programs, ca: CA, public: onServers() });
    const cluster = lab(new ClusterApp(), endpoint);
    expect(partsOf(cluster, 'master01')['/etc/haproxy/haproxy.cfg']).toContain('    bind 127.0.0.1:8443\n');
    expect(cluster.steps.map(({ id }) => id)).toContain('balancer-node3');
  });

  it.each([
    ['the port of the API server', { port: 6443 }, ['KV6201 port']],
    ['that port from the public endpoint', { port: undefined, public: onServers({ port: 6443 }) }, ['KV6201 port']],
    ['a name as the virtual IP', { public: { virtualIp: 'api' } }, ['KV1206 public.virtualIp']],
    ['an empty interface', { public: { virtualIp: '10.150.0.160', interface: '' } }, ['KV1206 public.interface']],
    ['another port for people', { public: keepalived({ port: 9443 }) }, ['KV6205 public.port']],
    ['another name for people', { public: keepalived({ name: 'api.example.com' }) }, ['KV6205 public.name']],
    ['something else for people', { public: new ExternalEndpoint({ name: NAME, port: 8443 }) }, ['KV1203 public']],
  ])('refuses %s', (_, change, faults) => {
    const make = () => new NodeLocalEndpoint({ name: NAME, port: 8443, programs, ...change } as never);
    expect(refusals(make)).toEqual(faults);
  });

  it('refuses a name that is in the hosts file with another address', () => {
    const clash = [new HostsEntries({ entries: [{ address: '10.0.0.9', names: [NAME] }] })];
    const endpoint = new NodeLocalEndpoint({ name: NAME, port: 8443, programs, ca: CA });
    expect(new Set(refusals(() => lab(new ClusterApp(), endpoint, clash)))).toEqual(
      new Set([`KV5625 the host name ${NAME}`]),
    );
  });
});

describe('ExternalEndpoint', () => {
  it('is what it says', () => {
    const cluster = lab(new ClusterApp(), new ExternalEndpoint({ name: NAME, port: 443 }));
    expect(cluster.endpoint).toEqual({ host: NAME, port: 443, certSans: [NAME] });
    expect(partsOf(cluster, 'worker01')['/etc/hosts']).toBeUndefined();
  });

  it('with an address for the hosts files', () => {
    const cluster = lab(new ClusterApp(), new ExternalEndpoint({ name: NAME, port: 443, address: '10.0.0.1' }));
    expect(cluster.endpoint).toMatchObject({ certSans: [NAME, '10.0.0.1'], address: '10.0.0.1' });
    expect(partsOf(cluster, 'worker01')['/etc/hosts']).toContain(`10.0.0.1 ${NAME}\n`);
  });

  it.each([
    ['an address for a name', { name: '10.0.0.1' }, ['KV6202 name']],
    ['a port of 0', { port: 0 }, ['KV1205 port']],
    ['a name for an address', { address: 'lb.example.com' }, ['KV1206 address']],
  ])('refuses %s', (_, change, faults) => {
    expect(refusals(() => new ExternalEndpoint({ name: NAME, port: 443, ...change }))).toEqual(faults);
  });
});
