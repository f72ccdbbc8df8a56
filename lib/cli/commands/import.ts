import { join, resolve } from 'node:path';

import { quoteBashWord } from '../../core/output/bash-word';
import { DnsName } from '../../core/values/dns-name';
import { Ipv4 } from '../../core/values/ip';
import { checkFiles } from '../../existing/check/check-files';
import { formatUnchecked } from '../../existing/check/unchecked';
import { missingObjects } from '../../existing/deckhouse-object';
import { Inventory } from '../../existing/inventory';
import type { ExistingHost } from '../../roles/existing-hosts-props';
import { inputOf, keepOneDefinition, placeOf } from '../../tools/import/definitions';
import { generateProgram } from '../../tools/import/imported-program';
import { importedFiles } from '../../tools/import/project';
import { collectOutcomes, reportText } from '../../tools/import/report';
import { readCluster } from '../../tools/import/running-cluster';
import { readKubelets } from '../../tools/import/running-kubelets';
import type { Choices } from '../../tools/scaffold/choices';
import { createProject, packageNameFor, requireEmptyFolder } from '../../tools/scaffold/write-project';
import { CommandError, UsageError } from '../../tools/system/errors';
import { Kubectl } from '../../tools/system/kubectl';
import type { TextSink } from '../../tools/system/text-sink';
import { printableSink } from '../../tools/system/text-sink';
import { checkVersions, inputFiles, sortFindings } from '../args/existing-input';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';

const SEVERAL_DEFINITIONS =
  'The files define some objects in more than one way: see "Left out". If they describe several clusters, the program ' +
  'mixes their objects: import the files of each cluster separately.';

/** Writes a project whose program reproduces existing files or a cluster, and prints how the two compare. */
export function importCluster({ positionals, values }: Args<'import'>, out: TextSink, err: TextSink): number {
  const { context, into = 'cluster' } = values;
  if (positionals.length === 0 && context === undefined)
    throw new UsageError('there is nothing to import: name files or folders, or a cluster with --context');
  if (context === '') throw new UsageError('--context requires the name of a context');
  checkVersions(values);
  const masters = (values.master ?? []).map((given) => parseHost('master', given));
  const workers = (values.worker ?? []).map((given) => parseHost('worker', given));
  requireDistinctWorkers(workers, masters);
  const folder = resolve(into);
  requireEmptyFolder(folder, into, 'kvorum import --into my-cluster');

  const files = inputFiles(positionals, values.exclude);
  const cluster = context === undefined ? undefined : readCluster(context);
  const inventory = new Inventory([...(cluster === undefined ? [] : [cluster.file]), ...files]);
  const rivals = keepOneDefinition(inventory);
  const { objects } = inventory;
  const unreadable = inventory.problems.filter(({ type }) => type.level === 'error');
  for (const finding of sortFindings(unreadable)) err.write(`${finding.toString()}\n\n`);
  if (unreadable.length > 0)
    throw new CommandError(
      'nothing was written: the objects above cannot be read, and would be missing from the program; correct the files, or leave them out with --exclude',
    );
  const verdict = checkFiles(inventory, { ...values, exists: missingObjects(objects) });
  const live = objects.filter((object) => inputOf(object) === cluster?.file);
  const kubelets = readKubelets(new Kubectl(context), verdict.deckhouse === undefined ? live : []);
  const program = generateProgram({
    name: packageNameFor(folder),
    inventory,
    objects,
    verdict,
    masters,
    workers,
    kubelets,
  });
  const { draft } = program;
  if (draft.taken.size + draft.expectedFiles.size === 0)
    throw new CommandError(
      [
        'the input holds nothing to import',
        ...(cluster?.notes ?? []),
        ...machineConfigs(inventory),
        ...formatUnchecked(verdict.unchecked, true),
      ].join('\n  '),
    );
  const ofCluster = rivals.filter(({ taken }) => inputOf(taken) === cluster?.file);
  const ofFiles = rivals.filter(({ taken }) => inputOf(taken) !== cluster?.file);
  for (const { object, reason } of ofFiles) draft.leaveOut(object, reason, `${object.identity} at ${placeOf(object)}`);
  draft.notes.push(
    ...(ofFiles.length === 0 ? [] : [SEVERAL_DEFINITIONS]),
    ...(cluster?.notes ?? []),
    ...ofCluster.map(({ object }) => `${object.identity} is taken from the cluster; ${object.place} differs from it.`),
    ...inventory.problems.map(
      ({ file, span, details }) => `${file.name}:${file.lineOf(span.start)}: ${details.message}.`,
    ),
  );

  createProject(folder, (versions) => importedFiles(program, (values.ci ?? 'github') as Choices['ci'], versions));
  if (values.json === true) {
    const result = {
      outcomes: collectOutcomes(program),
      obstacle: program.obstacle,
      notes: draft.notes,
      variables: Object.fromEntries(draft.variables),
      kept: draft.keptValues(),
    };
    out.write(`${JSON.stringify(result, undefined, 2)}\n`);
    return EXIT.ok;
  }
  const steps = [
    `cd ${quoteBashWord(into)}`,
    'npm install',
    'npm run preview',
    ...(program.obstacle === undefined ? ['npx kvorum plan'] : []),
  ];
  printableSink(out).write(
    `${reportText(program)}\nThe program is ${join(into, 'cluster.ts')}. Next:\n${steps.map((step) => `  ${step}\n`).join('')}`,
  );
  return EXIT.ok;
}

function machineConfigs(inventory: Inventory): readonly string[] {
  const names = [...inventory.filesOf('butane'), ...inventory.filesOf('ignition')].map(({ name }) => name);
  return names.length === 0
    ? []
    : [`machine configs, which \`kvorum butane\` converts where they are: ${names.join(', ')}`];
}

function requireDistinctWorkers(workers: readonly ExistingHost[], masters: readonly ExistingHost[]): void {
  const used = new Set(masters.flatMap(({ name, address }) => [name, address]));
  for (const { name, address } of workers) {
    if (used.has(name) || used.has(address))
      throw new UsageError(`--worker ${name}=${address} repeats the name or the address of another host`);
    used.add(name).add(address);
  }
}

function parseHost(role: 'master' | 'worker', given: string): ExistingHost {
  const [name, address, more] = given.split('=');
  if (DnsName.isSubdomain(name) && Ipv4.isValid(address) && more === undefined) return { name, address };
  throw new UsageError(
    `--${role} requires the name of a Node and its IPv4 address, such as ${role}-0=10.0.0.10: ${given}`,
  );
}
