import { HOST_NAME_PATTERN, LABEL_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { either, list, object, optional, required, text } from '../../core/schema/schema';
import { IPV4_FORM } from '../../core/values/ip';
import { SystemdUnit } from '../../systemd/unit';
import type { IMachine, IMachinePart } from '../config/machine';
import { requestAlternative, requestPackages } from '../installer/requests';
import { renderIni } from './ini';

/** Props of `TimeSync`. */
export interface TimeSyncProps {
  /** Time servers, names or IPv4 addresses. */
  readonly servers: readonly string[];
  /**
   * The name of the part.
   *
   * @default time
   */
  readonly name?: string;
}

const PROPS = object<TimeSyncProps>({
  servers: required(list(either(text(HOST_NAME_PATTERN), text(IPV4_FORM)), { minItems: 1, unique: true })),
  name: optional(text(LABEL_PATTERN)),
});

const TIMESYNCD_FILE = '/etc/systemd/timesyncd.conf.d/10-servers.conf';
const CHRONY_DROP_IN = '/etc/chrony/conf.d/kvorum.conf';

/**
 * The time servers of a machine, for whichever time service it uses. Certificates and etcd need synchronized clocks.
 * A Debian or Ubuntu host that has chrony keeps it, and prefers these servers to its own. Others get systemd-timesyncd.
 */
export class TimeSync implements IMachinePart {
  /** The name of the part. */
  public readonly name: string;
  private readonly servers: readonly string[];

  /**
   * @throws KV12xx for invalid servers.
   */
  public constructor(props: TimeSyncProps) {
    const { servers, name = 'time' } = checkProps('', PROPS, props);
    this.name = name;
    this.servers = servers;
  }

  /** Adds the entries of the part to a machine. */
  public bind(machine: IMachine): void {
    const { servers } = this;
    if (machine.os.time === 'chrony') {
      machine.addFile({ path: '/etc/chrony.conf', overwrite: true, contents: chronyText(servers), mode: 0o644 });
      machine.addUnit(new SystemdUnit({ name: 'chronyd.service', enabled: true }));
    } else {
      const contents = renderIni([{ name: 'Time', lines: [{ key: 'NTP', value: servers.join(' ') }] }]);
      machine.addFile({ path: TIMESYNCD_FILE, overwrite: true, contents, mode: 0o644 });
      machine.addUnit(new SystemdUnit({ name: 'systemd-timesyncd.service', enabled: true }));
      if (machine.os.setup === 'installer') addPackagedServices(machine, servers);
    }
  }
}

/** The packages of time services conflict with each other, so a host that has chrony keeps it. */
function addPackagedServices(machine: IMachine, servers: readonly string[]): void {
  // By default, chrony uses no other server while those with NTS, such as Ubuntu's, are unreachable.
  const lines = [...servers.map((server) => `server ${server} iburst prefer`), 'authselectmode ignore', ''];
  machine.addFile({ path: CHRONY_DROP_IN, overwrite: true, contents: lines.join('\n'), mode: 0o644 });
  machine.addUnit(new SystemdUnit({ name: 'chrony.service', enabled: true }));
  requestPackages(machine, 'TimeSync', ['systemd-timesyncd']);
  requestAlternative(machine, {
    package: 'chrony',
    ifInstalled: [CHRONY_DROP_IN, 'unit chrony.service'],
    otherwise: [TIMESYNCD_FILE, 'package systemd-timesyncd', 'unit systemd-timesyncd.service'],
  });
}

/** A clock that is far off is stepped while the machine boots, and slewed later. */
function chronyText(servers: readonly string[]): string {
  const lines = servers.map((server) => `server ${server} iburst`);
  return [...lines, 'driftfile /var/lib/chrony/drift', 'makestep 1.0 3', 'rtcsync', ''].join('\n');
}
