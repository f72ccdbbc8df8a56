import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { createServer } from 'node:net';
import { dirname, join } from 'node:path';

import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { kubectl } from '../../judges/kubernetes/kubectl';
import { describeConformance, judge } from '../../judges/shared';
import type { Outcome } from '../../package/built';
import { checkout, run } from '../../package/built';
import { itAtLength } from '../../support/seed';
import { crdsOf, schemaNeeds } from '../deckhouse/settings';

const from = (path: string): string => `require(${JSON.stringify(join(checkout, path))})`;
const PROGRAM = `const { ApiObject } = ${from('node_modules/cdk8s')};
const { ClusterApp, Drift, ExistingHosts, Findings, MultiMasterCluster, SecretValue } = ${from('build')};
const { Cni, Deckhouse, DeckhouseRelease } = ${from('build/deckhouse')};
const { group = { kubelet: { maxPods: 100 }, labels: { disk: 'ssd' } }, env = [{ name: 'A', value: 'hunter' }], word = 'hunter', drift, more, many = [] } = JSON.parse(process.env.WISH);
const app = new ClusterApp();
Findings.of(app).acknowledge('KV1110:Secret/default/web/stringData.word', 'diff compares it, and still hides it');
const cluster = new MultiMasterCluster(app, 'prod', {
  replicas: 3,
  distribution: new Deckhouse({ release: DeckhouseRelease.V1_76, cni: Cni.cilium({ tunnelMode: 'VXLAN' }), deckhouse: { releaseChannel: 'Stable' } }),
  infrastructure: new ExistingHosts({
    masters: [0, 1, 2].map((i) => ({ name: 'master-' + i, address: '10.0.0.1' + i })),
    ssh: { user: 'ubuntu', privateKey: SecretValue.fromEnv('KEY') },
  }),
});
cluster.deckhouse.addNodeGroup('worker', group);
const metadata = { name: 'web', namespace: 'default' };
const container = { name: 'web', image: 'web:1', env, args: [], ports: [{ containerPort: 80 }], resources: { requests: { cpu: 0.5 } } };
const template = { metadata: { labels: { app: 'web' } }, spec: { hostNetwork: false, containers: [container] } };
new ApiObject(cluster, 'web', { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { selector: { matchLabels: { app: 'web' } }, template } });
new ApiObject(cluster, 'word', { apiVersion: 'v1', kind: 'Secret', metadata, stringData: { word } });
if (more) new ApiObject(cluster, 'more', { metadata, ...more });
many.forEach((one, i) => new ApiObject(cluster, 'many-' + i, one));
if (drift) Drift.of(cluster).acknowledge(drift);
app.synth();
`;

