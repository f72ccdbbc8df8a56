/** How labels and taints reach the Nodes of a real API server. No worker answers over SSH, as if all were powered off. */
import { copyFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { loadAll } from 'js-yaml';

import { markNewNode, restoreNode } from '../../../lib/kubeadm/runbooks/host-state/node';
import type { Step } from '../../../lib/runbooks/step';
import { initSecrets } from '../../../lib/tools/keygen/generate-secrets';
import { asVersion2 } from '../../changes/earlier-lock';
import { apiServerJudges } from '../../judges/kubernetes/apiserver';
import { run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { AT_LENGTH } from '../../support/seed';
import { LOCK, ToyCluster } from './toy-cluster';
import { ToyProject } from './toy-project';

const ROLE = 'node-role.kubernetes.io/control-plane';
const WORKER = 'node-role.kubernetes.io/worker';
const EXCLUDED = 'node.kubernetes.io/exclude-from-external-load-balancers';
/** The API server gives it to each new Node. */
const NOT_READY = 'node.kubernetes.io/not-ready=:NoSchedule';
const MASTER = [`${ROLE}=`, `${EXCLUDED}=`, `${ROLE}=:NoSchedule`];

type Marks = Readonly<Record<string, readonly string[]>>;

/** A program, and the Nodes that it must lead to. */
function state(wish: object, marks: Marks) {
  const nodes = Object.entries(marks).map(([name, words]) => [name, [...words, NOT_READY].sort()]);
  return { wish, nodes: Object.fromEntries(nodes) as Marks };
}

const PLAIN = state({}, { m0: MASTER, w0: [], w1: [] });
const SILVER = state(
  {
    m0: { labels: { [EXCLUDED]: '' } },
    w0: { labels: { tier: 'silver', old: '' }, taints: [{ key: 'reserved', effect: 'NoSchedule' }] },
    group: { labels: { gpu: 'a' }, taints: [{ key: 'gpu', value: 'a', effect: 'NoSchedule' }] },
  },
  { m0: MASTER, w0: ['tier=silver', 'old=', 'reserved=:NoSchedule'], w1: ['gpu=a', 'gpu=a:NoSchedule'] },
);
const GOLD = state(
  {
    mastersSchedulable: true,
    w0: { labels: { tier: 'gold', [WORKER]: '' }, taints: [{ key: 'reserved', effect: 'NoExecute' }] },
    group: { taints: [{ key: 'gpu', value: 'b', effect: 'NoSchedule' }] },
  },
  { m0: [`${ROLE}=`], w0: ['tier=gold', `${WORKER}=`, 'reserved=:NoExecute'], w1: ['gpu=b:NoSchedule'] },
);

/** Fails from the write that `writes-left` counts down to. */
const FAILING_KUBECTL = `#!/bin/bash
case $1 in annotate | label | taint)
  left=$(< writes-left) && ((left > 0)) && echo $((left - 1)) > writes-left || exit 1
esac
exec "$REAL_KUBECTL" "$@"
`;

describeConformance('the labels and taints of kvorum apply', { judges: [...apiServerJudges, 'sops'] }, () => {
  let cluster: ToyCluster;
  let toy: ToyProject;

  async function kvorum(line: string, code = 0): Promise<string> {
    const ended = await toy.kvorum(line, { KUBECONFIG: cluster.server.kubeconfig });
    if (ended.code !== code) throw new Error(`${line} exited with ${ended.code}:\n${ended.out}${ended.err}`);
    return ended.out + ended.err;
  }

  const edit = (wish: object): void => toy.write('wish.json', JSON.stringify(wish));

  /** Returns the script that the program writes. */
  async function synth(wish: object): Promise<string> {
    edit(wish);
    await kvorum('apply --dry-run');
    return toy.read('kvorum.out/toy/mark-nodes.sh');
  }

  function runScript(script: string, writes = 1000, ...args: readonly string[]) {
    toy.write('script.sh', script);
    toy.write('writes-left', String(writes));
    const kubectl = { KVORUM_KUBECTL: toy.at('failing-kubectl'), REAL_KUBECTL: judge('kubectl') };
    const env = { ...kubectl, KUBECONFIG: cluster.server.kubeconfig, HOME: cluster.server.folder };
    return run('bash', ['script.sh', ...args], { cwd: toy.folder, env });
  }

  /** Creates the Nodes as kubeadm would from the hosts' files. */
  async function register(...names: readonly string[]): Promise<void> {
    const items = names.map((name) => {
      const [{ nodeRegistration }] = loadAll(toy.read(`kvorum.out/toy/hosts/${name}/kubeadm.yaml`)) as any[];
      const flag = (key: string) => nodeRegistration.kubeletExtraArgs.find((one: any) => one.name === key)?.value;
      const own: string[] = flag('node-labels')?.split(',') ?? [];
      // A kubelet would not start with it.
      expect(own).not.toContain(`${WORKER}=`);
      const labels = [...own, ...(name === 'm0' ? MASTER.slice(0, 2) : [])].map((label) => label.split('='));
      return {
        apiVersion: 'v1',
        kind: 'Node',
        metadata: { name, labels: Object.fromEntries(labels) },
        spec: { taints: nodeRegistration.taints ?? (name === 'm0' ? [{ key: ROLE, effect: 'NoSchedule' }] : []) },
        status: { addresses: [{ type: 'InternalIP', address: flag('node-ip') }] },
      };
    });
    await cluster.admin('create -f -', { apiVersion: 'v1', kind: 'List', items });
  }

  async function create(wish: object): Promise<void> {
    const script = await synth(wish);
    await register('m0', 'w0', 'w1');
    expect(await runScript(script)).toMatchObject({ code: 0, stderr: '' });
    toy.write(LOCK, toy.read('kvorum.out/toy/shape.json'));
  }

  /** A cluster that 0.4.0 has created with one program, and recorded with another. Its lock has fields only for groups. */
  async function createWithOldRelease(created: object, recorded: object): Promise<void> {
    await synth(created);
    await register('m0', 'w0', 'w1');
    await synth(recorded);
    const lock = JSON.parse(toy.read('kvorum.out/toy/shape.json'));
    const fields = Object.entries<object>(lock.clusters.toy.fields)
      .filter(([key]) => !/^machine\/[mw]0 /.test(key))
      .map(([key, field]) => [key, key.startsWith('machine/') ? { ...field, change: 'new machines only' } : field]);
    Object.assign(lock.clusters.toy, { library: '0.4.0', fields: Object.fromEntries(fields) });
    toy.write(LOCK, asVersion2(JSON.stringify(lock)));
  }

  async function liveNodes(): Promise<Marks> {
    const { items } = JSON.parse(await cluster.admin('get nodes -o json'));
    return Object.fromEntries(
      items.map(({ metadata: { name, labels = {} }, spec: { taints = [] } }: any) => [
        name,
        [
          ...Object.entries(labels).map((label) => label.join('=')),
          ...taints.map(({ key, value = '', effect }: any) => `${key}=${value}:${effect}`),
        ].sort(),
      ]),
    );
  }

  beforeAll(async () => void (cluster = await ToyCluster.start()));
  afterAll(() => cluster.stop());
  beforeEach(async () => {
    toy = new ToyProject(cluster.server.kubeconfig);
    copyFileSync(join(__dirname, 'nodes-program.cjs'), toy.at('main.cjs'));
    toy.write('failing-kubectl', FAILING_KUBECTL);
    initSecrets(toy.at('secrets'), 'ECDSA-P256');
    const metadata = { name: 'kube-root-ca.crt', namespace: 'kube-system' };
    await cluster.admin('replace -f -', {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata,
      data: { 'ca.crt': toy.read('secrets/pki/ca.crt') },
    });
    await cluster.admin('delete nodes,secrets --all --all-namespaces');
  });
  afterEach(() => toy.remove());

  it.each([
    ['plain', PLAIN, [GOLD, SILVER, PLAIN]],
    ['gold', GOLD, [PLAIN, SILVER, GOLD]],
  ])('gives the same Nodes whichever program came first: %s', async (_, first, later) => {
    await create(first.wish);
    expect(await liveNodes()).toEqual(first.nodes);
    for (const { wish, nodes } of later) {
      edit(wish);
      await kvorum('apply --yes');
      expect(await liveNodes()).toEqual(nodes);
    }
    expect(await kvorum('apply')).toContain('nothing changes');
  });

  it('reverts a change that was interrupted at any write', async () => {
    await create(SILVER.wish);
    const [forward, back] = [await synth(GOLD.wish), await synth(SILVER.wish)];
    let writes = AT_LENGTH ? 1 : 2;
    for (; (await runScript(forward, writes)).code !== 0 && writes < 30; writes += AT_LENGTH ? 1 : 4) {
      expect(await runScript(back)).toMatchObject({ code: 0, stderr: '' });
      expect([writes, await liveNodes()]).toEqual([writes, SILVER.nodes]);
    }
    expect([writes > 10, await liveNodes()]).toEqual([true, GOLD.nodes]);
    // The lock knows nothing of that run.
    const shown = await kvorum('apply --yes');
    expect(shown).toContain(`w0: remove the label ${WORKER}`);
    expect(shown).not.toContain('nothing changes');
    expect(await liveNodes()).toEqual(SILVER.nodes);
  });

  it('keeps what others have set, and does not repeat a taint that a controller has removed', async () => {
    const w1 = { taints: [{ key: 'node.cilium.io/agent-not-ready', effect: 'NoExecute' }] };
    await create({ ...SILVER.wish, w1 });
    await cluster.admin('label node w0 --overwrite theirs=1 tier=theirs');
    await cluster.admin('taint node w1 gpu:NoExecute node.cilium.io/agent-not-ready-');
    edit({ w1 });
    await kvorum('apply --yes');
    expect(await liveNodes()).toEqual(
      state({}, { m0: MASTER, w0: ['theirs=1', 'tier=theirs'], w1: ['gpu=:NoExecute'] }).nodes,
    );
  });

  it('skips a host without a Node, which catches up without a question', async () => {
    await create(SILVER.wish);
    await cluster.admin('delete node w0');
    edit(GOLD.wish);
    expect(await kvorum('apply --yes')).toContain('warning: w0 is skipped: it has no Node');
    await register('w0');
    await kvorum('apply --yes');
    expect(await liveNodes()).toEqual(GOLD.nodes);
  });

  it('needs consent for what 0.4.0 has only recorded, and keeps the rows of those Nodes open', async () => {
    const recorded = { mastersSchedulable: true, group: { taints: [{ key: 'gpu', effect: 'NoExecute' }] } };
    await createWithOldRelease({}, recorded);
    expect(await kvorum('apply --yes', 2)).toContain('w1: set the taint gpu:NoExecute, which evicts the Pods');
    expect(await liveNodes()).toEqual(PLAIN.nodes);

    edit({ ...recorded, w0: { labels: { [WORKER]: '' } }, w1: { labels: { a: 'b' } } });
    await kvorum('apply --yes', 2);
    expect(await liveNodes()).toEqual(state({}, { m0: MASTER, w0: [`${WORKER}=`], w1: [] }).nodes);
    expect(await toy.openRows()).toEqual(['machine w1']);

    await kvorum('apply --yes --overwrite-edits');
    expect(await liveNodes()).toEqual(
      state({}, { m0: [`${ROLE}=`], w0: [`${WORKER}=`], w1: ['a=b', 'gpu=:NoExecute'] }).nodes,
    );
  });

  it('asks nothing about Nodes of 0.4.0 that match, and later removes what they have joined with', async () => {
    await createWithOldRelease(SILVER.wish, SILVER.wish);
    expect(await kvorum('apply')).toContain('nothing changes');
    edit(GOLD.wish);
    await kvorum('apply --yes');
    expect(await liveNodes()).toEqual(GOLD.nodes);
  });

  it('is not blocked by a label that it delivers, but by other problems', async () => {
    await create(SILVER.wish);
    await cluster.admin('label node w0 tier-');
    // An obstacle makes the change risky, without a step that needs SSH.
    const lock = JSON.parse(toy.read(LOCK));
    lock.clusters.toy.fields['machine/w1 labels'].obstacle = 'risky';
    toy.write(LOCK, JSON.stringify(lock));
    const reportUntilLabeled = (id: string): void => {
      const status = JSON.stringify({
        findings: [{ id, severity: 'problem', hosts: ['w0'], message: id, repair: { runbooks: [] } }],
      });
      toy.on('status', `kubectl get node w0 --show-labels | grep -q tier= || { echo '${status}'; exit 4; }`);
    };
    edit(GOLD.wish);
    reportUntilLabeled('node-deleted');
    expect(await kvorum('apply --yes', 1)).toContain('the change is risky');
    reportUntilLabeled('node-metadata-missing');
    await kvorum('apply --yes');
    expect(await liveNodes()).toEqual(GOLD.nodes);
  });

  it('is not needed after the runbooks for a new master, and for a Node that has registered again', async () => {
    await synth(SILVER.wish);
    await register('m0', 'w0');
    toy.write(
      'flags',
      'KUBELET_KUBEADM_ARGS="--node-labels=tier=silver,old= --register-with-taints=reserved:NoSchedule"\n',
    );
    const marks = { m0: [`${ROLE}:NoSchedule-`, `${EXCLUDED}-`], w0: GOLD.nodes.w0! };
    const steps: Record<string, Step> = {
      m0: markNewNode(marks, { name: 'm0', address: '192.0.2.1' })[0]!,
      w0: restoreNode(marks, true).find(({ id }) => id === 'role')!,
    };
    for (const [name, { question, commands }] of Object.entries(steps)) {
      const action = commands.map((one: any) => (one.prints ? `${one.prints}=$(\n${one.run}\n)` : one.run));
      const start = `set -euo pipefail; its_name=$1; on() { eval "$(cat)"; }; kubectl() { "$REAL_KUBECTL" "$@"; }`;
      const script = [start, `(${question}\n)`, ...action, question]
        .join('\n')
        .replaceAll('/var/lib/kubelet/kubeadm-flags.env', 'flags');
      expect(await runScript(script, 0, name)).toMatchObject({
        code: 0,
        stdout: expect.stringMatching(/^no: [^]*\nyes\n$/),
      });
    }
    expect(await liveNodes()).toEqual({ m0: GOLD.nodes.m0, w0: GOLD.nodes.w0 });
  });

  it('changes nothing in another cluster, on another machine, or with a wrong argument', async () => {
    await create(PLAIN.wish);
    const lock = JSON.parse(toy.read(LOCK));
    lock.clusters.toy.identity = 'another';
    toy.write(LOCK, JSON.stringify(lock));
    expect(await runScript(await synth(GOLD.wish))).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('the lock has another'),
    });
    for (const path of [LOCK, 'kvorum.out']) rmSync(toy.at(path), { recursive: true });
    const moved = await synth({ w0: { address: '192.0.2.9', labels: { a: 'b' } } });
    expect((await runScript(moved)).stderr).toContain('does not have the address 192.0.2.9');
    expect((await runScript(moved, 1000, '--overwrite', 'w9')).code).toBe(64);
    expect(await liveNodes()).toEqual(PLAIN.nodes);
  });
});
