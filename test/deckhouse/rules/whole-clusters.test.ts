/** Rules that need the hosts or the machines of a cluster. */
import { ClusterApp, Findings } from 'kvorum';
import { StaticInstance } from 'kvorum/deckhouse';

import type { Program } from '../../cluster/changed-programs';
import { inCloud, onHosts } from '../../cluster/deployed-programs';
import { foundOf } from '../../support/findings';
import { outcome } from './outcome';

function givenOf(code: string, program: Program): readonly string[] {
  const app = ClusterApp.forTesting();
  program(app);
  return foundOf(app, code).map(({ given }) => given);
}

const GIB = 2 ** 30;

test.each([
  [{ maxDbSize: 8 * GIB }, {}, ['10 GB']],
  [{ maxDbSize: 8 * GIB }, { etcdDiskSizeGb: 25 }, []],
  [{ maxDbSize: 4 * GIB }, {}, ['10 GB']],
  [{ maxDbSize: 4 * GIB, backup: { hostPath: '/var/backups' } }, {}, []],
  [{}, { memory: 32768 }, ['10 GB']],
  [{}, {}, []],
])('etcd with %j on masters with %j is too large for %j', (etcd, machine, given) => {
  const masters = { instanceClass: { cores: 4, memory: 16384, imageID: 'fd80example0image000', ...machine } };
  expect(givenOf('KV3609', inCloud({ cloud: { masters }, deckhouse: { controlPlaneManager: { etcd } } }))).toEqual(
    given,
  );
});

test.each([
  [undefined, ['10.0.0.10, 10.0.0.11, 10.0.0.12, 10.0.0.20']],
  [['10.0.0.0/28'], ['10.0.0.20']],
  [['10.0.0.0/28', '10.0.0.20'], []],
])('with noProxy %j, these hosts are reached through the proxy: %j', (noProxy, given) => {
  const install = { proxy: { httpsProxy: 'http://10.9.0.1:3128', noProxy } };
  expect(givenOf('KV3711', onHosts({ deckhouse: { install } }))).toEqual(given);
});

test('host bits in the network of a running cluster can be acknowledged', () => {
  const app = ClusterApp.forTesting();
  inCloud({ cloud: { nodeNetworkCIDR: '192.168.12.13/24' } })(app);
  expect(foundOf(app, 'KV3626')).toHaveLength(1);
  Findings.of(app).acknowledge('KV3626', 'the cluster runs with it');
  expect(foundOf(app, 'KV3626')).toEqual([]);
});

test.each([
  ['1.69', 1],
  ['1.70', 0],
])('an adopted node in %s: %d', (release, count) => {
  const metadata = { name: 'a', annotations: { 'static.node.deckhouse.io/skip-bootstrap-phase': '' } };
  const spec = { address: '10.0.0.10', credentialsRef: { kind: 'SSHCredentials', name: 'a' } } as const;
  expect(outcome('KV3515', (chart) => new StaticInstance(chart, 'a', { metadata, spec }), release)).toHaveLength(count);
});
