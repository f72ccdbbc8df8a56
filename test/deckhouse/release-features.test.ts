import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { hasReached } from '../../lib/deckhouse/release-features';
import { RELEASE_HAS } from '../../lib/deckhouse/runbooks/steps/release-has';

const PATCHES = ['1.76.18', '1.77.6'];

it.each([
  ['1.75.30', PATCHES, false],
  ['1.76.9', PATCHES, false],
  ['1.76.18', PATCHES, true],
  ['1.77.5', PATCHES, false],
  ['1.77.10', PATCHES, true],
  ['1.78.0', PATCHES, true],
  ['1.76.18', ['1.77'], false],
  ['1.77.0', ['1.77'], true],
  ['1.100.0', ['1.77'], true],
])('%s has a feature of %j: %p, in TypeScript and in bash', (version, firsts, expected) => {
  expect(hasReached(version, firsts)).toBe(expected);
  const { status } = spawnSync('bash', ['-euc', `${RELEASE_HAS}\nrelease_has v${version} ${firsts.join(' ')}`]);
  expect(status).toBe(expected ? 0 : 1);
});

describe('a comparison of release numbers', () => {
  const COMPARISONS = [
    /\bisAtLeast\(/,
    /\.compare\(DeckhouseRelease\./,
    /(?:== |[<>]=? |case |startsWith\()'v?1\.[6-9]\d\b/,
    /(?:[<>]=?|-[gl][et]) (?:6[6-9]|[78]\d)\b/,
    /release(?:\.\w+)?\.split\(/i,
  ];
  const compares = (line: string) => COMPARISONS.some((form) => form.test(line));

  it.each([
    "release.isAtLeast('1.77')",
    'release.compare(DeckhouseRelease.V1_77) > 0',
    "release.version === '1.78'",
    '[ "$minor" -ge 77 ]',
    "Number(release.split('.')[1]) < FIRST",
  ])('is recognized in %s', (line) => {
    expect(compares(line)).toBe(true);
  });

  it.each(['deckhouse', 'existing', 'tools', 'cli'])('is not in lib/%s, which asks for features by name', (name) => {
    const folder = join(__dirname, '../../lib', name);
    const found = readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((file) => /\.(ts|sh)$/.test(file) && file !== 'release.ts')
      .flatMap((file) =>
        readFileSync(join(folder, file), 'utf8')
          .split('\n')
          .filter(compares)
          .map((line) => `${file}: ${line}`),
      );
    expect(found).toEqual([]);
  });
});
