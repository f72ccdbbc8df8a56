import type { ShapeFault } from '../core/check-shape';
import { fault } from '../core/fault';
import { checkedProps } from '../core/props';
import type { Shape } from '../core/shape';
import { instance } from '../core/shape';
import type { IMachine, IMachinePart } from '../machine/config/machine';
import type { MachineFile, MachineLink } from '../machine/entries/files';
import { requestPackages, requestProxy } from '../machine/installer/requests';
import { SystemdCommand } from '../systemd/command';
import { SystemdDropIn, SystemdUnit } from '../systemd/unit';
import { HOST } from './host-codes';
import type { KubernetesVersion } from './kubernetes-version';
import { containerdFiles, crioFiles, packagedContainerdFiles, SELECT_CONFIG } from './runtime-files';
import type { ContainerdOptions, ContainerRuntimeOptions, CrioOptions } from './runtime-options';
import { CONTAINERD_OPTIONS, CRIO_OPTIONS, RUNTIME_OPTIONS } from './runtime-options';

/** The facts of its cluster that a runtime needs. */
export interface RuntimeInput {
  readonly version: KubernetesVersion;
  /** Hosts and networks that are reached without a proxy. */
  readonly noProxy: readonly string[];
  /**
   * Where the images of the control plane come from.
   *
   * @default registry.k8s.io
   */
  readonly imageRepository?: string;
}

// What is sent there does not leave the host.
const LOOPBACK = /^(?:localhost|127(?:\.\d+){3})(?:[:/]|$)/;

const MARK = Symbol.for('kvorum/ContainerRuntime');

/**
 * The container runtime of the hosts. It is part of their image, or a package; this class configures it for Kubernetes: cgroups
 * managed by systemd, the pause image of the version, CNI plugins from /opt/cni/bin. Default networks of the image are
 * removed, because Pods that start before the Pod network is ready would get addresses of a subnet that exists on every
 * host.
 */
export class ContainerRuntime {
  /** CRI-O. */
  public static crio(options: CrioOptions = {}): ContainerRuntime {
    const given = checkedProps('', CRIO_OPTIONS, options);
    return new ContainerRuntime('CRI-O', 'crio', given, (image) => crioFiles(given, image));
  }

  /**
   * containerd, 1.6 or later. Use 2.x for new clusters: the kubelet of 1.38 will refuse 1.x.
   *
   * @throws KV6521 for an older one.
   */
  public static containerd(options: ContainerdOptions): ContainerRuntime {
    const given = checkedProps('', CONTAINERD_OPTIONS, options, versionFaults);
    return new ContainerRuntime('containerd', 'containerd', given, (image) => containerdFiles(given, image));
  }

  /**
   * The distribution's packages of containerd and the CNI plugins, on Debian and Ubuntu hosts. Each host selects the config format
   * for its version. On other systems the synth fails with KV5651.
   *
   * @param options The proxy also applies to the installer's packages and downloads.
   * @throws KV12xx for invalid options.
   */
  public static containerdPackage(options: ContainerRuntimeOptions = {}): ContainerRuntime {
    const given = checkedProps('', RUNTIME_OPTIONS, options);
    return new ContainerRuntime(
      'containerd',
      'containerd',
      given,
      (image) => packagedContainerdFiles(given, image),
      true,
    );
  }

  /** Whether `x` is a runtime, also one from another copy of the library. */
  public static isContainerRuntime(x: unknown): x is ContainerRuntime {
    return typeof x === 'object' && x !== null && MARK in x;
  }

  private constructor(
    /** `CRI-O` or `containerd`. */
    public readonly name: string,
    private readonly program: string,
    private readonly options: ContainerRuntimeOptions,
    private readonly files: (pauseImage: string) => readonly (MachineFile | MachineLink)[],
    private readonly isPackage = false,
  ) {
    Object.defineProperty(this, MARK, { value: true });
  }

  /** The systemd unit, for example `crio.service`. */
  public get unit(): string {
    return `${this.program}.service`;
  }

