/**
 * A rotation, and restores across it, with the real etcd and API server. The kubelet is a stand-in, and no controller
 * runs. Each test continues with the cluster of the previous one.
 */
import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { copyFileSync, mkdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { EtcdVersion } from 'kvorum/etcd';
import { Operation } from 'kvorum/operations';

import { toYaml } from '../../../lib/core/output/yaml';
import { describeSnapshot } from '../../../lib/tools/restore/describe-snapshot';
import { EtcdHosts, HOSTS } from '../../judges/etcd/etcd-hosts';
import { apiServerFlags } from '../../judges/etcd/etcd-masters';
import { apiServerJudges } from '../../judges/kubernetes/apiserver';
import { until } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { kubeadmShape } from '../../runbooks/shapes';
import { AT_LENGTH } from '../../support/seed';
import { scriptOf, snapshotOf } from './runbooks-on-etcd';

type Keys = Readonly<Record<string, string>>;

const MASTERS = HOSTS.slice(0, AT_LENGTH ? 3 : 1);
const FIRST = MASTERS[0]!.name;
const CONFIG = '/etc/kubernetes/encryption/config.yaml';
const newKey = (): string => randomBytes(32).toString('base64');
const [key1, key2] = [newKey(), newKey()];

/** Without keys, Secrets are stored as they are. */
function configOf(keys: Keys): string {
  const named = Object.entries(keys).map(([name, secret]) => ({ name, secret }));
  const providers = [...(named.length === 0 ? [] : [{ secretbox: { keys: named } }]), { identity: {} }];
  const resources = [{ resources: ['secrets'], providers }];
  return toYaml({ apiVersion: 'apiserver.config.k8s.io/v1', kind: 'EncryptionConfiguration', resources }).replaceAll(
    '"',
    '',
  );
}

describeConformance('encryption keys', { judges: [...apiServerJudges, 'etcdctl-3.6', 'etcdutl-3.6'] }, () => {
  const snapshots = { plain: '', before: '', during: '', after: '' };
  let hosts: EtcdHosts;

  function onDisk(name: string, path: string): string {
    const file = join(hosts.folder, name, path);
    mkdirSync(dirname(file), { recursive: true });
    return file;
  }
  const onAll = (command: string) =>
    Promise.all(MASTERS.map(async ({ name }) => (await hosts.shell(name, command)).stdout));
  const KUBECTL = 'kubectl --kubeconfig /etc/kubernetes/admin.conf';
  const create = (words: string) =>
    until(`${words} exists`, async () => (await hosts.shell(FIRST, `${KUBECTL} create ${words}`)).code === 0);
  const createSecret = (name: string) => create(`secret generic ${name} --from-literal=word=kept`);
  const processes = () => onAll('pgrep -x etcd; pgrep -x kube-apiserver');
  const waitForApi = () =>
    until('the API is ready', async () => (await onAll(`${KUBECTL} get --raw /readyz`)).every((one) => one === 'ok'));

  function installMaster(name: string, address: string, signingKey: string): void {
    const scripts = join(__dirname, '../../judges/etcd-hosts');
    const flags = [...apiServerFlags(name, [`https://${address}:2379`]), `--encryption-provider-config=${CONFIG}`];
    const files = {
      'sa.key': signingKey,
      'sa.pub': signingKey,
      'tokens.csv': 'token,admin,1,system:masters\n',
      'admin.conf': JSON.stringify({
        'current-context': 'x',
        clusters: [{ name: 'x', cluster: { server: 'https://127.0.0.1:6443', 'insecure-skip-tls-verify': true } }],
        users: [{ name: 'x', user: { token: 'token' } }],
        contexts: [{ name: 'x', context: { cluster: 'x', user: 'x' } }],
      }),
      'manifests/kube-apiserver.yaml': flags.map((flag) => `    - ${flag}\n`).join(''),
      'encryption/config.yaml': configOf({}),
    };
    for (const [path, text] of Object.entries(files)) writeFileSync(onDisk(name, `etc/kubernetes/${path}`), text);
    for (const kind of ['crt', 'key']) {
      symlinkSync(`peer.${kind}`, onDisk(name, `etc/kubernetes/pki/etcd/healthcheck-client.${kind}`));
    }
    renameSync(onDisk(name, 'opt/bin/systemctl'), onDisk(name, 'opt/bin/systemctl-of-etcd'));
    copyFileSync(join(scripts, 'kubelet'), onDisk(name, 'opt/bin/systemctl'));
    copyFileSync(join(scripts, 'encrypting-api-server'), onDisk(name, 'opt/bin/kube-apiserver'));
    symlinkSync(judge('kube-apiserver'), onDisk(name, 'opt/real/kube-apiserver'));
    symlinkSync(judge('kubectl'), onDisk(name, 'opt/bin/kubectl'));
  }

  function run(operation: Operation, encryptionKeyNumber: number, ...args: readonly string[]) {
    const props = { name: 'judged', masters: MASTERS, etcd: EtcdVersion.V3_6, encryptionKeyNumber };
    // A master works as soon as its API server is ready.
    const script = scriptOf(operation, kubeadmShape(MASTERS.length, { ...props, joins: 'boot' }))
      .replace(/^(step \S+) master_works/gm, '$1 ready')
      .replace(
        'all_steps() {',
        (next) => `is_ready() { on "$1" <<< '${KUBECTL} get --raw /readyz >&2; echo yes'; }\n${next}`,
      );
    return hosts.operate(hosts.write(operation.name, script), args);
  }
  function restore(snapshot: string, number: number, keys: Keys, ...args: readonly string[]) {
    const list = onDisk('operator', '../encryption-keys');
    writeFileSync(
      list,
      Object.entries(keys)
        .map((pair) => `${pair.join(' ')}\n`)
        .join(''),
    );
    return run(Operation.restoreCluster(), number, '--snapshot', snapshot, ...args);
  }
  async function succeed(running: ReturnType<typeof run>): Promise<string> {
    const { code, stdout, stderr } = await running;
    if (code !== 0) throw new Error(`exit code ${code}\n${stdout}${stderr}`);
    return stdout;
  }
  async function saveSnapshot(name: string): Promise<string> {
    await hosts.etcdctl(FIRST, 'snapshot', 'save', `/var/lib/${name}`);
    return onDisk(FIRST, `var/lib/${name}`);
  }

  /** The masters have this one key, it encrypts every Secret, and each API server can read them. */
  async function expectOnly(keys: Keys, secrets: number): Promise<void> {
    expect(await onAll(`cat /proc/$(pgrep -x kube-apiserver)/root${CONFIG} | tr -d '"'`)).toEqual(
      MASTERS.map(() => configOf(keys)),
    );
    const stored = await hosts.etcdctl(FIRST, 'get', '/registry/secrets/', '--prefix');
    expect(stored.match(/(?<=k8s:enc:secretbox:v1:)\w+/g)).toEqual(Array(secrets).fill(Object.keys(keys)[0]));
    const words = await onAll(`${KUBECTL} get secrets -o 'jsonpath={.items[*].data.word}'`);
    expect(words).toEqual(MASTERS.map(() => Array(secrets).fill(btoa('kept')).join(' ')));
  }

  beforeAll(async () => {
    hosts = await EtcdHosts.start('3.6', MASTERS.length);
    hosts.kubectl = judge('kubectl');
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const signingKey = privateKey.export({ type: 'sec1', format: 'pem' }).toString();
    for (const { name, address } of MASTERS) installMaster(name, address, signingKey);
    await onAll('systemctl start etcd.service');
    await waitForApi();
    await createSecret('first');
    await create(
      "-n kube-system configmap kubeadm-config '--from-literal=ClusterConfiguration=kubernetesVersion: v1.34.3'",
    );
    snapshots.plain = await saveSnapshot('plain');
  });
  afterAll(() => hosts.stop());

  test('a snapshot itself tells its age and versions', async () => {
    const inThreeDays = Date.now() + 3 * 86_400_000;
    expect(await describeSnapshot(snapshots.plain, inThreeDays)).toMatch(
      /has data up to .* UTC, 3 days ago\. It is from Kubernetes 1\.34\.3 and etcd 3\.6\.$/,
    );
  });

  test('a snapshot from before encryption ends encrypted', async () => {
    await succeed(restore(snapshots.plain, 1, { key1 }));
    await expectOnly({ key1 }, 1);
  });

  test('a rotation ends with a backup', async () => {
    const file = onDisk('operator', 'key');
    writeFileSync(file, key2);
    const rotate = (...args: string[]) =>
      succeed(run(Operation.rotateEncryptionKey({ to: 2 }), 1, '--key', file, ...args));
    await rotate('--until', `works-write-${MASTERS.at(-1)!.name}`);
    snapshots.before = snapshotOf(hosts);
    await createSecret('second');
    snapshots.during = await saveSnapshot('during');
    await rotate();
    snapshots.after = snapshotOf(hosts);
    expect(snapshots.after).not.toBe(snapshots.before);
    await expectOnly({ key2 }, 2);
  });

  test.each<[string, keyof typeof snapshots, number, Keys, string]>([
    ['a key is missing', 'before', 2, { key2 }, 'needs key1. Put it back'],
    ['one of two keys is missing', 'during', 2, { key2 }, 'needs key1. Put it back'],
    ['a key of that name has other bytes', 'before', 2, { key1: newKey(), key2 }, 'needs another key1'],
    ["the program's key has other bytes", 'after', 2, { key2: newKey() }, 'another key number first'],
    ['the masters keep their keys, and lack one', 'before', 1, {}, `needs key1. Add it to ${CONFIG}`],
  ])('nothing is stopped if %s', async (_, snapshot, number, keys, reason) => {
    const before = await processes();
    const outcome = await restore(snapshots[snapshot], number, keys);
    expect(outcome).toMatchObject({ code: 10, stderr: expect.stringContaining(reason) });
    expect(await processes()).toEqual(before);
  });

  test('nothing is stopped if a master has manual additions, unless it keeps its file', async () => {
    await hosts.shell(FIRST, `sed -i.saved 's/- secrets/&\\n      - configmaps/' ${CONFIG}`);
    expect(await restore(snapshots.after, 2, { key2 })).toMatchObject({
      code: 10,
      stderr: expect.stringContaining('manual additions'),
    });
    await succeed(restore(snapshots.after, 2, { key2 }, '--keys', '/dev/null', '--until', 'key'));
    await hosts.shell(FIRST, `mv ${CONFIG}.saved ${CONFIG}`);
  });

  test('a key that only old revisions name is not needed', async () => {
    expect(readFileSync(snapshots.after, 'latin1')).toContain('k8s:enc:secretbox:v1:key1:');
    expect(await succeed(restore(snapshots.after, 2, { key2 }))).not.toMatch(/(give-keys|secrets|drop-\S+): starting/);
    await expectOnly({ key2 }, 2);
  });

  test('a snapshot from the middle of a rotation is restored, although the run is interrupted', async () => {
    const resume = (...args: string[]) => succeed(restore(snapshots.during, 2, { key1, key2 }, ...args));
    for (const step of ['give-keys', 'start-api']) {
      await resume('--until', step);
      expect(await onAll(`tr -d '"' < ${CONFIG}`)).toEqual(MASTERS.map(() => configOf({ key2, key1 })));
    }
    await resume('--until', `drop-${FIRST}`);
    expect(await resume()).not.toContain('give-keys: starting');
    await expectOnly({ key2 }, 2);
  });

  test('a program with the older key restores on masters with the newer one', async () => {
    await succeed(restore(snapshots.before, 1, { key1 }));
    await expectOnly({ key1 }, 1);
    const log = readFileSync(onDisk('operator', 'restore-cluster.log'), 'utf8');
    expect([key1, key2].filter((key) => log.includes(key))).toEqual([]);
  });
});
