/** The props whose default could stop a workload or lock somebody out, so that only a new cluster gets it. */
export const RISKY_PROPS = ['hardening', 'clientCa'] as const;

/** One of `RISKY_PROPS`. */
export type RiskyProp = (typeof RISKY_PROPS)[number];

/** The risky defaults on which a program has not decided. */
export interface Choices {
  /** The props that the program leaves out. */
  readonly defaulted: readonly RiskyProp[];
  /** Those of them whose values nobody has read since the cluster was adopted. */
  readonly unread: readonly RiskyProp[];
  /** The defaults that the running cluster does not have. */
  readonly lacking: readonly (RiskyProp | 'backupNamespace')[];
}
