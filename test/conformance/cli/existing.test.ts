import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

import { ClusterApp } from '../../../lib/app/cluster-app';
import { ExistingKeepalived } from '../../../lib/balancer/existing/existing-keepalived';
import * as KEYWORDS from '../../../lib/balancer/existing/haproxy-keywords';
import { readHaproxy } from '../../../lib/balancer/existing/read-haproxy';
import { readKeepalived } from '../../../lib/balancer/existing/read-keepalived';
import { configurationText } from '../../../lib/balancer/haproxy/lines';
import { collectFindings } from '../../../lib/core/errors/findings';
import type { SecretValue } from '../../../lib/core/secrets/secret-value';
import { kvorum } from '../../cli/kvorum';
import {
  FORMS,
  GROUP,
  HAPROXY,
  KEEPALIVED,
  INSTALL,
  KUBEADM,
  MASTER_NODES,
  nodeObject,
  PLATFORM,
  put,
  stream,
  systemSecret,
  withPassword,
} from '../../existing/samples';
import { haproxyFaults, inNamespaces, keepalivedFaults } from '../../judges/balancer';
import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { kubectl } from '../../judges/kubernetes/kubectl';
import { describeConformance, judge } from '../../judges/shared';
import { freshFolder, textsBelow } from '../../support/folders';
import { sampleOf } from '../../support/seed';
import { crdsOf, schemaNeeds } from '../deckhouse/settings';

const folder = freshFolder();

function imported(...args: readonly string[]) {
  const { out, err } = kvorum('import', '--json', '--into', join(folder(), 'prod'), ...args);
  expect(err).toBe('');
  const { outcomes, obstacle, notes } = JSON.parse(out);
  expect(obstacle).toBeUndefined();
  const changed: string[] = outcomes
    .filter(({ result }: any) => result === 'different' || result === 'added')
    .map(({ subject }: any) => basename(subject))
    .sort();
  return { changed, notes: notes.join('\n'), project: textsBelow(join(folder(), 'prod')) };
}

