import { quoteBashWord } from '../../core/output/bash-word';

type OptionValues = Readonly<Record<string, string | boolean | readonly string[] | undefined>>;

/** What the operator can type next, with the options of the current command. */
export interface Invocation {
  /** The current command. */
  readonly command: string;
  /** The words that start a runbook, such as `npx kvorum run`. */
  readonly runPrefix: string;
}

/**
 * @param words The command's name and positional arguments.
 * @param cluster The cluster, if the operator has named it.
 */
export function invocationOf(words: readonly string[], values: OptionValues, cluster: string | undefined): Invocation {
  return { command: formatKvorum(words, values), runPrefix: formatKvorum(['run'], { cluster, app: values.app }) };
}

/** A kvorum command as one types it in a project. */
export function formatKvorum(words: readonly string[], values: OptionValues): string {
  return ['npx', 'kvorum', ...words, ...toOptions(values)].map(quoteBashWord).join(' ');
}

/** Turns values back into command-line options. Those that are not set are left out. */
export function toOptions(values: OptionValues): readonly string[] {
  return Object.entries(values).flatMap(([name, value = false]) => {
    if (typeof value === 'boolean') return value ? [`--${name}`] : [];
    return [value].flat().flatMap((word) => [`--${name}`, word]);
  });
}
