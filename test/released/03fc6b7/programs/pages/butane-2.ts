import { Butane } from 'kvorum/machine';
import type { ButaneConfig } from 'kvorum/machine';

const typed: ButaneConfig = { variant: 'fcos', version: '1.1.0', storage: { luks: [{ name: 'data', device: '/dev/sdb' }] } };
const { failure, report } = Butane.transpile(typed);
process.stderr.write(`${failure}\n${report.toString()}`);
