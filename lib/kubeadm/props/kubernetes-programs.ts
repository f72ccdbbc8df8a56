import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem, throwIfProblems } from '../../core/errors/diagnostic';
import { checkProps } from '../../core/schema/props';
import type { Schema } from '../../core/schema/schema';
import { instance, object, optional, required, text } from '../../core/schema/schema';
import type { IMachine, IMachinePart } from '../../machine/config/machine';
import type { MachineOs } from '../../machine/config/machine-os';
import { addBakeryExtension, disableDropIn, extensionPath } from '../../machine/downloads/bakery';
import type { HostDownload } from '../../machine/downloads/downloads';
import { addDownloads } from '../../machine/downloads/downloads';
import type { ReleaseSource } from '../../machine/downloads/release';
import { MIRROR_URL, RELEASE_SOURCE, SHA_256 } from '../../machine/downloads/release';
import { validateUrl } from '../../machine/entries/remote-content';
import type { Download } from '../../machine/installer/requests';
import { requestDownloads, requestPackages } from '../../machine/installer/requests';
import { SystemdCommand } from '../../systemd/command';
import { SystemdUnit } from '../../systemd/unit';
import { HOST } from '../facts/codes/hosts';
import type { KubernetesVersion } from '../facts/kubernetes-version';

/** The SHA-256 of each binary, 64 hexadecimal digits. Kubernetes publishes them next to the binaries: `kubeadm.sha256`. */
export interface KubernetesProgramHashes {
  /** Hash of kubeadm. */
  readonly kubeadm: string;
  /** Hash of the kubelet. */
  readonly kubelet: string;
  /** Hash of kubectl. */
  readonly kubectl: string;
}

/** Props of `KubernetesPrograms.download`. */
export interface KubernetesDownloadProps {
  /** The URL of the folder with the three binaries, for example `https://mirror.lab.internal/v1.36.3/bin/linux/amd64`. */
  readonly baseUrl: string;
  /** The hashes of the binaries. */
  readonly sha256: KubernetesProgramHashes;
}

/** Props of `KubernetesPrograms.sysext`. */
export interface KubernetesSysextProps {
  /** The URL of the extension image. It contains the binaries in /usr/bin, and its release file has the name `kubernetes`. */
  readonly url: string;
  /** The SHA-256 of the image, 64 hexadecimal digits. */
  readonly sha256: string;
}

/** Options of `KubernetesPrograms.release`. */
export interface KubernetesReleaseOptions {
  /**
   * The URL of a mirror with the layout of the official site: `MIRROR/v1.36.3/bin/linux/amd64/kubeadm`.
   *
   * @default https://dl.k8s.io/release
   */
  readonly mirror?: string;
  /**
   * The checksums for amd64 hosts. Change them with the Kubernetes version.
   *
   * @default - those that are published next to the binaries, such as `kubeadm.sha256`
   */
  readonly amd64?: KubernetesProgramHashes;
  /**
   * The checksums for arm64 hosts.
   *
   * @default - those that are published next to the binaries
   */
  readonly arm64?: KubernetesProgramHashes;
}

const URL_TEXT = text({ maxLength: 4096 });
const HASHES = object<KubernetesProgramHashes>({
  kubeadm: required(text(SHA_256)),
  kubelet: required(text(SHA_256)),
  kubectl: required(text(SHA_256)),
});
const DOWNLOAD = object<KubernetesDownloadProps>({ baseUrl: required(URL_TEXT), sha256: required(HASHES) });
const RELEASE = object<KubernetesReleaseOptions>({
  mirror: optional(text(MIRROR_URL)),
  amd64: optional(HASHES),
  arm64: optional(HASHES),
});
const SYSEXT = object<KubernetesSysextProps>({ url: required(URL_TEXT), sha256: required(text(SHA_256)) });

const MARK = Symbol.for('kvorum/KubernetesPrograms');
const IN_USR = '/usr/bin';
const IN_OPT = '/opt/bin';
const IN_USR_LOCAL = '/usr/local/bin';
const BINARIES = ['kubeadm', 'kubelet', 'kubectl'] as const;

/** A file with a URL and a checksum from the program. */
interface Fetched extends HostDownload {
  readonly kind: 'binary' | 'extension';
}

type Source =
  | { readonly type: 'image' }
  | { readonly type: 'download' | 'sysext'; readonly files: readonly Fetched[] }
  | { readonly type: 'release'; readonly options: KubernetesReleaseOptions }
  | { readonly type: 'bakery'; readonly options: ReleaseSource };

/** Where kubeadm, the kubelet and kubectl on the hosts come from. */
export class KubernetesPrograms {
  /**
   * The host image has them in /usr/bin, with the kubelet unit and the drop-in of the kubeadm package. No public image has a
   * supported version: declare yours with `contains` of its `MachineOs`.
   */
  public static inImage(): KubernetesPrograms {
    return new KubernetesPrograms(IN_USR, { type: 'image' });
  }

