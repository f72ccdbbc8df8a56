/** An Ignition config as data, with the field names of its JSON. The spec defines the fields of each section. */
export interface IgnitionConfig {
  /** The version of the spec, and settings of Ignition itself: other configs, proxies, certificates. */
  readonly ignition: IgnitionSection;
  /**
   * Kernel arguments.
   *
   * @default - unchanged from the image
   */
  readonly kernelArguments?: object;
  /**
   * Users and groups.
   *
   * @default - unchanged from the image
   */
  readonly passwd?: object;
  /**
   * Disks, filesystems, files, directories, links.
   *
   * @default - unchanged from the image
   */
  readonly storage?: object;
  /**
   * Systemd units.
   *
   * @default - unchanged from the image
   */
  readonly systemd?: object;
}

/** Settings of Ignition itself. */
export interface IgnitionSection {
  /** The version of the spec, for example 3.4.0. */
  readonly version: string;
  /**
   * Other configs.
   *
   * @default - none
   */
  readonly config?: object;
  /**
   * Proxies.
   *
   * @default - none
   */
  readonly proxy?: object;
  /**
   * Trusted certificates.
   *
   * @default - those of the image
   */
  readonly security?: object;
  /**
   * Request timeouts, in seconds.
   *
   * @default - 10 seconds for the headers of a response, no limit for the complete response
   */
  readonly timeouts?: object;
}
