import type { Step } from '../step';

/** A name that `--until` can take, and a line of a journal have. */
const ID = /^[a-z0-9][a-z0-9.-]*$/;

/**
 * Why a script cannot hold these steps; undefined when it can. It has one function for each kind of step, and names steps by their ids.
 */
export function stepsProblem(steps: readonly Step[]): string | undefined {
  const kinds = new Map<string, Step>();
  const ids = new Set<string>();
  for (const step of steps) {
    const { id, kind } = step;
    if (!ID.test(id)) return `the id ${id} has other signs than lower-case letters, digits, hyphens and dots`;
    if (ids.has(id)) return `two steps have the id ${id}`;
    const other = kinds.get(kind);
    if (other !== undefined && workOf(other) !== workOf(step)) {
      return `${other.id} and ${id} are of the kind ${kind}, and do different things`;
    }
    ids.add(id);
    kinds.set(kind, step);
  }
  return undefined;
}

function workOf({ commands, question, toType }: Step): string {
  return JSON.stringify([commands, question, toType]);
}
