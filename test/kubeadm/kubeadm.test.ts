import { ClusterApp, SecretValue } from 'kvorum';
import type { MultiMasterCluster } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { EtcdConnection, EtcdVersion } from 'kvorum/etcd';
import { ClusterNetwork, KubernetesVersion } from 'kvorum/kubeadm';
import { LoginUser, TimeSync } from 'kvorum/machine';

import { refusals } from '../support/errors';
import { found } from '../support/findings';
import { silentStderr } from '../support/stderr';
import { hosts, kubeadm, lab, MASTERS, WORKERS } from './clusters';

silentStderr();

function unitsOf(cluster: MultiMasterCluster, host: string): readonly string[] {
  const units = cluster.machine(host).toButane().systemd?.units ?? [];
  return units.map(({ name }) => name).filter((name) => name.startsWith('kvorum-'));
}

function textOf(cluster: MultiMasterCluster, host: string, path: string): string | undefined {
  const file = cluster
    .machine(host)
    .toButane()
    .storage?.files?.find((one) => one.path === path);
  const contents = file?.contents;
  return contents !== undefined && 'inline' in contents ? contents.inline : undefined;
}

describe('in the bootstrap phase', () => {
  it('the first master creates the cluster, and every other host joins', () => {
    const cluster = lab(ClusterApp.forTesting());
    expect(unitsOf(cluster, 'master01')).toEqual([
      'kvorum-token.service',
      'kvorum-await-joins.service',
      'kvorum-await-joins.timer',
      'kvorum-renew-certificates.service',
      'kvorum-renew-certificates.timer',
      'kvorum-network.service',
      'kvorum-init.service',
    ]);
    expect(unitsOf(cluster, 'master02')).toEqual([
      'kvorum-token.service',
      'kvorum-await-joins.service',
      'kvorum-await-joins.timer',
      'kvorum-renew-certificates.service',
      'kvorum-renew-certificates.timer',
      'kvorum-join.service',
    ]);
    expect(unitsOf(cluster, 'worker01')).toEqual(['kvorum-join.service']);
  });

  it('masters join one at a time, workers when the endpoint is ready', () => {
    const cluster = lab(ClusterApp.forTesting());
    const waiting = ['master02', 'master03', 'worker01'].map(
      (host) => /until ready (\S+);/.exec(textOf(cluster, host, '/etc/kvorum/join.sh') ?? '')?.[1],
    );
    expect(waiting).toEqual([
      'https://10.150.0.161:6443',
      'https://10.150.0.162:6443',
      'https://api.lab.internal:8443',
    ]);
  });

  it('a master waits until its previous machine is removed from the cluster, a worker does not', () => {
    const cluster = lab(ClusterApp.forTesting());
    const asks = ['master01', 'master02', 'worker01'].map((host) =>
      textOf(cluster, host, '/etc/kvorum/join.sh')?.includes(`get node ${host} `),
    );
    expect(asks).toEqual([true, true, false]);
  });

  it('the program chooses the first master', () => {
    const cluster = lab(ClusterApp.forTesting(), kubeadm(), { firstMaster: 'master02' });
    expect(unitsOf(cluster, 'master02')).toContain('kvorum-init.service');
    expect(unitsOf(cluster, 'master01')).toContain('kvorum-join.service');
    expect(textOf(cluster, 'master01', '/etc/kvorum/join.sh')).toContain('until ready https://10.150.0.162:6443;');
  });

  it('a finding is reported until the phase is changed', () => {
    const app = ClusterApp.forTesting();
    lab(app);
    expect(found(app)).toEqual(['KV6607 lab distribution.phase']);
  });
});

describe('in the steady phase', () => {
  it('no host creates a cluster, and all wait for the endpoint', () => {
    const app = ClusterApp.forTesting();
    const cluster = lab(app, kubeadm({ phase: 'steady' }));
    for (const { name } of [...MASTERS, ...WORKERS]) {
      expect(unitsOf(cluster, name)).not.toContain('kvorum-init.service');
      expect(unitsOf(cluster, name)).not.toContain('kvorum-network.service');
      expect(textOf(cluster, name, '/etc/kvorum/join.sh')).toContain('until ready https://api.lab.internal:8443;');
      expect(textOf(cluster, name, '/etc/kvorum/kubeadm.yaml')).not.toContain('InitConfiguration');
    }
    expect(found(app)).toEqual([]);
  });

  it('the token is renewed by hand, or by a timer on request', () => {
    expect(unitsOf(lab(ClusterApp.forTesting(), kubeadm({ phase: 'steady' })), 'master01')).not.toContain(
      'kvorum-token.timer',
    );
    const open = kubeadm({ phase: 'steady', acceptJoins: true });
    expect(unitsOf(lab(ClusterApp.forTesting(), open), 'master01')).toContain('kvorum-token.timer');
  });
});

