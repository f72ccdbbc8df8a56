// The exports of the package with their comments, as the tables of props and the API pages show them.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import * as ts from 'typescript';

const ROOT = join(__dirname, '..');
/** The subpaths, in the order of the API pages. */
const SUBPATHS = 'deckhouse kubeadm balancer etcd machine libvirt yandex audit existing operations roles'.split(' ');
/** Comments and modifiers, which a table leaves out. */
const NOISE = /\/\*.*?\*\/|\breadonly | \| undefined/gs;

/** An exported class, interface, function, constant or type. */
export interface Export {
  readonly name: string;
  readonly symbol: ts.Symbol;
  readonly declaration: ts.Declaration;
}

const { options } = ts.parseJsonConfigFileContent(
  ts.readConfigFile(join(ROOT, 'tsconfig.json'), (path) => readFileSync(path, 'utf8')).config,
  ts.sys,
  ROOT,
);
const entryPoints = new Map([
  ['kvorum', join(ROOT, 'lib/index.ts')],
  ...SUBPATHS.map((name) => [`kvorum/${name}`, join(ROOT, 'lib', name, 'index.ts')] as const),
]);
const program = ts.createProgram([...entryPoints.values()], { ...options, noEmit: true });
export const checker: ts.TypeChecker = program.getTypeChecker();

/** The exports of each module, sorted by name, without the internal ones. */
export const MODULES: ReadonlyMap<string, readonly Export[]> = new Map(
  [...entryPoints].map(([module, path]) => [module, exportsOf(path)]),
);

function exportsOf(path: string): readonly Export[] {
  return checker
    .getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(path)!)!)
    .map((alias) => ({ alias, symbol: alias.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(alias) : alias }))
    .filter(({ alias, symbol }) => !isHidden(alias) && !isHidden(symbol))
    .map(({ alias, symbol }) => ({ name: alias.name, symbol, declaration: symbol.declarations![0]! }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Whether it is only for the library itself. */
export function isHidden(symbol: ts.Symbol): boolean {
  return symbol.getJsDocTags().some(({ name }) => name === 'internal');
}

/** The comment without its tags, as Markdown. */
export function commentOf(symbol: ts.Symbol | ts.Signature): string {
  return toMarkdown(symbol.getDocumentationComment(checker));
}

/** The text of each tag with this name. */
export function tagsOf(symbol: ts.Symbol | ts.Signature, tag: string): readonly string[] {
  return symbol
    .getJsDocTags()
    .filter(({ name }) => name === tag)
    .map(({ text }) => toMarkdown(text));
}

function toMarkdown(parts: ts.SymbolDisplayPart[] | undefined): string {
  // A cron schedule in a comment has its slash escaped, and its asterisks are not emphasis.
  return ts
    .displayPartsToString(parts)
    .replaceAll('*\\/', '*/')
    .replace(/^\d[\d */,-]*\*$/, '`$&`')
    .replace(/\{@link ([^\s}]+)[^}]*\}/g, '`$1`');
}

/** Text for one cell of a table. */
export function toCell(text: string): string {
  return text.replace(/\s+/g, ' ').replaceAll('|', '\\|').trim();
}

/** The properties of an interface, inherited ones included, as a table. Required ones come first. */
export function propsTable(symbol: ts.Symbol): string {
  const isOptional = ({ flags }: ts.Symbol): boolean => (flags & ts.SymbolFlags.Optional) !== 0;
  const rows = checker
    .getPropertiesOfType(checker.getDeclaredTypeOfSymbol(symbol))
    .filter((property) => !isHidden(property) && ts.isPropertySignature(property.declarations![0]!))
    .sort((a, b) => Number(isOptional(a)) - Number(isOptional(b)))
    .map((property) => {
      const type = (property.declarations![0] as ts.PropertySignature).type?.getText() ?? 'unknown';
      const [given = ''] = tagsOf(property, 'default');
      const cells = [
        isOptional(property) ? `\`${property.name}\`` : `**\`${property.name}\`**`,
        `\`${type.replace(NOISE, '').replace(/^\s*\|/, '')}\``,
        isOptional(property) ? given.replace(/^- /, '') : '**required**',
        commentOf(property),
      ];
      return `| ${cells.map(toCell).join(' | ')} |`;
    });
  return rows.length === 0 ? '' : ['| prop | type | default | meaning |', '|---|---|---|---|', ...rows].join('\n');
}