  /**
   * Each host downloads them to /opt/bin on its first boot, once it has its address. A URL other than HTTP or HTTPS is fetched
   * earlier by Ignition, which needs DHCP.
   *
   * @throws KV12xx for invalid props, KV5645 for an unsupported URL.
   */
  public static download(props: KubernetesDownloadProps): KubernetesPrograms {
    const { baseUrl, sha256 } = checkProps('', DOWNLOAD, props, (given) => validateUrl('baseUrl', given.baseUrl));
    const files = BINARIES.map((name): Fetched => ({
      kind: 'binary',
      architecture: 'any',
      target: `${IN_OPT}/${name}`,
      url: `${baseUrl.replace(/\/$/, '')}/${name}`,
      checksum: sha256[name],
    }));
    return new KubernetesPrograms(IN_OPT, { type: 'download', files });
  }

  /**
   * The installer of Debian and Ubuntu hosts downloads the cluster's version for each host's architecture to /usr/local/bin, and
   * verifies the checksums. On other systems the synth fails with KV5651.
   *
   * @throws KV12xx for invalid options.
   */
  public static release(options: KubernetesReleaseOptions = {}): KubernetesPrograms {
    return new KubernetesPrograms(IN_USR_LOCAL, { type: 'release', options: checkProps('', RELEASE, options) });
  }

  /**
   * Flatcar hosts download the cluster's version from the sysext bakery on their first boot. The extension includes the standard
   * CNI plugins. On other systems the synth fails with KV5659.
   *
   * @throws KV12xx for invalid options.
   */
  public static bakery(options: ReleaseSource = {}): KubernetesPrograms {
    return new KubernetesPrograms(IN_USR, { type: 'bakery', options: checkProps('', RELEASE_SOURCE, options) });
  }

  /**
   * A systemd extension image for /usr, which each host downloads on its first boot, in the same way as for `download`.
   *
   * @throws KV12xx for invalid props, KV5645 for an unsupported URL.
   */
  public static sysext(props: KubernetesSysextProps): KubernetesPrograms {
    const { url, sha256 } = checkProps('', SYSEXT, props, (given) => validateUrl('url', given.url));
    const file: Fetched = { kind: 'extension', architecture: 'any', target: SYSEXT_IMAGE, url, checksum: sha256 };
    return new KubernetesPrograms(IN_USR, { type: 'sysext', files: [file] });
  }

  /** Whether `x` is a `KubernetesPrograms`, including one from another copy of the library. */
  public static isKubernetesPrograms(x: unknown): x is KubernetesPrograms {
    return typeof x === 'object' && x !== null && MARK in x;
  }

  private constructor(
    /** Their directory on the hosts: `/usr/bin`, `/usr/local/bin` or `/opt/bin`. */
    public readonly directory: string,
    private readonly source: Source,
  ) {
    Object.defineProperty(this, MARK, { value: true });
  }

  /** @internal */
  public get _source(): 'image' | 'download' | 'sysext' | 'release' | 'bakery' {
    return this.source.type;
  }

  /**
   * The files that hosts download from a URL in the program or from the release site.
   *
   * @internal
   */
  public _downloads(version: KubernetesVersion): readonly Pick<HostDownload, 'architecture' | 'target' | 'url'>[] {
    const { source } = this;
    if (source.type !== 'release') return 'files' in source ? source.files : [];
    return releaseDownloads(source.options, version).map(({ architecture, path, url }) => ({
      architecture,
      target: path,
      url,
    }));
  }

  /**
   * The parts that they add to a machine.
   *
   * @throws KV6531 when the URL contains a different version.
   * @internal
   */
  public _parts(version: KubernetesVersion): readonly IMachinePart[] {
    const files = 'files' in this.source ? this.source.files : [];
    throwIfProblems('', files.flatMap(({ url }) => validateVersion(url, version)).slice(0, 1));
    return [{ name: 'kubernetes-programs', bind: (machine) => this.bind(machine, version) }];
  }

  private bind(machine: IMachine, version: KubernetesVersion): void {
    const { source } = this;
    if (source.type === 'image') {
      machine.addUnit(new SystemdUnit({ name: 'kubelet.service', enabled: true }));
      return;
    }
    // curl only recommends the CA certificates, and the renewal of certificates needs openssl.
    if (machine.os.setup === 'installer')
      requestPackages(machine, 'Kubernetes', ['ca-certificates', 'curl', 'openssl']);
    if (source.type === 'release') {
      requestDownloads(
        machine,
        'KubernetesPrograms.release()',
        'kubernetes',
        releaseDownloads(source.options, version),
      );
      // kubeadm 1.31 requires conntrack, and the kubelet needs iptables.
      if (machine.os.setup === 'installer') requestPackages(machine, 'Kubernetes', ['conntrack', 'iptables']);
    } else if (source.type === 'bakery') {
      addBakeryExtension(machine, {
        name: 'kubernetes',
        version: version.tag,
        source: source.options,
        before: NEEDED_BY,
      });
    } else {
      addFetched(machine, source.files);
    }
    if (source.type === 'bakery' || source.type === 'sysext') {
      // With the `Upholds=` of the bakery's extension, systemd would undo each `systemctl stop kubelet` of the runbooks.
      disableDropIn(machine, 'multi-user.target.d/10-kubelet-service.conf');
    }
    machine.addUnit(kubeletUnit(this.directory, machine.os));
  }
}