describe('cluster options', () => {
  it('the audit policy: file, flags and volumes on every master, and none on workers', () => {
    const cluster = lab(ClusterApp.forTesting(), kubeadm(), { audit: AuditPolicy.recommended() });
    const configuration = textOf(cluster, 'master01', '/etc/kvorum/kubeadm.yaml');
    expect(configuration).toContain('audit-policy-file');
    expect(configuration).toContain('name: audit-log');
    for (const { name } of MASTERS)
      expect(textOf(cluster, name, '/etc/kubernetes/audit/policy.yaml')).toContain('kind: Policy');
    expect(textOf(cluster, 'worker01', '/etc/kubernetes/audit/policy.yaml')).toBeUndefined();
  });

  it("the etcd backup, with the release's etcd image", () => {
    const app = ClusterApp.forTesting();
    lab(app, kubeadm({ toolImage: 'curlimages/curl:8.10.1' }), { etcd: { backup: {} } });
    const manifest = app.render().find(({ path }) => path === 'lab.k8s.yaml');
    expect(String(manifest?.text)).toContain('registry.k8s.io/etcd:3.6.8-0');
  });

  it('an external etcd, with its own certificate', () => {
    const external = new EtcdConnection({ endpoints: ['https://10.150.0.20:2379'] });
    const pem = (name: string) => SecretValue.fromEnv(name);
    const etcdClient = { ca: pem('ETCD_CA'), certificate: pem('ETCD_CERT'), key: pem('ETCD_KEY') };
    const cluster = lab(ClusterApp.forTesting(), kubeadm({ etcdClient }), { etcd: { external } });
    expect(textOf(cluster, 'master01', '/etc/kvorum/kubeadm.yaml')).toContain('https://10.150.0.20:2379');
    expect(textOf(cluster, 'master02', '/etc/kvorum/pki/apiserver-etcd-client.key')).toContain('env:ETCD_KEY');
    expect(textOf(cluster, 'master02', '/etc/kvorum/pki/etcd/ca.crt')).toContain('env:ETCD_CA');
    expect(textOf(cluster, 'master02', '/etc/kvorum/pki/etcd/ca.key')).toBeUndefined();
  });

  it('any machine part can be added until synth', () => {
    const cluster = lab(ClusterApp.forTesting());
    cluster.machine('master02').add(new LoginUser({ name: 'admin', admin: true }));
    expect(
      cluster
        .machine('master02')
        .toButane()
        .passwd?.users?.map(({ name }) => name),
    ).toContain('admin');
  });
});

describe('a cluster is rejected', () => {
  const endpoints = ['https://10.150.0.20:2379'];
  const external = new EtcdConnection({ endpoints });
  const pem = SecretValue.fromEnv('PEM');
  const etcdClient = { ca: pem, certificate: pem, key: pem };
  it.each([
    ['without hosts', kubeadm(), { infrastructure: undefined, endpoint: undefined }, ['KV6602 infrastructure']],
    ['with masters and no endpoint', kubeadm(), { endpoint: undefined }, ['KV6601 endpoint']],
    [
      'with the hosts in the network of the Services',
      kubeadm({ serviceSubnet: '10.150.0.0/16' }),
      {},
      ['KV6604 distribution.serviceSubnet'],
    ],
    [
      'with Pods and Services in one network',
      kubeadm({ network: ClusterNetwork.none({ podSubnet: '10.100.0.0/16' }) }),
      {},
      ['KV6604 distribution.network.podSubnet'],
    ],
    [
      'with flags that the library writes',
      kubeadm({ extraArgs: { apiServer: { 'shutdown-delay-duration': '1s' }, kubelet: { 'node-ip': '10.0.0.1' } } }),
      {},
      ['KV6605 extraArgs.apiServer.shutdown-delay-duration', 'KV6605 extraArgs.kubelet.node-ip'],
    ],
    [
      'without anonymous requests for its health',
      kubeadm({ extraArgs: { apiServer: { 'anonymous-auth': 'false' } } }),
      {},
      ['KV6606 extraArgs.apiServer.anonymous-auth'],
    ],
    [
      'with a feature gate that its kubeadm does not have, or has locked',
      kubeadm({ featureGates: { EtcdLearnerMode: false, NodeLocalCRISocket: false } }),
      {},
      ['KV6616 distribution.featureGates.EtcdLearnerMode', 'KV6616 distribution.featureGates.NodeLocalCRISocket'],
    ],
    [
      'with an external etcd that is too old',
      kubeadm({ etcdClient }),
      { etcd: { external: new EtcdConnection({ endpoints, version: EtcdVersion.of('3.5.23') }) } },
      ['KV6617 etcd.external'],
    ],
    ['with an external etcd and no certificate', kubeadm(), { etcd: { external } }, ['KV6613 distribution.etcdClient']],
    [
      'with a worker that has the label of masters',
      kubeadm(),
      {
        infrastructure: hosts({
          workers: [{ ...WORKERS[0]!, labels: { 'node-role.kubernetes.io/control-plane': '' } }],
        }),
      },
      ['KV6614 infrastructure'],
    ],
    [
      'with a zone that cannot be a label',
      kubeadm(),
      { infrastructure: hosts({ workers: [{ ...WORKERS[0]!, zone: 'DC 1 / row 3' }] }) },
      ['KV2004 infrastructure'],
    ],
    [
      'with two files for one flag',
      kubeadm({ files: [{ flag: 'encryption-provider-config', path: '/etc/kubernetes/own.yaml', content: 'a' }] }),
      {},
      ['KV6615 distribution.files'],
    ],
  ])('%s', (_, distribution, change, faults) => {
    expect(refusals(() => lab(ClusterApp.forTesting(), distribution, change as never))).toEqual(faults);
  });

  it('with two masters and an arbiter', () => {
    const infrastructure = hosts({ masters: MASTERS.slice(0, 2), arbiter: MASTERS[2]! });
    const make = () => lab(ClusterApp.forTesting(), kubeadm(), { replicas: '2+arbiter', infrastructure });
    expect(refusals(make)).toEqual(['KV6603 replicas']);
  });

  it('but not with similar valid props', () => {
    const distribution = kubeadm({
      serviceSubnet: '10.151.0.0/16',
      extraArgs: { apiServer: { 'event-ttl': '2h' }, kubelet: { v: '3' } },
      files: [{ flag: 'admission-control-config-file', path: '/etc/kubernetes/admission.yaml', content: 'a' }],
      featureGates: { PublicKeysECDSA: true, NodeLocalCRISocket: true },
      etcdClient,
    });
    const labels = { 'node.kubernetes.io/pool': 'a', 'example.com/rack': '7' };
    const infrastructure = hosts({ workers: [{ ...WORKERS[0]!, labels }] });
    const connection = new EtcdConnection({ endpoints, version: EtcdVersion.of('3.5.24') });
    const cluster = lab(ClusterApp.forTesting(), distribution, { infrastructure, etcd: { external: connection } });
    expect(textOf(cluster, 'worker01', '/etc/kvorum/kubeadm.yaml')).toContain(
      'node.kubernetes.io/pool=a,example.com/rack=7',
    );
  });
});

