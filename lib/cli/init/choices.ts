import type { COMMANDS } from '../command-table';

type Options = typeof COMMANDS.init.options;

/** The choices that make a new program. */
export interface Choices {
  /** Name of the package: that of the folder. */
  readonly name: string;
  /** Which Kubernetes the cluster runs. */
  readonly distribution: Options['distribution']['choices'][number];
  /** Its release: `1.76` of Deckhouse, `1.36.3` of Kubernetes. */
  readonly release: string;
  /** How many masters. */
  readonly masters: number;
  /** Where the machines come from. */
  readonly infrastructure: Options['infrastructure']['choices'][number];
  /** The operating system of kubeadm hosts. */
  readonly os: Options['os']['choices'][number];
  /** The user's public SSH key. Undefined for a placeholder. */
  readonly sshKey?: string | undefined;
  /** Whose pipeline is written. */
  readonly ci: Options['ci']['choices'][number];
  /** Whether the program is an ES module. */
  readonly esm: boolean;
}

/** Whether the program creates the users of its machines, and so needs a public SSH key. */
export function needsSshKey({ infrastructure, os }: Pick<Choices, 'infrastructure' | 'os'>): boolean {
  return infrastructure !== 'hosts' || os === 'flatcar';
}
