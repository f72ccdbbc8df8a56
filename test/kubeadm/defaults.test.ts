/** What follows from the operating system and the distribution. */
import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import type { IApiEndpoint, MultiMasterClusterProps } from 'kvorum';
import { BalancerHosts, BalancerPrograms, KeepalivedEndpoint, NodeLocalEndpoint } from 'kvorum/balancer';
import { ContainerRuntime, ExistingKubeadm, Kubeadm, KubernetesPrograms, KubernetesVersion } from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';
import { MachineOs } from 'kvorum/machine';

import { readKeepalived } from '../../lib/balancer/existing/read-keepalived';
import { errorOf, refusals } from '../support/errors';
import { found } from '../support/findings';
import { kubeadm, MASTERS, OWN_IMAGE, WORKERS } from './clusters';

const DEBIAN = MachineOs.debian({ release: '13' });
const FLATCAR = MachineOs.flatcar({ release: '4593.2.5' });
const BAKERY = BalancerPrograms.bakery({ haproxy: { version: '3.4.9' }, keepalived: { version: '2.3.4' } });
const VIRTUAL_IP = { virtualIp: '10.150.0.160', subnet: '10.150.0.0/24' };
const API = { name: 'api.lab.internal', port: 7445 };
const HAPROXY = '/etc/haproxy/haproxy.cfg';

const short = (props: Partial<KubeadmProps> = {}): Kubeadm =>
  kubeadm({ programs: undefined, runtime: undefined, ...props });

function cluster(os: MachineOs, change: Partial<MultiMasterClusterProps> = {}, id = 'lab'): MultiMasterCluster {
  return new MultiMasterCluster(ClusterApp.forTesting(), id, {
    replicas: 3,
    distribution: short(),
    infrastructure: new ExistingHosts({ os, masters: MASTERS, workers: WORKERS }),
    endpoint: new NodeLocalEndpoint({ public: VIRTUAL_IP }),
    ...change,
  });
}

const render = ({ node }: MultiMasterCluster) => (node.root as ClusterApp).render();

function fileOf(made: MultiMasterCluster, host: string, file: string): string | undefined {
  const { files = [] } = made.machine(host).toButane().storage ?? {};
  return files.find(({ path }) => path === file)?.contents?.inline as string | undefined;
}

describe('a short program writes the same as one that spells everything out', () => {
  const packages = [
    KubernetesPrograms.release(),
    ContainerRuntime.containerdPackage(),
    BalancerPrograms.packages(),
  ] as const;
  it.each([
    ['Debian', DEBIAN, ...packages],
    ['Flatcar', FLATCAR, KubernetesPrograms.bakery(), ContainerRuntime.containerd({ version: '2.1' }), BAKERY],
    [
      'an image that contains everything',
      MachineOs.altContainer({ contains: OWN_IMAGE }),
      KubernetesPrograms.inImage(),
      ContainerRuntime.crio(),
      BalancerPrograms.inImage(),
    ],
  ])('on %s', (_, os, programs, runtime, balancers) => {
    const common = { etcd: { backup: {} }, runbooks: false };
    const api = { ...API, ca: Kubeadm.CA_FILE, programs: balancers };
    const long = cluster(os, {
      ...common,
      distribution: kubeadm({ programs, runtime, toolImage: 'docker.io/curlimages/curl:8.14.1' }),
      endpoint: new NodeLocalEndpoint({
        ...api,
        public: new KeepalivedEndpoint({ ...api, ...VIRTUAL_IP, on: 'masters' }),
      }),
    });
    expect(render(cluster(os, common))).toEqual(render(long));
  });
});

describe('the software of kubeadm', () => {
  const endpoint = (): IApiEndpoint => new NodeLocalEndpoint({ programs: BalancerPrograms.inImage() });

  it('lists no tool image without a backup', () => {
    const files = render(cluster(DEBIAN, { runbooks: false, etcd: { backup: false } }));
    expect(files.find(({ path }) => path.endsWith('images.txt'))!.text).not.toContain('curl');
  });

  it('has no default tool image for a cluster that the user sets up', () => {
    const distribution = new ExistingKubeadm({
      kubernetesVersion: KubernetesVersion.of('1.34.3'),
      controlPlaneEndpoint: 'api:6443',
    });
    const change = { distribution, endpoint: undefined, etcd: { backup: {} } };
    expect(refusals(() => cluster(DEBIAN, change))).toEqual(['KV6612 distribution.toolImage']);
  });

  it.each([
    ['Fedora CoreOS', MachineOs.fedoraCoreOs({ butane: '1.5.0' }), ['programs', 'runtime']],
    ['Flatcar with an unknown containerd', MachineOs.flatcar({ butane: '1.0.0' }), ['runtime']],
    [
      'Debian with an unknown containerd',
      MachineOs.debian({ release: '13', contains: { containerd: true } }),
      ['runtime'],
    ],
    ['an unknown system', undefined as never, ['programs', 'runtime']],
  ])('must be given on %s', (_, os, props) => {
    expect(refusals(() => cluster(os, { endpoint: endpoint() }))).toEqual(
      props.map((prop) => `KV6660 distribution.${prop}`),
    );
  });

  it('must be given if the defaults of the hosts differ', () => {
    const withWorker = (os: MachineOs) => () =>
      cluster(os, {
        infrastructure: new ExistingHosts({ os: DEBIAN, masters: MASTERS, workers: [{ ...WORKERS[0]!, os }] }),
      });
    expect(withWorker(MachineOs.ubuntu({ release: '24.04' }))).not.toThrow();
    expect(errorOf(withWorker(MachineOs.debian({ release: '13', contains: { containerd: '2.1' } }))).message).toContain(
      "ContainerRuntime.containerdPackage(), ContainerRuntime.containerd({ version: '2.1' })",
    );
  });
});

