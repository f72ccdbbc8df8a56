import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem, throwIfProblems } from '../../core/errors/diagnostic';
import { KvorumError, raise } from '../../core/errors/error';
import { hasMark } from '../../core/mark';
import type { TextPattern } from '../../core/schema/patterns';
import { USER_NAME_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { object, oneOf, optional, required, text } from '../../core/schema/schema';
import type { FcosVersion, FlatcarVersion } from '../butane/config';
import { explainTooNew } from '../butane/typed-fields';
import { MACHINE } from '../codes/machine';
import type { Path } from '../report/path';
import { ignitionFor, isVersionAtLeast, newestDialect } from '../schema/ignition-release';
import type { Dialect } from '../schema/versions';
import { dialectOf, DIALECTS, formatSpec } from '../schema/versions';
import type { ImageContents } from './image-contents';
import { ALT_CONTENTS, FEDORA_COREOS_CONTENTS, flatcarContents, IMAGE_CONTENTS } from './image-contents';
import type { SystemTraits } from './system-traits';
import { SYSTEM_TRAITS } from './system-traits';

/** The service that configures the network. */
export type NetworkService = 'systemd-networkd' | 'NetworkManager';

/** The service that sets the clock. */
export type TimeService = 'systemd-timesyncd' | 'chrony';

/** The program that stores container images and loads archives of them. CRI-O shares the images of podman. */
export type ImageStore = 'podman' | 'docker' | 'containerd';

/** How an operating system image differs from the usual one. */
export interface MachineOsTraits {
  /**
   * The service that configures the network.
   *
   * @default - NetworkManager for Fedora CoreOS, otherwise systemd-networkd
   */
  readonly network?: NetworkService;
  /**
   * The service that sets the clock.
   *
   * @default - chrony for Fedora CoreOS, otherwise systemd-timesyncd
   */
  readonly time?: TimeService;
  /**
   * The group whose members can become root with sudo.
   *
   * @default - sudo for Flatcar, otherwise wheel
   */
  readonly adminGroup?: string;
  /**
   * The program that stores container images.
   *
   * @default - containerd for Flatcar, otherwise podman
   */
  readonly images?: ImageStore;
  /**
   * The software in your own image, where it differs from the public image.
   *
   * @default - the contents of the public image
   */
  readonly contains?: ImageContents;
}

/** A Fedora CoreOS image, or one that boots in the same way. */
export interface FcosImageOptions extends MachineOsTraits {
  /**
   * The version of Ignition in the image, for example 2.20.0. It determines the specification.
   *
   * @default - unknown: `butane` is required
   */
  readonly ignition?: string;
  /**
   * The version of Butane's specification.
   *
   * @default - the newest one that `ignition` supports
   */
  readonly butane?: FcosVersion;
}

/** A Flatcar image. */
export interface FlatcarImageOptions extends MachineOsTraits {
  /**
   * The Flatcar release, for example 3815.2.0. 3185.0.0 is the first that supports these configs.
   *
   * @default - unknown: `ignition` or `butane` is required
   */
  readonly release?: string;
  /**
   * The version of Ignition in the image. It determines the specification.
   *
   * @default - at least 2.14.0, the version in release 3185.0.0
   */
  readonly ignition?: string;
  /**
   * The version of Butane's specification.
   *
   * @default - the newest one that `ignition` supports
   */
  readonly butane?: FlatcarVersion;
}

/** How a machine gets its config: from Ignition at its first boot, or from an installer script while it is running. */
export type MachineSetup = 'ignition' | 'installer';

/** Options of `MachineOs.debian`. */
export interface DebianOptions {
  /** The major release. */
  readonly release: '12' | '13';
  /**
   * The software that you have installed on the hosts yourself.
   *
   * @default - none
   */
  readonly contains?: ImageContents;
}

/** Options of `MachineOs.ubuntu`. */
export interface UbuntuOptions {
  /** The release, 24.04 or later. */
  readonly release: string;
  /**
   * The software that you have installed on the hosts yourself.
   *
   * @default - none
   */
  readonly contains?: ImageContents;
}

const DEBIAN_OPTIONS = object<DebianOptions>({
  release: required(oneOf(['12', '13'])),
  contains: optional(IMAGE_CONTENTS),
});
const UBUNTU_OPTIONS = object<UbuntuOptions>({
  release: required(
    text({ pattern: /^(?:2[4-9]|[3-9]\d)\.(?:04|10)$/, form: 'a release from 24.04 on, for example 24.04' }),
  ),
  contains: optional(IMAGE_CONTENTS),
});

const VERSION_PATTERN: TextPattern = {
  pattern: /^\d{1,5}\.\d{1,5}\.\d{1,5}$/,
  form: 'three numbers, for example 2.20.0',
};

const TRAITS = {
  network: optional(oneOf(['systemd-networkd', 'NetworkManager'])),
  time: optional(oneOf(['systemd-timesyncd', 'chrony'])),
  adminGroup: optional(text(USER_NAME_PATTERN)),
  images: optional(oneOf(['podman', 'docker', 'containerd'])),
  contains: optional(IMAGE_CONTENTS),
} as const;

const FCOS_OPTIONS = object<FcosImageOptions>({
  ignition: optional(text(VERSION_PATTERN)),
  butane: optional(
    oneOf(['1.0.0', '1.1.0', '1.2.0', '1.3.0', '1.4.0', '1.5.0', '1.6.0', '1.7.0', '1.8.0-experimental']),
  ),
  ...TRAITS,
});

const FLATCAR_OPTIONS = object<FlatcarImageOptions>({
  release: optional(text(VERSION_PATTERN)),
  ignition: optional(text(VERSION_PATTERN)),
  butane: optional(oneOf(['1.0.0', '1.1.0', '1.2.0-experimental'])),
  ...TRAITS,
});

const FIRST_FLATCAR = '3185.0.0';
const IGNITION_OF_FIRST_FLATCAR = '2.14.0';
// The specification that the public ALT Container OS images support, according to their documentation.
const ALT_SPEC = '1.3.0';
// An installer reads no Butane config, but the parts are still collected and checked in this specification.
const INSTALLER_SPEC = '1.5.0';

const MACHINE_OS = Symbol.for('kvorum/MachineOs');

/**
 * The operating system of a machine: the specification of its configs, and its services.
 *
 * An image does not boot if its Ignition is older than the config. So the specification is never just the latest one:
 * it is derived from the version of Ignition in the image, or you set it.
 */
export class MachineOs {
  /**
   * ALT Container OS.
   *
   * @param options Without `ignition` and `butane`, fcos 1.3.0 (Ignition 2.7.0 and later).
   */
  public static altContainer(options: FcosImageOptions = {}): MachineOs {
    const given = checkProps('', FCOS_OPTIONS, options);
    const { ignition, butane = ignition === undefined ? ALT_SPEC : undefined } = given;
    return new MachineOs('ALT Container OS', SYSTEM_TRAITS.alt, dialectFor('fcos', ignition, butane), {
      network: 'systemd-networkd',
      time: 'systemd-timesyncd',
      adminGroup: 'wheel',
      images: 'podman',
      ...given,
      contains: { ...ALT_CONTENTS, ...given.contains },
    });
  }

  /**
   * Fedora CoreOS.
   *
   * @param options `ignition` or `butane` is required.
   */
  public static fedoraCoreOs(options: FcosImageOptions): MachineOs {
    const given = checkProps('', FCOS_OPTIONS, options);
    return new MachineOs(
      'Fedora CoreOS',
      SYSTEM_TRAITS.fedoraCoreOs,
      dialectFor('fcos', given.ignition, given.butane),
      {
        network: 'NetworkManager',
        time: 'chrony',
        adminGroup: 'wheel',
        images: 'podman',
        ...given,
        contains: { ...FEDORA_COREOS_CONTENTS, ...given.contains },
      },
    );
  }

  /**
   * Flatcar.
   *
   * @param options `release`, `ignition` or `butane` is required.
   */
  public static flatcar(options: FlatcarImageOptions): MachineOs {
    const given = checkProps('', FLATCAR_OPTIONS, options, validateFlatcar);
    const { release, ignition = release === undefined ? undefined : IGNITION_OF_FIRST_FLATCAR } = given;
    return new MachineOs('Flatcar', SYSTEM_TRAITS.flatcar, dialectFor('flatcar', ignition, given.butane), {
      network: 'systemd-networkd',
      time: 'systemd-timesyncd',
      adminGroup: 'sudo',
      images: 'containerd',
      ...given,
      contains: { ...flatcarContents(release), ...given.contains },
    });
  }

  /**
   * Debian, on a host that is already running. Its machine config is written as an installer, `install.sh`.
   *
   * @throws KV12xx for another release.
   */
  public static debian(options: DebianOptions): MachineOs {
    return MachineOs.withInstaller('Debian', checkProps('', DEBIAN_OPTIONS, options));
  }

  /**
   * Ubuntu, on a host that is already running. Its machine config is written as an installer, `install.sh`.
   *
   * @throws KV12xx for a release before 24.04.
   */
  public static ubuntu(options: UbuntuOptions): MachineOs {
    return MachineOs.withInstaller('Ubuntu', checkProps('', UBUNTU_OPTIONS, options));
  }

  private static withInstaller(name: string, { release, contains = {} }: UbuntuOptions): MachineOs {
    const traits = { network: 'systemd-networkd', adminGroup: 'sudo', images: 'containerd', contains } as const;
    return new MachineOs(name, SYSTEM_TRAITS.debian, dialectFor('fcos', undefined, INSTALLER_SPEC), traits, release);
  }

  /** Whether `x` is a MachineOs, including one from another copy of the library. */
  public static isMachineOs(x: unknown): x is MachineOs {
    return hasMark(x, MACHINE_OS);
  }

  /** How its machines get their config. With an installer, the three versions below do not apply. */
  public readonly setup: MachineSetup;
  /** The variant of the Butane config. */
  public readonly variant: 'fcos' | 'flatcar';
  /** The version of Butane's specification. */
  public readonly butane: FcosVersion | FlatcarVersion;
  /** The version of Ignition's specification, for example 3.2.0. */
  public readonly ignitionSpec: string;
  /** The service that configures the network. */
  public readonly network: NetworkService;
  /** The service that sets the clock. */
  public readonly time: TimeService;
  /** The group whose members can become root with sudo. */
  public readonly adminGroup: string;
  /** The program that stores container images. */
  public readonly images: ImageStore;
  /** The software in the image: that of the public image, with your `contains`. */
  public readonly contains: ImageContents;
  private readonly dialect: Dialect;

  private constructor(
    /** The name in messages. */
    public readonly name: string,
    /** @internal */
    public readonly _traits: SystemTraits,
    dialect: Dialect,
    traits: MachineOsTraits & { readonly network: NetworkService; readonly contains: ImageContents },
    private readonly installerRelease?: string,
  ) {
    this.setup = installerRelease === undefined ? 'ignition' : 'installer';
    this.dialect = dialect;
    this.variant = dialect.variant as 'fcos' | 'flatcar';
    this.butane = dialect.version as FcosVersion;
    this.ignitionSpec = formatSpec(dialect.spec);
    this.network = traits.network;
    this.time = traits.time ?? 'systemd-timesyncd';
    this.adminGroup = traits.adminGroup ?? 'wheel';
    this.images = traits.images ?? 'podman';
    this.contains = traits.contains;
    Object.defineProperty(this, MACHINE_OS, { value: true });
  }

  /** The name with the specification, for example `ALT Container OS, fcos 1.3.0`, or with the release: `Debian 13`. */
  public toString(): string {
    if (this.installerRelease !== undefined) return `${this.name} ${this.installerRelease}`;
    return `${this.name}, ${this.variant} ${this.butane}`;
  }

  /**
   * Whether this is the given Ubuntu release, such as 25.10, or a later one.
   *
   * @internal
   */
  public _isUbuntuFrom(release: string): boolean {
    return this.name === 'Ubuntu' && this.installerRelease! >= release;
  }

  /**
   * The problem with a field that only a later specification supports.
   *
   * @internal
   */
  public _fieldProblem(property: string, path: Path): Diagnostic | undefined {
    const message = explainTooNew(this.dialect, path);
    return message === undefined
      ? undefined
      : problem(MACHINE.fieldTooNew, property, message, { given: this.toString() });
  }
}

function dialectFor(variant: 'fcos' | 'flatcar', ignition: string | undefined, butane: string | undefined): Dialect {
  const newest =
    ignition === undefined
      ? undefined
      : newestDialect(variant, (spec) => isVersionAtLeast(ignition, ignitionFor({ spec })));
  if (ignition !== undefined && newest === undefined) {
    const first = DIALECTS.find((dialect) => dialect.variant === variant);
    const message = `Ignition ${ignition} does not read any specification of ${variant}`;
    const allowed = first && `${ignitionFor(first)} and later`;
    throwIfProblems('', [
      problem(MACHINE.specTooNew, 'ignition', message, { ...(allowed !== undefined && { allowed }) }),
    ]);
  }
  const named = butane === undefined ? undefined : dialectOf(variant, butane);
  if (named !== undefined && ignition !== undefined && !isVersionAtLeast(ignition, ignitionFor(named))) {
    const message = `${variant} ${butane} needs Ignition ${ignitionFor(named)}`;
    const given = `Ignition ${ignition}`;
    throwIfProblems('', [
      problem(MACHINE.specTooNew, 'butane', message, { given, allowed: `${newest?.version} and older` }),
    ]);
  }
  const dialect = named ?? newest;
  if (dialect !== undefined) return dialect;
  const nothing = new KvorumError(MACHINE.unknownOs, undefined, {
    message: 'neither `ignition` nor `butane` is named',
    property: 'ignition',
  });
  return raise(nothing);
}

function validateFlatcar({ release }: FlatcarImageOptions): readonly Diagnostic[] {
  if (release === undefined || isVersionAtLeast(release, FIRST_FLATCAR)) return [];
  const message = 'the release does not read configs of this kind';
  return [problem(CORE.notYetKnown, 'release', message, { given: release, allowed: `${FIRST_FLATCAR} and later` })];
}
