import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';

import { rememberSynth } from '../../lib/app/last-synth';
import type { ChangeResult, Program } from '../cluster/changed-programs';
import { adopted, changed, edit, outputOf } from '../cluster/changed-programs';
import { ofKubeadm, onHosts } from '../cluster/deployed-programs';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { kvorum } from './kvorum';

const folder = freshFolder();
silentStderr();

const lockOf = (): string => join(folder(), 'kvorum.lock.json');
const accept = (lock: string, { app }: Pick<ChangeResult, 'app'>, ...words: readonly string[]) =>
  kvorum('accept', ...words, '--lock', lock, '--output', app.kvorumOutdir);
const plan = (lock: string, { app }: Pick<ChangeResult, 'app'>, ...words: readonly string[]) =>
  kvorum('plan', ...words, '--lock', lock, '--output', app.kvorumOutdir);

/** An app that has written a program, without a lock. */
function written(program: (app: ClusterApp) => void): Pick<ChangeResult, 'app'> {
  const app = ClusterApp.forTesting();
  program(app);
  app.synth();
  return { app };
}

describe('kvorum plan', () => {
  it('explains how to start without a lock', () => {
    const { code, err } = plan(lockOf(), written(onHosts()));
    expect([code, err]).toEqual([1, expect.stringMatching(/run `npx kvorum accept --adopt .*` to create it/)]);
  });

  it('advises a synth first if there is no output to adopt', () => {
    const { err } = kvorum('plan', '--lock', lockOf(), '--output', join(folder(), 'nothing'));
    expect(err).toContain('run the program, and then `npx kvorum accept --adopt');
  });

  it('reports that nothing was synthesized', () => {
    const lock = adopted(onHosts(), folder());
    const { code, err } = kvorum('plan', '--lock', lock, '--output', join(folder(), 'nothing'));
    expect([code, err]).toEqual([1, expect.stringContaining('holds no clusters: run the program first')]);
  });

  it('selects clusters by name', () => {
    const lock = adopted(onHosts(), folder());
    const result = changed(onHosts({ group: { labels: { tier: 'db' } } }), lock);
    expect(plan(lock, result, 'prod').code).toBe(2);
    expect(plan(lock, result, 'prd').err).toContain('the program has no cluster "prd"; it has prod');
  });

  it('prints a table for a merge request', () => {
    const lock = adopted(onHosts(), folder());
    const { out } = plan(lock, changed(onHosts({ masters: 1 }), lock), '--markdown');
    expect(out).toContain('### prod (Deckhouse 1.76, 3 masters)');
    expect(out).toContain('| \\> masters | 3 -\\> 1 | needs a runbook: scale-masters; spare members 1 -\\> 0 |');
  });

  it.each([[[]], [['--markdown']]])('escapes the control characters of a value, with %j', (args) => {
    const lock = adopted(onHosts(), folder());
    const result = changed(onHosts({ group: { annotations: { note: '\u001b[2Kerased' } } }), lock);
    const { out } = plan(lock, result, ...args);
    expect(out).toContain('2Kerased');
    expect(out).not.toContain('\u001b');
  });

  it('ends with the next steps', () => {
    const lock = adopted(onHosts(), folder());
    const next = (program: Program): string => {
      const { app, text } = changed(program, lock);
      const short = text
        .replaceAll(` --output ${app.kvorumOutdir} --lock ${lock}`, '')
        .replaceAll(app.kvorumOutdir, 'out');
      return short.replace(/^[^]*?(?:Next:\s+|$)/, '');
    };
    expect(next(onHosts())).toBe('');
    expect(next(onHosts({ group: { labels: { tier: 'db' } } }))).toBe(
      'Merge, run the program, apply its output, and record it: `npx kvorum accept`.\n',
    );
    expect(next(onHosts({ masters: 1 }))).toContain(
      'Run out/prod/runbooks/scale-masters.md, then record it: `npx kvorum accept prod`.',
    );
    const both = { install: { kubernetesVersion: '1.33' } } as const;
    edit(lock, (text) =>
      text.replace('"value":"Automatic"', '"value":"1.32"').replace(/("kubernetes": ?)"1\.33"/, '$1"1.32"'),
    );
    expect(next(onHosts({ masters: 1, deckhouse: both }))).toContain('make these changes one at a time');
  });

  it('separates the changes caused by a library update', () => {
    const lock = adopted(onHosts(), folder());
    const labelled = onHosts({ group: { labels: { tier: 'db' } } });
    expect(changed(labelled, lock).text).not.toContain('update');
    edit(lock, (text) => text.replace(/"library": "[^"]*"/, '"library": "0.0.1"'));
    expect(changed(onHosts(), lock).text).not.toContain('update');
    const result = changed(labelled, lock);
    expect(result.text).toMatch(/Some changes may come from the update kvorum 0\.0\.1 -> \d/);
    const since = (program: Program): string => plan(lock, result, '--since', written(program).app.kvorumOutdir).out;
    expect(since(onHosts())).toMatch(/^This change:\n\n.*\n +~ NodeGroup database/);
    expect(since(labelled)).not.toContain('The clusters match the program');
    expect(since(labelled)).toMatch(
      /^This change:\n\n.*: nothing changes\n[^]*Merged before, or made by the update kvorum 0\.0\.1 -> /,
    );
  });

  it('rejects --since with a commit if it does not run the program', () => {
    const lock = adopted(onHosts(), folder());
    expect(plan(lock, changed(onHosts(), lock), '--since', 'main').err).toContain('--since requires an output folder');
  });

  it('prints JSON', () => {
    const lock = adopted(onHosts(), folder());
    const { out } = plan(lock, changed(onHosts({ masters: 1 }), lock), '--json');
    const [cluster] = JSON.parse(out) as [{ changes: object[] }];
    expect(cluster.changes[0]).toMatchObject({ subject: 'masters', before: 3, after: 1, runbook: 'scale-masters' });
  });

  it('rejects a synth made with another lock', () => {
    const lock = adopted(onHosts(), folder());
    const result = changed(onHosts({ masters: 1 }), lock);
    edit(lock, (text) => text.replace('"masters": 3', '"masters": 5'));
    expect(plan(lock, result).err).toContain('the lock has changed since prod was synthesized: run the program again');
  });

  it('prints the same output twice', () => {
    const lock = adopted(onHosts(), folder());
    const texts = [1, 2].map(() => {
      const { app, text } = changed(onHosts({ masters: 1 }), lock);
      const plan = text.replaceAll(app.kvorumOutdir, 'kvorum.out');
      return [plan, outputOf(app, 'prod/plan.json'), outputOf(app, 'prod/shape.json')];
    });
    expect(texts[0]).toEqual(texts[1]);
  });
});

describe('kvorum accept', () => {
  it('prints what it recorded, and the next steps', () => {
    const lock = adopted(onHosts(), folder());
    const change = changed(onHosts({ masters: 1 }), lock);
    expect(accept(lock, change, '--by-hand', 'done')).toMatchObject({
      code: 0,
      out: expect.stringMatching(
        /^prod: recorded masters 3 -> 1\nRun the program again, and apply its output/,
      ) as string,
    });
    expect(accept(lock, change)).toMatchObject({
      code: 0,
      out: expect.stringMatching(/^prod: nothing has changed\n.* stays as it is/) as string,
    });
  });

  it('does not adopt clusters implicitly', () => {
    const lock = lockOf();
    expect(accept(lock, written(onHosts())).err).toContain('to create it from the running clusters');
    expect(existsSync(lock)).toBe(false);
  });

  it('updates the lock for an ordinary change', () => {
    const lock = adopted(onHosts(), folder());
    const program = onHosts({ group: { labels: { tier: 'db' } } });
    expect(accept(lock, changed(program, lock)).code).toBe(0);
    expect(changed(program, lock).code).toBe(0);
  });

  it('does not revert the lock to an older output', () => {
    const first = written(onHosts());
    const lock = adopted(onHosts({ group: { labels: { tier: 'db' } } }), folder());
    const before = process.cwd();
    process.chdir(folder());
    try {
      mkdirSync('node_modules');
      rememberSynth([first.app.kvorumOutdir]);
      writeFileSync('main.ts', 'changed');
      expect(accept(lock, first)).toMatchObject({
        code: 1,
        err: expect.stringContaining('older than the lock') as string,
      });
      rememberSynth([first.app.kvorumOutdir]);
      expect(accept(lock, first).code).toBe(0);
    } finally {
      process.chdir(before);
    }
  });

  it("requires the runbook's journal, with the plan's hash", () => {
    const lock = adopted(ofKubeadm(1), folder());
    const before = readFileSync(lock, 'utf8');
    const result = changed(ofKubeadm(), lock);
    const journal = join(result.app.kvorumOutdir, 'lab/runbooks/scale-masters.journal');
    expect(accept(lock, result).err).toContain('run the runbook first');
    writeFileSync(journal, 'backup done\n');
    expect(accept(lock, result).err).toContain('is incomplete: run');
    writeFileSync(journal, 'END 0123456789abcdef\n');
    expect(accept(lock, result).err).toContain('belongs to another plan');
    expect(readFileSync(lock, 'utf8')).toBe(before);
    const { runbooks } = JSON.parse(outputOf(result.app, 'lab/plan.json')) as { runbooks: Record<string, string> };
    writeFileSync(journal, `backup done\nEND ${runbooks['scale-masters']}\n`);
    expect(accept(lock, result)).toMatchObject({ code: 0, err: '' });
    expect(readFileSync(lock, 'utf8')).toContain(`"plan": "${runbooks['scale-masters']}"`);
    expect(changed(ofKubeadm(), lock).code).toBe(0);
  });

  it('uses a journal only once, because the same change may recur', () => {
    const lock = adopted(ofKubeadm(1), folder());
    const result = changed(ofKubeadm(), lock);
    const { runbooks } = JSON.parse(outputOf(result.app, 'lab/plan.json')) as { runbooks: Record<string, string> };
    const journal = join(result.app.kvorumOutdir, 'lab/runbooks/scale-masters.journal');
    writeFileSync(journal, `END ${runbooks['scale-masters']}\n`);
    const before = readFileSync(lock, 'utf8');
    expect(accept(lock, result).code).toBe(0);
    writeFileSync(lock, before);
    expect(accept(lock, result).err).toContain('run the runbook first');
  });

  it('records the reason for a manual change', () => {
    const lock = adopted(ofKubeadm(), folder());
    const program = ofKubeadm(3, { encryption: 'none' });
    const result = changed(program, lock);
    expect(accept(lock, result).err).toContain('no step makes the change kubeadm encryption');
    expect(accept(lock, result, '--by-hand', ' ').code).toBe(64);
    expect(accept(lock, result, '--by-hand', 'ticket 42').code).toBe(0);
    expect(readFileSync(lock, 'utf8')).toContain('"byHand": "ticket 42"');
    expect(changed(program, lock).code).toBe(0);
  });

  it('rejects two runbooks at once', () => {
    const lock = adopted(onHosts({ deckhouse: { install: { kubernetesVersion: '1.32' } } }), folder());
    const result = changed(onHosts({ masters: 1, deckhouse: { install: { kubernetesVersion: '1.33' } } }), lock);
    expect(accept(lock, result).err).toContain('make these changes one at a time');
  });

  it('forgets a cluster', () => {
    const lock = adopted(onHosts(), folder());
    const app = { app: ClusterApp.forTesting() };
    expect(accept(lock, app, '--forget').code).toBe(64);
    expect(accept(lock, app, '--forget', 'test').err).toContain('the lock has no cluster "test"');
    expect(accept(lock, app, '--forget', 'prod').code).toBe(0);
    expect(JSON.parse(readFileSync(lock, 'utf8'))).toEqual({ version: 3, writer: expect.any(String), clusters: {} });
  });

  it('ignores a dead accept process, and stops for a running one', () => {
    const lock = adopted(onHosts(), folder());
    const result = changed(onHosts(), lock);
    writeFileSync(`${lock}.accepting`, `${process.ppid}`);
    expect(accept(lock, result).err).toContain(`another \`kvorum accept\` is running, process ${process.ppid}`);
    writeFileSync(`${lock}.accepting`, '999999999');
    expect(accept(lock, result).code).toBe(0);
    expect(existsSync(`${lock}.accepting`)).toBe(false);
  });

  it('loses nothing that a later release has written', () => {
    const lock = adopted(onHosts(), folder());
    edit(lock, (text) => text.replace('"masters": 3,', '"masters": 3, "zones": ["a"],'));
    const before = readFileSync(lock, 'utf8');
    const result = changed(onHosts({ group: { labels: { tier: 'db' } } }), lock);
    expect(result.code).toBe(2);
    expect(accept(lock, result).err).toMatch(/has written clusters.prod.zones into [^]*npm install/);
    expect(readFileSync(lock, 'utf8')).toBe(before);
  });

  it('does not modify a lock that it cannot read', () => {
    const lock = lockOf();
    const result = written(onHosts());
    writeFileSync(lock, '{');
    expect(accept(lock, result, '--adopt')).toMatchObject({
      code: 1,
      err: expect.stringContaining('KV8501') as string,
    });
    expect(readFileSync(lock, 'utf8')).toBe('{');
    mkdirSync(join(folder(), 'a-folder'));
    expect(accept(join(folder(), 'a-folder'), result, '--adopt').code).toBe(1);
  });
});

describe('a renamed cluster', () => {
  it('is treated as new, and the old one is reported as missing', () => {
    const lock = adopted(onHosts(), folder());
    const { text } = changed(onHosts({ id: 'production' }), lock);
    expect(text).toContain('production is not in the lock');
  });

  it('is the same cluster if the program declares the rename', () => {
    const lock = adopted(onHosts(), folder());
    const { text, code } = changed(
      onHosts({ id: 'production', masters: 1, cluster: { moved: { prod: 'production' } } }),
      lock,
    );
    expect([code, text]).toEqual([3, expect.stringContaining('masters')]);
  });
});
