import type { InputFile } from '../../existing/input-files';
import type { Inventory } from '../../existing/inventory';
import { withoutRepeats } from '../../existing/repeated-objects';
import type { SourceObject } from '../../existing/source-object';

/** A definition that is not imported, because the input has a different definition of the same object. */
export interface Rival {
  readonly object: SourceObject;
  readonly taken: SourceObject;
  /** Why the other one was taken, and how to import this one. */
  readonly reason: string;
}

/**
 * Keeps only one definition of each object in an inventory: that of the first file, and within a file the last one,
 * which `kubectl apply` leaves in the cluster.
 */
export function keepOneDefinition(inventory: Inventory): readonly Rival[] {
  const byFile = Map.groupBy(inventory.objects, inputOf);
  const { unique, problems } = withoutRepeats([...byFile.values()].flatMap((objects) => [...objects].reverse()));
  inventory.keepOnly(unique);
  return problems.map(({ object, first: taken }) => {
    const advice =
      inputOf(object) === inputOf(taken)
        ? 'kubectl applies it last; to import this one, remove that one from the file'
        : 'It was read first; to import this one, name its file or folder before the others';
    return { object, taken, reason: `the program has the definition at ${placeOf(taken)}. ${advice}` };
  });
}

/** The input file, even for an object inside a Secret or a ConfigMap. */
export function inputOf({ file }: SourceObject): InputFile {
  return (file.outer?.file ?? file).input;
}

/** `file:line` in the input file. */
export function placeOf({ file, span }: SourceObject): string {
  return file.placeOf(span);
}
