/** What people type from the documents, in a shell that stays open. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { Operation, runbooksOf } from 'kvorum/operations';

import { skipWithout } from '../../judges/shared';
import { freshFolder } from '../../support/folders';
import { SHAPES } from '../every-plan';
import { planOf } from '../plan-of';
import { kubeadmShape } from '../shapes';

skipWithout({ linux: true });

const folder = freshFolder();

function blocksOf(document: string): readonly string[] {
  return [...document.matchAll(/```sh\n([^]*?)\n```/g)].map(([, block = '']) => block);
}

/** Types lines into one interactive shell, whose home is the folder: what it says. */
function type(...blocks: readonly string[]): string {
  const home = folder();
  mkdirSync(home, { recursive: true });
  const env = { PATH: '/usr/bin:/bin', HOME: home, PS1: '', PS2: '' };
  const { stdout, stderr } = spawnSync('bash', ['--norc', '--noprofile', '-i'], {
    ...{ env, cwd: home, encoding: 'utf8' },
    input: `${[...blocks, 'echo "the session is open"'].join('\n')}\n`,
  });
  return stdout + stderr;
}

describe('a manual backup', () => {
  const blocks = blocksOf(planOf(Operation.backUp(), kubeadmShape(3)).markdown());
  const ofWorkstation = blocks.find((block) => block.startsWith('umask 077\ncluster='))!;
  const compare = blocks.find((block) => block.includes('does not match the original'))!;
  const backups = (): string => join(folder(), '.kvorum/backups/prod');
  const copied = (): void => {
    mkdirSync(join(backups(), 'new'), { recursive: true });
    for (const name of ['etcd.db', 'kubernetes.tar']) writeFileSync(join(backups(), 'new', name), name);
  };

  test('a truncated copy does not become the newest good backup', () => {
    copied();
    const said = type(ofWorkstation, "sums='1 2 etcd.db'", compare);
    expect(said).toContain('the checksum of the copy does not match the original');
    expect(said).toContain('the session is open');
    expect(readdirSync(backups())).toEqual(['new']);
  });

  test('an intact copy becomes the newest good backup', () => {
    copied();
    type(ofWorkstation, 'sums=$(cd "$backups/new" && cksum etcd.db kubernetes.tar)', compare);
    const [made = '', ...others] = readdirSync(backups());
    expect([made, others]).toEqual([expect.stringMatching(/^\d{8}T\d{6}Z$/), []]);
    expect(readFileSync(join(backups(), made, 'format'), 'utf8')).toMatch(/^format \d+\n$/);
  });

  test('nothing runs if a variable is missing', () => {
    copied();
    expect(type(ofWorkstation, compare)).toContain('sums: unbound variable');
    expect(readdirSync(backups())).toEqual(['new']);
  });
});

test('a failing block stops, and leaves the session open', () => {
  const [tools = ''] = blocksOf(planOf(Operation.backUp(), kubeadmShape(3)).markdown()).filter((block) =>
    block.includes('to /opt/bin'),
  );
  // The folder of the host is one of the test.
  const here = tools.replaceAll('/var/lib/kvorum', join(folder(), 'kvorum'));
  const said = type('tools=no-such-program etcd=3.6', `${here} && touch went-on`);
  expect(said).toContain('no-such-program is missing');
  expect(said).toContain('the session is open');
  expect(existsSync(join(folder(), 'went-on'))).toBe(false);
});

test.each(Object.entries(SHAPES))('%s: each block can be typed', (_, shape) => {
  const blocks = runbooksOf(shape).flatMap(({ name, text }) => (name.endsWith('.md') ? blocksOf(text()) : []));
  const all = [...new Set(blocks)];
  const { status, stderr } = spawnSync('bash', ['-n'], { input: `${all.join('\n')}\n`, encoding: 'utf8' });
  expect([status, stderr]).toEqual([0, '']);
  for (const block of all) if (/\b(?:return|exit)\b/.test(block)) expect(block).toMatch(/^step\(\) \(\nset -e/);
});
