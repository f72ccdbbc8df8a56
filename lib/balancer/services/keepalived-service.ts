import { LABEL_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { instance, object, optional, required, text } from '../../core/schema/schema';
import type { IMachine, IMachinePart } from '../../machine/config/machine';
import { claimVirtualAddress } from '../../machine/config/virtual-addresses';
import type { PartDescription } from '../../roles/service-parts';
import { claimRebootTurn } from '../../machine/parts/update-reboots';
import { SystemdDropIn } from '../../systemd/unit';
import { containerFiles } from './container-unit';
import { addHealthChecker, CHECKER_FILES, HEALTH_FILE, HEALTH_UNIT } from './health-checker';
import { addInterfaceFinder, FINDER_FILES } from './interface-finder';
import { interfaceWatcher, WATCHER_SCRIPT } from './interface-watcher';
import { FOUND_ON_HOST } from '../keepalived/found-interface';
import { Keepalived } from '../keepalived/keepalived';
import { addProgramUnit, validateImage } from './program-unit';
import type { BalancerPrograms } from '../programs';
import { PROGRAMS } from '../programs';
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
    const { keepalived } = this.props;
    return this.portToCheck === undefined ? keepalived.toString() : keepalived._trackingFile(HEALTH_FILE);
  }

  /** The keepalived image; undefined if the machine image contains the binary. */
  public get image(): string | undefined {
    return this.props.programs.images?.keepalived;
  }

  /** @internal */
  public get _description(): PartDescription {
    const { configuration, image } = this;
    const { keepalived } = this.props;
    const { _interface: name, virtualAddresses } = keepalived._instances[0]!;
    return {
      service: {
        unit: 'keepalived.service',
        files: [
          KEEPALIVED_FILE,
          ...(keepalived._addressToFind === undefined ? [] : FINDER_FILES),
          ...(this.portToCheck === undefined ? [] : [...CHECKER_FILES, ...containerFiles('keepalived')]),
        ],
        holdsVirtualIp: true,
        ...(image !== undefined && { image }),
        _balancer: { program: 'keepalived', source: this.props.programs._source, configuration },
      },
      virtualIp: { address: virtualAddresses[0]!, ...(name !== FOUND_ON_HOST && { interface: name }) },
    };
  }

  /** The port of the health page, if the host checks it for a keepalived in a container. */
  private get portToCheck(): number | undefined {
    return this.image === undefined ? undefined : this.props.keepalived._healthPort;
  }

  /** Adds the entries of the part to a machine. */
  public bind(machine: IMachine): void {
    const { keepalived, programs } = this.props;
    const { portToCheck } = this;
    machine.addFile({ path: KEEPALIVED_FILE, overwrite: true, contents: this.configuration, mode: 0o644 });
    for (const address of keepalived._addresses) claimVirtualAddress(machine, address);
    const { _position: position, virtualAddresses } = keepalived._instances[0]!;
    if (position !== undefined) claimRebootTurn(machine, virtualAddresses[0]!, position);
    const seconds = programs.images === undefined ? CHECKED_AFTER : CHECKED_AFTER_IN_CONTAINER;
    machine.addDropIn(new SystemdDropIn({ of: 'haproxy.service', name: '20-checked', ...afterFirstChecks(seconds) }));
    addProgramUnit(machine, programs, {
      program: 'keepalived',
      description: 'Keepalived, the virtual address of the API',
      sections: keepalivedService(portToCheck === undefined ? [] : [HEALTH_UNIT]),
      user: keepalived.scriptUser,
      command: ['keepalived', '--dont-fork', '--log-console', '--use-file', KEEPALIVED_FILE],
      files: [KEEPALIVED_FILE, ...(portToCheck === undefined ? [] : [HEALTH_FILE])],
      capabilities: ['NET_ADMIN', 'NET_BROADCAST', 'NET_RAW'],
      openFiles: 1024,
    });
    machine.addFile({ ...WATCHER_SCRIPT, mode: 0o644, overwrite: true });
    machine.addUnit(interfaceWatcher());
    if (portToCheck !== undefined) addHealthChecker(machine, portToCheck);
    if (keepalived._addressToFind !== undefined) addInterfaceFinder(machine, keepalived._addressToFind);
  }
}
