import { mkdirSync, utimesSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';

import { readProgram } from '../../lib/tools/project/program';
import { freshFolder } from '../support/folders';

const folder = freshFolder();

function write(app: string | undefined, options: string | undefined = '{}'): void {
  const commands = join(folder(), 'node_modules/.bin');
  mkdirSync(commands, { recursive: true });
  writeFileSync(join(commands, 'tsc'), '');
  if (app !== undefined) writeFileSync(join(folder(), 'cdk8s.yaml'), `language: typescript\n${app}\n`);
  if (options !== undefined) writeFileSync(join(folder(), 'tsconfig.json'), options);
}

it.each([
  ['app: node main.js', true],
  ['app: "node --enable-source-maps dist/main.js prod"', true],
  ['app: /usr/bin/node main', true],
  ['app: node main.ts', false],
  ['app: npx ts-node main.ts', false],
  ['app: node --import tsx main.mts', false],
  ['app: node -r ts-node/register main', false],
  ['app: npm run synth', false],
  ['app: python main.py', false],
])('%s is compiled first: %s', (app, isCompiled) => {
  write(app);
  expect(readProgram(folder())?.compiler).toBe(isCompiled ? 'tsc' : undefined);
});

it.each([
  ['npx --no tsc >&2 && node main.js', { compiler: 'tsc', command: 'node main.js' }],
  ['npx --no tsc -p app && node main.js', { compiler: undefined, command: 'npx --no tsc -p app && node main.js' }],
])('%s is compiled once', (app, program) => {
  write(`app: ${app}`);
  expect(readProgram(folder())).toMatchObject(program);
});

it('keeps its compile step if no compiler is installed, so that it never runs stale JavaScript', () => {
  writeFileSync(join(folder(), 'cdk8s.yaml'), 'app: npx --no tsc >&2 && node main.js\n');
  expect(readProgram(folder())).toMatchObject({ compiler: undefined, command: 'npx --no tsc >&2 && node main.js' });
});

it('is not compiled if the compiler only type-checks, or has no options', () => {
  write('app: node main.js', '{ "compilerOptions": { "noEmit": true } }');
  expect(readProgram(folder())?.compiler).toBe(undefined);
  write('app: node main.mjs', undefined);
  expect(readProgram(join(folder(), 'node_modules'))).toBe(undefined);
});

it('finds the commands of its packages first', () => {
  write('app: cdk8s-program');
  const { command, env } = readProgram(folder())!;
  expect([command, env.PATH?.split(delimiter)[0]]).toEqual(['cdk8s-program', join(folder(), 'node_modules/.bin')]);
});

it('is unknown without cdk8s.yaml, or without a command in it', () => {
  write(undefined);
  expect(readProgram(folder())).toBe(undefined);
  write('output: dist');
  expect(readProgram(folder())).toBe(undefined);
});

it('reports which file cannot be read', () => {
  write('app: [');
  expect(() => readProgram(folder())).toThrow(/cdk8s\.yaml cannot be read: /);
});

it.each([
  [2, 'node main.js'],
  [0, 'npx --no tsc >&2 && node main.js'],
])('without a compiler, a source of time 1 that was compiled at time %i is run with %s', (time, command) => {
  writeFileSync(join(folder(), 'cdk8s.yaml'), 'app: npx --no tsc >&2 && node main.js\n');
  for (const [name, modified] of Object.entries({ 'main.ts': 1, 'main.js': time })) {
    writeFileSync(join(folder(), name), '');
    utimesSync(join(folder(), name), modified, modified);
  }
  expect(readProgram(folder())).toMatchObject({ compiler: undefined, command });
});

it.each<[string, (text: string) => Buffer]>([
  ['UTF-8', (text) => Buffer.from(text)],
  ['UTF-16LE', (text) => Buffer.from(text, 'utf16le')],
  ['UTF-16BE', (text) => Buffer.from(text, 'utf16le').swap16()],
])('reads a cdk8s.yaml in %s with a byte order mark before a comment', (_encoding, encode) => {
  writeFileSync(join(folder(), 'cdk8s.yaml'), encode('\ufeff# кластер\r\napp: node main.js\r\n'));
  expect(readProgram(folder())?.command).toBe('node main.js');
});

it('reads a cdk8s.yaml with a comment in a legacy encoding', () => {
  writeFileSync(join(folder(), 'cdk8s.yaml'), Buffer.from('# café\napp: node main.js\n', 'latin1'));
  expect(readProgram(folder())?.command).toBe('node main.js');
});
