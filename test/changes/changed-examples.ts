import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import ts from 'typescript';

import type { Program } from '../cluster/changed-programs';

/** An example with one small change to its source. */
export interface ChangedExample {
  /** The change, for the name of a test. */
  readonly name: string;
  readonly program: Program;
}

/** The function `program` of an example, and each program that differs from it in one value, property, entry or statement. */
export function changedExamples(example: string): { original: Program; changed: readonly ChangedExample[] } {
  const source = readFileSync(join(__dirname, '../../examples', example, 'main.ts'), 'utf8');
  const compilerOptions = { module: ts.ModuleKind.CommonJS, target: ts.ScriptTarget.ES2022, removeComments: true };
  const code = ts.transpileModule(source, { compilerOptions }).outputText;
  const changed: ChangedExample[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isCallExpression(node) && /^(?:require|Object\.defineProperty)$/.test(node.expression.getText())) return;
    for (const text of replacementsOf(node)) {
      const name = `${node.getText().replace(/\s+/g, ' ').slice(0, 60)} -> ${text.slice(-30)}`;
      changed.push({ name, program: programOf(code.slice(0, node.getStart()) + text + code.slice(node.end), example) });
    }
    ts.forEachChild(node, visit);
  };
  ts.forEachChild(ts.createSourceFile('main.js', code, ts.ScriptTarget.ES2022, true), visit);
  return { original: programOf(code, example), changed };
}

function replacementsOf(node: ts.Node): readonly string[] {
  return [
    ...(ts.isNumericLiteral(node) ? [String(Number(node.text) * 2 || 1)] : []),
    ...(ts.isStringLiteral(node) ? [JSON.stringify(another(node.text))] : []),
    ...(node.kind === ts.SyntaxKind.TrueKeyword ? ['false'] : []),
    ...(node.kind === ts.SyntaxKind.FalseKeyword ? ['true'] : []),
    ...(ts.isPropertyAssignment(node) ? ['...{}'] : []),
    ...(ts.isArrayLiteralExpression(node.parent) ? ['...[]'] : []),
    ...(ts.isExpressionStatement(node) && ts.isBlock(node.parent) ? [';'] : []),
  ];
}

/** Addresses, versions and sizes keep their form when only their last digit changes. */
function another(text: string): string {
  const at = [...text].findLastIndex((character) => /\d/.test(character));
  return at < 0 ? `${text}x` : `${text.slice(0, at)}${(Number(text[at]) + 1) % 10}${text.slice(at + 1)}`;
}

function programOf(code: string, example: string): Program {
  const load = (name: string): unknown =>
    jest.requireActual(name.startsWith('.') ? join(__dirname, '../../examples', example, name) : name);
  return (app) => {
    const exports: { program?: Program } = {};
    const run = new Function('module', 'exports', 'require', code) as (...given: readonly unknown[]) => void;
    run({}, exports, load);
    exports.program!(app);
  };
}
