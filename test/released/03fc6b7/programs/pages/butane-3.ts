import { Ignition } from 'kvorum/machine';

const { isValid, report } = Ignition.validate({
  ignition: { version: '3.4.0' },
  storage: { files: [{ path: 'etc/hostname' }] },
});
if (!isValid) process.stderr.write(report.toString());
