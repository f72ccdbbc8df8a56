/** What status.sh reads from the objects of a Deckhouse cluster, with a real kubectl and API server. */
import { join } from 'node:path';

import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape, runbooksOf } from 'kvorum/operations';

import { startComponents } from '../../judges/deckhouse/installed-master';
import { platformNeeds } from '../../judges/deckhouse/release';
import { StaticPlatform } from '../../judges/deckhouse/static-platform';
import { HOSTS } from '../../judges/etcd/etcd-hosts';
import { describeConformance } from '../../judges/shared';

/** The operator's address in the network of the test hosts. */
const DNS_POD = '10.77.0.1';
const SHAPE = ClusterShape.deckhouse({
  release: '1.76',
  etcd: EtcdVersion.V3_6,
  masters: HOSTS.slice(0, 1),
  workers: HOSTS.slice(1, 4),
});

describeConformance('status.sh on Deckhouse', platformNeeds, () => {
  let platform: StaticPlatform;
  let findings: readonly string[];

  const create = (apiVersion: string, kind: string, metadata: object, spec?: object): Promise<string> =>
    platform.kubectl(['create', '--filename=-'], { apiVersion, kind, metadata, spec });
  const setStatus = (object: string, status: object): Promise<string> =>
    platform.kubectl([
      ...['patch', ...object.split(' '), '--subresource=status', '--type=merge'],
      `--patch=${JSON.stringify({ status })}`,
    ]);

  /** A DNS Pod that answers on port 5353, and no Service for it. */
  async function addDnsPod(): Promise<void> {
    const { hosts } = platform;
    hosts.startProgram('dns', process.execPath, [join(__dirname, '../../judges/etcd-hosts/dns.cjs'), DNS_POD, '5353']);
    const ports = [{ containerPort: 9154 }, { name: 'dns', containerPort: 5353, protocol: 'UDP' }];
    const metadata = { name: 'dns', namespace: 'kube-system', labels: { 'k8s-app': 'kube-dns' } };
    await create('v1', 'Pod', metadata, { nodeName: 'etcd-1', containers: [{ name: 'dns', image: 'none', ports }] });
    const conditions = [{ type: 'Ready', status: 'True' }];
    await setStatus('pod dns -n kube-system', { phase: 'Running', podIP: DNS_POD, conditions });
    const config = `clusterDNS: [${DNS_POD}]\nclusterDomain: cluster.local`;
    await hosts.shell('etcd-1', `mkdir -p /var/lib/kubelet && echo '${config}' > /var/lib/kubelet/config.yaml`);
  }

  /** The DaemonSet of Cilium, which has not yet set up the network of the master. */
  async function addCilium(): Promise<void> {
    const labels = { app: 'agent' };
    const template = { metadata: { labels }, spec: { containers: [{ name: 'agent', image: 'none' }] } };
    await create('v1', 'Namespace', { name: 'd8-cni-cilium' });
    const metadata = { name: 'agent', namespace: 'd8-cni-cilium' };
    await create('apps/v1', 'DaemonSet', metadata, { selector: { matchLabels: labels }, template });
    await setStatus('daemonset agent -n d8-cni-cilium', { desiredNumberScheduled: 1, numberReady: 1 });
    await platform.kubectl(['taint', 'node', 'etcd-1', 'node.kubernetes.io/network-unavailable:NoSchedule']);
  }

  beforeAll(async () => {
    platform = await StaticPlatform.start('1.76');
    await addDnsPod();
    await addCilium();
    const { name, address } = HOSTS[1]!;
    const labels = { 'node.deckhouse.io/allow-bootstrap': 'false' };
    const spec = { address, credentialsRef: { kind: 'SSHCredentials', name: 'nodes' } };
    await create('deckhouse.io/v1alpha2', 'StaticInstance', { name, labels }, spec);
    await platform.kubectl(['wait', `staticinstance/${name}`, '--for=jsonpath={.status.currentStatus.phase}=Pending']);
    await create('v1', 'Node', { name: 'another-name' });
    await setStatus('node another-name', { addresses: [{ type: 'InternalIP', address: HOSTS[3]!.address }] });
    await startComponents(platform, ['etcd-1']);
    const { stdout } = await platform.hosts.operate(platform.hosts.write('status', runbooksOf(SHAPE)[0]!.text()));
    findings = stdout.match(/^! .*/gm) ?? [];
  });
  afterAll(() => platform.stop());

  test.each([
    [
      'the phase of a worker without a Node',
      'etcd-2: it is not a node, and its StaticInstance is in the phase Pending.',
    ],
    ['a worker without a StaticInstance', 'etcd-3: it is not a node, and has no StaticInstance.'],
    ['that a DNS Pod answers on its own port', 'the DNS Pods answer, but the Service kube-dns is missing'],
    [
      "the selector of Cilium's Pods",
      ' delete pods -n d8-cni-cilium --field-selector=spec.nodeName=etcd-1 -l app=agent',
    ],
  ])('reports %s', (_, finding) => {
    expect(findings).toContainEqual(expect.stringContaining(finding));
  });

  test('does not miss a worker whose Node has another name', () => {
    expect(findings).not.toContainEqual(expect.stringContaining('etcd-4: it is not a node'));
  });
});
