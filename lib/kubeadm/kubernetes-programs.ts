import type { ShapeFault } from '../core/check-shape';
import { fault, refuse } from '../core/fault';
import type { TextPattern } from '../core/patterns';
import { checkedProps } from '../core/props';
import type { Shape } from '../core/shape';
import { instance, object, optional, required, text } from '../core/shape';
import type { IMachine, IMachinePart } from '../machine/config/machine';
import { urlFaults } from '../machine/entries/remote-content';
import type { Download } from '../machine/installer/requests';
import { requestDownloads, requestPackages } from '../machine/installer/requests';
import { SystemdCommand } from '../systemd/command';
import { SystemdUnit } from '../systemd/unit';
import { HOST } from './host-codes';
import type { KubernetesVersion } from './kubernetes-version';

/**
 * The SHA-256 of each program, 64 hexadecimal digits. Kubernetes publishes them next to the programs: `kubeadm.sha256`.
 */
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
  /**
   * The URL of the folder with the three programs, for example `https://mirror.lab.internal/v1.36.3/bin/linux/amd64`.
   */
  readonly baseUrl: string;
  /** The hashes of the programs. */
  readonly sha256: KubernetesProgramHashes;
}

/** Props of `KubernetesPrograms.sysext`. */
export interface KubernetesSysextProps {
  /**
   * The URL of the extension image. It contains the programs in /usr/bin, and its release file has the name
   * `kubernetes`.
   */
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

const SHA_256: TextPattern = { pattern: /^[0-9a-f]{64}$/, form: '64 hexadecimal digits in lower case' };
const URL_TEXT = text({ maxLength: 4096 });
const HASHES = object<KubernetesProgramHashes>({
  kubeadm: required(text(SHA_256)),
  kubelet: required(text(SHA_256)),
  kubectl: required(text(SHA_256)),
});
const DOWNLOAD = object<KubernetesDownloadProps>({ baseUrl: required(URL_TEXT), sha256: required(HASHES) });
// No credentials: the URL is in a file that every user of the host can read.
const MIRROR: TextPattern = {
  pattern: /^https?:\/\/[A-Za-z0-9][\w.:-]*(?:\/[\w.~%/+-]*)?$/,
  form: 'an HTTP or HTTPS URL without credentials or a query, for example https://mirror.lab.internal/k8s',
};
const RELEASE = object<KubernetesReleaseOptions>({
  mirror: optional(text({ ...MIRROR, maxLength: 4096 })),
  amd64: optional(HASHES),
  arm64: optional(HASHES),
});
const SYSEXT = object<KubernetesSysextProps>({ url: required(URL_TEXT), sha256: required(text(SHA_256)) });

const MARK = Symbol.for('kvorum/KubernetesPrograms');
const IN_USR = '/usr/bin';
const IN_OPT = '/opt/bin';
const IN_USR_LOCAL = '/usr/local/bin';
const BINARIES = ['kubeadm', 'kubelet', 'kubectl'] as const;

/** Something that a machine fetches on its first boot. */
interface Fetched {
  readonly path: string;
  readonly url: string;
  readonly sha256: string;
  readonly mode: number;
}

/** Where kubeadm, the kubelet and kubectl on the hosts come from. There is no default, because host images differ. */
export class KubernetesPrograms {
  /** The host image has them in /usr/bin, with the kubelet unit and the drop-in of the kubeadm package. */
  public static inImage(): KubernetesPrograms {
    return new KubernetesPrograms(IN_USR, []);
  }

  /** Each host downloads them to /opt/bin on its first boot, before any unit starts. */
  public static download(props: KubernetesDownloadProps): KubernetesPrograms {
    const { baseUrl, sha256 } = checkedProps('', DOWNLOAD, props, (given) => urlFaults('baseUrl', given.baseUrl));
    const fetched = BINARIES.map((name): Fetched => ({
      ...{ path: `${IN_OPT}/${name}`, url: `${baseUrl.replace(/\/$/, '')}/${name}` },
      ...{ sha256: sha256[name], mode: 0o755 },
    }));
    return new KubernetesPrograms(IN_OPT, fetched);
  }

