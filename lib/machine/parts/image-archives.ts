import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { LABEL_PATTERN, PLAIN_PATH_PATTERN, UNIT_NAME_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { list, object, oneOf, optional, required, text } from '../../core/schema/schema';
import { SystemdCommand } from '../../systemd/command';
import { SystemdUnit } from '../../systemd/unit';
import { PARTS } from '../codes/parts';
import type { IMachine, IMachinePart } from '../config/machine';
import type { ImageStore } from '../config/machine-os';
import { requestArchives } from '../installer/requests';

/** Props of `ImageArchives`. */
export interface ImageArchivesProps {
  /**
   * Paths of the archives on the machine, created with `docker save` or `podman save`. They are part of the machine
   * image, or another part adds them.
   */
  readonly archives: readonly string[];
  /** Units that need the images, for example kubelet.service. They wait, and do not start if loading fails. */
  readonly before: readonly string[];
  /**
   * The program that loads them: `podman` for CRI-O.
   *
   * @default - `images` of the operating system
   */
  readonly store?: ImageStore;
  /**
   * The name of the part and of its unit.
   *
   * @default load-images
   */
  readonly name?: string;
}

const PROPS = object<ImageArchivesProps>({
  archives: required(list(text(PLAIN_PATH_PATTERN), { minItems: 1, unique: true })),
  before: required(list(text(UNIT_NAME_PATTERN), { unique: true })),
  store: optional(oneOf(['podman', 'docker', 'containerd'])),
  name: optional(text(LABEL_PATTERN)),
});

interface Loader {
  readonly binary: string;
  /** The arguments before the path of an archive. */
  readonly args: readonly string[];
  /** The directory of the images. */
  readonly store: string;
  /** The service that must be running. */
  readonly service?: string;
}

const LOADERS: Readonly<Record<ImageStore, Loader>> = {
  podman: { binary: 'podman', args: ['load', '--quiet', '--input'], store: '/var/lib/containers' },
  docker: {
    binary: 'docker',
    args: ['load', '--quiet', '--input'],
    store: '/var/lib/docker',
    service: 'docker.service',
  },
  containerd: {
    binary: 'ctr',
    args: ['--namespace', 'k8s.io', 'images', 'import'],
    store: '/var/lib/containerd',
    service: 'containerd.service',
  },
};

/** Before the kubelet's first start, containerd has no image that was pulled for a Pod. */
const PIN_ALL_IMAGES =
  'ctr --namespace k8s.io images list --quiet | xargs -I NAME ctr --namespace k8s.io images label NAME io.cri-containerd.pinned=pinned';

/**
 * Container images that are loaded from archives, for machines without a registry. That happens at the first boot, and on
 * Debian and Ubuntu also whenever the installer finds a new or changed archive. In containerd the images are pinned, so
 * that the kubelet does not delete them.
 */
export class ImageArchives implements IMachinePart {
  /** The name of the part. */
  public readonly name: string;
  private readonly props: ImageArchivesProps;

  /**
   * @throws KV12xx for invalid paths and units, KV5792 when no unit waits for the images.
   */
  public constructor(props: ImageArchivesProps) {
    this.props = checkProps('', PROPS, props, validateLoader);
    this.name = this.props.name ?? 'load-images';
  }

  /** Adds the entries of the part to a machine. */
  public bind(machine: IMachine): void {
    const { archives, before } = this.props;
    const loader = this.props.store ?? machine.os.images;
    const { binary, args, store, service } = LOADERS[loader];
    const hasInstaller = machine.os.setup === 'installer';
    const pins = loader === 'containerd' && !hasInstaller ? [SystemdCommand.of(['/bin/sh', '-c', PIN_ALL_IMAGES])] : [];
    // On Debian and Ubuntu the binary can also be a download in /usr/local/bin, which systemd searches first.
    const program = hasInstaller ? binary : `/usr/bin/${binary}`;
    // Loading them again would take minutes at every boot.
    const done = `/var/lib/${this.name}.done`;
    requestArchives(machine, { unit: `${this.name}.service`, store: loader, archives });
    machine.addUnit(
      new SystemdUnit({
        name: `${this.name}.service`,
        enabled: true,
        unit: {
          Description: 'Load archives of container images',
          ...(service !== undefined && { Requires: [service], After: [service] }),
          Before: before,
          RequiresMountsFor: [store, ...archives],
          conditions: [{ test: 'PathExists', value: done, not: true }],
        },
        service: {
          Type: 'oneshot',
          RemainAfterExit: true,
          ExecStart: archives.map((archive) => SystemdCommand.of([program, ...args, archive])),
          ExecStartPost: [...pins, SystemdCommand.of(['/usr/bin/touch', done])],
          TimeoutStartSec: '30min',
        },
        install: { RequiredBy: before },
      }),
    );
  }
}

function validateLoader({ before }: ImageArchivesProps): readonly Diagnostic[] {
  return before.length > 0
    ? []
    : [problem(PARTS.badLoader, 'before', '`before` is empty, so no unit waits for the images')];
}
