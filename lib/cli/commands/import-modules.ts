import { styleOf } from '../../core/terminal/style';
import { formatTable } from '../../core/terminal/table';
import type { ModuleSource } from '../../tools/modules/module-source';
import { DEFINITION_KIND, readClusterModules } from '../../tools/modules/read-definitions';
import { readFileModules } from '../../tools/modules/read-files';
import type { RenderedModule } from '../../tools/modules/render-module';
import { renderModule } from '../../tools/modules/render-module';
import { moduleFile, writeModules } from '../../tools/modules/write-modules';
import { CommandError, suggestSimilar, UsageError } from '../../tools/system/errors';
import { Kubectl } from '../../tools/system/kubectl';
import type { TextSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';

/** Writes a typed construct for each Deckhouse module in the given files or cluster. */
export async function importModules(
  { positionals, values }: Args<'import-modules'>,
  out: TextSink,
  err: TextSink,
): Promise<number> {
  const { context, module: names, output = 'imports' } = values;
  if (positionals.length === 0 && context === undefined)
    throw new UsageError('name the schema files, or a cluster with --context');
  if (context === '' || output === '') throw new UsageError(`--${context === '' ? 'context' : 'output'} is empty`);
  const sources = [
    ...positionals.flatMap(readFileModules),
    ...(context === undefined ? [] : readClusterModules(new Kubectl(context))),
  ];
  const modules = await renderAll(selectModules(sources, names), (message) => err.write(`kvorum: ${message}\n`));
  writeModules(output, modules);
  const rows = modules.map((module) => ({
    cells: [moduleFile(output, module), module.className, `settings version ${module.version}`],
  }));
  out.write(`${formatTable(rows, styleOf(out)).join('\n')}\n`);
  return EXIT.ok;
}

function selectModules(
  sources: readonly ModuleSource[],
  names: readonly string[] | undefined,
): readonly ModuleSource[] {
  if (sources.length === 0)
    throw new CommandError(`the cluster has no ${DEFINITION_KIND} yet: wait until Deckhouse is ready`);
  const known = [...new Set(sources.map(({ name }) => name))].sort();
  const missing = names?.find((name) => !known.includes(name));
  if (missing !== undefined) {
    const hint = suggestSimilar(missing, known) || `; there are ${known.join(', ')}`;
    throw new CommandError(`there is no schema of the module ${JSON.stringify(missing)}${hint}`);
  }
  return sources.filter(({ name }) => names?.includes(name) ?? true);
}

/** @throws CommandError if two sources have different schemas for one module. */
async function renderAll(
  sources: readonly ModuleSource[],
  warn: (message: string) => void,
): Promise<readonly RenderedModule[]> {
  const byName = new Map<string, RenderedModule & { readonly origin: string }>();
  for (const source of sources) {
    const { name, origin } = source;
    const module = await renderModule(source, warn);
    const other = byName.get(name);
    if (other !== undefined && other.text !== module.text)
      throw new CommandError(
        `${other.origin} and ${origin} have different schemas of the module ${name}: name only one`,
      );
    byName.set(name, { ...module, origin });
  }
  return [...byName.keys()].sort().map((name) => byName.get(name)!);
}
