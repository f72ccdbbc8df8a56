/** The Ignition spec releases that the library supports, by minor number. The last one is experimental. */
export const SPECS = [0, 1, 2, 3, 4, 5, 6, 7] as const;

/** A release of the spec, by its minor number. */
export type Spec = (typeof SPECS)[number];

/** The spec that is still in development. Ignition accepts it under this name only until it is stabilized. */
const EXPERIMENTAL = 7;

/** A spec release as a version string. */
export type IgnitionSpec = `3.${Exclude<Spec, typeof EXPERIMENTAL>}.0` | `3.${typeof EXPERIMENTAL}.0-experimental`;

/** Formats a spec as a version string. */
export function formatSpec(spec: Spec): IgnitionSpec {
  return spec === EXPERIMENTAL ? `3.${spec}.0-experimental` : `3.${spec}.0`;
}

/** The specs as version strings, oldest first. */
export const IGNITION_SPECS: readonly IgnitionSpec[] = SPECS.map(formatSpec);

/** Whether a spec is the given one or a newer one. */
export function isSince(spec: IgnitionSpec, since: IgnitionSpec): boolean {
  return IGNITION_SPECS.indexOf(spec) >= IGNITION_SPECS.indexOf(since);
}

/** The supported Butane variants. */
export type ButaneVariant = 'fcos' | 'flatcar' | 'fiot';

/** One version of one variant of Butane. */
export interface Dialect {
  /** Butane's variant, or `ignition` for a config that is written in JSON. */
  readonly variant: ButaneVariant | 'ignition';
  /** The version, for example `1.5.0`. For Ignition, the spec. */
  readonly version: string;
  /** The spec that its configs are translated to, by its minor number. */
  readonly spec: Spec;
  /** The minor number of the variant's own version. */
  readonly minor: number;
}

// The release of a variant, and the spec that it is translated to.
const VARIANTS: Readonly<Record<ButaneVariant, readonly Spec[]>> = {
  fcos: [0, 1, 2, 2, 3, 4, 5, 6, EXPERIMENTAL],
  flatcar: [3, 4, EXPERIMENTAL],
  fiot: [4, EXPERIMENTAL],
};

/** The first Ignition release that supports a spec, by the spec's minor number. */
export const FIRST_IGNITION: readonly string[] = [
  ...['2.0.0', '2.3.0', '2.7.0', '2.11.0', '2.15.0', '2.20.0', '2.26.0'],
  // The experimental spec, which appeared in the release that stabilized the previous spec.
  '2.26.0',
];

/** The Butane versions that the library supports. */
export const DIALECTS: readonly Dialect[] = Object.entries(VARIANTS).flatMap(([variant, specs]) =>
  specs.map((spec, minor) => ({ variant: variant as ButaneVariant, version: versionText(minor, spec), spec, minor })),
);

/** Whether the version is experimental: it may change with any Butane release, and few Ignition releases support it. */
export function isExperimental({ spec }: Dialect): boolean {
  return spec === EXPERIMENTAL;
}

function versionText(minor: number, spec: Spec): string {
  return `1.${minor}.0${spec === EXPERIMENTAL ? '-experimental' : ''}`;
}

/** A short list of the known versions. */
export const KNOWN_VERSIONS = Object.entries(VARIANTS)
  .map(([variant, specs]) => {
    const last = specs.length - 2;
    return `${variant} 1.0.0${last === 0 ? '' : ` to 1.${last}.0`} and ${versionText(last + 1, EXPERIMENTAL)}`;
  })
  .join(', ');

const IGNITION: readonly Dialect[] = SPECS.map((spec) => ({
  variant: 'ignition',
  version: formatSpec(spec),
  spec,
  minor: spec,
}));

export function dialectOf(variant: string, version: string): Dialect | undefined {
  return DIALECTS.find((dialect) => dialect.variant === variant && dialect.version === version);
}

/** The dialect of Ignition's own configs. */
export function ignitionDialect(spec: Spec): Dialect {
  return IGNITION[spec]!;
}

/** Unsupported Butane variants, with the fcos versions that produce the same Ignition fields. */
const INSTEAD: Readonly<Record<string, readonly (readonly [lastMinor: number, fcos: string])[]>> = {
  openshift: [
    [13, '1.3.0'],
    [18, '1.5.0'],
    [22, '1.6.0'],
  ],
  r4e: [
    [0, '1.4.0'],
    [1, '1.5.0'],
  ],
};

/** The fcos version that produces the same spec as a version of an unsupported variant; undefined for other variants. */
export function fcosInsteadOf(variant: string, version: string): string | undefined {
  const minor = Number(/^\d+\.(\d+)\.\d+$/.exec(version)?.[1]);
  return Object.hasOwn(INSTEAD, variant) ? INSTEAD[variant]!.find(([last]) => minor <= last)?.[1] : undefined;
}