  /** The socket for the kubelet, for example `unix:///var/run/crio/crio.sock`. */
  public get socket(): string {
    return `unix:///var/run/${this.program}/${this.program}.sock`;
  }

  /**
   * The parts that it adds to a machine.
   *
   * @internal
   */
  public _parts({ version, noProxy, imageRepository }: RuntimeInput): readonly IMachinePart[] {
    const pause = version.images(imageRepository).find((image) => image.includes('/pause:')) ?? version.pauseImage;
    const files = this.files(pause);
    return [{ name: 'container-runtime', bind: (machine) => this.bind(machine, files, noProxy) }];
  }

  /**
   * Warnings about its options.
   *
   * @internal
   */
  public _advice(): readonly ShapeFault[] {
    return (this.options.mirrors ?? []).flatMap(({ mirror, plainHttp, login }, i) => {
      if (login === undefined || plainHttp !== true || LOOPBACK.test(mirror)) return [];
      const more = { given: `http://${mirror}`, allowed: 'a login over HTTPS' };
      return [
        fault(HOST.loginInClear, `distribution.runtime.mirrors[${i}].login`, 'the login is sent over plain HTTP', more),
      ];
    });
  }

  private bind(machine: IMachine, files: readonly (MachineFile | MachineLink)[], noProxy: readonly string[]): void {
    for (const file of files) {
      if ('target' in file) machine.addLink(file);
      else machine.addFile(file);
    }
    if (this.program === 'containerd' && machine.os.variant === 'flatcar') machine.addFile(FLATCAR_CONFIG);
    machine.addUnit(new SystemdUnit({ name: this.unit, enabled: true }));
    const { proxy } = this.options;
    const direct = [...new Set([...noProxy, ...(proxy?.noProxy ?? [])])].join(',');
    const Environment = proxy && {
      ...{ HTTP_PROXY: proxy.url, HTTPS_PROXY: proxy.url },
      ...(direct !== '' && { NO_PROXY: direct }),
    };
    if (this.isPackage)
      requestPackages(machine, 'ContainerRuntime.containerdPackage()', ['containerd', 'containernetworking-plugins']);
    if (proxy !== undefined) requestProxy(machine, { url: proxy.url, noProxy: direct });
    const ExecStartPre = [REMOVE_NETWORKS, ...(this.isPackage ? [SystemdCommand.of([SELECT_CONFIG])] : [])];
    machine.addDropIn(
      new SystemdDropIn({
        of: this.unit,
        name: '50-kubernetes',
        service: { ...(Environment && { Environment }), ExecStartPre },
      }),
    );
  }
}

/** A ContainerRuntime among props. */
export const CONTAINER_RUNTIME: Shape<ContainerRuntime> = instance(
  'a ContainerRuntime, for example ContainerRuntime.crio()',
  (value) => ContainerRuntime.isContainerRuntime(value),
);

// Of the packages of CRI-O, podman and containerd. Some images have a few of them.
const IMAGE_NETWORKS = [
  ...['10-containerd-net.conflist', '10-crio-bridge.conf', '10-crio-bridge.conflist', '11-crio-ipv4-bridge.conflist'],
  ...['87-podman-bridge.conflist', '100-crio-bridge.conf', '100-crio-bridge.conflist'],
];
const REMOVE_NETWORKS = SystemdCommand.of(['rm', '-f', ...IMAGE_NETWORKS.map((name) => `/etc/cni/net.d/${name}`)]);

/** The unit of Flatcar names a file in /usr. Its documentation replaces the command so. */
const FLATCAR_CONFIG: MachineFile = {
  path: '/etc/systemd/system/containerd.service.d/10-use-custom-config.conf',
  overwrite: true,
  contents: '[Service]\nExecStart=\nExecStart=/usr/bin/containerd\n',
  mode: 0o644,
};

function versionFaults({ version }: ContainerdOptions): readonly ShapeFault[] {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  if (major === 2 || (major === 1 && minor >= 6)) return [];
  const message = 'this version of containerd cannot be set up for Kubernetes';
  return [fault(HOST.unknownContainerd, 'version', message, { given: version, allowed: '1.6, 1.7 and 2.x' })];
}
