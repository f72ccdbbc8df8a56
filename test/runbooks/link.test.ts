import { runbooksOf } from 'kvorum/operations';

import { removeUnusedFunctions, SharedFunctions } from '../../lib/runbooks/script/link';
import { scriptsOf, SHAPES } from './every-plan';
import { repeatedFunctions } from './host-blocks';
import { kubeadmShape } from './shapes';

const GREET = '# greet NAME\ngreet() {\n  echo "$1"\n}\n';
const onHost = (code: string): string => `on "$1" << 'HOST'\n${code}\nHOST`;

describe('a function of a step', () => {
  test.each([GREET, 'greet() { echo; }\n', 'greet() (\n{\n  echo\n} >&2\n)\n'])(
    'is shared if it repeats: %j',
    (code) => {
      const pieces = [onHost(`${code}greet a`), onHost(`x=1\n${code}greet b`)];
      const shared = new SharedFunctions(pieces);
      expect([shared.hostCode, shared.workstationCode]).toEqual([code, '']);
      expect(pieces.map((piece) => shared.removeFrom(piece))).toEqual([onHost('greet a'), onHost('x=1\ngreet b')]);
    },
  );

  test('stays on the workstation if it is defined there', () => {
    expect(new SharedFunctions([GREET, GREET])).toMatchObject({ hostCode: '', workstationCode: GREET });
  });

  test.each([
    ['occurs once', [onHost(GREET)]],
    ['has a namesake', [GREET, GREET, 'greet() { :; }'].map(onHost)],
    ['occurs once on each side', [GREET, onHost(GREET)]],
  ])('is left in place if it %s', (_, pieces) => {
    const shared = new SharedFunctions(pieces);
    expect(pieces.map((piece) => shared.removeFrom(piece))).toEqual(pieces);
  });
});

test.each([
  ['welcome', ['greet', 'welcome']],
  ["trap 'greet' EXIT", ['greet']],
  ["on host <<< $'true\\ngreet'", ['greet']],
  ['# welcome', []],
])('the script %j keeps the library functions %j, and its own', (main, kept) => {
  const library = `${GREET}welcome() { greet; }\n`;
  const script = removeUnusedFunctions(`${library}own() { :; }\n${main}\n`, [library]);
  expect(script.match(/^\w+(?=\(\))/gm)).toEqual([...kept, 'own']);
});

describe('a constant that several blocks of hosts set', () => {
  const blocks = ['ls', 'du'].map((command) => onHost(`folder=/var/a\n${command} "$folder"`));

  test('is set once', () => {
    const shared = new SharedFunctions(blocks);
    expect([shared.hostCode, shared.removeFrom(blocks[0]!)]).toEqual(['folder=/var/a\n', onHost('ls "$folder"')]);
  });

  test.each(['folder=/var/b', 'folder+=/b', 'read -r folder', 'ls "${folder-.}"'])(
    'stays in place if another block has %j',
    (code) => {
      expect(new SharedFunctions([...blocks, onHost(code)]).hostCode).toBe('');
    },
  );

  test('stays in place if the workstation sends a variable of that name', () => {
    expect(new SharedFunctions(blocks, ['folder']).hostCode).toBe('');
  });
});

test('a second definition is noticed', () => {
  expect(repeatedFunctions(`${GREET}  greet() { :; }`)).toEqual(['greet']);
});

test.each(Object.entries(SHAPES))('%s: each script defines each function once', (_, shape) => {
  expect(scriptsOf(shape).flatMap(repeatedFunctions)).toEqual([]);
});

test('a document keeps the arguments of the functions in its blocks', () => {
  const page = runbooksOf(kubeadmShape(3))
    .find(({ name }) => name === 'repair-host.md')!
    .text();
  expect(page).toContain('printf -v "$1"');
  expect(page).toContain('--filename="$1"');
});
