import { LABEL_PATTERN, PLAIN_PATH_PATTERN } from '../core/schema/patterns';
import { jsonObject, map, object, optional, text } from '../core/schema/schema';

/** A runtime that containerd can start containers with. A RuntimeClass selects it by its name, in `handler`. */
export interface ContainerdRuntime {
  /**
   * The shim, for example `io.containerd.runsc.v1` for gVisor.
   *
   * @default io.containerd.runc.v2
   */
  readonly type?: string;
  /**
   * The path of a binary that replaces runc, for example /usr/bin/nvidia-container-runtime. With another `type` it is an
   * error (KV6638).
   *
   * @default - runc
   */
  readonly binary?: string;
  /**
   * Options of the shim, with containerd's names.
   *
   * @default - `SystemdCgroup: true` for the runc shim, otherwise none
   */
  readonly options?: Readonly<Record<string, unknown>>;
}

/** Additions to a host's containerd configuration. A host that has any, even `{}`, also imports /etc/containerd/conf.d/*.toml. */
export interface ContainerdSettings {
  /**
   * Runtimes in addition to `runc`, by name. Their binaries must be on the host: see `packages`.
   *
   * @default - none
   */
  readonly runtimes?: Readonly<Record<string, ContainerdRuntime>>;
  /**
   * The runtime of Pods that have no RuntimeClass: `runc`, or one of `runtimes` (KV6638).
   *
   * @default runc
   */
  readonly defaultRuntime?: string;
  /**
   * The folder for images and containers. It cannot change once the host has joined, because containerd would lose its
   * running containers.
   *
   * @default /var/lib/containerd
   */
  readonly dataDirectory?: string;
  /**
   * Other settings of config.toml, merged into the generated ones. containerd 1.x and 2.x have different CRI plugins:
   * with `containerdPackage()`, give the settings for each version that the hosts may get. `version`, `root` and `imports` are
   * rejected (KV6638).
   *
   * @default - none
   */
  readonly config?: Readonly<Record<string, unknown>>;
}

const SHIM = { pattern: /^[\w-]+(?:\.[\w-]+)+$/, form: 'the name of a shim, for example io.containerd.runsc.v1' };

/** The schema of `ContainerdSettings`. */
export const CONTAINERD_SETTINGS = object<ContainerdSettings>({
  runtimes: optional(
    map(
      object<ContainerdRuntime>({
        type: optional(text(SHIM)),
        binary: optional(text(PLAIN_PATH_PATTERN)),
        options: optional(jsonObject()),
      }),
      LABEL_PATTERN,
    ),
  ),
  defaultRuntime: optional(text(LABEL_PATTERN)),
  dataDirectory: optional(text(PLAIN_PATH_PATTERN)),
  config: optional(jsonObject()),
});
