import type { Step } from '../step';

/** A name that is valid for `--until` and in a journal line. */
const ID = /^[a-z0-9][a-z0-9.-]*$/;

/**
 * Why these steps cannot go into one script, or undefined if they can. A script has one function per kind of step, and
 * identifies steps by id.
 */
export function stepsProblem(steps: readonly Step[]): string | undefined {
  const kinds = new Map<string, Step>();
  const ids = new Set<string>();
  for (const step of steps) {
    const { id, kind } = step;
    if (!ID.test(id)) return `the id ${id} has characters other than lower-case letters, digits, hyphens and dots`;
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
