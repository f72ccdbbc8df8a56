/** A restore on one master: its keys, and the fencing of the nodes. Each test starts where the one before has ended. */
import { copyFileSync, cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape, Operation } from 'kvorum/operations';

import { expectWhole, scriptOf, snapshotOf } from '../../conformance/runbooks/runbooks-on-etcd';
import { TestCa } from '../../judges/certificates';
import { DECKHOUSE, platformNeeds } from '../../judges/deckhouse/release';
import { StaticPlatform } from '../../judges/deckhouse/static-platform';
import { HOSTS } from '../../judges/etcd/etcd-hosts';
import { giveKubelet } from '../../judges/kubernetes/static-pods';
import { describeConformance } from '../../judges/shared';

const SHAPE = ClusterShape.deckhouse({
  name: 'judged',
  release: DECKHOUSE,
  etcd: EtcdVersion.V3_6,
  masters: HOSTS.slice(0, 1),
});
const PKI = '/etc/kubernetes/pki';
const KUBELET = '/var/lib/kubelet/pki/kubelet-client-current.pem';
const KEYS = [
  'ca.crt',
  'ca.key',
  'sa.key',
  'sa.pub',
  'front-proxy-ca.crt',
  'front-proxy-ca.key',
  'etcd/ca.crt',
  'etcd/ca.key',
];
const PAUSED = 'node-manager.deckhouse.io/fencing-disable';

