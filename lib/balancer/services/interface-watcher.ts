import { SystemdCommand } from '../../systemd/command';
import { SystemdUnit } from '../../systemd/unit';
import { RESTART } from './service-units';
import watchInterfaces from './watch-interfaces.sh';

/** The script that restarts keepalived after its interface was recreated. It has its own folder, so its delivery moves no address. */
export const WATCHER_SCRIPT = { path: '/etc/kvorum/kvorum-interfaces/watch.sh', contents: watchInterfaces } as const;

/** The unit that runs `WATCHER_SCRIPT`. */
export function interfaceWatcher(): SystemdUnit {
  return new SystemdUnit({
    name: 'kvorum-interfaces.service',
    enabled: true,
    unit: {
      Description: 'Restart keepalived when its interface is recreated',
      Before: ['keepalived.service'],
      StartLimitIntervalSec: 0,
    },
    service: { ExecStart: [SystemdCommand.of(['/bin/bash', WATCHER_SCRIPT.path])], ...RESTART },
    install: { WantedBy: ['multi-user.target'] },
  });
}
