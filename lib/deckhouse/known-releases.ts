/** Modules for which the library has typed settings. */
export type TypedModule =
  | 'cert-manager'
  | 'cni-cilium'
  | 'cni-flannel'
  | 'cni-simple-bridge'
  | 'control-plane-manager'
  | 'deckhouse'
  | 'global'
  | 'node-manager'
  | 'user-authn';

/** Settings versions that are the same in every release. */
const SETTLED = {
  'cert-manager': 1,
  'cni-cilium': 1,
  'cni-flannel': 1,
  'cni-simple-bridge': 1,
  deckhouse: 1,
};

/** What the library knows about a minor release. */
export interface ReleaseFacts {
  /** The newest patch whose changelog was read. */
  readonly newestPatch: number;
  readonly settings: Readonly<Record<TypedModule, number>>;
  /** First and last Kubernetes minor of the release's enum. */
  readonly kubernetes: readonly [first: number, last: number];
  readonly defaultKubernetes: number;
}

function settings(
  controlPlane: number,
  global: number,
  nodeManager: number,
  userAuthn: number,
): ReleaseFacts['settings'] {
  return {
    ...SETTLED,
    'control-plane-manager': controlPlane,
    global,
    'node-manager': nodeManager,
    'user-authn': userAuthn,
  };
}

// One row for each Deckhouse minor. The enums of 1.67 to 1.73 come from the changelogs, as does 1.78, and the others
// from the schemas of the release branches.
const RELEASES: Readonly<Record<number, ReleaseFacts>> = {
  66: { newestPatch: 0, settings: settings(1, 1, 1, 2), kubernetes: [27, 31], defaultKubernetes: 29 },
  67: { newestPatch: 0, settings: settings(1, 2, 2, 2), kubernetes: [27, 31], defaultKubernetes: 29 },
  68: { newestPatch: 0, settings: settings(1, 2, 2, 2), kubernetes: [27, 31], defaultKubernetes: 29 },
  69: { newestPatch: 0, settings: settings(2, 2, 2, 2), kubernetes: [28, 32], defaultKubernetes: 30 },
  70: { newestPatch: 0, settings: settings(2, 2, 2, 2), kubernetes: [28, 32], defaultKubernetes: 30 },
  71: { newestPatch: 0, settings: settings(2, 2, 2, 2), kubernetes: [29, 33], defaultKubernetes: 30 },
  72: { newestPatch: 0, settings: settings(2, 2, 2, 2), kubernetes: [29, 33], defaultKubernetes: 30 },
  73: { newestPatch: 0, settings: settings(2, 2, 2, 2), kubernetes: [29, 33], defaultKubernetes: 30 },
  74: { newestPatch: 0, settings: settings(2, 2, 2, 2), kubernetes: [30, 34], defaultKubernetes: 32 },
  75: { newestPatch: 0, settings: settings(2, 2, 2, 2), kubernetes: [31, 35], defaultKubernetes: 33 },
  76: { newestPatch: 18, settings: settings(2, 2, 2, 2), kubernetes: [31, 35], defaultKubernetes: 33 },
  77: { newestPatch: 10, settings: settings(3, 2, 3, 2), kubernetes: [32, 36], defaultKubernetes: 34 },
  78: { newestPatch: 2, settings: settings(3, 3, 3, 3), kubernetes: [33, 37], defaultKubernetes: 35 },
};

export const KNOWN_MINORS: readonly number[] = Object.keys(RELEASES).map(Number);
export const OLDEST_MINOR = Math.min(...KNOWN_MINORS);
export const NEWEST_MINOR = Math.max(...KNOWN_MINORS);

/** The facts of a supported minor release. A newer one is like the newest known, but none of its patches are known. */
export function factsOf(minor: number): ReleaseFacts {
  return RELEASES[minor] ?? { ...RELEASES[NEWEST_MINOR]!, newestPatch: 0 };
}

/** The supported release that is nearest to a minor number, for example `1.66` for 60. */
export function nearestSupported(minor: number): string {
  return `1.${Math.max(minor, OLDEST_MINOR)}`;
}
