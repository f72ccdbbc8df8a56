import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { put } from '../existing/samples';
import { run } from '../package/built';
import { freshFolder } from '../support/folders';
import { findLostAddresses } from './addresses';
import { applyUpgrades } from './upgrades';

describe('an upgrade step', () => {
  const CHANGELOG = '# Changelog\n\n## 2.0.0\n\n- Rename `old`\n  to `new`.\n\n## 1.0.0\n\n- Set `other`.\n';
  const folder = freshFolder();
  const diff = (from: string, to: string): string =>
    `diff --git a/init/main.ts b/init/main.ts\n--- a/init/main.ts\n+++ b/init/main.ts\n@@ -1 +1 @@\n-${from}\n+${to}\n`;

  /** Returns the program afterwards. It is inside a repository, like the copies that the tests run. */
  function upgrade(patches: Readonly<Record<string, string>>): string {
    run('git', ['init', '--quiet'], folder());
    const programs = put(join(folder(), 'programs'), { 'init/main.ts': 'old\n' });
    applyUpgrades(put(join(folder(), 'upgrades'), patches), programs, CHANGELOG);
    return readFileSync(join(programs, 'init/main.ts'), 'utf8');
  }

  it('is optional', () => {
    expect(upgrade({})).toBe('old\n');
  });

  it('is applied after those with earlier names', () => {
    const header = 'Changelog: Rename `old` to `new`.\n';
    expect(upgrade({ '2.patch': header + diff('new', 'newer'), '1.patch': header + diff('old', 'new') })).toBe(
      'newer\n',
    );
  });

  it.each([
    ['names no entry', diff('old', 'new'), 'must start with "Changelog: "'],
    ['names an empty entry', `Changelog: \n${diff('old', 'new')}`, 'must start with "Changelog: "'],
    ['names an unknown entry', `Changelog: Remove \`old\`.\n${diff('old', 'new')}`, 'does not have "Remove `old`."'],
    ['names an entry of an earlier release', `Changelog: Set \`other\`.\n${diff('old', 'new')}`, 'does not have'],
    ['does not match the program', `Changelog: Rename \`old\`\n${diff('older', 'new')}`, 'does not apply'],
  ])('is rejected if it %s', (_, patch, message) => {
    expect(() => upgrade({ '1.patch': patch })).toThrow(message);
  });
});

describe('a Terraform address', () => {
  const resource = { disk: { current: {} } };
  const move = (from: string, to: string) => ({ from: `disk.${from}`, to: `disk.${to}` });

  it.each([
    ['still exists', { prod: { resource: { disk: { old: {} } } } }],
    ['was moved', { prod: { resource, moved: [move('old', 'current')] } }],
    ['was moved twice', { prod: { resource, moved: [move('old', 'between'), move('between', 'current')] } }],
  ])('is kept if it %s', (_, stacks) => {
    expect(findLostAddresses(['prod disk.old'], stacks)).toEqual([]);
  });

  it.each([
    ['was renamed', { prod: { resource } }],
    ['is in another stack', { other: { resource: { disk: { old: {} } } } }],
    ['was moved to no resource', { prod: { resource, moved: [move('old', 'missing')] } }],
    ['was moved in another stack', { prod: { resource }, other: { resource, moved: [move('old', 'current')] } }],
  ])('is lost if it %s', (_, stacks) => {
    expect(findLostAddresses(['prod disk.old'], stacks)).toEqual(['prod disk.old']);
  });
});