describeConformance('kvorum import --context', { shared: schemaNeeds, judges: apiServerJudges }, () => {
  let server: ApiServer;
  const environment = { ...process.env };
  const admin = async (line: string, ...objects: readonly object[]): Promise<void> => {
    expect(await kubectl(server.kubeconfig, line.split(' '), stream(...objects))).toMatchObject({ accepted: true });
  };

  // Neither user may write.
  beforeAll(async () => {
    server = await ApiServer.start();
    const config = JSON.parse(readFileSync(server.kubeconfig, 'utf8'));
    for (const [name, apiGroups] of Object.entries({ reader: ['*'], guest: ['deckhouse.io'], nobody: ['none'] })) {
      config.users.push({ name, user: { ...config.users[0].user, as: name } });
      config.contexts.push({ name, context: { cluster: 'judge', user: name } });
      await admin('create -f -', {
        apiVersion: 'rbac.authorization.k8s.io/v1',
        kind: 'ClusterRole',
        metadata: { name },
        rules: [{ apiGroups, resources: ['*'], verbs: ['get', 'list'] }],
      });
      await admin(`create clusterrolebinding ${name} --clusterrole=${name} --user=${name}`);
    }
    put(server.folder, { contexts: JSON.stringify(config) });
    Object.assign(process.env, {
      PATH: `${dirname(judge('kubectl'))}:${process.env.PATH}`,
      KUBECONFIG: join(server.folder, 'contexts'),
      KUBECACHEDIR: join(server.folder, 'kubectl'),
    });
    const nodes = [...MASTER_NODES, nodeObject('by-hand', '10.7.0.29', { 'node.deckhouse.io/group': 'web' })];
    // The import reads the kubelets of Ready Nodes, and the server would then connect to these made-up addresses.
    const conditions = [{ type: 'Ready', status: 'Unknown' }];
    await admin('create -f -', ...nodes.map((node) => ({ ...node, status: { ...node.status, conditions } })));
  });
  afterAll(async () => {
    process.env = environment;
    await server.stop();
  });

  it('reads a kubeadm cluster', async () => {
    const metadata = {
      name: 'kube-scheduler-cp-0',
      namespace: 'kube-system',
      annotations: { 'kubernetes.io/config.mirror': 'a' },
    };
    await admin(
      'create -f -',
      {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'kubeadm-config', namespace: 'kube-system' },
        data: { ClusterConfiguration: KUBEADM },
      },
      {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata,
        spec: {
          nodeName: 'cp-0',
          containers: [{ name: 'a', image: 'a', command: ['kube-scheduler', '--profiling=false'] }],
        },
      },
    );
    const { project, notes } = imported('--context', 'reader');
    expect(project['cluster.ts']).toMatch(/replicas: 3[^]*'1.34.1'[^]*profiling: 'false'[^]*by-hand/);
    expect(notes).toContain('copy /etc/audit/policy.yaml from a master');
    expect(notes).toContain('the Node is not Ready (by-hand, cp-0, cp-1, cp-2)');
  });

  describe('with Deckhouse', () => {
    beforeAll(async () => {
      await server.loadCrds(crdsOf('v1.76'));
      await admin(
        'apply -f -',
        ...PLATFORM,
        systemSecret('d8-cluster-configuration', 'cluster-configuration.yaml', stream(INSTALL)),
      );
      await server.createNamespace('d8-system');
      await admin('-n d8-system create deployment deckhouse --image=a');
      await admin('-n d8-system annotate deployment deckhouse core.deckhouse.io/version=v1.75.3');
    });

    it('reads objects, hosts, networks and the release, and prefers them to files', () => {
      const { changed, project, notes } = imported(
        '--context',
        'reader',
        put(join(folder(), 'old'), { 'a.yaml': GROUP }),
      );
      expect(changed).toEqual(['control-plane-manager', 'global']);
      expect(project['cluster.ts']).toMatch(
        /'1.75'[^]*'by-hand', address: '10.7.0.29', bootstrapped: true[^]*maxPods: 100/,
      );
      expect(project['cluster.ts']).not.toMatch(/last-applied|managedFields|uid/);
      expect(project['kvorum.lock.json']).toContain('10.244.0.0/16');
      expect(notes).toContain('NodeGroup/web is taken from the cluster');
    });

    it('reports what it may not read', () => {
      const { notes } = imported('--context', 'guest', ...[0, 1, 2].map((i) => `--master=cp-${i}=10.7.0.1${i}`));
      expect(notes).toContain('guest does not let you read Secret d8-cluster-configuration');
      expect(kvorum('import', '--context', 'nobody', '--into', join(folder(), 'none'))).toMatchObject({
        code: 1,
        err: expect.stringContaining('cannot read the ModuleConfig'),
      });
    });

    it.each(FORMS)('kubectl agrees about %s', async (_, isRead, write) => {
      put(folder(), { 'a.yaml': write(GROUP.replace('web', 'new')) });
      expect(await server.createDryRun(join(folder(), 'a.yaml'))).toMatchObject({ accepted: isRead });
    });
  });
});

