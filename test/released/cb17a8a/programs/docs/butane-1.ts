import { Butane } from 'kvorum/machine';

const { failure, report } = Butane.transpile({ variant: 'fcos', version: '1.1.0', storage: { luks: [{ name: 'data', device: '/dev/sdb' }] } });
process.stderr.write(`${failure}\n${report.toString()}`);
