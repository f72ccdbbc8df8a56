import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';

import { ProcessWrites } from '../../lib/app/writer/process-writes';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import type { Program } from './changed-programs';
import { adopted } from './changed-programs';
import { onHosts } from './deployed-programs';

const folder = freshFolder();
const printed = silentStderr();
// Each app stands for a run of its own.
beforeAll(() => (ProcessWrites.isKept = false));
afterAll(() => (ProcessWrites.isKept = true));

function synthesized(program: Program, lock: string | false = join(folder(), 'none.json')): ClusterApp {
  const folders = { outdir: join(folder(), 'dist'), kvorumOutdir: join(folder(), 'kvorum.out') };
  const app = ClusterApp.forTesting({ ...folders, lock });
  program(app);
  app.synth();
  return app;
}

describe('without a lock, the number of masters', () => {
  it('is compared with the last synth when it decreases', () => {
    synthesized(onHosts());
    expect(printed()).not.toContain('KV8515');
    synthesized(onHosts({ masters: 1 }));
    expect(printed()).toContain('warning KV8515 [prod replicas]: 3 masters at the last synth, 1 now');
    expect(printed()).toMatch(/if the cluster is running, revert[^]*destroyed/);
  });

  it.each([
    ['rises', onHosts({ masters: 1 }), onHosts()],
    ['stays', onHosts(), onHosts({ group: { labels: { tier: 'db' } } })],
    ['is that of another cluster', onHosts(), onHosts({ masters: 1, id: 'test' })],
  ])('is fine when it %s', (_, before, after) => {
    synthesized(before);
    synthesized(after);
    expect(printed()).not.toContain('KV8515');
  });

  it('is not checked if the program disables the comparison', () => {
    synthesized(onHosts(), false);
    synthesized(onHosts({ masters: 1 }), false);
    expect(printed()).not.toContain('KV8515');
  });

  it('is not checked if a lock guards the cluster, or the previous output is unreadable', () => {
    const lock = adopted(onHosts(), folder());
    synthesized(onHosts(), lock);
    synthesized(onHosts({ masters: 1 }), lock);
    expect(printed()).toContain('KV8512');
    expect(printed()).not.toContain('KV8515');
    writeFileSync(join(folder(), 'kvorum.out/prod/shape.json'), '{');
    rmSync(lock);
    expect(() => synthesized(onHosts({ masters: 1 }))).not.toThrow();
  });
});