describeConformance('existing balancers', { judges: ['haproxy', 'keepalived'] }, () => {
  const plain = HAPROXY.replace(/ca-file.*/, 'verify none');

  it.each([
    plain,
    plain.replace('frontend clients', 'listen api').replace(/ {2}default_backend api\nbackend api\n/, ''),
  ])('haproxy accepts a file and its model (%#)', async (original) => {
    const { props, notes } = readHaproxy(original);
    const written = configurationText(props);
    expect([notes.unfit, await haproxyFaults(folder(), original), await haproxyFaults(folder(), written)]).toEqual([
      [],
      '',
      '',
    ]);
    expect(configurationText(readHaproxy(written).props)).toBe(written);
  });

  it.each([
    ['5000', '5sec'],
    ['mode tcp', 'mode tpc'],
    [':8443', ':84430'],
    [' 10.7.0.12:6443', ''],
    ['defaults\n', ''],
    [' verify none', ''],
    [':8443', '8443'],
    [':8443', '10.7.0.300:8443'],
    ['10.7.0.12', '10.7.0.300'],
    ['mode tcp', 'balance round-robin'],
    ['mode tcp', 'chroot /var/lib/haproxy'],
    ['mode tcp', 'bind :8444'],
    ['default_backend api', 'server a 10.7.0.10:6443'],
    ['default_backend api', 'use_backend api if a\n  acl a src 10.0.0.0/8'],
    ['default_backend api', 'use_backend web if TRUE'],
    ['verify none', 'verify none inter 2sec'],
    ['verify none', 'verify none fall'],
  ])('haproxy rejects %j as %j, too', async (from, to) => {
    expect(await haproxyFaults(folder(), plain.replace(from, to))).toContain('ALERT');
    expect(kvorum('check', folder())).toMatchObject({ code: 1, err: expect.stringContaining('error KV60') });
  });

  it('haproxy knows the keywords that the library knows', async () => {
    const lines = (start: string, words: readonly string[]): string[] => words.map((word) => `${start}${word}\n`);
    const [server, bind] = ['listen a\nserver a 127.0.0.1:1 ', 'listen a\nbind 127.0.0.1:1 '];
    const texts = [
      ...lines('global\n', ['no-such-keyword', ...KEYWORDS.GLOBAL_KEYWORDS]),
      ...lines('listen a\n', KEYWORDS.PROXY_KEYWORDS),
      ...lines('listen a\noption ', KEYWORDS.SECOND_WORDS.get('option')!),
      ...lines(server, [...KEYWORDS.SERVER_FLAGS, ...KEYWORDS.SERVER_SETTINGS]),
      ...lines(bind, [...KEYWORDS.BIND_FLAGS, ...KEYWORDS.BIND_SETTINGS]),
    ];
    const unknown = [];
    for (const text of [texts[0], ...sampleOf(texts.slice(1))])
      if (/unknown (?:keyword|option) '\w/.test(await haproxyFaults(folder(), text))) unknown.push(text);
    expect(unknown).toEqual([texts[0]]);
  });

  it.each([
    ['weight -20', 'weight -20 reverse', undefined],
    ['priority 110', 'priority 110# the higher one wins', undefined],
    ['interface eth0', 'interface "eth0"', undefined],
    ['priority 110', 'authentication {\n auth_pass a\n}', undefined],
    ['10.7.0.5/24', '10.7.0.300/24', 'KV6117'],
    ['10.7.0.5/24', '10.7.0.5/42', 'KV6117'],
    ['priority 110', 'unicast_peer {\n10.7.0.2, 10.7.0.3\n}', 'KV6117'],
    ['priority 110', 'strict_mode\naccept', 'KV6118'],
  ])('keepalived agrees about %j as %j', async (from, to, code) => {
    const text = KEEPALIVED.replace(from, to);
    expect(readKeepalived(text).notes.problems.map(({ type }) => type.code)).toEqual(code ? [code] : []);
    expect((await keepalivedFaults(folder(), text, ['eth0'])) === '').toBe(code === undefined);
  });

  it('keepalived accepts the model of a file', async () => {
    const original = withPassword('hunter22').replace('77', '51');
    const app = ClusterApp.forTesting();
    const file = new ExistingKeepalived(readKeepalived(original).props).writeTo(app, 'a', 'a.conf');
    const written = (file._produce() as SecretValue)._resolve();
    expect(await keepalivedFaults(folder(), written, ['eth0'])).toBe('');
    expect(readKeepalived(written).props).toEqual(readKeepalived(original).props);
    expect(collectFindings(app).warnings.map(({ type }) => type.code)).toEqual(['KV6052']);
  });
});

describeConformance('what kubeadm writes', { judges: ['kubeadm-1.34'] }, () => {
  it('has no problems, and nothing in it counts as a manual edit', async () => {
    const init = stream({
      apiVersion: 'kubeadm.k8s.io/v1beta3',
      kind: 'InitConfiguration',
      localAPIEndpoint: { advertiseAddress: '10.7.0.10' },
      nodeRegistration: { name: 'cp-0', criSocket: 'unix:///none' },
    });
    put(folder(), { '.old.yaml': `${init}---\n${KUBEADM}` });
    const script =
      'cd "$2" && "$1" config migrate --old-config .old.yaml --new-config new.yaml && "$1" init phase control-plane all --config new.yaml --dry-run';
    expect(
      await inNamespaces(script, [judge('kubeadm-1.34'), folder()], {
        KUBEADM_INIT_DRYRUN_DIR: join(folder(), 'pods'),
      }),
    ).toMatchObject({ code: 0 });
    expect(kvorum('check', folder(), '--acknowledge', 'KV9006=the token').err).toContain(
      'Checked 5 documents in 4 files: 0 errors, 0 warnings',
    );
    expect(imported(folder(), '--master', 'cp-0=10.7.0.10').changed).toEqual([]);
  });
});
