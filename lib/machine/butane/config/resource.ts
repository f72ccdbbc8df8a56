/** An HTTP request header. */
export interface ButaneHttpHeader {
  /** Name of the header. Comparisons are case-sensitive. */
  readonly name: string;
  /**
   * Value of the header.
   *
   * @default - removes a header of this name that a parent config has set
   */
  readonly value?: string;
}

/** The checksum of downloaded contents. */
export interface ButaneVerification {
  /**
   * `sha512-` and 128 hexadecimal digits. Since fcos 1.1.0 also `sha256-` and 64.
   *
   * @default - none
   */
  readonly hash?: string;
}

/** Fields that every resource may have. */
export interface ButaneResourceOptions {
  /**
   * How the contents are compressed at their source.
   *
   * @default - `inline` and `local` contents are compressed if that is shorter; others are not compressed
   */
  readonly compression?: '' | 'gzip';
  /**
   * Headers of the request, for a `source` with http or https. Since fcos 1.1.0.
   *
   * @default - none
   */
  readonly http_headers?: readonly ButaneHttpHeader[];
  /**
   * The hash of the uncompressed contents.
   *
   * @default - not verified
   */
  readonly verification?: ButaneVerification;
}

/** Contents that the machine downloads at boot. */
export interface ButaneSourceResource extends ButaneResourceOptions {
  /** A URL: http, https, tftp, s3, data; `gs` since fcos 1.2.0, `arn` since fcos 1.5.0. */
  readonly source: string;
  /**
   * Not allowed here.
   *
   * @default - not set
   */
  readonly inline?: undefined;
  /**
   * Not allowed here.
   *
   * @default - not set
   */
  readonly local?: undefined;
}

/** Contents that are part of the config. */
export interface ButaneInlineResource extends ButaneResourceOptions {
  /** The text. */
  readonly inline: string;
  /**
   * Not allowed here.
   *
   * @default - not set
   */
  readonly source?: undefined;
  /**
   * Not allowed here.
   *
   * @default - not set
   */
  readonly local?: undefined;
}

/** Contents of a file next to the config. Since fcos 1.1.0. */
export interface ButaneLocalResource extends ButaneResourceOptions {
  /** Path of the file below the files directory. */
  readonly local: string;
  /**
   * Not allowed here.
   *
   * @default - not set
   */
  readonly source?: undefined;
  /**
   * Not allowed here.
   *
   * @default - not set
   */
  readonly inline?: undefined;
}

/** Where contents come from: exactly one of `source`, `inline` and `local`. */
export type ButaneResource = ButaneSourceResource | ButaneInlineResource | ButaneLocalResource;
