import { quoteBashWord } from '../../../core/output/bash-word';
import { kubectlCommand } from '../../system/kubectl';

/** A program and its arguments. */
export interface CommandLine {
  readonly words: readonly string[];
  /** Whether it needs a kubeconfig. */
  readonly usesApi?: boolean;
  /** Whether it applies secrets, so that only its results may be shown. */
  readonly appliesSecrets?: boolean;
  /** Its standard input, and a description of it. */
  readonly input?: { readonly title: string; readonly text: () => string };
}

/** Replaces `kubectl` with the operator's command for it. */
export function commandLine(words: readonly string[]): CommandLine {
  return words[0] === 'kubectl' ? { words: [...kubectlCommand(), ...words.slice(1)], usesApi: true } : { words };
}

/** The command as one types it in a shell. */
export function formatCommand({ words, input }: CommandLine): string {
  return `${words.map(quoteBashWord).join(' ')}${input === undefined ? '' : `  # ${input.title}`}`;
}