describeConformance('a Deckhouse restore', platformNeeds, () => {
  let platform: StaticPlatform;
  let oldKeys: readonly string[];
  let round = 0;
  const onDisk = (path: string): string => join(platform.hosts.folder, 'etcd-1', path);
  const readKeys = (): readonly string[] => KEYS.map((name) => readFileSync(onDisk(`${PKI}/${name}`), 'utf8'));
  const run = (operation: Operation, args: readonly string[] = []) =>
    platform.hosts.operate(platform.hosts.write(operation.name, scriptOf(operation, SHAPE)), args);
  const restore = (snapshot: string, ...more: string[]) =>
    run(Operation.restoreCluster(), ['--snapshot', snapshot, '--round', `${++round}`, ...more]);

  /** Copies an object, as the API server stores it, into the etcd of the master. */
  async function store(key: string): Promise<void> {
    writeFileSync(onDisk('/var/lib/value'), await platform.api.stored(key));
    await platform.hosts.shell('etcd-1', `${platform.hosts.etcdctlLine('etcd-1', 'put', key)} < /var/lib/value`);
  }

  /** A backup without kubernetes.tar, such as the nightly one of Deckhouse. */
  async function bareSnapshot(): Promise<string> {
    expect(await run(Operation.backUp())).toMatchObject({ code: 0 });
    const snapshot = snapshotOf(platform.hosts);
    rmSync(join(dirname(snapshot), 'kubernetes.tar'));
    return snapshot;
  }

  /** Gives the master what a new install would: another CA, and certificates that it has signed. */
  async function reinstall(): Promise<void> {
    const folder = join(platform.hosts.folder, `ca-${round}`);
    const ca = await TestCa.make(folder);
    for (const name of ['ca.crt', 'ca.key']) copyFileSync(join(folder, name), onDisk(`${PKI}/${name}`));
    copyFileSync(join(folder, 'ca.key'), onDisk(`${PKI}/sa.key`));
    await ca.sign('apiserver', ['DNS:kubernetes'], onDisk(PKI));
    const { cert, key } = await ca.sign('kubelet', []);
    mkdirSync(dirname(onDisk(KUBELET)), { recursive: true });
    writeFileSync(onDisk(KUBELET), readFileSync(cert, 'utf8') + readFileSync(key, 'utf8'));
  }

  async function expectOldKeys(): Promise<void> {
    expect(readKeys()).toEqual(oldKeys);
    const verify = `openssl verify -CAfile ${PKI}/ca.crt -verify_hostname kubernetes ${PKI}/apiserver.crt`;
    const ofKubelet = `openssl verify -CAfile ${PKI}/ca.crt ${KUBELET} && openssl pkey -noout -in ${KUBELET}`;
    expect(await platform.hosts.shell('etcd-1', `${verify} && ${ofKubelet}`)).toMatchObject({ code: 0 });
    await expectWhole(platform.hosts, ['etcd-1']);
  }

  beforeAll(async () => {
    platform = await StaticPlatform.start();
    giveKubelet(platform.hosts, ['etcd-1']);
    await platform.hosts.shell('etcd-1', 'systemctl start etcd.service');
    await platform.hosts.etcdctl('etcd-1', 'put', 'kept', 'there');
    oldKeys = readKeys();
    await platform.kubectl(['create', 'configmap', 'kube-root-ca.crt', `--from-file=${onDisk(`${PKI}/ca.crt`)}`]);
    await store('/registry/configmaps/default/kube-root-ca.crt');
  });
  afterAll(() => platform.stop());

  test('back-up.sh fails without the CA key', async () => {
    cpSync(onDisk(`${PKI}/ca.key`), onDisk('/var/lib/ca.key'));
    rmSync(onDisk(`${PKI}/ca.key`));
    const outcome = await run(Operation.backUp());
    cpSync(onDisk('/var/lib/ca.key'), onDisk(`${PKI}/ca.key`));
    expect(outcome).toMatchObject({ code: 10, stderr: expect.stringContaining('lacks pki/ca.key') });
  });

  test('the same master needs no keys; fencing is paused first, and only that pause is ended', async () => {
    const spec = { nodeType: 'Static', fencing: { mode: 'Watchdog' } };
    const node = (name: string, group: string, annotations = {}) => ({
      ...{ apiVersion: 'v1', kind: 'Node' },
      metadata: { name, labels: { 'node.deckhouse.io/group': group }, annotations },
    });
    const group = { apiVersion: 'deckhouse.io/v1', kind: 'NodeGroup', metadata: { name: 'db' }, spec };
    const items = [group, node('db-0', 'db'), node('db-1', 'db', { [PAUSED]: '' }), node('web-0', 'web')];
    await platform.kubectl(['create', '--filename=-'], { apiVersion: 'v1', kind: 'List', items });
    const paused = async (): Promise<readonly string[]> => {
      const nodes = JSON.parse(await platform.kubectl(['get', 'nodes', '-o', 'json'])).items;
      return nodes
        .filter((one: any) => PAUSED in (one.metadata.annotations ?? {}))
        .map((one: any) => one.metadata.name);
    };
    const snapshot = await bareSnapshot();

    expect(await restore(snapshot, '--until', 'stop-api')).toMatchObject({ code: 0 });
    expect(await paused()).toEqual(['db-0', 'db-1']);
    if (DECKHOUSE !== '1.76') {
      expect(await platform.valueOf(['controlplanenode', 'etcd-1', '-n', 'kube-system'], '.metadata.labels')).toContain(
        'maintenance',
      );
    }
    round--;
    expect(await restore(snapshot)).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('automatically: db-0 db-1)'),
    });
    expect(await paused()).toEqual(['db-1']);
    await platform.kubectl(['delete', 'nodegroup', 'db']);
  });

  test('a new master gets the keys from the archive', async () => {
    expect(await run(Operation.backUp())).toMatchObject({ code: 0 });
    await reinstall();
    expect(await restore(snapshotOf(platform.hosts))).toMatchObject({ code: 0 });
    await expectOldKeys();
  });

  test('without keys, it refuses before it stops anything', async () => {
    const snapshot = await bareSnapshot();
    await reinstall();
    expect(await restore(snapshot)).toMatchObject({
      code: 10,
      stderr: expect.stringMatching(/Nothing was changed[^]*another CA than the snapshot/),
    });
    await platform.hosts.healthy(['etcd-1']);
  });

  test('without an archive, it gets them from the Secret d8-pki', async () => {
    const stringData = Object.fromEntries(KEYS.map((name, i) => [name.replace('/', '-'), oldKeys[i]]));
    const secret = {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'd8-pki', namespace: 'kube-system' },
      stringData,
    };
    await platform.kubectl(['create', '--filename=-'], secret);
    await store('/registry/secrets/kube-system/d8-pki');
    expect(await restore(await bareSnapshot())).toMatchObject({ code: 0 });
    await expectOldKeys();
  });
});
