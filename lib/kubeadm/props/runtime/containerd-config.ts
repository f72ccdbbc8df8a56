import { mergeDeep } from '../../../core/merge-deep';
import type { ContainerdRuntime, ContainerdSettings } from '../../../topology/containerd-settings';
import { NETWORKS, PLUGINS } from './cni-paths';

type Table = Readonly<Record<string, unknown>>;

/** The file that containerd reads. */
export const CONTAINERD_CONFIG = '/etc/containerd/config.toml';
/** The folder whose `.toml` files a host with containerd settings imports. */
export const DROP_INS = '/etc/containerd/conf.d';
/** The folder with the mirrors and CAs of registries. */
export const REGISTRIES = '/etc/containerd/certs.d';
/** containerd's default folder for images and containers. */
const DATA_DIRECTORY = '/var/lib/containerd';
/** The shim for runc, and for binaries that replace it. */
export const RUNC_SHIM = 'io.containerd.runc.v2';
/** The plugin that has all CRI settings in containerd 1.x. */
export const CRI_PLUGIN_OF_1 = 'io.containerd.grpc.v1.cri';
const IMAGES_PLUGIN = 'io.containerd.cri.v1.images';
const RUNTIME_PLUGIN = 'io.containerd.cri.v1.runtime';
/** The plugins that have them in 2.x. */
export const CRI_PLUGINS_OF_2: readonly string[] = [IMAGES_PLUGIN, RUNTIME_PLUGIN];

/** A host's folder for images and containers. Undefined if it is containerd's default. */
export function ownDataDirectory({ dataDirectory }: ContainerdSettings = {}): string | undefined {
  return dataDirectory === DATA_DIRECTORY ? undefined : dataDirectory;
}

/**
 * The contents of config.toml for a containerd version. A host's settings are merged here and not imported, because in
 * 1.x an imported file replaces the whole section of a plugin.
 */
export function containerdConfig(version: string, pauseImage: string, settings?: ContainerdSettings): Table {
  const { dataDirectory, config = {} } = settings ?? {};
  const generated = {
    ...formatOf(version, pauseImage, runtimesOf(settings ?? {})),
    ...(dataDirectory !== undefined && { root: dataDirectory }),
    ...(settings !== undefined && { imports: [`${DROP_INS}/*.toml`] }),
  };
  return mergeDeep<Table>(generated, config);
}

function formatOf(version: string, pauseImage: string, containerd: Table): Table {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const registry = { config_path: REGISTRIES };
  if (major === 1) {
    const cni = { bin_dir: PLUGINS, conf_dir: NETWORKS };
    return { version: 2, plugins: { [CRI_PLUGIN_OF_1]: { sandbox_image: pauseImage, cni, containerd, registry } } };
  }
  // bin_dirs exists since 2.1, and 2.4 no longer reads bin_dir.
  const cni = { ...(major === 2 && minor === 0 ? { bin_dir: PLUGINS } : { bin_dirs: [PLUGINS] }), conf_dir: NETWORKS };
  return {
    version: 3,
    plugins: {
      [IMAGES_PLUGIN]: { pinned_images: { sandbox: pauseImage }, registry },
      [RUNTIME_PLUGIN]: { cni, containerd },
    },
  };
}

function runtimesOf({ runtimes, defaultRuntime }: ContainerdSettings): Table {
  const all = Object.entries<ContainerdRuntime>({ runc: {}, ...runtimes });
  return {
    ...(defaultRuntime !== undefined && { default_runtime_name: defaultRuntime }),
    runtimes: Object.fromEntries(all.map(([name, runtime]) => [name, runtimeTable(runtime)])),
  };
}

function runtimeTable({ type = RUNC_SHIM, binary, options }: ContainerdRuntime): Table {
  if (type !== RUNC_SHIM) return { runtime_type: type, ...(options !== undefined && { options }) };
  // The kubelet uses the systemd cgroup driver.
  const ofRunc = { SystemdCgroup: true, ...(binary !== undefined && { BinaryName: binary }) };
  return { runtime_type: type, options: { ...ofRunc, ...options } };
}
