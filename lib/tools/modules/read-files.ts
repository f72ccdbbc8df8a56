import { existsSync, globSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';

import type { Fields } from '../../core/schema/fields-at';
import { stringAt } from '../../core/schema/fields-at';
import { encodingOf } from '../../core/values/saved-text';
import { YamlError } from '../../yaml/error';
import { readObjects } from '../../yaml/kubernetes/objects';
import { LineMap } from '../../yaml/line-map';
import { CommandError } from '../system/errors';
import { readInput } from '../system/files';
import type { ModuleSource, SchemaDocument } from './module-source';
import { DEFINITION_KIND, fromDefinition } from './read-definitions';

const SCHEMA_FILES = '**/{config-values,*.config-values}.{yaml,yml,json}';

/**
 * Reads the modules in a file, in the schema files below a folder, or in the standard input (`-`).
 *
 * @throws CommandError if there are none, or a file cannot be read.
 */
export function readFileModules(path: string): readonly ModuleSource[] {
  if (path === '-') return readFile(undefined);
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) {
    const hint = /^[a-z\d-]+$/.test(path) ? `. For a module of a cluster, pass --context NAME --module ${path}` : '';
    throw new CommandError(`there is no file or folder ${path}${hint}`);
  }
  if (!stats.isDirectory()) return readFile(path);
  const files = globSync(SCHEMA_FILES, { cwd: path, exclude: ['**/node_modules'] }).sort();
  if (files.length === 0) throw new CommandError(`${path} has no config-values.yaml and no MODULE.config-values.yaml`);
  return files.flatMap((file) => readFile(join(path, file)));
}

function readFile(file: string | undefined): readonly ModuleSource[] {
  const objects = readObjectsIn(file);
  const definitions = objects.filter(({ kind }) => kind === DEFINITION_KIND);
  if (definitions.length > 0) return definitions.map(fromDefinition);
  if (file === undefined) throw new CommandError(`the standard input has no ${DEFINITION_KIND}`);
  const [root] = objects;
  if (root === undefined || objects.length > 1 || !['type', 'properties', '$ref', 'allOf'].some((key) => key in root))
    throw new CommandError(`${file} is neither a module's config-values.yaml nor a ${DEFINITION_KIND}`);
  const document = settingsDocument(file, root);
  return [{ name: moduleNameOf(file), version: document.root['x-config-version'], document, origin: file }];
}

/**
 * A module's values.yaml adds internal values, which no ModuleConfig may set, to the settings that its `x-extend`
 * names. Deckhouse ignores that keyword in config-values.yaml.
 */
function settingsDocument(file: string, root: Fields): SchemaDocument {
  const open = fileOpener();
  const extended = basename(file).includes('config-values') ? undefined : stringAt(root, 'x-extend', 'schema');
  return extended === undefined ? open(file, root) : open(join(dirname(file), extended));
}

/** Each file is read once, so that a reference that leads back to it can be recognized. */
function fileOpener(): (file: string, root?: Fields) => SchemaDocument {
  const known = new Map<string, SchemaDocument>();
  const open = (file: string, root?: Fields): SchemaDocument => {
    const document = known.get(resolve(file)) ?? {
      root: root ?? readObjectsIn(file)[0] ?? {},
      open: (relativePath: string) => open(join(dirname(file), relativePath)),
    };
    known.set(resolve(file), document);
    return document;
  };
  return open;
}

/** The name in the module's module.yaml or Chart.yaml, of its folder `300-NAME`, or of the file `NAME.config-values.yaml`. */
function moduleNameOf(file: string): string {
  const [stem = ''] = basename(file).split('.');
  if (!['config-values', 'values'].includes(stem)) return stem;
  const parent = dirname(resolve(file));
  const folder = basename(parent) === 'openapi' ? dirname(parent) : parent;
  const [declared] = ['module.yaml', 'Chart.yaml']
    .map((name) => join(folder, name))
    .filter((path) => existsSync(path))
    .flatMap((path) => stringAt(readObjectsIn(path)[0], 'name') ?? []);
  return declared ?? basename(folder).replace(/^\d+-|(?<=^global)-hooks$/, '');
}

function readObjectsIn(file: string | undefined): readonly Fields[] {
  const bytes = readInput(file);
  const text = new TextDecoder(encodingOf(bytes)).decode(bytes);
  try {
    return readObjects(text);
  } catch (e) {
    if (!(e instanceof YamlError)) throw e;
    throw new CommandError(`${file ?? 'the standard input'}:${new LineMap(text).lineOf(e.offset)}: ${e.message}`);
  }
}
