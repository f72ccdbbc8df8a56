/**
 * Compile-time promises. In the programs of types/, the line after each `@ts-expect-error` must not compile, and all other
 * lines must. `kvorum` is the built package there.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import * as ts from 'typescript';

import { buildDeclarations, checkout } from './built';

const PROGRAMS = readdirSync(join(__dirname, 'types'));
const pathOf = (name: string) => join(__dirname, 'types', name);

/** Tests with a `Record` that needs a case for each key of a type, such as each prop of a construct. */
const WITH_EXHAUSTIVE_RECORDS = [
  'test/changes/plan-laws.test.ts',
  'test/conformance/deckhouse/dhctl.test.ts',
  'test/conformance/deckhouse/settings.ts',
  'test/runbooks/scripts/walk.test.ts',
];

const DIRECTIVE = '// @ts-expect-error';

/** An unknown name, module, export or member fails too, but proves nothing. */
const MISSPELLED = [2304, 2305, 2307, 2339, 2551, 2552, 2724];

let program: ts.Program;
beforeAll(() => {
  buildDeclarations();
  const { config } = ts.readConfigFile(join(checkout, 'tsconfig.json'), ts.sys.readFile);
  const options = { ...ts.parseJsonConfigFileContent(config, ts.sys, checkout).options, paths: {} };
  const host = ts.createCompilerHost(options);
  // Without the directives, the compiler reports the errors that they hide.
  host.readFile = (path) => ts.sys.readFile(path)?.replaceAll(DIRECTIVE, '//');
  const tests = WITH_EXHAUSTIVE_RECORDS.map((path) => join(checkout, path));
  program = ts.createProgram([...PROGRAMS.map(pathOf), ...tests], options, host);
});

it.each(PROGRAMS)('%s: exactly the marked lines do not compile', (name) => {
  const lines = readFileSync(pathOf(name), 'utf8').split('\n');
  const marked = lines.flatMap((line, i) => (line.includes(DIRECTIVE) ? [i + 1] : []));
  const file = program.getSourceFile(pathOf(name))!;
  const errors = [...program.getSyntacticDiagnostics(file), ...program.getSemanticDiagnostics(file)].map((error) => ({
    line: file.getLineAndCharacterOfPosition(error.start ?? 0).line,
    code: error.code,
    message: ts.flattenDiagnosticMessageText(error.messageText, '\n'),
  }));
  expect(marked).not.toEqual([]);
  expect(errors.filter(({ line, code }) => !marked.includes(line) || MISSPELLED.includes(code))).toEqual([]);
  expect(marked.filter((line) => !errors.some((error) => error.line === line)).map((line) => lines[line])).toEqual([]);
});

it.each(WITH_EXHAUSTIVE_RECORDS)('%s has a case for each key of its records', (path) => {
  const checker = program.getTypeChecker();
  const keysOf = (node: ts.Node) =>
    checker.getPropertiesOfType(checker.getTypeAtLocation(node)).map(({ name }) => name);
  const records = program
    .getSourceFile(join(checkout, path))!
    .statements.filter(ts.isVariableStatement)
    .flatMap(({ declarationList }) => [...declarationList.declarations])
    .filter(({ type }) => /^(?:Readonly<)?Record<(?!string)/.test(type?.getText() ?? ''));
  expect(records).not.toEqual([]);
  for (const { name, initializer } of records) {
    expect([name.getText(), keysOf(initializer!).sort()]).toEqual([name.getText(), keysOf(name).sort()]);
  }
});
