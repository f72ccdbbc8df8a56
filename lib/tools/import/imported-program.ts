import { KvorumError } from '../../core/errors/error';
import { qualifiedCode } from '../../core/errors/finding';
import { findingType, isAcknowledgeable } from '../../core/errors/finding-type';
import { DeckhouseRelease } from '../../deckhouse/release';
import { UNREAD_FORMATS } from '../../existing/check/unchecked';
import { jsonPointer } from '../../existing/find-object';
import type { SourceObject } from '../../existing/source-object';
import { CommandError } from '../system/errors';
import { AS_IMPORTED } from './audit-policy';
import { addBalancers } from './balancers';
import type { Difference } from './compare-objects';
import { deckhouseCluster } from './deckhouse-cluster';
import { placeOf } from './definitions';
import type { ImportInput } from './draft';
import { Draft, IncompleteClusterError, SCOPE } from './draft';
import { Expression, newOf, staticCall } from './expression';
import { describeRejectedValue, kubeadmCluster } from './kubeadm-cluster';
import { addOtherObjects } from './other-objects';
import { Trial } from './trial';
import { findRejectedObjects, isClusterConfiguration } from './unusable-objects';

/** A program that has been synthesized. */
export interface ImportedProgram {
  readonly draft: Draft;
  readonly trial: Trial;
  /** Why it has a plain chart, and no `MultiMasterCluster`. */
  readonly obstacle?: string;
}

const APP = Expression.named('app');

/**
 * Generates the program for the input: a whole cluster if that reproduces every object, otherwise a chart of objects.
 * Objects that the synth rejects are left out.
 *
 * @throws CommandError if it rejects the cluster's own configuration, and the errors of the synth that no object causes.
 */
export function generateProgram(input: ImportInput): ImportedProgram {
  try {
    return clusterOrChart(input);
  } catch (e) {
    const rejected = new Map(
      findRejectedObjects(input.objects, e, (objects) => plainChart(new Draft({ ...input, objects }))),
    );
    if (rejected.size === 0) throw e;
    for (const [object, reason] of rejected) {
      if (!isClusterConfiguration(object)) continue;
      throw new CommandError(
        `${placeOf(object)}: ${reason}. Nothing was written, because ${object.identity} defines the cluster: correct it, or leave its file out with --exclude`,
      );
    }
    const objects = input.objects.filter((object) => !rejected.has(object));
    input.inventory.keepOnly(objects);
    const program = generateProgram({ ...input, objects });
    for (const [object, reason] of rejected) {
      program.draft.leaveOut(object, reason, `${object.identity} at ${placeOf(object)}`);
      program.draft.unusable.push(placeOf(object));
    }
    return program;
  }
}

function clusterOrChart(input: ImportInput): ImportedProgram {
  try {
    return wholeCluster(new Draft(input));
  } catch (e) {
    if (!(e instanceof IncompleteClusterError) && !KvorumError.isKvorumError(e)) throw e;
    return {
      ...plainChart(new Draft(input)),
      obstacle:
        e instanceof IncompleteClusterError
          ? e.message
          : e.all.map((one) => describeRejectedValue(input, one) ?? one.message).join('\n'),
    };
  }
}

function plainChart(draft: Draft): ImportedProgram {
  const { deckhouse } = draft.input.verdict;
  const release =
    deckhouse === undefined
      ? []
      : [staticCall('DeckhouseRelease', 'of', deckhouse.patchVersion ?? deckhouse.version).call('setFor', SCOPE)];
  addParts(draft, [newOf('Chart', APP, draft.input.name).declare('scope'), ...release]);
  return { draft, trial: acknowledgedTrial(draft) };
}

