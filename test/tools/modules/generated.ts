import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { Construct } from 'constructs';
import type { ModuleConfig, TypedModuleConfigProps } from 'kvorum/deckhouse';

import { load } from '../../docs/program';

export type ModuleClass = new (scope: Construct, id: string, props?: TypedModuleConfigProps) => ModuleConfig;

/** The construct that `kvorum import-modules` has written to a folder. Its types are not checked. */
export function loadModule(folder: string, name: string): ModuleClass {
  return Object.values(load(readFileSync(join(folder, `${name}.ts`), 'utf8')))[0] as ModuleClass;
}

/** Strings that end a comment, a literal or a line, or that mean something to the compiler or the generator. */
export const ODD_STRINGS: readonly string[] = [
  ...['*/ process.exit(9); /*', '/*', '*\\/', '// x', "'", '"', '`', '\\', "\\'", '${process.exit(9)}', '$&', "$'"],
  ...[
    'a\nb',
    'a\r\nb',
    'a\u2028b',
    '\u202e',
    '\0',
    '\u{e0041}',
    'имя',
    ' ',
    '',
    '1',
    '1e3',
    '-',
    'a.b/c~d',
    '[k: string]',
  ],
  ...['@ts-nocheck', '@ts-expect-error', '/// <reference path="x" />', 'Settings', 'SecretValue'],
  ...['class', 'new', 'default', 'constructor', 'toString', 'hasOwnProperty', 'resolve', 'then'],
  ...[
    '$ref',
    '$id',
    'tsType',
    'tsEnumNames',
    'title',
    'type',
    'properties',
    'required',
    'notes',
    'enum',
    'definitions',
  ],
];

/** A schema with a string in every place that takes one, and settings that match it. */
export function schemaWith(text: string): { readonly schema: object; readonly settings: object } {
  const notes = {
    description: text,
    title: text,
    $id: text,
    tsType: text,
    tsEnumNames: [text],
    'x-doc-d8Editions': [text],
  };
  const properties = {
    [text]: { type: 'string', default: text, pattern: `|${text}`, ...notes },
    choice: { enum: [text, 'other'], ...notes },
    nested: {
      type: 'object',
      required: [text],
      default: { [text]: text },
      properties: { [text]: { type: 'integer' } },
    },
    unset: { type: 'object', properties: { [text]: { type: 'boolean' } } },
  };
  return {
    schema: { type: 'object', properties, ...notes },
    // cdk8s cannot write an object that has a field of this name.
    settings: {
      ...(text === 'constructor' ? {} : { [text]: 'value', nested: { [text]: 1 } }),
      choice: text,
      unset: {},
    },
  };
}
