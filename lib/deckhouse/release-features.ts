/**
 * What differs between Deckhouse releases, and the first release with each feature. A feature that came with patches
 * has one for each minor release, the oldest first: `['1.76.18', '1.77.6']`. Fields and their values are not listed:
 * they have `since` and `until` in their schemas.
 */
export const FIRST_RELEASES = {
  /** Renamed from allow-disable in a patch of December 2024. */
  allowDisablingAnnotation: ['1.67'],
  bundleNameCheck: ['1.67'],
  highNodeUtilizationProfile: ['1.67'],
  natSubnetCidr: ['1.69'],
  networkOverlapCheck: ['1.69'],
  etcdBackupSettings: ['1.70'],
  http3InEveryController: ['1.70'],
  /** Earlier releases lose track of an adopted node, and eventually wipe its machine. */
  safeAdoption: ['1.70'],
  encodedSudoPassword: ['1.71'],
  etcd3_6: ['1.71'],
  httpRegistryCaCheck: ['1.71'],
  optionalPasswordHash: ['1.71'],
  passwordOnlyCredentials: ['1.72'],
  lowercaseEmailCheck: ['1.73'],
  documentedAdoption: ['1.74'],
  managedServicePrefix: ['1.74'],
  nodeAddressCheck: ['1.74'],
  etcdArbiter: ['1.75'],
  extenderVerbs: ['1.75'],
  installFromRegistrySettings: ['1.75'],
  /** dhctl installs from any registry without registryDockerCfg. */
  optionalRegistryCredentials: ['1.75'],
  refreshTokenLifetime: ['1.75'],
  /** The earliest release whose available schema allows it. */
  proxyInAllPaidEditions: ['1.76'],
  requiredDeckhouseSettings: ['1.76'],
  runtimeOptionsCheck: ['1.76'],
  sshPublicKeyCheck: ['1.76'],
  sudoPasswordInSshConfig: ['1.76'],
  ipv4OptionsGuard: ['1.76.18', '1.77.6'],
  applicationPrefix: ['1.77'],
  /** control-plane-manager works through ControlPlaneNode objects, and keeps copies of the manifests. */
  controlPlaneNodes: ['1.77'],
  /** Without this flag and without a terminal, dhctl may write only to its log file. */
  dhctlVerboseFlag: ['1.77'],
  etcdDefragmentation: ['1.77'],
  explicitStaticCni: ['1.77'],
  prefixLengthCheck: ['1.77'],
  /** dhctl accepts a registry in both InitConfiguration and the ModuleConfig deckhouse. */
  registryInBothPlaces: ['1.77'],
  /** Masters may be smaller with the bundle Minimal. */
  smallMinimalMasters: ['1.77'],
  yandexZoneE: ['1.77'],
  certManagerHighAvailability: ['1.77.3'],
  /** dhctl keeps the operator's key for the jump host when it switches to its own user on the nodes. */
  jumpHostKeyAfterUserSwitch: ['1.77.3'],
  /** Before it, an abort reports success although it could not log in to clean a static master. */
  reliableAbort: ['1.77.3'],
  drainTimeoutRange: ['1.78'],
  idTokenLifetimeLimit: ['1.78'],
  networksInControlPlaneManager: ['1.78'],
  /** A cloud provider's configuration moves to a ModuleConfig and to the permanent NodeGroups. */
  providerMigration: ['1.78'],
  twoPartApplicationDomains: ['1.78'],
  /** Before it, the library writes version 3 of `global` and `user-authn` only where it is needed or asked for. */
  newestSettingsByDefault: ['1.79'],
} as const satisfies Readonly<Record<string, readonly string[]>>;

/** The name of a difference between releases. */
export type ReleaseFeature = keyof typeof FIRST_RELEASES;

/** The first release that has a feature, for messages. */
export function firstReleaseWith(feature: ReleaseFeature): string {
  return FIRST_RELEASES[feature][0];
}

/** Whether a release such as `1.77` or `1.77.3` has a feature. With a `DeckhouseRelease`, call its method `has`. */
export function releaseHas(version: string, feature: ReleaseFeature): boolean {
  return hasReached(version, FIRST_RELEASES[feature]);
}

/** Whether a release has what came with `firstReleases`. A version without a patch stands for its newest patch. */
export function hasReached(version: string, firstReleases: readonly string[]): boolean {
  const [minor, patch = Infinity] = numbersOf(version);
  const firsts = firstReleases.map(numbersOf);
  return (
    firsts.some(([firstMinor, firstPatch = 0]) => minor === firstMinor && patch >= firstPatch) ||
    firsts.every(([firstMinor]) => minor > firstMinor)
  );
}

function numbersOf(version: string): readonly [minor: number, patch?: number] {
  return version.split('.').slice(1).map(Number) as [number, number?];
}
