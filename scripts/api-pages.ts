// The TypeScript API as Markdown, one page for each module. Only the site has these pages.
import * as ts from 'typescript';

import type { Export } from './public-api';
import { checker, commentOf, isHidden, MODULES, propsTable, tagsOf } from './public-api';

/** The pages by module. An export is described in the first module that has it. */
export function apiPages(): ReadonlyMap<string, string> {
  const described = new Set<ts.Symbol>();
  return new Map(
    [...MODULES].map(([module, exports]) => {
      const own = exports.filter(({ symbol }) => !described.has(symbol));
      const others = exports.filter((exported) => !own.includes(exported)).map(({ name }) => `\`${name}\``);
      for (const { symbol } of own) described.add(symbol);
      const intro = others.length === 0 ? [] : [`This module also exports ${others.join(', ')}.`];
      return [module, `${[`# ${module}`, ...intro, ...own.flatMap(describeExport)].filter(Boolean).join('\n\n')}\n`];
    }),
  );
}

function describeExport({ name, symbol, declaration }: Export): readonly string[] {
  const head = [`## ${name}`, commentOf(symbol)];
  if (ts.isClassDeclaration(declaration) || ts.isInterfaceDeclaration(declaration)) {
    const table = ts.isInterfaceDeclaration(declaration) ? propsTable(symbol) : '';
    const bases = declaration.heritageClauses?.map((clause) => `\`${clause.getText().replace(/\s+/g, ' ')}\``) ?? [];
    const members = [...declaration.members].filter((member) => !ts.isPropertySignature(member) && isPublic(member));
    // An interface with a class's name adds members to it.
    members.push(
      ...symbol
        .declarations!.slice(1)
        .filter(ts.isInterfaceDeclaration)
        .flatMap((merged) => [...merged.members]),
    );
    return [...head, bases.join(', '), table, ...members.flatMap((member) => describeMember(name, member))];
  }
  if (ts.isTypeAliasDeclaration(declaration)) return [...head, code(`type ${name} = ${declaration.type.getText()}`)];
  return [...head, code(`${name}: ${typeOf(declaration)}`), ...describeTags(symbol)];
}

function isPublic(member: ts.ClassElement | ts.TypeElement): boolean {
  if (ts.getCombinedModifierFlags(member) & (ts.ModifierFlags.Private | ts.ModifierFlags.Protected)) return false;
  if (ts.isConstructorDeclaration(member))
    return !ts.getJSDocTags(member).some(({ tagName }) => tagName.text === 'internal');
  const symbol = member.name !== undefined && ts.isIdentifier(member.name) && checker.getSymbolAtLocation(member.name);
  return typeof symbol === 'object' && !isHidden(symbol);
}

function describeMember(owner: string, member: ts.ClassElement | ts.TypeElement): readonly string[] {
  const isStatic = (ts.getCombinedModifierFlags(member) & ts.ModifierFlags.Static) !== 0;
  const name = `${isStatic ? `${owner}.` : ''}${member.name?.getText() ?? `new ${owner}`}`;
  if (ts.isConstructorDeclaration(member) || ts.isMethodDeclaration(member) || ts.isMethodSignature(member)) {
    const signature = checker.getSignatureFromDeclaration(member)!;
    const text = checker.signatureToString(signature, undefined, ts.TypeFormatFlags.NoTruncation);
    return [code(`${name}${text}`), commentOf(signature), ...describeTags(signature)];
  }
  return [code(`${name}: ${typeOf(member)}`), commentOf(checker.getSymbolAtLocation(member.name!)!)];
}

function describeTags(documented: ts.Symbol | ts.Signature): readonly string[] {
  return [
    ...tagsOf(documented, 'param').map((text) => text.replace(/^\w+/, '`$&`:')),
    ...tagsOf(documented, 'returns').map((text) => `Returns: ${text}`),
    ...tagsOf(documented, 'throws').map((text) => `Throws ${text}`),
  ];
}

function typeOf(node: ts.Node): string {
  return checker.typeToString(checker.getTypeAtLocation(node), undefined, ts.TypeFormatFlags.InTypeAlias);
}

function code(text: string): string {
  return `\`\`\`ts\n${text}\n\`\`\``;
}
