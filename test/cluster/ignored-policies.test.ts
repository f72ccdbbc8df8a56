/** flannel accepts NetworkPolicies, and isolates nothing. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ApiObject, Chart, Include } from 'cdk8s';
import type { Construct } from 'constructs';
import { ClusterApp, Findings } from 'kvorum';
import type { MultiMasterCluster } from 'kvorum';
import { Cni, ModuleConfig } from 'kvorum/deckhouse';
import { Manifests } from 'kvorum/existing';
import { ClusterNetwork } from 'kvorum/kubeadm';

import { collectFindings } from '../../lib/core';
import { kubeadm, lab } from '../kubeadm/clusters';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import type { Program } from './changed-programs';
import { adopted } from './changed-programs';
import { onHosts } from './deployed-programs';

const folder = freshFolder();
silentStderr();

const policy = (name: string) => ({
  ...{ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy' },
  ...{ metadata: { name, namespace: 'shop' }, spec: { podSelector: {} } },
});
const addPolicy = (scope: Construct, name = 'deny'): ApiObject => new ApiObject(scope, name, policy(name));

function fileWith(manifest: object): string {
  const path = join(folder(), 'objects.yaml');
  writeFileSync(path, JSON.stringify(manifest));
  return path;
}

const withFlannel =
  (add: (cluster: MultiMasterCluster) => unknown, network = ClusterNetwork.flannel()): Program =>
  (app) =>
    add(lab(app, kubeadm({ network }), { runbooks: false }));

/** Each finding as its level and its objects. */
function said(program: Program, lock?: string): readonly string[] {
  const app = ClusterApp.forTesting({ lock });
  program(app);
  const { errors, warnings } = collectFindings(app);
  return [
    ...errors.flatMap(({ code, given }) => (code === 'KV2530' ? `error ${given}` : [])),
    ...warnings.flatMap(({ type, details }) => (type.code === 'KV2530' ? `warning ${details.given}` : [])),
  ];
}

const ERROR = ['error NetworkPolicy/shop/deny'];

test.each<[string, (cluster: MultiMasterCluster) => unknown]>([
  ['the cluster', addPolicy],
  ['a chart of the cluster', (cluster) => addPolicy(new Chart(cluster, 'shop'))],
  ['a chart next to the only cluster', ({ node }) => addPolicy(new Chart(node.root, 'shop'))],
  ['an Include, which Helm is too', (cluster) => new Include(cluster, 'shop', { url: fileWith(policy('deny')) })],
  [
    'a list',
    (cluster) =>
      new Include(cluster, 'shop', { url: fileWith({ apiVersion: 'v1', kind: 'List', items: [policy('deny')] }) }),
  ],
  ['Manifests', (cluster) => Manifests.fromFiles(cluster, 'shop', [fileWith(policy('deny'))])],
])('a policy in %s is rejected', (_, add) => {
  expect(said(withFlannel(add))).toEqual(ERROR);
});

test('the error can be acknowledged', () => {
  expect(
    said(withFlannel((cluster) => Findings.of(addPolicy(cluster).chart).acknowledge('KV2530', 'for later'))),
  ).toEqual([]);
});

test('another Pod network, a controller for policies, or a second cluster is accepted', () => {
  const cilium = ClusterNetwork.manifest('/usr/share/k8s/cilium.yml', { podSubnet: '10.244.0.0/16' });
  expect(said(withFlannel(addPolicy, cilium))).toEqual([]);
  const containers = [{ name: 'a', image: 'registry.k8s.io/networking/kube-network-policies:v0.9.0' }];
  const controller = { apiVersion: 'apps/v1', kind: 'DaemonSet', spec: { template: { spec: { containers } } } };
  expect(said(withFlannel((cluster) => [addPolicy(cluster), new ApiObject(cluster, 'policies', controller)]))).toEqual(
    [],
  );
  const twoClusters: Program = (app) => {
    withFlannel(() => addPolicy(new Chart(app, 'shop')))(app);
    onHosts()(app);
  };
  expect(said(twoClusters)).toEqual([]);
});

test('a running cluster is only warned about the policies that it has', () => {
  const first = withFlannel((cluster) => Findings.of(addPolicy(cluster).chart).acknowledge('KV2530', 'it has run so'));
  const lock = adopted(first, folder());
  expect(said(withFlannel(addPolicy), lock)).toEqual(['warning NetworkPolicy/shop/deny']);
  expect(
    said(
      withFlannel((cluster) => [addPolicy(cluster), addPolicy(cluster, 'new')]),
      lock,
    ),
  ).toEqual(['error NetworkPolicy/shop/new', 'warning NetworkPolicy/shop/deny']);
});

test.each<[string, Cni, boolean, readonly string[]]>([
  ['flannel', Cni.flannel(), false, ERROR],
  ['flannel and network-policy-engine', Cni.flannel(), true, []],
  ['Cilium', Cni.cilium(), false, []],
])('Deckhouse with %s', (_, cni, hasEngine, expected) => {
  const program: Program = (app) => {
    onHosts({ deckhouse: { cni } })(app);
    const cluster = app.node.findChild('prod');
    addPolicy(cluster);
    if (hasEngine)
      new ModuleConfig(cluster, 'engine', { metadata: { name: 'network-policy-engine' }, spec: { enabled: true } });
  };
  expect(said(program)).toEqual(expected);
});
