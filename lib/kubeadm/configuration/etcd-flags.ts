import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { findClosest } from '../../core/errors/format';
import type { TextPattern } from '../../core/schema/patterns';
import { GO_DURATION_FORM } from '../../core/values/duration';
import { etcdOfKubernetes } from '../../etcd/of-kubernetes';
import { CLUSTER } from '../facts/codes/cluster';
import { ETCD_FLAG_NAMES } from '../facts/etcd-flag-names';
import type { KubernetesVersion } from '../facts/kubernetes-version';

type Flags = Readonly<Record<string, string>>;

const WHOLE = /^[-+]?(?:\d[\d_]*|0x[\da-f_]+)$/i;
const LONGEST_ELECTION = 50_000;
const SWITCH = { pattern: /^(?:[01tTfF]|true|True|TRUE|false|False|FALSE)$/, form: 'true or false' };
const LISTENER = String.raw`(?:https?://(?:localhost|[\d.]*|\[[\da-fA-F:.]+\]):\d+|unixs?://[^,]+)`;

/** The value formats, by flag name. */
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
  [
    /^listen-(?:metrics|client-http)-urls$/,
    {
      pattern: new RegExp(`^(?:${LISTENER}(?:,${LISTENER})*)?$`),
      form: 'URLs with an IP address and a port, and without a path: http://0.0.0.0:2381',
    },
  ],
  [/^tls-m(?:in|ax)-version$/, { pattern: /^(?:TLS1\.[23])?$/, form: 'TLS1.2 or TLS1.3' }],
  [
    /^cipher-suites$/,
    { pattern: /^(?:TLS_\w+(?:,TLS_\w+)*)?$/, form: "Go's names, such as TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256" },
  ],
  [/^log-format$/, { pattern: /^(?:json|console|)$/, form: 'json or console' }],
  [/^logger$/, { pattern: /^zap$/, form: 'zap' }],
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
 * Reports flag values that would make etcd exit immediately.
 *
 * @param at The path of the flags in the props.
 */
export function validateEtcdFlag(flags: Flags, at: string): readonly Diagnostic[] {
  const unread = Object.entries(flags).flatMap(([name, given]) => {
    const form = ETCD_FLAG_NAMES.get(name)?.isSwitch === true ? SWITCH : FORMS.find(([names]) => names.test(name))?.[1];
    if (form === undefined || form.pattern.test(given)) return [];
    return [problem(CLUSTER.etcdFlag, `${at}.${name}`, 'etcd cannot read the value', { given, allowed: form.form })];
  });
  return [...unread, ...validateElection(flags, at), ...validateTls(flags, at)];
}

/** The database size limit in bytes; undefined if there is no limit. */
export function etcdQuota(flags: Flags): number | undefined {
  const bytes = Number((flags['quota-backend-bytes'] ?? '0').replaceAll('_', ''));
  if (bytes === 0) return 2 * 2 ** 30;
  return bytes > 0 ? bytes : undefined;
}

function validateElection(flags: Flags, at: string): readonly Diagnostic[] {
  const heartbeat = Number(flags['heartbeat-interval'] ?? 100);
  const election = Number(flags['election-timeout'] ?? 1000);
  if (!(election > 0 && (election < 5 * heartbeat || election > LONGEST_ELECTION))) return [];
  const more = {
    given: `${election} ms`,
    allowed: `at least five heartbeats (${5 * heartbeat} ms), at most ${LONGEST_ELECTION} ms`,
  };
  return [problem(CLUSTER.etcdFlag, `${at}.election-timeout`, 'etcd rejects this election timeout', more)];
}

function validateTls(flags: Flags, at: string): readonly Diagnostic[] {
  if (flags['tls-min-version'] !== 'TLS1.3') return [];
  return Object.entries(flags)
    .filter(([name, given]) =>
      name === 'cipher-suites' ? given !== '' : `${name}=${given}` === 'tls-max-version=TLS1.2',
    )
    .map(([name, given]) =>
      problem(CLUSTER.etcdFlag, `${at}.${name}`, 'etcd rejects this flag if tls-min-version is TLS1.3', {
        given,
        fix: 'leave one of the two flags out',
      }),
    );
}

/** Reports flags that the etcd of a Kubernetes version does not have. Upgrading Kubernetes also upgrades etcd. */
export function findUnknownEtcdFlags(flags: Flags, at: string, { version }: KubernetesVersion): readonly Diagnostic[] {
  const { name: etcd } = etcdOfKubernetes(version)!;
  return findFlagsUnknownTo(etcd, flags, at, `Kubernetes ${version} comes with etcd ${etcd}`);
}

/**
 * Reports flags that an etcd version does not have; nothing if the library has no flag list for it.
 *
 * @param origin The message prefix, which explains why this version applies.
 */
export function findFlagsUnknownTo(etcd: string, flags: Flags, at: string, origin: string): readonly Diagnostic[] {
  const minor = Number(etcd.split('.')[1]);
  const known = [...ETCD_FLAG_NAMES].flatMap(([name, { since, until }]) =>
    since <= minor && minor <= until ? [name] : [],
  );
  if (known.length === 0) return [];
  return Object.keys(flags)
    .filter((name) => !known.includes(name))
    .map((name) => {
      // 3.6 dropped the `experimental-` prefix of many flags, and 3.7 removed their old names.
      const renamed = [name.replace(/^experimental-/, ''), `experimental-${name}`].find((one) => known.includes(one));
      const guess = renamed ?? (ETCD_FLAG_NAMES.has(name) ? undefined : findClosest(name, known));
      const message = `${origin}, which has no flag --${name}`;
      return problem(
        CLUSTER.unknownFlag,
        `${at}.${name}`,
        message,
        guess === undefined ? {} : { fix: `write ${guess}` },
      );
    });
}
