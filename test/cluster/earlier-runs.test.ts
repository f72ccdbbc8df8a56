import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';

import { EarlierRuns } from '../../lib/cluster/earlier-runs';
import { runFolder } from '../app/writer/run-folder';
import { kvorum } from '../cli/kvorum';
import { debianCluster } from '../kubeadm/debian-cluster';
import { stderrOf } from '../support/stderr';
import type { Program } from './changed-programs';
import { adopted, edit } from './changed-programs';
import { ofKubeadm } from './deployed-programs';

const folder = runFolder();

const runbook = (name: string): string => join(folder(), 'kvorum.out/lab/runbooks', name);
const planPath = (): string => join(folder(), 'kvorum.out/lab/plan.json');

/** Synthesizes into the same folder each time. Returns the warnings. */
function synth(program: Program, lock: string): string {
  return stderrOf(() => {
    const app = ClusterApp.forTesting({
      outdir: join(folder(), 'dist'),
      kvorumOutdir: join(folder(), 'kvorum.out'),
      lock,
    });
    program(app);
    app.synth();
  });
}

const accept = (lock: string) => kvorum('accept', '--lock', lock, '--output', join(folder(), 'kvorum.out'));

/** What an earlier version of the library wrote for a change: a script of its own, and its digest in the plan. */
function writtenEarlier(lock: string): string {
  synth(ofKubeadm(), lock);
  const { runbooks } = JSON.parse(readFileSync(planPath(), 'utf8')) as { runbooks: Record<string, string> };
  const digest = runbooks['scale-masters']!;
  const earlier = '0123456789abcdef';
  edit(planPath(), (text) => text.replace(digest, earlier).replace('  "version": 1,\n', ''));
  edit(runbook('scale-masters.sh'), (text) => `${text.replace(digest, earlier)}# written earlier\n`);
  return earlier;
}

const BEGUN = '2026-12-01T10:00:00Z scale-masters 0123456789abcdef\n2026-12-01T10:00:01Z begins join-master-1\n';

describe('a runbook started before a library update', () => {
  it('keeps its script until it finishes, and is then accepted', () => {
    const lock = adopted(ofKubeadm(1), folder());
    const earlier = writtenEarlier(lock);
    writeFileSync(runbook('scale-masters.journal'), BEGUN);
    const said = synth(ofKubeadm(), lock);
    expect(said).toContain('KV8514');
    expect(said).toContain('run kvorum.out/lab/runbooks/scale-masters.sh again to continue');
    expect(readFileSync(runbook('scale-masters.sh'), 'utf8')).toContain('# written earlier');
    expect(accept(lock).err).toContain('is incomplete: run');

    writeFileSync(runbook('scale-masters.journal'), `${BEGUN}END ${earlier}\n`);
    expect(synth(ofKubeadm(), lock)).not.toContain('KV8514');
    expect(readFileSync(runbook('scale-masters.sh'), 'utf8')).not.toContain('# written earlier');
    expect(accept(lock)).toMatchObject({ code: 0, err: '' });
    expect(readFileSync(lock, 'utf8')).toContain(`"plan": "${earlier}"`);
  });

  it('does not count for another change', () => {
    const lock = adopted(ofKubeadm(1), folder());
    const earlier = writtenEarlier(lock);
    writeFileSync(runbook('scale-masters.journal'), `${BEGUN}END ${earlier}\n`);
    synth(ofKubeadm(5), lock);
    expect(accept(lock).err).toContain('belongs to another plan');
  });

  it('keeps its script when the program reverts the change', () => {
    const lock = adopted(ofKubeadm(1), folder());
    writtenEarlier(lock);
    writeFileSync(runbook('scale-masters.journal'), BEGUN);
    synth(ofKubeadm(1), lock);
    expect(readFileSync(runbook('scale-masters.sh'), 'utf8')).toContain('# written earlier');
    writeFileSync(runbook('scale-masters.journal'), '');
    synth(ofKubeadm(1), lock);
    expect(existsSync(runbook('scale-masters.sh'))).toBe(false);
  });
});

describe('an interrupted change of the control plane', () => {
  const withTtl =
    (ttl: string): Program =>
    (app) =>
      void debianCluster(app, { phase: 'steady', extraArgs: { apiServer: { 'event-ttl': ttl } } });
  const script = (): string => readFileSync(runbook('reconfigure-control-plane.sh'), 'utf8');
  let lock: string;

  beforeEach(() => {
    lock = adopted(withTtl('11h'), folder());
    synth(withTtl('22h'), lock);
    writeFileSync(runbook('reconfigure-control-plane.journal'), 'now begins configuration\n');
  });

  it.each(['11h', '33h'])('gets the script for the program, which now has %s', (ttl) => {
    expect(synth(withTtl(ttl), lock)).toContain('rolls it back if you have reverted');
    expect([script().includes(ttl), script().includes('22h')]).toEqual([true, false]);
  });

  it("keeps the script of another cluster's run", () => {
    edit(runbook('identity.txt'), () => 'masters 192.0.2.1\n');
    expect(synth(withTtl('11h'), lock)).toContain('its script is kept unchanged');
    expect(script()).toContain('22h');
  });
});

it('a run that has only made a backup blocks nothing', () => {
  const lock = adopted(ofKubeadm(1), folder());
  writtenEarlier(lock);
  writeFileSync(runbook('scale-masters.journal'), BEGUN.replace('join-master-1', 'backup'));
  expect(synth(ofKubeadm(), lock)).not.toContain('KV8514');
  expect(readFileSync(runbook('scale-masters.sh'), 'utf8')).not.toContain('# written earlier');
});

it('an unreadable plan is rewritten', () => {
  const lock = adopted(ofKubeadm(1), folder());
  writtenEarlier(lock);
  writeFileSync(runbook('scale-masters.journal'), BEGUN);
  writeFileSync(planPath(), '{"runbooks": 1}');
  synth(ofKubeadm(), lock);
  expect(JSON.parse(readFileSync(planPath(), 'utf8'))).toMatchObject({ version: 1, runbooks: {} });
});

it.each([
  ['preview/kvorum.out', 'preview/kvorum.out/prod/runbooks'],
  ['/srv/kvorum.out', 'kvorum.out/prod/runbooks'],
])('runbooks in %s are shown with a path that is the same on every machine', (kvorumOutdir, shown) => {
  const app = ClusterApp.forTesting({ kvorumOutdir });
  expect(new EarlierRuns({ chart: new Chart(app, 'prod'), folder: 'prod' }).shownFolder).toBe(shown);
});