function addFetched(machine: IMachine, files: readonly Fetched[]): void {
  const isExtension = files.some(({ kind }) => kind === 'extension');
  if (isExtension) machine.addUnit(new SystemdUnit({ name: 'systemd-sysext.service', enabled: true }));
  if (machine.os.setup === 'ignition' && files.every(({ url }) => /^https?:/.test(url))) {
    addDownloads(machine, 'kubernetes', files, isExtension ? [...NEEDED_BY, 'containerd.service'] : NEEDED_BY);
    return;
  }
  // An installer runs after the host has its address. Only Ignition supports the other schemes, such as s3.
  const entries = files.map(({ kind, target, url, checksum }) => ({
    path: target,
    mode: kind === 'binary' ? 0o755 : 0o644,
    overwrite: true,
    contents: { source: url, verification: { hash: `sha256-${checksum}` } },
  }));
  machine.addButane({ storage: { files: entries } });
  if (isExtension) machine.addLink({ path: '/etc/extensions/kubernetes.raw', target: SYSEXT_IMAGE, overwrite: true });
}

/** The schema of a KubernetesPrograms prop. */
export const KUBERNETES_PROGRAMS: Schema<KubernetesPrograms> = instance(
  'KubernetesPrograms, for example KubernetesPrograms.inImage()',
  (value) => KubernetesPrograms.isKubernetesPrograms(value),
);

const SYSEXT_IMAGE = extensionPath('kubernetes');
const NEEDED_BY = ['kubelet.service', 'kvorum-init.service', 'kvorum-join.service'];
const CONFIG = '/var/lib/kubelet/config.yaml';

function releaseDownloads(options: KubernetesReleaseOptions, { tag }: KubernetesVersion): readonly Download[] {
  const mirror = (options.mirror ?? 'https://dl.k8s.io/release').replace(/\/$/, '');
  return (['amd64', 'arm64'] as const).flatMap((architecture) =>
    BINARIES.map((name) => ({
      path: `${IN_USR_LOCAL}/${name}`,
      architecture,
      url: `${mirror}/${tag}/bin/linux/${architecture}/${name}`,
      sha256: options[architecture]?.[name],
    })),
  );
}

/** The kubelet unit that kubeadm expects. kubeadm writes the files that the unit refers to, and then starts the unit. */
function kubeletUnit(directory: string, os: MachineOs): SystemdUnit {
  const program = `${directory}/kubelet`;
  // Before late 2025, the SELinux policy of Fedora CoreOS did not let systemd run files in /opt. An upgrade replaces the files.
  const relabel = SystemdCommand.of(['chcon', '--type=bin_t', ...BINARIES.map((name) => `${directory}/${name}`)], {
    ignoreFailure: true,
  });
  const files = '/etc/kubernetes';
  return new SystemdUnit({
    name: 'kubelet.service',
    enabled: true,
    unit: {
      Description: 'The Kubernetes node agent',
      Wants: ['network-online.target'],
      After: ['network-online.target'],
      StartLimitIntervalSec: 0,
      conditions: [{ test: 'PathExists', value: CONFIG }],
    },
    service: {
      EnvironmentFile: ['-/var/lib/kubelet/kubeadm-flags.env', '-/etc/default/kubelet'],
      ...(directory === IN_OPT && os._traits.enforcesSelinux && { ExecStartPre: [relabel] }),
      ExecStart: [
        SystemdCommand.of(
          [
            program,
            `--bootstrap-kubeconfig=${files}/bootstrap-kubelet.conf`,
            `--kubeconfig=${files}/kubelet.conf`,
            `--config=${CONFIG}`,
            ...['$KUBELET_KUBEADM_ARGS', '$KUBELET_EXTRA_ARGS'],
          ],
          { expand: true },
        ),
      ],
      Restart: 'always',
      RestartSec: 10,
    },
    install: { WantedBy: ['multi-user.target'] },
  });
}

/** Checks the version in the URL, because release folders are named after their version. */
function validateVersion(url: string, version: KubernetesVersion): readonly Diagnostic[] {
  const [named] = /(?<![\d.])v?1\.\d{1,3}\.\d{1,3}(?![\d.])/.exec(url) ?? [];
  if (named === undefined || named.replace('v', '') === version.version) return [];
  const message = `the binaries are version ${named}, but the cluster is ${version.version}`;
  return [problem(HOST.programsOfOtherVersion, 'programs', message, { given: url })];
}
