/** The test of a condition. */
export type SystemdConditionTest =
  | 'PathExists'
  | 'PathExistsGlob'
  | 'PathIsDirectory'
  | 'PathIsSymbolicLink'
  | 'PathIsMountPoint'
  | 'PathIsReadWrite'
  | 'DirectoryNotEmpty'
  | 'FileNotEmpty'
  | 'FileIsExecutable'
  | 'Host'
  | 'FirstBoot'
  | 'KernelCommandLine'
  | 'Virtualization'
  | 'Architecture';

/** A condition for starting a unit. If it is false, the start is skipped. */
export interface SystemdCondition {
  /** The test. */
  readonly test: SystemdConditionTest;
  /** The path, the name or the value to test. */
  readonly value: string;
  /**
   * Whether the condition is negated (`!`).
   *
   * @default false
   */
  readonly not?: boolean;
  /**
   * Whether systemd replaces specifiers in the value, such as `%N`, the name of the unit. Otherwise `%` is a literal
   * percent sign.
   *
   * @default false
   */
  readonly expand?: boolean;
  /**
   * Whether the start fails if the condition is false (`Assert...`).
   *
   * @default false
   */
  readonly failing?: boolean;
}

/** A directive without a field of its own. Its value is written unchanged, on one line. */
export interface SystemdDirective {
  /** Name of the directive, for example `MemoryMax`. */
  readonly name: string;
  /** Value of the directive, in systemd's syntax. */
  readonly value: string;
}

/** Fields that every section may have. */
export interface SystemdSection {
  /**
   * Directives without a field of their own, in order.
   *
   * @default - none
   */
  readonly more?: readonly SystemdDirective[];
  /**
   * Names of lists to clear first, in drop-ins: this removes the values of the unit itself.
   *
   * @default - none
   */
  readonly clear?: readonly string[];
}

/** The [Unit] section. See systemd.unit(5). Lists are written on one line. */
export interface SystemdUnitSection extends SystemdSection {
  /**
   * A one-line description.
   *
   * @default - systemd's default
   */
  readonly Description?: string;
  /**
   * URLs of documentation.
   *
   * @default - none
   */
  readonly Documentation?: readonly string[];
  /**
   * Units that must be started together with it.
   *
   * @default - none
   */
  readonly Requires?: readonly string[];
  /**
   * Units to start together with it.
   *
   * @default - none
   */
  readonly Wants?: readonly string[];
  /**
   * Units that it needs. It is stopped when one of them stops.
   *
   * @default - none
   */
  readonly BindsTo?: readonly string[];
  /**
   * Units with which it is stopped and restarted.
   *
   * @default - none
   */
  readonly PartOf?: readonly string[];
  /**
   * Units that cannot run at the same time.
   *
   * @default - none
   */
  readonly Conflicts?: readonly string[];
  /**
   * Units that are started before it, if they are started too.
   *
   * @default - none
   */
  readonly After?: readonly string[];
  /**
   * Units that are started after it, if they are started too.
   *
   * @default - none
   */
  readonly Before?: readonly string[];
  /**
   * Units that are started when it fails.
   *
   * @default - none
   */
  readonly OnFailure?: readonly string[];
  /**
   * Paths whose mounts it needs.
   *
   * @default - none
   */
  readonly RequiresMountsFor?: readonly string[];
  /**
   * Whether systemd adds the usual ordering dependencies for boot and shutdown.
   *
   * @default true
   */
  readonly DefaultDependencies?: boolean;
  /**
   * The period in which starts are counted: seconds, or a string such as 5min. 0 disables the limit.
   *
   * @default - systemd's default
   */
  readonly StartLimitIntervalSec?: number | string;
  /**
   * The number of starts allowed in that interval.
   *
   * @default - systemd's default
   */
  readonly StartLimitBurst?: number;
  /**
   * Conditions that must all be true when it is started.
   *
   * @default - nothing
   */
  readonly conditions?: readonly SystemdCondition[];
}

/** The [Install] section. See systemd.unit(5). */
export interface SystemdInstallSection extends SystemdSection {
  /**
   * Units that get a `Wants` dependency on it once it is enabled.
   *
   * @default - none
   */
  readonly WantedBy?: readonly string[];
  /**
   * Units that get a `Requires` dependency on it once it is enabled.
   *
   * @default - none
   */
  readonly RequiredBy?: readonly string[];
  /**
   * Units to enable together with it.
   *
   * @default - none
   */
  readonly Also?: readonly string[];
  /**
   * Additional names of the unit.
   *
   * @default - none
   */
  readonly Alias?: readonly string[];
  /**
   * The instance of a template that is enabled.
   *
   * @default - systemd's default
   */
  readonly DefaultInstance?: string;
}

/** The [Mount] section. See systemd.mount(5). */
export interface SystemdMountSection extends SystemdSection {
  /** The mounted device: a block device, or a directory for a bind mount. */
  readonly What: string;
  /** The mount point, which determines the name of the unit. */
  readonly Where: string;
  /**
   * The type of the file system.
   *
   * @default - systemd's default
   */
  readonly Type?: string;
  /**
   * Options of the mount.
   *
   * @default - none
   */
  readonly Options?: readonly string[];
}

/** The [Swap] section. See systemd.swap(5). */
export interface SystemdSwapSection extends SystemdSection {
  /** The device, which determines the name of the unit. */
  readonly What: string;
  /**
   * Its priority.
   *
   * @default - systemd's default
   */
  readonly Priority?: number;
  /**
   * Options of swapon.
   *
   * @default - none
   */
  readonly Options?: readonly string[];
}