describe('the endpoint', () => {
  const programs = BalancerPrograms.packages();
  const onMasters = { ...VIRTUAL_IP, on: 'masters' } as const;
  const verifies = (made: MultiMasterCluster): readonly boolean[] =>
    ['master01', 'worker01'].map((host) => fileOf(made, host, HAPROXY)?.includes('verify required') === true);

  it.each([
    ['name and programs', { ...API, programs }, { ...API, interface: 'eth0' }, [true, true]],
    ['a CA only for the nodes', { ...API, programs, ca: Kubeadm.CA_FILE }, { ...API, interface: 'eth0' }, [true, true]],
    ['a CA, and a public endpoint that repeats nothing', { ...API, programs, ca: Kubeadm.CA_FILE }, {}, [true, true]],
    ['only a name', API, {}, [true, true]],
    ['only programs', { programs }, {}, [true, true]],
  ])('verifies the API servers on master and worker, with %s', (_, outer, inner, expected) => {
    const endpoint = new NodeLocalEndpoint({ ...outer, public: new KeepalivedEndpoint({ ...onMasters, ...inner }) });
    expect(verifies(cluster(DEBIAN, { endpoint }))).toEqual(expected);
  });

  it("does not expect the cluster's CA on servers outside the cluster", () => {
    const on = BalancerHosts.of([3, 4].map((i) => ({ name: `lb${i}`, address: `10.150.0.${i}/24`, interface: 'br0' })));
    const endpoint = new NodeLocalEndpoint({ public: new KeepalivedEndpoint({ virtualIp: '10.150.0.160', on }) });
    const made = cluster(DEBIAN, { endpoint });
    expect(verifies(made)).toEqual([true, true]);
    expect(found(made.node.root)).toContain('KV6010 lab endpoint.ca');
  });

  it('shares name, port and options between the node-local and the public endpoint', () => {
    const own = { name: 'api.example.org', port: 7000 };
    const fromOutside = new NodeLocalEndpoint({ public: new KeepalivedEndpoint({ ...own, ...onMasters }) });
    expect(cluster(DEBIAN, { endpoint: fromOutside }).endpoint).toMatchObject({ host: own.name, port: 7000 });
    const made = cluster(DEBIAN, { endpoint: new NodeLocalEndpoint({ ...own, healthPort: 9000, public: VIRTUAL_IP }) });
    expect(made.endpoint).toMatchObject({
      certSans: [own.name, '10.150.0.160', '127.0.0.1'],
      virtualIp: { port: 7000 },
    });
    expect(fileOf(made, 'master01', '/etc/keepalived/keepalived.conf')).toContain('127.0.0.1:9000/healthz');
  });

  it("takes its name from the cluster's, if that can be part of a DNS name", () => {
    expect(cluster(DEBIAN, {}, 'Prod').endpoint?.host).toBe('api.prod.internal');
    expect(refusals(() => cluster(DEBIAN, {}, 'my_cluster'))).toEqual(['KV6202 endpoint.name']);
  });

  it('needs programs on a system without a default source', () => {
    expect(refusals(() => cluster(MachineOs.altContainer()))).toEqual(['KV6203 endpoint.programs']);
  });
});

describe('the interface of the virtual IP', () => {
  const container = BalancerPrograms.container('registry.example.com/balancer:2.8.5');
  const unitOf = (made: MultiMasterCluster) =>
    JSON.stringify(
      made
        .machine('master02')
        .toButane()
        .systemd!.units!.find(({ name }) => name === 'keepalived.service'),
    );
  const alt = MachineOs.altContainer({ contains: OWN_IMAGE });

  it.each([
    ['packages', DEBIAN, BalancerPrograms.packages()],
    ['the bakery', FLATCAR, BAKERY],
    ['the image', alt, BalancerPrograms.inImage()],
    ['podman', alt, container],
    ['containerd', FLATCAR, container],
  ])('is found before each start of keepalived from %s', (_, os, programs) => {
    const made = cluster(os, { endpoint: new NodeLocalEndpoint({ programs, public: VIRTUAL_IP }) });
    const script = '/etc/kvorum/keepalived/find-interface.sh';
    expect(unitOf(made)).toContain(`ExecStartPre=+/bin/bash ${script} 10.150.0.162 /etc/keepalived/interface.conf 30`);
    expect(fileOf(made, 'master02', script)).toContain('address show to');
    expect(fileOf(made, 'worker01', script)).toBeUndefined();
    expect(made.endpoint?.virtualIp).not.toHaveProperty('interface');
  });

  it('is not searched for if the program gives it', () => {
    const made = cluster(DEBIAN, {
      endpoint: new NodeLocalEndpoint({ public: { ...VIRTUAL_IP, interface: 'bond0' } }),
    });
    expect(JSON.stringify(made.machine('master02').toButane())).not.toMatch(/find-interface|interface\.conf/);
    expect(fileOf(made, 'master02', '/etc/keepalived/keepalived.conf')).toContain('10.150.0.160/32 dev bond0');
  });

  it('leaves a keepalived.conf that kvorum check can judge, unlike one that includes another file', () => {
    const text = fileOf(cluster(DEBIAN), 'master01', '/etc/keepalived/keepalived.conf')!;
    expect(readKeepalived(text)).toMatchObject({ isSound: true, notes: { problems: [], unknown: [] } });
    expect(readKeepalived(text.replace('interface.conf', 'other.conf')).isSound).toBe(false);
  });
});
