/** The settings of kube-proxy and CoreDNS, and `exposeMetrics`. */
import { execFileSync } from 'node:child_process';

import { ApiObject } from 'cdk8s';
import { ClusterApp, Findings } from 'kvorum';
import type { KubeadmProps } from 'kvorum/kubeadm';
import { YandexCloud } from 'kvorum/yandex';

import { BashSource } from '../../lib/core/output/bash-source';
import corefileSource from '../../lib/kubeadm/runbooks/settings/corefile.sh';
import { outputOf } from '../cluster/changed-programs';
import { itOnLinux } from '../judges/shared';
import { refusals } from '../support/errors';
import { foundOf } from '../support/findings';
import { silentStderr } from '../support/stderr';
import { backend, PROPS, stacksIn } from '../yandex/cloud-cluster';
import { KUBE_PROXY_SETTINGS } from './addon-values';
import { kubeadm, lab } from './clusters';

silentStderr();

function problemsOf(props: Partial<KubeadmProps>): readonly string[] {
  const create = () => lab(ClusterApp.forTesting(), kubeadm(props));
  try {
    create();
    return [];
  } catch {
    return refusals(create);
  }
}

test.each(KUBE_PROXY_SETTINGS)('kubeProxy %j is rejected: %s', (kubeProxy, isRejected) => {
  expect(problemsOf({ kubeProxy }).length > 0).toBe(isRejected);
});

test.each([
  [{ kubeProxy: { metricsBindAddress: '10.150.0.161:10249' } }, 'KV6670'],
  [{ kubeProxy: { nodePortAddresses: ['primary', '10.0.0.0/24'] } }, 'KV6670'],
  [{ coreDns: { stubDomains: { local: ['10.0.0.53'] } } }, 'KV6671'],
  [{ coreDns: { stubDomains: { 'shop.svc.cluster.local': ['10.0.0.53'] } } }, 'KV6671'],
  [{ coreDns: { upstreamServers: ['127.0.0.53'] } }, 'KV6671'],
  [{ coreDns: { stubDomains: { corp: ['10.96.0.10:53'] } } }, 'KV6671'],
  [{ coreDns: { stubDomains: { 'corp {\n}': ['10.0.0.53'] } } }, 'KV12'],
  [{ coreDns: { upstreamServers: ['10.0.0.53 {$HOME}'] } }, 'KV12'],
  [{ coreDns: { upstreamServers: [] } }, 'KV12'],
  [{ exposeMetrics: true, extraArgs: { scheduler: { 'bind-address': '0.0.0.0' } } }, 'KV6605'],
  [{ exposeMetrics: true, kubeProxy: { metricsBindAddress: '127.0.0.1' } }, 'KV6605'],
])('%j is rejected with %s', (props, code) => {
  expect(problemsOf(props)).toEqual([expect.stringContaining(code)]);
});

test.each([
  { coreDns: { stubDomains: { 'mycluster.local': ['10.96.0.11:5353'] }, upstreamServers: ['10.0.0.2'], replicas: 1 } },
  { extraArgs: { scheduler: { 'bind-address': '0.0.0.0' } } },
  { kubeProxy: 'nftables', coreDns: false, exposeMetrics: true },
])('%j is accepted', (props) => {
  expect(problemsOf(props)).toEqual([]);
});

test.each([
  [{ upstreamServers: ['10.0.0.2'] }, 1],
  [{ replicas: 3 }, 0],
])("coreDns %j conflicts with the program's own Corefile: %d", (coreDns, count) => {
  const app = ClusterApp.forTesting();
  const metadata = { name: 'coredns', namespace: 'kube-system' };
  new ApiObject(lab(app, kubeadm({ coreDns })), 'corefile', { apiVersion: 'v1', kind: 'ConfigMap', metadata });
  expect(foundOf(app, 'KV6671')).toHaveLength(count);
});

test('a new cluster, a restore and restore-addon have the settings', () => {
  const app = ClusterApp.forTesting();
  const coreDns = { stubDomains: { corp: ['10.0.0.53'] } };
  lab(app, kubeadm({ phase: undefined, coreDns, kubeProxy: { conntrack: { min: 4242 } }, exposeMetrics: true }));
  app.synth();
  const read = (path: string) => outputOf(app, `lab/${path}`);
  expect(read('create/init.sh')).toMatch(/corp=10\.0\.0\.53[^]*^address=10\.150\.0\.161$/m);
  for (const name of ['restore-cluster', 'restore-addon']) {
    for (const text of ['corp=10.0.0.53', '"min":4242', '0.0.0.0:10249'])
      expect(read(`runbooks/${name}.sh`)).toContain(text);
  }
});

test.each([
  [true, [10249, 10257, 10259, 2381]],
  [undefined, []],
])('with exposeMetrics: %s, Yandex Cloud opens the ports %j of the masters to the workers', (exposeMetrics, ports) => {
  const app = ClusterApp.forTesting();
  const cluster = lab(app, kubeadm({ exposeMetrics, phase: 'steady' }), {
    infrastructure: new YandexCloud({ ...PROPS, backend }),
  });
  Findings.of(cluster).acknowledge('KV7124', 'the configs are erased');
  const rules = [...stacksIn(app).values()]
    .flatMap(({ resource }) => Object.entries(resource.yandex_vpc_security_group_rule ?? {}))
    .filter(([name]) => name.includes('metrics'));
  expect(rules.map(([, { port }]) => port).sort()).toEqual(ports);
  for (const [, rule] of rules) {
    expect([rule.security_group_binding, rule.security_group_id]).toEqual(
      ['masters', 'workers'].map((group) => expect.stringContaining(group)),
    );
  }
});

describe('a Corefile', () => {
  const ROOT =
    '.:53 {\n    hosts {\n        10.0.0.9 git # own }\n    }\n    forward . /etc/resolv.conf {\n       max_concurrent 1000\n    }\n}\n';
  const OWN = 'own.example:53 {\n    forward . 10.0.0.7\n}\n';
  const stub = (servers: string) => `corp:53 {\n    errors\n    cache 30\n    forward . ${servers}\n}\n`;
  const definition = new BashSource(corefileSource).definition('edit_corefile');
  const edit = (input: string, zones: string, former = '') =>
    execFileSync('sh', ['-c', `${definition}\nedit_corefile "$@"`, 'sh', zones, former], {
      input,
      encoding: 'utf8',
      stdio: 'pipe',
    });

  itOnLinux("gets the program's zones, keeps the rest, and returns to what it was", () => {
    const edited = edit(ROOT + OWN, '.=10.0.0.2,10.0.0.3 corp=10.0.0.53:5353');
    expect(edited).toBe(ROOT.replace('/etc/resolv.conf', '10.0.0.2 10.0.0.3') + OWN + stub('10.0.0.53:5353'));
    expect(edit(edited, '', '. corp')).toBe(ROOT + OWN);
  });

  itOnLinux('has a zone replaced where it is', () => {
    expect(edit(stub('10.0.0.1') + ROOT, 'corp=10.0.0.2')).toBe(stub('10.0.0.2') + ROOT);
  });

  itOnLinux('without a place for the upstream servers is an error', () => {
    expect(() => edit(OWN, '.=10.0.0.2')).toThrow('has no line `forward .`');
  });
});
