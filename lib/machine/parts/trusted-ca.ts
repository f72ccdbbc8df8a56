import { LABEL_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { instance, object, optional, required, text } from '../../core/schema/schema';
import { extractCertificates, isCertificates } from '../../core/values/certificate';
import { SystemdCommand } from '../../systemd/command';
import { SystemdUnit } from '../../systemd/unit';
import type { IMachine, IMachinePart } from '../config/machine';
import { CA_DIRECTORY } from '../installer/paths';
import { requestPackages } from '../installer/requests';

/** Props of `TrustedCa`. */
export interface TrustedCaProps {
  /** The certificates of one or more CAs, as PEM text. */
  readonly certificates: string;
  /**
   * The name of the part and of its files.
   *
   * @default trusted-ca
   */
  readonly name?: string;
}

const PROPS = object<TrustedCaProps>({
  certificates: required(instance('the PEM text of certificates, without a private key', isCertificates)),
  name: optional(text(LABEL_PATTERN)),
});

/** Where a system looks for additional CAs, and the command that adds them to its bundle. ALT works like Fedora. */
const STORES = {
  flatcar: { folder: '/etc/ssl/certs', update: 'update-ca-certificates' },
  fcos: { folder: '/etc/pki/ca-trust/source/anchors', update: 'update-ca-trust' },
} as const;

/**
 * Makes the software on a machine, such as the container runtime, curl and updates, trust a CA, for example your
 * company's. Pods have their own trust stores, and so does Ignition, which runs earlier. On Debian and Ubuntu, a new,
 * changed or removed CA restarts containerd or CRI-O.
 */
export class TrustedCa implements IMachinePart {
  /** The name of the part. */
  public readonly name: string;
  private readonly certificates: readonly string[];

  /** @throws KV12xx for a string that contains no certificates, or contains a private key. */
  public constructor(props: TrustedCaProps) {
    const { certificates, name = 'trusted-ca' } = checkProps('', PROPS, props);
    this.name = name;
    this.certificates = extractCertificates(certificates);
  }

  /** Adds the entries of the part to a machine. */
  public bind(machine: IMachine): void {
    if (machine.os.setup === 'installer') {
      // The installer updates the bundle itself, before it downloads anything.
      this.addFiles(machine, CA_DIRECTORY, 'crt');
      requestPackages(machine, 'TrustedCa', ['ca-certificates']);
      return;
    }
    const { folder, update } = STORES[machine.os.variant];
    this.addFiles(machine, folder, 'pem');
    machine.addUnit(
      new SystemdUnit({
        name: 'kvorum-trust.service',
        enabled: true,
        unit: {
          Description: 'Add CAs to the bundle of the system',
          Before: ['containerd.service', 'crio.service', 'docker.service', 'network-online.target'],
        },
        service: { Type: 'oneshot', RemainAfterExit: true, ExecStart: [SystemdCommand.of([update])] },
        install: { WantedBy: ['multi-user.target'] },
      }),
    );
  }

  /** OpenSSL finds only one certificate in each file of a folder. */
  private addFiles(machine: IMachine, folder: string, extension: string): void {
    this.certificates.forEach((contents, i) => {
      machine.addFile({ path: `${folder}/${this.name}-${i + 1}.${extension}`, overwrite: true, contents, mode: 0o644 });
    });
  }
}