describeConformance('kvorum diff', { shared: schemaNeeds, judges: apiServerJudges }, () => {
  let server: ApiServer;
  const at = (name: string): string => join(server.folder, name);
  const admin = async (line: string, ...more: readonly string[]): Promise<void> => {
    expect(await kubectl(server.kubeconfig, [...line.split(' '), ...more])).toMatchObject({ accepted: true });
  };
  const diff = (wish: object, ...args: readonly string[]): Outcome =>
    run(process.execPath, [join(checkout, 'build/cli/main.js'), 'diff', ...args], server.folder, {
      PATH: `${dirname(judge('kubectl'))}:${process.env.PATH}`,
      KUBECONFIG: at('contexts'),
      KUBECACHEDIR: at('kubectl'),
      WISH: JSON.stringify(wish),
    });
  const rowsOf = ({ stdout }: Outcome): readonly string[] =>
    (stdout.match(/^ {2}[~+!] .*/gm) ?? []).map((row) => row.trim().replace(/ +/g, ' '));

  beforeAll(async () => {
    server = await ApiServer.start({ crds: crdsOf('v1.76') });
    writeFileSync(at('cdk8s.yaml'), 'app: node main.js\n');
    writeFileSync(at('main.js'), PROGRAM);
    const KEY = generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
    expect(run(process.execPath, ['main.js'], server.folder, { KEY, WISH: '{}' })).toMatchObject({ status: 0 });
    const config = JSON.parse(readFileSync(server.kubeconfig, 'utf8')) as {
      users: { name: string; user: object }[];
      contexts: object[];
    };
    config.users.push({ name: 'reader', user: { ...config.users[0]!.user, as: 'reader' } });
    config.contexts.push({ name: 'reader', context: { cluster: 'judge', user: 'reader' } });
    writeFileSync(at('contexts'), JSON.stringify(config));
    await admin('create clusterrole reader --verb=get --resource=nodegroups,moduleconfigs,staticinstances,deployments');
    await admin('create clusterrolebinding reader --clusterrole=reader --user=reader');
  });
  afterAll(() => server.stop());

  const CHANGED = { group: { kubelet: { maxPods: 120 } }, env: [{ name: 'B', value: 'hunter' }], word: 'hunter2' };

  describe.each(['apply', 'apply --server-side --field-manager=kustomize-controller'])('after kubectl %s', (apply) => {
    beforeAll(async () => {
      await admin('delete --ignore-not-found -f', at('dist'));
      await admin(`${apply} -f`, at('dist'));
      await admin('label nodegroup worker other=by-a-controller --field-manager=node-manager');
      await admin('label nodegroup worker added=by-hand');
      await admin('set env deployment/web INJECTED=1');
    });

    itAtLength('ignores fields that servers and controllers have filled in', () => {
      const outcome = diff({});
      expect([outcome.status, rowsOf(outcome), outcome.stderr]).toEqual([0, [], '']);
      expect(outcome.stdout).toContain('without the values of their secrets:\n  SSHCredentials static-nodes\n');
    });

    it('lists changed and removed fields with their effects, without secrets', () => {
      const outcome = diff(CHANGED);
      expect([outcome.status, ...rowsOf(outcome)]).toEqual([
        2,
        '~ NodeGroup worker kubelet.maxPods 100 -> 120 restarts kubelet, one node at a time',
        '~ NodeGroup worker nodeTemplate.labels.disk ssd -> none',
        ...['A.name', 'A.value', 'B.name', 'B.value'].map(
          (place) => `~ Deployment default/web template.spec.containers.web.env.${place}`,
        ),
        '~ Secret default/web data.word',
      ]);
      expect(outcome.stdout).not.toMatch(/hunter|aHVudGVy/);
    });

    it('agrees with a server-side dry run, which changes nothing', () => {
      expect(rowsOf(diff(CHANGED, '--server'))).toEqual(rowsOf(diff(CHANGED)));
    });

    it('lists the fields that were added by hand separately, and masks them', () => {
      const { status, stdout } = diff({}, '--json');
      const env = 'spec.template.spec.containers.web.env.INJECTED';
      expect([status, JSON.parse(stdout).addedByHand]).toEqual([
        0,
        [
          { subject: 'NodeGroup worker', property: 'metadata.labels.added', value: 'by-hand' },
          { subject: 'Deployment default/web', property: `${env}.name` },
          { subject: 'Deployment default/web', property: `${env}.value` },
        ],
      ]);
    });
  });

  describe('with many objects of a kind', () => {
    const policy = (namespace: string, name: string) => ({
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { namespace, name },
      spec: { podSelector: { matchLabels: { app: `${namespace}-${name}` } } },
    });
    const many = ['default', 'kube-public'].flatMap((namespace) => [...'abc'].map((name) => policy(namespace, name)));

    /** The server's own count of requests for NetworkPolicies, by verb. */
    async function requests(): Promise<Record<string, number>> {
      const { stdout } = await kubectl(server.kubeconfig, ['get', '--raw', '/metrics']);
      const counts: Record<string, number> = { GET: 0, LIST: 0 };
      const lines = /^apiserver_request_total\{.*resource="networkpolicies".*verb="(GET|LIST)".*\} (\d+)$/gm;
      for (const [, verb, count] of stdout.matchAll(lines)) counts[verb!]! += Number(count);
      return counts;
    }

    beforeAll(async () => {
      writeFileSync(at('many.json'), JSON.stringify({ apiVersion: 'v1', kind: 'List', items: many }));
      await admin('apply -f', at('many.json'));
    });

    itAtLength('lists the kind once', async () => {
      const before = await requests();
      expect(rowsOf(diff({ many: [...many, policy('default', 'd')] }))).toEqual(['+ NetworkPolicy default/d']);
      expect(await requests()).toEqual({ GET: before.GET, LIST: before.LIST! + 1 });
    });

    it('reads what a role allows: a list in one namespace, and some names in another', async () => {
      await admin('-n default create role some --verb=list --resource=networkpolicies');
      const names = [...'acd'].map((name) => `--resource-name=${name}`);
      await admin('-n kube-public create role some --verb=get --resource=networkpolicies', ...names);
      for (const namespace of ['default', 'kube-public'])
        await admin(`-n ${namespace} create rolebinding some --role=some --user=reader`);
      const { stdout } = diff({ many: [...many, policy('kube-public', 'd')] }, '--context', 'reader', '--json');
      const { changes, unseen } = JSON.parse(stdout) as Record<string, { subject: string }[]>;
      const policies = (rows: { subject: string }[]) => rows.map((row) => row.subject).filter((s) => /^Net/.test(s));
      expect([policies(changes!), policies(unseen!)]).toEqual([
        ['NetworkPolicy kube-public/d'],
        ['NetworkPolicy kube-public/b'],
      ]);
    });
  });

  itAtLength('calls the objects of a new Namespace new, but not those of a missing one', () => {
    const settings = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', namespace: 'fresh' } };
    const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'fresh' } };
    const outcome = diff({ many: [namespace, settings] }, '--server');
    expect([outcome.status, ...[...rowsOf(outcome)].sort()]).toEqual([2, '+ ConfigMap fresh/a', '+ Namespace fresh']);
    expect(diff({ many: [settings] }, '--server').status).toBe(1);
  });

  itAtLength('uses the service account of a Pod', () => {
    const { clusters, users } = JSON.parse(readFileSync(server.kubeconfig, 'utf8'));
    const { hostname, port } = new URL(clusters[0].cluster.server);
    const script = `mount -t tmpfs none /var/run/ && account=/var/run/secrets/kubernetes.io/serviceaccount &&
      mkdir -p $account && cp "$CA" $account/ca.crt && printf %s "$TOKEN" > $account/token && exec "$@"`;
    const command = [process.execPath, join(checkout, 'build/cli/main.js'), 'diff'];
    const outcome = run(
      'unshare',
      ['--map-root-user', '--mount', 'sh', '-c', script, 'sh', ...command],
      server.folder,
      {
        PATH: `${dirname(judge('kubectl'))}:${process.env.PATH}`,
        HOME: at('pod'),
        KUBECONFIG: '',
        KUBERNETES_SERVICE_HOST: hostname,
        KUBERNETES_SERVICE_PORT: port,
        CA: clusters[0].cluster['certificate-authority'],
        TOKEN: users[0].user.token,
        WISH: '{}',
      },
    );
    expect([outcome.status, outcome.stderr]).toEqual([0, '']);
  });

  itAtLength('gives up on a server that never answers', async () => {
    const silent = createServer().listen(0, '127.0.0.1');
    await once(silent, 'listening');
    try {
      const config = JSON.parse(readFileSync(at('contexts'), 'utf8'));
      config.clusters.push({
        name: 'silent',
        cluster: { server: `http://127.0.0.1:${(silent.address() as AddressInfo).port}` },
      });
      config.contexts.push({ name: 'silent', context: { cluster: 'silent', user: 'reader' } });
      writeFileSync(at('contexts'), JSON.stringify(config));
      expect(diff({}, '--context', 'silent', '--request-timeout', '1')).toMatchObject({
        status: 1,
        stderr: expect.stringContaining('there was no answer within 1 s'),
      });
    } finally {
      silent.close();
    }
  });

  itAtLength('needs only read access, and reports what it may not read', () => {
    const { status, stdout } = diff(CHANGED, '--context', 'reader');
    expect([status, stdout]).toEqual([5, expect.stringContaining('100 -> 120')]);
    expect(stdout).toContain('  Secret default/web: User "reader" cannot get resource "secrets"');
  });

  itAtLength('shows new objects, kinds that the cluster lacks, and what the server would reject', () => {
    const more = { apiVersion: 'v1', kind: 'ConfigMap', data: { 'no key': '' } };
    expect(rowsOf(diff({ more }))).toEqual(['+ ConfigMap default/web']);
    expect(diff({ more }, '--server')).toMatchObject({
      status: 1,
      stdout: expect.stringMatching(/! ConfigMap .*no key/),
    });
    expect(rowsOf(diff({ more: { apiVersion: 'example.org/v1', kind: 'Thing' } }))).toEqual([
      expect.stringContaining('does not serve this kind'),
    ]);
  });

  it('fails if the cluster cannot be read, instead of reporting no difference', () => {
    expect(diff({}, '--context', 'other')).toMatchObject({
      status: 1,
      stdout: '',
      stderr: expect.stringContaining('kubectl cannot read'),
    });
  });

  itAtLength('detects a manual edit, unless that field is acknowledged', async () => {
    await admin('patch nodegroup worker --type=merge -p', '{"spec":{"kubelet":{"maxPods":90}}}');
    const drift = { object: 'NodeGroup/worker', field: 'spec.kubelet', reason: 'an experiment' };
    expect(diff({ drift })).toMatchObject({ status: 0, stdout: expect.stringContaining('90 -> 100: an experiment') });
    const { status, stdout } = diff({ drift: { ...drift, field: 'spec.kube' } }, 'prod', '--json');
    expect([status, JSON.parse(stdout)]).toMatchObject([
      2,
      { changes: [{ before: 90, after: 100 }], unused: [{ field: 'spec.kube' }] },
    ]);
  });
});
