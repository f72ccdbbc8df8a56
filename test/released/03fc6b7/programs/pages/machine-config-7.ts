// fails
import { SystemdUnit } from 'kvorum/machine';

new SystemdUnit({
  name: 'init.service',
  enabled: true,
  unit: { Description: 'init\nExecStart=/bin/sh' },
  service: { Type: 'oneshot', Restart: 'always' },
});
