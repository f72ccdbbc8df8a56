/** A drop-in file that overrides settings of a unit. */
export interface ButaneDropin {
  /** Name of the file, which ends in `.conf`. */
  readonly name: string;
  /**
   * The text of the file.
   *
   * @default - none
   */
  readonly contents?: string;
  /**
   * A file next to the config that contains the text. Since fcos 1.5.0.
   *
   * @default - none
   */
  readonly contents_local?: string;
}

/** A systemd unit. */
export interface ButaneUnit {
  /** Name of the unit with its type, for example `kubelet.service`. */
  readonly name: string;
  /**
   * Whether it is started at boot, according to its [Install] section.
   *
   * @default - unchanged from the image
   */
  readonly enabled?: boolean;
  /**
   * Whether the unit is masked, so that nothing can start it.
   *
   * @default false
   */
  readonly mask?: boolean;
  /**
   * The text of the unit.
   *
   * @default - unchanged from the image
   */
  readonly contents?: string;
  /**
   * A file next to the config that contains the text. Since fcos 1.5.0.
   *
   * @default - none
   */
  readonly contents_local?: string;
  /**
   * Drop-ins for the unit, by `name`.
   *
   * @default - none
   */
  readonly dropins?: readonly ButaneDropin[];
}

/** A file for which podman generates a unit. */
export interface ButaneQuadlet {
  /**
   * Name of the file, which ends in `.container`, `.volume`, `.network`, `.kube`, `.image`, `.build`, `.pod` or
   * `.artifact`. An instance of a template, `web@1.container`, becomes a link to it.
   */
  readonly name: string;
  /**
   * Whether it runs as root. Otherwise it runs for every user.
   *
   * @default false
   */
  readonly rootful?: boolean;
  /**
   * The text of the file.
   *
   * @default - none
   */
  readonly contents?: string;
  /**
   * A file next to the config that contains the text.
   *
   * @default - none
   */
  readonly contents_local?: string;
  /**
   * Drop-ins for the file.
   *
   * @default - none
   */
  readonly dropins?: readonly ButaneDropin[];
}

/** The systemd units. */
export interface ButaneSystemd {
  /**
   * Units, by `name`.
   *
   * @default - none
   */
  readonly units?: readonly ButaneUnit[];
  /**
   * Files for which podman generates units. Since fcos 1.8.0-experimental.
   *
   * @default - none
   */
  readonly quadlets?: readonly ButaneQuadlet[];
}
