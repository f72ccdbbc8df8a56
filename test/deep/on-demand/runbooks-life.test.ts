/** The life of an etcd as the conformance suite has it, with other versions, and with each run killed before and after every step. */
import { EtcdLife } from '../../conformance/runbooks/runbooks-on-etcd';

test.each([
  ['3.4', false],
  ['3.5', false],
  ['3.6', true],
] as const)('%s', (version, isKilled) => EtcdLife.of(version, isKilled), 1_800_000);