  /**
   * The installer of Debian and Ubuntu hosts downloads the cluster's version for each host's architecture to /usr/local/bin, and
   * verifies the checksums. On other systems the synth fails with KV5651.
   *
   * @throws KV12xx for invalid options.
   */
  public static release(options: KubernetesReleaseOptions = {}): KubernetesPrograms {
    return new KubernetesPrograms(IN_USR_LOCAL, [], checkedProps('', RELEASE, options));
  }

  /** A systemd extension image for /usr, which each host downloads on its first boot. */
  public static sysext(props: KubernetesSysextProps): KubernetesPrograms {
    const { url, sha256 } = checkedProps('', SYSEXT, props, (given) => urlFaults('url', given.url));
    return new KubernetesPrograms(IN_USR, [{ path: SYSEXT_IMAGE, url, sha256, mode: 0o644 }]);
  }

  /** Whether `x` are programs, also from another copy of the library. */
  public static isKubernetesPrograms(x: unknown): x is KubernetesPrograms {
    return typeof x === 'object' && x !== null && MARK in x;
  }

  private constructor(
    /** Their directory on the hosts: `/usr/bin`, `/usr/local/bin` or `/opt/bin`. */
    public readonly directory: string,
    private readonly fetched: readonly Fetched[],
    private readonly releaseOptions?: KubernetesReleaseOptions,
  ) {
    Object.defineProperty(this, MARK, { value: true });
  }

  /**
   * The parts that they add to a machine.
   *
   * @throws KV6531 when the URL names another version.
   * @internal
   */
  public _parts(version: KubernetesVersion): readonly IMachinePart[] {
    refuse('', [...new Set(this.fetched.flatMap(({ url }) => versionFaults(url, version)))].slice(0, 1));
    return [{ name: 'kubernetes-programs', bind: (machine) => this.bind(machine, version) }];
  }

  private bind(machine: IMachine, version: KubernetesVersion): void {
    if (this.releaseOptions !== undefined) {
      requestDownloads(
        machine,
        'KubernetesPrograms.release()',
        'kubernetes',
        releaseDownloads(this.releaseOptions, version),
      );
      // kubeadm 1.31 requires conntrack, and the kubelet needs iptables.
      if (machine.os.setup === 'installer') requestPackages(machine, 'Kubernetes', ['conntrack', 'curl', 'iptables']);
      machine.addUnit(kubeletUnit(`${this.directory}/kubelet`));
      return;
    }
    if (this.fetched.length === 0) {
      machine.addUnit(new SystemdUnit({ name: 'kubelet.service', enabled: true }));
      return;
    }
    const files = this.fetched.map(({ path, url, sha256, mode }) => ({
      ...{ path, mode, overwrite: true },
      contents: { source: url, verification: { hash: `sha256-${sha256}` } },
    }));
    machine.addButane({ storage: { files } });
    if (this.fetched.some(({ path }) => path === SYSEXT_IMAGE)) {
      machine.addLink({ path: '/etc/extensions/kubernetes.raw', target: SYSEXT_IMAGE, overwrite: true });
      machine.addUnit(new SystemdUnit({ name: 'systemd-sysext.service', enabled: true }));
    }
    machine.addUnit(kubeletUnit(`${this.directory}/kubelet`));
  }
}

/** KubernetesPrograms among props. */
export const KUBERNETES_PROGRAMS: Shape<KubernetesPrograms> = instance(
  'KubernetesPrograms, for example KubernetesPrograms.inImage()',
  (value) => KubernetesPrograms.isKubernetesPrograms(value),
);

const SYSEXT_IMAGE = '/opt/extensions/kubernetes.raw';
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

/** The kubelet as kubeadm wants it: it writes these files, and starts the unit when they are there. */
function kubeletUnit(program: string): SystemdUnit {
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

/** The folders of releases are named after them. */
function versionFaults(url: string, version: KubernetesVersion): readonly ShapeFault[] {
  const [named] = /(?<![\d.])v?1\.\d{1,3}\.\d{1,3}(?![\d.])/.exec(url) ?? [];
  if (named === undefined || named.replace('v', '') === version.version) return [];
  const message = `the programs are version ${named}, but the cluster is ${version.version}`;
  return [fault(HOST.programsOfOtherVersion, 'programs', message, { given: url })];
}
