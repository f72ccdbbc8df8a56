import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import { SUBDOMAIN_PATTERN } from '../core/schema/patterns';
import { list, object, required, text } from '../core/schema/schema';
import { HOST_FORM } from '../core/values/host';
import { OPERATIONS } from './codes';

/** A cluster host, as runbooks see it. */
export interface RunbookHost {
  /** Its name, which is also the name of its Node and its etcd member. */
  readonly name: string;
  /** The address at which the other hosts and the operator reach it: IPv4, or a DNS name. */
  readonly address: string;
}

/** The schema of `RunbookHost`. */
export const HOST = object<RunbookHost>({
  name: required(text(SUBDOMAIN_PATTERN)),
  address: required(text(HOST_FORM)),
});
/** Hosts of a cluster. */
export const HOSTS = list(HOST);
/** The name of a cluster. It is part of a path on the operator's machine. */
export const NAME = text({
  pattern: /^[A-Za-z0-9][A-Za-z0-9._-]{0,99}$/,
  form: 'at most 100 letters, digits and . _ -, for example prod',
});

/** The hosts whose names are not in another list. */
export function without(hosts: readonly RunbookHost[], others: readonly RunbookHost[]): RunbookHost[] {
  const names = new Set(others.map(({ name }) => name));
  return hosts.filter(({ name }) => !names.has(name));
}

const COUNTS = [1, 3, 5, 7];

/** Checks that the number of members is valid for etcd. */
export function validateCount(hosts: readonly RunbookHost[], property: string): readonly Diagnostic[] {
  if (COUNTS.includes(hosts.length)) return [];
  const message = hosts.length === 0 ? 'the cluster has no masters' : `the cluster has ${hosts.length} etcd members`;
  return [problem(OPERATIONS.count, property, message, { given: `${hosts.length}`, allowed: COUNTS.join(', ') })];
}

/** Reports duplicate hosts, and hosts that runbooks cannot reach. */
export function validateHost(hosts: readonly RunbookHost[]): readonly Diagnostic[] {
  const twice = (['name', 'address'] as const).flatMap((key) => {
    const values = hosts.map((host) => host[key]);
    const seen = new Set<string>();
    const again = values.filter((value) => seen.has(value) || !seen.add(value));
    return again.map((given) => problem(OPERATIONS.twice, key, `two hosts have the same ${key}`, { given }));
  });
  const byIpv6 = hosts.filter(({ address }) => address.includes(':'));
  return [
    ...twice,
    ...byIpv6.map(({ name, address: given }) =>
      problem(OPERATIONS.ipv6, 'address', `the address of ${name} is an IPv6 address`, { given }),
    ),
  ];
}
