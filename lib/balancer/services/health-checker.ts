import { withValues } from '../../core/output/bash-source';
import type { IMachine } from '../../machine/config/machine';
import { SystemdCommand } from '../../systemd/command';
import { SystemdUnit } from '../../systemd/unit';
import checkHealth from './check-health.sh';
import { RESTART } from './service-units';

// keepalived ignores a script whose program is missing, and then holds the address whatever happens to haproxy. The public
// images have no curl, and others have no shell. So for a container the host runs the check, and keepalived tracks a file.

/** The unit that checks haproxy. */
export const HEALTH_UNIT = 'keepalived-health.service';
/** The file with the result: 0 if haproxy is healthy, otherwise 1. */
export const HEALTH_FILE = '/run/kvorum-keepalived/health';

// The installer restarts keepalived, and so the checker, when a file in this folder changes.
const SCRIPT = '/etc/kvorum/keepalived/check-health.sh';

/** The files that `addHealthChecker` installs. */
export const CHECKER_FILES: readonly string[] = [SCRIPT, `/etc/systemd/system/${HEALTH_UNIT}`];

/** Adds the unit that writes the state of haproxy's health page to `HEALTH_FILE`. keepalived's unit must start it. */
export function addHealthChecker(machine: IMachine, port: number): void {
  const contents = withValues(checkHealth, { port, file: HEALTH_FILE });
  machine.addFile({ path: SCRIPT, contents, mode: 0o644, overwrite: true });
  const run = (action: string): readonly SystemdCommand[] => [SystemdCommand.of(['/bin/bash', SCRIPT, action])];
  machine.addUnit(
    new SystemdUnit({
      name: HEALTH_UNIT,
      unit: {
        Description: 'The health check of haproxy for keepalived',
        After: ['haproxy.service'],
        PartOf: ['keepalived.service'],
        StartLimitIntervalSec: 0,
      },
      service: {
        // While nothing checks haproxy, the host must not hold the address.
        ExecStartPre: run('fail'),
        ExecStart: run('watch'),
        ExecStopPost: run('fail'),
        SyslogIdentifier: 'keepalived-health',
        ...RESTART,
      },
    }),
  );
}
