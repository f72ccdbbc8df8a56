import type { ShapeFault } from '../../core/check-shape';
import { GO_DURATION_FORM } from '../../core/duration';
import { fault } from '../../core/fault';
import type { TextPattern } from '../../core/patterns';
import { CLUSTER } from '../cluster-codes';

const WHOLE = /^[-+]?(?:\d[\d_]*|0x[\da-f_]+)$/i;
const LONGEST_ELECTION = 50_000;

/** The forms of values, by the names of their flags. */
const FORMS: readonly (readonly [flags: RegExp, TextPattern])[] = [
  [
    /^(?:heartbeat-interval|election-timeout)$/,
    { pattern: /^0*[1-9][\d_]*$/, form: 'milliseconds above 0, without a unit' },
  ],
  [/-bytes$/, { pattern: WHOLE, form: 'bytes, without a unit: 8 GiB are 8589934592' }],
  [
    /^(?:snapshot-count|max-(?:snapshots|wals|txn-ops|concurrent-streams|learners))$|-batch-limit$/,
    { pattern: WHOLE, form: 'a whole number' },
  ],
  [/-(?:interval|timeout|time|duration)$/, GO_DURATION_FORM],
  [/^auto-compaction-mode$/, { pattern: /^(?:periodic|revision|)$/, form: 'periodic or revision' }],
  [
    /^auto-compaction-retention$/,
    { pattern: new RegExp(`^\\d*$|${GO_DURATION_FORM.pattern.source}`), form: 'a number, or a duration such as 72h' },
  ],
  [
    /^log-level$/,
    {
      pattern: /^(?:debug|info|warn|warning|error|d?panic|fatal|)$/i,
      form: 'debug, info, warn, error, panic or fatal',
    },
  ],
];

/**
 * Values of flags with which etcd would exit at once.
 *
 * @param at The place of the flags in the props.
 */
export function etcdFlagFaults(flags: Readonly<Record<string, string>>, at: string): readonly ShapeFault[] {
  const unread = Object.entries(flags).flatMap(([name, given]) => {
    const form = FORMS.find(([names]) => names.test(name))?.[1];
    if (form === undefined || form.pattern.test(given)) return [];
    return [fault(CLUSTER.etcdFlag, `${at}.${name}`, 'etcd cannot read the value', { given, allowed: form.form })];
  });
  const heartbeat = Number(flags['heartbeat-interval'] ?? 100);
  const election = Number(flags['election-timeout'] ?? 1000);
  if (!(election > 0 && (election < 5 * heartbeat || election > LONGEST_ELECTION))) return unread;
  const more = {
    given: `${election} ms`,
    allowed: `at least five heartbeats (${5 * heartbeat} ms), at most ${LONGEST_ELECTION} ms`,
  };
  return [...unread, fault(CLUSTER.etcdFlag, `${at}.election-timeout`, 'etcd refuses this timeout', more)];
}
