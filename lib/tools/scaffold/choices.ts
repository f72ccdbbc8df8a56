/** The values that a user can choose from. */
export const CHOICES = {
  distribution: ['deckhouse', 'kubeadm'],
  infrastructure: ['hosts', 'libvirt', 'yandex'],
  os: ['debian', 'ubuntu', 'flatcar'],
  ci: ['github', 'gitlab', 'none'],
} as const;

/** The releases that a new program uses. */
export const NEW_PROGRAM = { deckhouse: '1.77', kubeadm: '1.36.8' } as const;

/** The choices from which a new program is generated. */
export interface Choices {
  /** The package name, taken from the folder. */
  readonly name: string;
  /** The name of the cluster. */
  readonly cluster: string;
  /** Which Kubernetes the cluster runs. */
  readonly distribution: (typeof CHOICES.distribution)[number];
  /** Its release: `1.76` for Deckhouse, `1.36.3` for Kubernetes. */
  readonly release: string;
  /** How many masters. */
  readonly masters: number;
  /** Where the machines come from. */
  readonly infrastructure: (typeof CHOICES.infrastructure)[number];
  /** The operating system of kubeadm hosts. */
  readonly os: (typeof CHOICES.os)[number];
  /** The user's public SSH key. Undefined for a placeholder. */
  readonly sshKey?: string | undefined;
  /** The CI system to write a pipeline for. */
  readonly ci: (typeof CHOICES.ci)[number];
  /** Whether the program is an ES module. */
  readonly esm: boolean;
}

/** Whether the program creates the users of its machines, and so needs a public SSH key. */
export function needsSshKey({ infrastructure, os }: Pick<Choices, 'infrastructure' | 'os'>): boolean {
  return infrastructure !== 'hosts' || os === 'flatcar';
}

/** The program's variable for the cluster. A name that the user chooses may be a keyword, or already in use. */
export function clusterVariable({ cluster }: Pick<Choices, 'cluster'>): string {
  return cluster === 'prod' ? cluster : 'result';
}
