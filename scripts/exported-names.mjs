import ts from 'typescript';

const OPTIONS = { module: ts.ModuleKind.Node20, target: ts.ScriptTarget.ES2022, types: [] };

/** The names that a declaration file exports, types as well. */
export function exportedNames(file, program = ts.createProgram([file], OPTIONS)) {
  const checker = program.getTypeChecker();
  const symbol = checker.getSymbolAtLocation(program.getSourceFile(file));
  return checker.getExportsOfModule(symbol).map(({ name }) => name);
}
