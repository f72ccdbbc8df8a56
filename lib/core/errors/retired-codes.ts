/** A code that is no longer reported. It is never reused. */
export interface RetiredCode {
  /** The code. */
  readonly code: string;
  /** What it meant: one line, lower case. */
  readonly title: string;
  /** Why it was retired, and what replaces it. */
  readonly explanation: string;
}

const RETIRED: readonly RetiredCode[] = [
  {
    code: 'KV3824',
    title: 'a node configuration does not say that it is a bash script',
    explanation:
      'Nodes run the content with bash whatever its first line says, so that none is missing. KV3826 warns of what is no script at ' +
      'all, a settings file for example.',
  },
  {
    code: 'KV4590',
    title: 'the name of a CronJob is too long for the retention of its copies',
    explanation: 'Each copy records its own time, so the retention works with any name.',
  },
];

/** A retired code; undefined for all others. */
export function retiredCode(code: string): RetiredCode | undefined {
  return RETIRED.find((retired) => retired.code === code);
}