function wholeCluster(draft: Draft): ImportedProgram {
  const {
    name,
    inventory,
    verdict: { deckhouse },
  } = draft.input;
  const ofKubeadm = inventory.find('kubeadm.k8s.io', 'ClusterConfiguration');
  const props =
    deckhouse === undefined
      ? ofKubeadm && kubeadmCluster(draft, ofKubeadm)
      : deckhouseCluster(draft, DeckhouseRelease.of(deckhouse.patchVersion ?? deckhouse.version));
  if (props === undefined)
    throw new IncompleteClusterError(
      'the input has neither Deckhouse objects nor a kubeadm ClusterConfiguration: import again with --context, or add the output of `kubectl -n kube-system get configmap kubeadm-config -o yaml`',
    );
  addParts(draft, [newOf('MultiMasterCluster', APP, name, props).declare('scope')]);
  let trial = acknowledgedTrial(draft);
  const patches = findUnexplainedDifferences(draft, trial)
    .filter(([object]) => !object.isConfiguration)
    .map(([object, differences]) => patchOf(object, differences));
  if (patches.length > 0) {
    draft.paragraphs.splice(1, 0, { comment: 'What the objects have beyond the props above.', statements: patches });
    trial = acknowledgedTrial(draft);
  }
  const mismatch = findUnexplainedDifferences(draft, trial).at(0);
  if (mismatch !== undefined) {
    const [object, differences] = mismatch;
    throw new IncompleteClusterError(`it would change ${differences[0]?.path.join('.')} of ${object.identity}`);
  }
  for (const { kind, file } of trial.addedConfigurations)
    draft.notes.push(
      `The input has no ${kind}, and the program adds one to ${file.name}: review it before you use that file.`,
    );
  return { draft, trial };
}

function addParts(draft: Draft, first: readonly Expression[]): void {
  addOtherObjects(draft);
  draft.paragraphs.unshift({ statements: [...acknowledgeUnknown(draft), ...first] });
  addBalancers(draft);
  const machines = 'machine configs, which may hold secrets in any form; `kvorum butane` converts them where they are';
  for (const [format, reason] of [...UNREAD_FORMATS, ['butane', machines], ['ignition', machines]] as const) {
    for (const file of draft.input.inventory.filesOf(format)) draft.leaveOut(file, reason);
  }
  for (const file of draft.input.inventory.patchFiles) draft.leaveOut(file, file.input.patchAdvice!);
}

/** The statements that accept unknown fields and API versions. They must run before the objects are created. */
function acknowledgeUnknown(draft: Draft): readonly Expression[] {
  const checked = [...draft.taken].filter(([object, part]) => part !== 'file' && draft.refusalOf(object) === undefined);
  const codes = new Set(checked.flatMap(([object]) => draft.unknownIn(object)).map(qualifiedCode));
  for (const code of codes)
    draft.warn(`The program acknowledges ${code}, which kvorum does not know: check its spelling.`);
  return [...codes].map((code) => staticCall('Findings', 'of', APP).call('acknowledge', code, AS_IMPORTED));
}

/** The cluster may not follow some of the library's advice. That must not prevent writing its program. */
function acknowledgedTrial(draft: Draft): Trial {
  try {
    return new Trial(draft);
  } catch (e) {
    if (!KvorumError.isKvorumError(e)) throw e;
    const types = [...new Set(e.all.map(({ code }) => findingType(code)!))];
    if (!types.every(isAcknowledgeable)) throw e;
    for (const { code, title } of types) {
      draft.paragraphs.push({
        comment: `To do: ${title}.`,
        statements: [staticCall('Findings', 'of', APP).call('acknowledge', code, AS_IMPORTED)],
      });
      draft.notes.push(`The program acknowledges ${code}: ${title}.`);
    }
    return new Trial(draft);
  }
}

function findUnexplainedDifferences(
  draft: Draft,
  trial: Trial,
): readonly (readonly [SourceObject, readonly Difference[]])[] {
  return [...trial.differences].flatMap(([object, all]) => {
    if (all === undefined) throw new IncompleteClusterError(`it would lose ${object.identity}`);
    const open = all.filter(({ reason }) => reason === undefined);
    return open.length > 0 && draft.taken.get(object) === 'cluster' ? [[object, open] as const] : [];
  });
}

function patchOf({ kind, name, namespace }: SourceObject, differences: readonly Difference[]): Expression {
  const patches = differences.map(({ path, read }) => {
    const pointer = jsonPointer(path);
    return read === undefined
      ? staticCall('JsonPatch', 'remove', pointer)
      : staticCall('JsonPatch', 'add', pointer, read);
  });
  return Expression.named('findObject')
    .invoke(SCOPE, kind, name, ...(namespace === undefined ? [] : [namespace]))
    .call('addJsonPatch', ...patches);
}
