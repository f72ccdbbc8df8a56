/** A bug in some patch releases of a minor version. */
interface PatchProblem {
  readonly minor: number;
  readonly first: number;
  readonly last: number;
  /** The bug, described as a clause. */
  readonly problem: string;
}

// etcd issues 13766, 19557 and 20793; the announcement of 3.5.26.
const FAULTS: readonly PatchProblem[] = [
  {
    minor: 4,
    first: 0,
    last: 21,
    problem: 'known bugs can corrupt the data: Kubernetes recommends 3.4.22 or later',
  },
  {
    minor: 5,
    first: 0,
    last: 2,
    problem: 'a member that is killed under load can lose a change, and hold other data than the others from then on',
  },
  {
    minor: 5,
    first: 1,
    last: 19,
    problem: 'members that joined as learners are learners again after the upgrade to 3.6, which can fail then',
  },
  {
    minor: 5,
    first: 0,
    last: 25,
    problem: 'members that were removed can come back with the upgrade to 3.6',
  },
];

/** The known bugs of a patch release. */
export function validatePatch(minor: number, patch: number | undefined): readonly string[] {
  if (patch === undefined) return [];
  return FAULTS.filter((row) => row.minor === minor && row.first <= patch && patch <= row.last).map(
    ({ problem }) => problem,
  );
}

/** The patch release that members need before the next minor version. */
export interface RequiredRelease {
  /** The oldest one that etcd's upgrade guide allows. */
  readonly oldest: string;
  /** The one that older members get. registry.k8s.io has it, with the suffix `-0`. */
  readonly target: string;
}

const BEFORE_MINOR: Readonly<Record<string, RequiredRelease>> = {
  '3.6': { oldest: '3.5.26', target: '3.5.30' },
  '3.7': { oldest: '3.6.11', target: '3.6.11' },
};

/**
 * The release from which members may be upgraded to a minor version. Undefined if any will do.
 *
 * @param next `3.6`.
 */
export function releaseRequiredBy(next: string): RequiredRelease | undefined {
  return BEFORE_MINOR[next];
}
