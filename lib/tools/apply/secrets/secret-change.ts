import type { PlacedValue } from './secret-history';

/** Why a secret is not simply sent. */
export type Doubt = 'edited' | 'stale' | 'needs a runbook' | 'unreachable';

/** A secret value of the program. */
export interface ProgramSecret extends PlacedValue {
  /** What is delivered with it: the key of an object, or `host/NAME PATH`. */
  readonly key: string;
  /** How it is shown. It has no part of the value. */
  readonly name: string;
}

/** A secret value of the program that the cluster does not have. */
export interface SecretChange extends ProgramSecret {
  /** The value that it replaces. Undefined if there is none, or it is on a host. */
  readonly live?: unknown;
  readonly doubt?: Doubt | undefined;
  /** What breaks if it is sent too early. Undefined for most secrets. */
  readonly danger?: string | undefined;
}

/** The result of comparing secrets with a cluster. One that could not be compared is in neither list. */
export interface ComparedSecrets<Secret = ProgramSecret> {
  readonly matching: readonly ProgramSecret[];
  readonly changes: readonly (Secret & SecretChange)[];
}
