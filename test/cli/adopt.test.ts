import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';
import { ClusterNetwork } from 'kvorum/kubeadm';

import { clustersBelow } from '../../lib/tools/project/deployed-clusters';
import type { Program } from '../cluster/changed-programs';
import { adopted, changed } from '../cluster/changed-programs';
import { ofKubeadm, onHosts } from '../cluster/deployed-programs';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import type { Ended } from './kvorum';
import { kvorum } from './kvorum';

const folder = freshFolder();
silentStderr();
const lock = (): string => join(folder(), 'kvorum.lock.json');

function adopt(program: Program, ...words: readonly string[]): Ended {
  const app = ClusterApp.forTesting();
  program(app);
  app.synth();
  return kvorum('accept', '--adopt', ...words, '--lock', lock(), '--output', app.kvorumOutdir);
}
const correct = (...words: readonly string[]): Ended => kvorum('accept', ...words, '--lock', lock());

const path = process.env.PATH;
afterEach(() => (process.env.PATH = path));
/** A kubectl that knows one context, and prints the nodes, or an object with these data. */
function kubectl(data: Readonly<Record<string, string>> | string, nodes: readonly string[] = []): void {
  const list = JSON.stringify({ kind: 'List', items: nodes.map((name) => ({ metadata: { name } })) });
  const text = typeof data === 'string' ? data : JSON.stringify({ data });
  const script = `#!/bin/sh\n[ "$2" = prod ] || { echo 'error: context "'$2'" does not exist' >&2; exit 1; }\necho "$*" >> ${folder()}/asked\ncase $* in *nodes) exec echo '${list}' ;; esac\ncat << 'END'\n${text}\nEND\n`;
  writeFileSync(join(folder(), 'kubectl'), script, { mode: 0o755 });
  process.env.PATH = `${folder()}:${path}`;
}
const secret = (text: string): Readonly<Record<string, string>> => ({
  'cluster-configuration.yaml': Buffer.from(text).toString('base64'),
});
const configuration = 'kind: ClusterConfiguration\npodSubnetCIDR: 10.244.0.0/16\nserviceSubnetCIDR: 10.222.0.0/16\n';
const networks = (podSubnetCIDR: string): Program => onHosts({ deckhouse: { install: { podSubnetCIDR } } });

describe('kvorum accept --adopt', () => {
  it('lists what it assumes, including values that were never set', () => {
    const { out } = adopt(onHosts());
    expect(out).toContain(
      'without checking prod:\n  podSubnetCIDR: 10.111.0.0/16\n  serviceSubnetCIDR: 10.222.0.0/16\n',
    );
    expect(adopt(onHosts()).out).toBe(`${lock()} stays as it is.\n`);
  });

  it('reads the values from the cluster, and the program must match them', () => {
    kubectl(secret(configuration));
    const { code, out } = adopt(onHosts(), '--context', 'prod');
    expect([code, out]).toEqual([0, expect.stringContaining('Correct the program:\n  podSubnetCIDR: 10.244.0.0/16\n')]);
    expect(readFileSync(join(folder(), 'asked'), 'utf8')).toMatch(/ get .* secret d8-cluster-configuration$/m);
    expect(changed(onHosts(), lock()).text).toContain('KV8511');
    expect(changed(networks('10.244.0.0/16'), lock()).text).not.toContain('KV8511');
  });

  it('can also read them later', () => {
    adopt(onHosts());
    kubectl(secret(configuration));
    expect(adopt(onHosts(), '--context', 'prod').out).toContain('podSubnetCIDR: 10.244.0.0/16');
    expect(adopt(networks('10.244.0.0/16'), '--context', 'prod').out).toMatch(/^prod matches the program in: /);
  });

  it('reads what a lock lacks, as after an import of files', () => {
    adopt(onHosts());
    const { clusters, ...others } = JSON.parse(readFileSync(lock(), 'utf8'));
    for (const key of Object.keys(clusters.prod.fields)) {
      if (key.startsWith('ClusterConfiguration ')) delete clusters.prod.fields[key];
    }
    delete clusters.prod.tracked.ClusterConfiguration;
    writeFileSync(lock(), JSON.stringify({ ...others, clusters }));
    expect(changed(onHosts(), lock()).text).toContain(
      '1. Make sure that the values that are not compared match the cluster',
    );
    kubectl(secret(configuration));
    expect(adopt(onHosts(), '--context', 'prod').out).toContain('podSubnetCIDR: 10.244.0.0/16');
    expect(changed(onHosts(), lock()).text).toContain('10.244.0.0/16 -> 10.111.0.0/16');
  });

  it('finds the values in a kubeadm cluster', () => {
    kubectl({ ClusterConfiguration: 'networking:\n  podSubnet: 10.9.0.0/16\n' });
    expect(adopt(ofKubeadm(), '--context', 'prod').out).toContain('  network: 10.9.0.0/16\n');
  });

  it('leaves the Pod network to a first delivery, because it may have been edited by hand', () => {
    const program = ofKubeadm(3, { network: ClusterNetwork.flannel() });
    adopt(program);
    const app = ClusterApp.forTesting({ lock: lock() });
    program(app);
    app.synth();
    expect(clustersBelow(app.kvorumOutdir)[0]!.wanted.unsent).toContain('DaemonSet/kube-flannel/flannel');
    expect(changed(program, lock()).text).toContain('nothing changes');
  });

  it('records the version and the nodes that run, if the program is ahead', () => {
    const masters = ['master01', 'master02', 'master03'];
    kubectl({ ClusterConfiguration: 'kubernetesVersion: v1.35.5\n' }, [...masters, 'gpu-0']);
    expect(adopt(ofKubeadm(), '--context', 'prod').out).toContain('are left alone: gpu-0.');
    const { version, hosts } = JSON.parse(readFileSync(lock(), 'utf8')).clusters.lab;
    expect([version, Object.keys(hosts)]).toEqual(['1.35.5', masters]);
    expect(changed(ofKubeadm(), lock()).text).toMatch(/1\.35\.5 -> 1\.36.*upgrade-kubernetes[^]*\+ .*worker/);
  });

  it.each([
    ['other masters', () => kubectl(secret(configuration), ['master-0']), 'prod', 'has no node master-1, master-2'],
    ['another context', () => kubectl({}), 'test', 'context "test" does not exist'],
    ['an empty object', () => kubectl({}), 'prod', 'has no configuration'],
    ['no JSON', () => kubectl('no'), 'prod', 'it printed no JSON'],
    ['no YAML', () => kubectl(secret('{')), 'prod', 'cannot be read'],
    ['no kubectl', () => (process.env.PATH = folder()), 'prod', 'kubectl cannot read the secret'],
  ])('creates no lock with %s', (_, prepare, context, message) => {
    prepare();
    expect(adopt(onHosts(), '--context', context)).toMatchObject({ code: 1, err: expect.stringContaining(message) });
    expect(() => readFileSync(lock())).toThrow();
  });
});

