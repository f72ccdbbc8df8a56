import { ApiObject, App, Chart } from 'cdk8s';
import { loadAll } from 'js-yaml';

import { ClusterApp, SecretValue } from 'kvorum';
import { ClusterNetwork } from 'kvorum/kubeadm';

import { textOf } from '../machine/machines';
import { refusals } from '../support/errors';
import { kubeadm, lab } from './clusters';

const podSubnet = '10.244.0.0/16';
const make = (manifest: string) => refusals(() => ClusterNetwork.manifest(manifest, { podSubnet }));

const OBJECT = 'apiVersion: v1\nkind: Namespace\nmetadata:\n  name: kube-flannel\n';
const FLANNEL = (network: string) => `${OBJECT}---
apiVersion: v1
kind: ConfigMap
metadata: { name: kube-flannel-cfg, namespace: kube-flannel }
data:
  net-conf.json: |
    { "Network": "${network}", "Backend": { "Type": "vxlan" } }
`;

describe('a Pod network manifest', () => {
  it.each([
    ['a path in the image', '/usr/share/k8s/flannel/kube-flannel.yml'],
    ['an object', OBJECT],
    ['an object in JSON', '{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"a"}}'],
    ['several, with comments and empty documents between them', `# flannel\n---\n${OBJECT}---\n# none\n---\n${OBJECT}`],
    ['a list of objects', 'apiVersion: v1\nkind: List\nitems: []\n'],
    ['one with the same network', FLANNEL(podSubnet)],
  ])('may be %s', (_, manifest) => {
    expect(make(manifest)).toEqual([]);
  });

  it.each([
    ['a relative path', 'kube-flannel.yml', 'KV6610 manifest'],
    ['nothing', '', 'KV6610 manifest'],
    ['comments alone', '# later\n---\n', 'KV6610 manifest'],
    ['a text that is not YAML', `${OBJECT}---\nkind: [a\n`, 'KV6610 manifest'],
    ['an object without a name', `${OBJECT}---\napiVersion: v1\nkind: Namespace\n`, 'KV6610 manifest'],
    ['an object that only mentions a kind', 'metadata: { name: a }\nspec:\n  kind: a\n', 'KV6610 manifest'],
    ['one with another network', FLANNEL('10.96.0.0/16'), 'KV6611 podSubnet'],
  ])('may not be %s', (_, manifest, expected) => {
    expect(make(manifest)).toEqual([expected]);
  });

  it('reports the location of a problem', () => {
    expect(() => ClusterNetwork.manifest(`${OBJECT}---\nkind: Secret\n`, { podSubnet })).toThrow(
      'kubectl would not apply it: apiVersion is missing, in document 2',
    );
  });
});

describe('a chart as the Pod network', () => {
  function chartWith(kind: string, fields: object, app: App = new App()): Chart {
    const chart = new Chart(app, 'network', { namespace: 'kube-system' });
    new ApiObject(chart, 'object', { apiVersion: 'v1', kind, metadata: { name: 'network' }, ...fields });
    return chart;
  }
  const check = (chart: Chart) => refusals(() => ClusterNetwork.chart(chart, { podSubnet }));

  it("is applied by the first master, even if it is in the cluster's app", () => {
    const app = ClusterApp.forTesting();
    const network = ClusterNetwork.chart(chartWith('ConfigMap', { data: { ipam: 'kubernetes' } }, app), { podSubnet });
    const config = lab(app, kubeadm({ network })).machine('master01').toButane();
    expect(loadAll(textOf(config, '/etc/kvorum/network.yaml')!)).toEqual([
      {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'network', namespace: 'kube-system' },
        data: { ipam: 'kubernetes' },
      },
    ]);
    expect(app.render().map(({ path }) => path)).toContain('network.k8s.yaml');
  });

  it.each<[string, (subnet: string) => object]>([
    ['flannel', (subnet) => ({ data: { 'net-conf.json': `{ "Network": "${subnet}" }` } })],
    ['Cilium', (subnet) => ({ data: { 'cluster-pool-ipv4-cidr': subnet } })],
    ['Calico', (value) => ({ spec: { env: [{ name: 'CALICO_IPV4POOL_CIDR', value }] } })],
  ])("must have the cluster's subnet for %s", (_, fields) => {
    expect(check(chartWith('ConfigMap', fields(podSubnet)))).toEqual([]);
    expect(check(chartWith('ConfigMap', fields('10.0.0.0/8')))).toEqual(['KV6611 podSubnet']);
  });

  it('must not contain a secret', () => {
    expect(check(chartWith('Secret', { data: { 'ca.key': 'a2V5' } }))).toEqual(['KV6705 chart']);
    expect(check(chartWith('ConfigMap', { data: { key: SecretValue.fromEnv('KEY') } }))).toEqual(['KV6705 chart']);
    expect(check(chartWith('Secret', { type: 'kubernetes.io/service-account-token' }))).toEqual([]);
  });

  it('must be a chart with objects', () => {
    expect(check(new Chart(new App(), 'empty'))).toEqual(['KV6610 chart']);
    expect(check('calico.yaml' as unknown as Chart)).toEqual(['KV1203 chart']);
  });
});
