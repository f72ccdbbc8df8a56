import type { Choices } from './choices';

/** A part of a program: props of the cluster, and the names that they import, by module. */
export interface Part {
  readonly imports: Readonly<Record<string, readonly string[]>>;
  readonly code: string;
  /** Declarations above the cluster. */
  readonly above?: string;
  /** Statements after the cluster, which is in the variable `clusterVariable`. */
  readonly after?: string;
}

/** Declares `sshPublicKey`: the user's key, or the placeholder. */
export function sshPublicKey({ sshKey }: Choices): Part {
  if (sshKey !== undefined) {
    const literal = `'${sshKey.replace(/['\\]/g, '\\$&')}'`;
    return { imports: {}, code: '', above: `/** Your public SSH key. */\nconst sshPublicKey =\n  ${literal};\n` };
  }
  return {
    imports: { kvorum: ['SSH_KEY_PLACEHOLDER'] },
    code: '',
    above: `/** Put in your public SSH key, such as the line in ~/.ssh/id_ed25519.pub. Only the preview accepts the placeholder. */
const sshPublicKey = SSH_KEY_PLACEHOLDER;
`,
  };
}

/** Strings as the items of an array literal. They must not contain quotes. */
export function quoteItems(words: readonly string[]): string {
  return words.map((word) => `'${word}'`).join(', ');
}

/** The numbers from 0 to `count - 1`. */
export function numbers(count: number): readonly number[] {
  return Array.from({ length: count }, (_, i) => i);
}

/** The operator's SSH login. */
export function login(user: string): Part {
  return {
    imports: {},
    code: `// How scripts log in: as root, or as a user with sudo without a password. Also: port, keyFile, jumpHost.
login: { user: '${user}' },
`,
  };
}
