import { resolve } from 'node:path';

import { quoteBashWord } from '../../core/output/bash-word';
import { DnsName } from '../../core/values/dns-name';
import { Ipv4 } from '../../core/values/ip';
import { checkFiles } from '../../existing/check/check-files';
import { formatUnchecked } from '../../existing/check/unchecked';
import { missingObjects } from '../../existing/deckhouse-object';
import { Inventory } from '../../existing/inventory';
import type { ExistingHost } from '../../roles/existing-hosts-props';
import { inputOf, keepOneDefinition } from '../../tools/import/definitions';
import type { Draft } from '../../tools/import/draft';
import type { ImportedProgram } from '../../tools/import/imported-program';
import { generateProgram } from '../../tools/import/imported-program';
import { reportReadProblems, reportRenderedObjects, reportRivals } from '../../tools/import/input-notes';
import { importedFiles } from '../../tools/import/project';
import { RenderingTools } from '../../tools/import/rendering-tools';
import { collectOutcomes, REPORT_FILE } from '../../tools/import/report';
import { readCluster } from '../../tools/import/running-cluster';
import { readKubelets } from '../../tools/import/running-kubelets';
import { removeRenderedWorkloads } from '../../tools/import/select-objects';
import { shortenLine, summaryText, unsavedSettings } from '../../tools/import/summary';
import { isInClusterConfiguration } from '../../tools/import/unusable-objects';
import type { Choices } from '../../tools/scaffold/choices';
import { createProject, packageNameFor, requireEmptyFolder } from '../../tools/scaffold/write-project';
import { CommandError, UsageError } from '../../tools/system/errors';
import { Kubectl } from '../../tools/system/kubectl';
import type { TextSink } from '../../tools/system/text-sink';
import { printableSink } from '../../tools/system/text-sink';
import { checkVersions, inputFiles, sortFindings } from '../args/existing-input';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';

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
  const tools = new RenderingTools(files, inventory.objects);
  const rendered = removeRenderedWorkloads(inventory, tools);
  const rivals = keepOneDefinition(inventory);
  const { objects } = inventory;
  const unreadable = inventory.problems.filter(({ type }) => type.level === 'error');
  const fatal = unreadable.filter(isInClusterConfiguration);
  if (fatal.length > 0) {
    printProblems(fatal, err);
    throw new CommandError(
      'nothing was written: the objects above define the cluster, and cannot be read; correct the files, or leave them out with --exclude',
    );
  }
  const verdict = checkFiles(inventory, { ...values, exists: missingObjects(objects) });
  const live = objects.filter((object) => inputOf(object) === cluster?.file);
  const kubelets = readKubelets(new Kubectl(context), verdict.deckhouse === undefined ? live : []);
  const name = packageNameFor(folder);
  const program = generateProgram({ name, inventory, objects, verdict, masters, workers, kubelets, rendered });
  const { draft } = program;
  const unread = (cluster?.forbidden ?? []).map(
    (what) => `${context} does not let you read ${what}: the program lacks what is there.`,
  );
  if (draft.taken.size + draft.expectedFiles.size === 0) {
    printProblems(unreadable, err);
    throw new CommandError(
      [
        'the input holds nothing to import',
        ...unread,
        ...describeOmissions(draft),
        ...machineConfigs(inventory),
        ...formatUnchecked(verdict.unchecked, true).map(shortenLine),
      ].join('\n  '),
    );
  }
  for (const note of unread) draft.warn(note);
  reportRivals(draft, rivals, cluster?.file);
  reportRenderedObjects(draft);
  reportReadProblems(draft, tools);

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
  printableSink(out).write(summaryText(program, renderNextSteps(program, into)));
  return EXIT.ok;
}

function renderNextSteps(program: ImportedProgram, into: string): readonly string[] {
  return [
    `The program is cluster.ts, and the full report is ${REPORT_FILE}. Next:`,
    `  cd ${quoteBashWord(into)}`,
    '  npm install',
    '  npm run preview',
    ...(program.obstacle === undefined ? ['  npx kvorum plan'] : []),
    ...(unsavedSettings(program).length === 0 ? [] : ['  npx kvorum apply  # saves the edits in kubeadm-config']),
  ];
}

function printProblems(problems: Inventory['problems'], err: TextSink): void {
  for (const finding of sortFindings(problems)) err.write(`${finding.toString()}\n\n`);
}

/** Why the objects of an input give no program. */
function describeOmissions({ input, settled }: Draft): readonly string[] {
  const { workloads } = input.rendered;
  const tools = [...new Set(workloads.values())].join(', ');
  const ofObjects = [...settled].flatMap(([source, outcome]) => ('identity' in source ? [outcome] : []));
  return [
    ...(workloads.size === 0
      ? []
      : [`objects that stay with ${tools}: ${workloads.size}. To import the control plane, pass --context`]),
    ...[...Map.groupBy(ofObjects, ({ reasons }) => reasons.join())].map(
      ([reason, same]) => `${shortenLine(same.map(({ subject }) => subject).join(', '))}: ${reason}`,
    ),
  ];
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