describe('kvorum accept --correct', () => {
  it('corrects a description, as the error suggests', () => {
    adopted(onHosts(), folder());
    const program = networks('10.244.0.0/16');
    const [, ...words] = /`kvorum accept (\S+) (--correct) (\S+)`/.exec(changed(program, lock()).text) ?? [];
    expect(words).toEqual(['prod', '--correct', 'podSubnetCIDR=10.244.0.0/16']);
    expect(correct(...words)).toMatchObject({ code: 0, err: '' });
    expect(changed(program, lock()).text).not.toContain('KV8511');
    expect(readFileSync(lock(), 'utf8')).toContain('"byHand": "corrected podSubnetCIDR"');
  });

  it.each([
    [
      ['--correct', 'podSubnet=10.244.0.0/16'],
      1,
      'no immutable field podSubnet for prod; it has clusterType, podSubnetCIDR',
    ],
    [['--correct', 'kubernetesVersion=1.33'], 1, 'no immutable field kubernetesVersion'],
    [['--correct', 'spec.address=10.0.0.99'], 1, 'is the name of several fields: StaticInstance/master-1 spec.address'],
    [['--correct', 'podSubnetCIDR'], 64, '--correct takes FIELD=VALUE'],
    [['test', '--correct', 'podSubnetCIDR=1'], 1, 'the lock has no cluster "test"'],
    [['prod', 'test', '--correct', 'podSubnetCIDR=1'], 64, 'the name of one cluster'],
    [['--context', 'prod'], 64, '--context requires --adopt'],
  ])('%j is rejected, and the lock is unchanged', (words, code, message) => {
    const before = readFileSync(adopted(onHosts(), folder()), 'utf8');
    expect(correct(...words)).toMatchObject({ code, err: expect.stringContaining(message) });
    expect(readFileSync(lock(), 'utf8')).toBe(before);
  });
});

it('the lock can hold a zone and a reason with line breaks', () => {
  const program = onHosts({ workers: [{ name: 'worker-0', address: '10.0.0.20', zone: 'rack-a\n' }] });
  expect(adopt(program)).toMatchObject({ code: 0, err: '' });
  const { app } = changed(program, lock());
  expect(correct('--by-hand', 'one\ntwo', '--output', app.kvorumOutdir)).toMatchObject({ code: 0, err: '' });
  expect(changed(program, lock()).code).toBe(0);
});
