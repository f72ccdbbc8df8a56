import type { Diagnostic } from '../../core/errors/diagnostic';
import type { InputFile } from '../../existing/input-files';
import type { FilePlace } from '../../existing/source-text';
import type { Rival } from './definitions';
import { inputOf, placeOf } from './definitions';
import type { Draft } from './draft';
import type { RenderingTools } from './rendering-tools';

const SEVERAL_DEFINITIONS =
  'The files define some objects in more than one way: see "Left out". If they describe several clusters, the program ' +
  'mixes their objects: import the files of each cluster separately.';

/** Reports the definitions that were not imported, because a file or the running cluster has another one. */
export function reportRivals(draft: Draft, rivals: readonly Rival[], cluster: InputFile | undefined): void {
  const ofFiles = rivals.filter(({ taken }) => inputOf(taken) !== cluster);
  for (const { object, reason } of ofFiles) draft.leaveOut(object, reason, `${object.identity} at ${placeOf(object)}`);
  // Each master has its own static Pods.
  if (ofFiles.some(({ object }) => object.kind !== 'Pod')) draft.warn(SEVERAL_DEFINITIONS);
  for (const { object } of rivals.filter(({ taken }) => inputOf(taken) === cluster))
    draft.notes.push(`${object.identity} is taken from the cluster; ${object.place} differs from it.`);
}

/** Reports the objects that other tools render. */
export function reportRenderedObjects(draft: Draft): void {
  const { workloads, shared } = draft.input.rendered;
  for (const [object, tool] of workloads)
    draft.leaveOut(object, `it stays with ${tool}`, `${object.identity} at ${placeOf(object)}`);
  const taken = [...shared].filter(([object]) => draft.taken.has(object));
  if (taken.length === 0) return;
  const tools = [...new Set(taken.map(([, tool]) => tool))].join(' or ');
  draft.warn(
    `The program has objects that ${tools} also renders. Patches and variables are not applied: compare with \`kvorum diff\`, and let only one tool apply ${taken.map(([{ identity }]) => identity).join(', ')}.`,
  );
}

/** Reports what could not be read, in whole or in part. */
export function reportReadProblems(draft: Draft, tools: RenderingTools): void {
  const { inventory, objects } = draft.input;
  const used = new Set(objects.map(inputOf));
  for (const problem of inventory.problems) {
    const { file, span, type } = problem;
    const [place, message] = [file.placeOf(span), maskedMessage(problem)];
    const isOfTool = file.outer === undefined && !used.has(file.input) && tools.ofFile(file.input) !== undefined;
    if (type.level === 'error') {
      draft.settled.set(problem, { subject: place, result: 'left out', reasons: [`${type.code}, ${message}`] });
      draft.unusable.push(place);
    } else if (!isOfTool) draft.notes.push(`${place}: ${message}.`);
  }
}

function maskedMessage(problem: Diagnostic<FilePlace>): string {
  return problem.file.finding(problem, problem.span).details.message;
}