describe('findings', () => {
  it('a host without time synchronization', () => {
    const app = ClusterApp.forTesting();
    const cluster = lab(app, kubeadm({ phase: 'steady' }), { infrastructure: hosts({ parts: [] }) });
    expect(found(app)).toEqual(['KV6609 lab']);
    for (const machine of cluster.machines) machine.add(new TimeSync({ servers: ['ntp.example.org'] }));
    expect(found(app)).toEqual([]);
  });

  it('two clusters with the same secrets, unless one of them was rejected', () => {
    const app = ClusterApp.forTesting();
    const steady = () => kubeadm({ phase: 'steady' });
    expect(refusals(() => lab(app, steady(), { firstMaster: 'nobody' }))).not.toEqual([]);
    lab(app, steady(), {}, 'one');
    expect(found(app)).toEqual([]);
    lab(app, steady(), {}, 'two');
    expect(found(app)).toEqual(['KV2506 two infrastructure', 'KV6608 two distribution.secrets']);
  });
});

describe('API server flags that conflict with the file for anonymous requests', () => {
  const oidc = { 'oidc-issuer-url': 'https://id.example.org', 'oidc-client-id': 'kubernetes' };
  const extraArgs = { apiServer: { 'anonymous-auth': 'true', ...oidc } };
  const make = (version: string) => () =>
    lab(ClusterApp.forTesting(), kubeadm({ extraArgs, kubernetesVersion: KubernetesVersion.of(version) }));

  it('are rejected from 1.34, which uses the file', () => {
    expect(refusals(make('1.34.4'))).toEqual([
      'KV6605 extraArgs.apiServer.anonymous-auth',
      'KV6605 extraArgs.apiServer.oidc-issuer-url',
      'KV6605 extraArgs.apiServer.oidc-client-id',
    ]);
    expect(refusals(make('1.33.13'))).toEqual([]);
  });
});

describe('what a release needs', () => {
  const configurationOf = (version: string): string => {
    const distribution = kubeadm({ kubernetesVersion: KubernetesVersion.of(version) });
    return textOf(lab(ClusterApp.forTesting(), distribution), 'master01', '/etc/kvorum/kubeadm.yaml') ?? '';
  };

  it('FlexVolumes outside /usr, as long as kubeadm mounts their directory', () => {
    expect(configurationOf('1.35.4')).toContain('flex-volume-plugin-dir');
    expect(configurationOf('1.36.3')).not.toContain('flex-volume-plugin-dir');
  });

  it('anonymous requests reach the health pages only, from 1.34', () => {
    expect(configurationOf('1.33.13')).not.toContain('authentication-config');
    expect(configurationOf('1.34.4')).toContain('authentication-config');
  });
});
