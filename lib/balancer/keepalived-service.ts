import { LABEL_PATTERN } from '../core/schema/patterns';
import { checkProps } from '../core/schema/props';
import { instance, object, optional, required, text } from '../core/schema/schema';
import type { IMachine, IMachinePart } from '../machine/config/machine';
import { claimVirtualAddress } from '../machine/config/virtual-addresses';
import type { PartDescription } from '../roles/service-parts';
import { SystemdDropIn } from '../systemd/unit';
import { addInterfaceFinder, FINDER_FILES } from './interface-finder';
import { FOUND_ON_HOST } from './keepalived/found-interface';
import { Keepalived } from './keepalived/keepalived';
import { addProgramUnit, validateImage } from './program-unit';
import type { BalancerPrograms } from './programs';
import { PROGRAMS } from './programs';
import {
  afterFirstChecks,
  CHECKED_AFTER,
  CHECKED_AFTER_IN_CONTAINER,
  KEEPALIVED_FILE,
  keepalivedService,
} from './service-units';

/** Props of `KeepalivedService`. */
export interface KeepalivedServiceProps {
  /** The configuration: `new VirtualAddress({ ... }).keepalived(host)`, or your own. */
  readonly keepalived: Keepalived;
  /** Where the keepalived binary comes from. */
  readonly programs: BalancerPrograms;
  /**
   * The name of the part.
   *
   * @default keepalived
   */
  readonly name?: string;
}

const PROPS = object<KeepalivedServiceProps>({
  keepalived: required(instance('a Keepalived', (value) => Keepalived.isKeepalived(value))),
  programs: required(PROGRAMS),
  name: optional(text(LABEL_PATTERN)),
});

/**
 * keepalived as a service of a machine, for use with `HaproxyService`: its configuration, its unit and the user that
 * runs its scripts.
 */
export class KeepalivedService implements IMachinePart {
  /** The name of the part. */
  public readonly name: string;
  private readonly props: KeepalivedServiceProps;

  /** @throws KV12xx for invalid props, KV6203 if `programs` has no keepalived image. */
  public constructor(props: KeepalivedServiceProps) {
    this.props = checkProps('', PROPS, props, ({ programs }) => validateImage(programs, 'keepalived'));
    this.name = this.props.name ?? 'keepalived';
  }

  /** The text of keepalived.conf. */
  public get configuration(): string {
    return this.props.keepalived.toString();
  }

  /** The keepalived image; undefined if the machine image contains the binary. */
  public get image(): string | undefined {
    return this.props.programs.images?.keepalived;
  }

  /** @internal */
  public get _description(): PartDescription {
    const { configuration, image } = this;
    const { _interface: name, virtualAddresses } = this.props.keepalived._instances[0]!;
    return {
      service: {
        unit: 'keepalived.service',
        files: [KEEPALIVED_FILE, ...(this.addressToFind === undefined ? [] : FINDER_FILES)],
        holdsVirtualIp: true,
        ...(image !== undefined && { image }),
        _balancer: { program: 'keepalived', source: this.props.programs._source, configuration },
      },
      virtualIp: { address: virtualAddresses[0]!, ...(name !== FOUND_ON_HOST && { interface: name }) },
    };
  }

  /** The host's own address, if the host has to find its interface. */
  private get addressToFind(): string | undefined {
    return this.props.keepalived._instances.find(({ _interface }) => _interface === FOUND_ON_HOST)?._source;
  }

  /** Adds the entries of the part to a machine. */
  public bind(machine: IMachine): void {
    const { keepalived, programs } = this.props;
    machine.addFile({ path: KEEPALIVED_FILE, overwrite: true, contents: this.configuration, mode: 0o644 });
    for (const address of keepalived._addresses) claimVirtualAddress(machine, address);
    const seconds = programs.images === undefined ? CHECKED_AFTER : CHECKED_AFTER_IN_CONTAINER;
    machine.addDropIn(new SystemdDropIn({ of: 'haproxy.service', name: '20-checked', ...afterFirstChecks(seconds) }));
    addProgramUnit(machine, programs, {
      program: 'keepalived',
      description: 'Keepalived, the virtual address of the API',
      sections: keepalivedService(),
      user: keepalived.scriptUser,
      command: ['keepalived', '--dont-fork', '--log-console', '--use-file', KEEPALIVED_FILE],
      files: [KEEPALIVED_FILE],
      capabilities: ['NET_ADMIN', 'NET_BROADCAST', 'NET_RAW'],
      openFiles: 1024,
    });
    if (this.addressToFind !== undefined) addInterfaceFinder(machine, this.addressToFind);
  }
}
