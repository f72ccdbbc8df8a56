import type { ButaneResource } from './resource';

/** The owner of a file by numeric ID. */
export interface ButaneOwnerById {
  /** The numeric ID. */
  readonly id: number;
  /**
   * Not allowed here.
   *
   * @default - not set
   */
  readonly name?: undefined;
}

/** The owner of a file by name. */
export interface ButaneOwnerByName {
  /** Name of the user or group. It must exist in the image or be created by the config. */
  readonly name: string;
  /**
   * Not allowed here.
   *
   * @default - not set
   */
  readonly id?: undefined;
}

/** A user or group that owns a file. */
export type ButaneOwner = ButaneOwnerById | ButaneOwnerByName;

/** Fields that files, directories and links share. */
export interface ButaneNode {
  /** The absolute path, without `.`, `..` or empty segments. */
  readonly path: string;
  /**
   * Whether it replaces an existing file.
   *
   * @default false
   */
  readonly overwrite?: boolean;
  /**
   * The owner.
   *
   * @default - root, or the owner of the existing file
   */
  readonly user?: ButaneOwner;
  /**
   * The group.
   *
   * @default - root, or the group of the existing file
   */
  readonly group?: ButaneOwner;
}

/** A file. */
export interface ButaneFile extends ButaneNode {
  /**
   * The contents.
   *
   * @default - unchanged, or empty for a new file
   */
  readonly contents?: ButaneResource;
  /**
   * Contents to append, in order. A missing file is created.
   *
   * @default - nothing
   */
  readonly append?: readonly ButaneResource[];
  /**
   * The mode, a number: `0o644`. Setuid, setgid and sticky have an effect since fcos 1.7.0.
   *
   * @default 0o644, or the mode of the existing file
   */
  readonly mode?: number;
}

/** A directory. Missing parents are created, owned by root, mode 0755. */
export interface ButaneDirectory extends ButaneNode {
  /**
   * The mode, a number: `0o755`.
   *
   * @default 0o755, or the mode of the existing directory
   */
  readonly mode?: number;
}

/** A symbolic or hard link. */
export interface ButaneLink extends ButaneNode {
  /** The path to which the link points. */
  readonly target: string;
  /**
   * Whether it is a hard link.
   *
   * @default false
   */
  readonly hard?: boolean;
}

/** A folder next to the config. All its files are copied to the machine. Since fcos 1.1.0. */
export interface ButaneTree {
  /** Path of the folder below the files directory. */
  readonly local: string;
  /** The target directory on the machine.
   *
   * @default /
   */
  readonly path?: string;
  /**
   * The mode of all files. Since fcos 1.7.0.
   *
   * @default - 0o755 for executable files, otherwise 0o644
   */
  readonly file_mode?: number;
  /**
   * The mode of all directories. Since fcos 1.7.0.
   *
   * @default - directories are not part of the config
   */
  readonly dir_mode?: number;
  /**
   * The owner of all files. Since fcos 1.7.0.
   *
   * @default - root
   */
  readonly user?: ButaneOwner;
  /**
   * The group of all files. Since fcos 1.7.0.
   *
   * @default - root
   */
  readonly group?: ButaneOwner;
}
