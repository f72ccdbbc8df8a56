/** A program is changed, and a cluster follows: by the files of the synth and the commands alone. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { ClusterApp } from 'kvorum';
import { AuditPolicy, AuditRule } from 'kvorum/audit';

import type { WrittenPlan } from '../../lib/changes/written-plan';
import { kvorum } from '../cli/kvorum';
import type { Program } from '../cluster/changed-programs';
import { adopted, changed } from '../cluster/changed-programs';
import { newFolder, removeFolder } from '../support/folders';
import type { KubeadmCluster } from './kubeadm-cluster';
import type { Operator } from './operator';
import type { LabClusterOptions } from './programs';
import { clusterWith, nodeLocal } from './programs';

/** Changes the program, runs the runbook that this needs, and accepts it. The folder of the output when nothing is left to do. */
type Follow = (program: Program, runbook: string, killAt: string) => Promise<string>;

/** Takes the cluster from three masters to one and back, then loses one. */
export async function roundTrip(cluster: KubeadmCluster, operator: Operator): Promise<void> {
  const programOf = (masters: 1 | 3) => (app: ClusterApp) =>
    void clusterWith(() => nodeLocal(true), { phase: 'steady', masters })(app, cluster.secrets);
  await withLock(operator, programOf(3), async (follow) => {
    await follow(programOf(1), 'scale-masters', 'remove-master02');
    for (const name of ['master02', 'master03']) await operator.destroy(name);
    const boot = cluster.lab.boot(['master02', 'master03']);
    const [output] = await Promise.all([follow(programOf(3), 'scale-masters', 'join-master02'), boot]);

    await cluster.lab.cutPower('master03');
    expect(kvorum('verify', '--output', output).code).toBeGreaterThanOrEqual(4);
    await cluster.lab.powerOn('master03');
  });
}

/** Gives all API servers another flag and another audit policy, and takes both back. */
export async function reconfigure(cluster: KubeadmCluster, operator: Operator): Promise<void> {
  const programOf =
    (options: LabClusterOptions = {}) =>
    (app: ClusterApp) =>
      void clusterWith(() => nodeLocal(true), { phase: 'steady', ...options })(app, cluster.secrets);
  const flags = async (): Promise<readonly string[]> => {
    const all = cluster.masters.map((name) => cluster.lab.shell(name, "ps -o args= -p $(pgrep -f '^kube-apiserver ')"));
    return (await Promise.all(all)).map((line) => /--event-ttl=\S+/.exec(line)?.[0] ?? 'none');
  };
  await withLock(operator, programOf(), async (follow) => {
    const change = programOf({
      kubeadm: { extraArgs: { apiServer: { 'event-ttl': '2h' } } },
      audit: AuditPolicy.of([AuditRule.metadata()]),
    });
    await follow(change, 'reconfigure-control-plane', 'settings-master02');
    expect(await flags()).toEqual(cluster.masters.map(() => '--event-ttl=2h'));
    await follow(programOf(), 'reconfigure-control-plane', 'settings-master01');
    expect(await flags()).toEqual(cluster.masters.map(() => 'none'));
  });
}

async function withLock(operator: Operator, first: Program, work: (follow: Follow) => Promise<void>): Promise<void> {
  const folder = newFolder();
  const before = { ...process.env };
  Object.assign(process.env, operator.environment);
  try {
    const lock = adopted(first, folder);
    await work(async (program, runbook, killAt) => {
      const { code, app } = changed(program, lock);
      expect(code).toBe(3);
      const output = app.kvorumOutdir;
      const { runbooks } = JSON.parse(readFileSync(join(output, 'lab/plan.json'), 'utf8')) as WrittenPlan;
      await operator.runScript(join(output, `lab/runbooks/${runbook}.sh`), runbooks[runbook]!, { killAt, limit: 900 });
      expect(kvorum('accept', 'lab', '--lock', lock, '--output', output)).toMatchObject({ code: 0, err: '' });
      const done = changed(program, lock);
      expect(done.code).toBe(0);
      expect(kvorum('verify', '--output', done.app.kvorumOutdir)).toMatchObject({ code: 0, err: '' });
      return done.app.kvorumOutdir;
    });
  } finally {
    process.env = before;
    removeFolder(folder);
  }
}
