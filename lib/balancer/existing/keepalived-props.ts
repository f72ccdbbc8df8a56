import type { FieldsOf } from '../../core/schema/schema';
import {
  decimal,
  flag,
  integer,
  list,
  object,
  oneOf,
  optional,
  required,
  secret,
  text,
} from '../../core/schema/schema';
import type { SecretValue } from '../../core/secrets/secret-value';
import { LINE_PATTERN } from '../../systemd/directives';
import { WORD_PATTERN } from '../patterns';

/** A `vrrp_script` block. */
export interface ExistingVrrpScript {
  /** The name by which instances track it. */
  readonly name: string;
  /** The command, with its quotes. */
  readonly script: string;
  /**
   * Seconds between two runs.
   *
   * @default 1
   */
  readonly interval?: number;
  /**
   * Seconds after which a run counts as failed.
   *
   * @default - the interval
   */
  readonly timeout?: number;
  /**
   * Added to the priority: a negative weight while the script fails, a positive one while it succeeds.
   *
   * @default - the host gives up the address on a failure
   */
  readonly weight?: number;
  /**
   * Consecutive failed runs that count as a failure.
   *
   * @default 1
   */
  readonly fall?: number;
  /**
   * Consecutive successful runs that count as a recovery.
   *
   * @default 1
   */
  readonly rise?: number;
  /**
   * More lines, one string each.
   *
   * @default - none
   */
  readonly extra?: readonly string[];
}

/** An `authentication` block. */
export interface VrrpAuthentication {
  /** How the password is used. */
  readonly auth_type: 'PASS' | 'AH';
  /** The password. Only its first eight characters count. */
  readonly auth_pass: SecretValue | string;
}

/** A `vrrp_instance` block. */
export interface ExistingVrrpInstance {
  /** The name of the instance in the log. */
  readonly name: string;
  /**
   * The state at startup.
   *
   * @default BACKUP
   */
  readonly state?: 'MASTER' | 'BACKUP';
  /**
   * The interface, for example eth0.
   *
   * @default - that of `unicast_src_ip`
   */
  readonly interface?: string;
  /** The virtual router ID, 1 to 255, the same on all its hosts. */
  readonly virtual_router_id: number;
  /**
   * The priority, 1 to 255.
   *
   * @default 100
   */
  readonly priority?: number;
  /**
   * Seconds between VRRP advertisements.
   *
   * @default 1
   */
  readonly advert_int?: number;
  /**
   * Whether the host lets a host with a lower priority keep the address.
   *
   * @default false
   */
  readonly nopreempt?: boolean;
  /**
   * The password for VRRP advertisements, the same on all hosts.
   *
   * @default - none
   */
  readonly authentication?: VrrpAuthentication;
  /**
   * The source address of the host's VRRP advertisements.
   *
   * @default - that of the interface
   */
  readonly unicast_src_ip?: string;
  /**
   * The addresses of the other hosts.
   *
   * @default - multicast
   */
  readonly unicast_peer?: readonly string[];
  /** The virtual addresses, for example `10.0.0.5/24 dev eth0`. */
  readonly virtual_ipaddress: readonly string[];
  /**
   * The names of scripts, each optionally with `weight N`.
   *
   * @default - none
   */
  readonly track_script?: readonly string[];
  /**
   * More lines, one string each.
   *
   * @default - none
   */
  readonly extra?: readonly string[];
}

/** The blocks of keepalived.conf. */
export interface ExistingKeepalivedProps {
  /**
   * The lines of `global_defs`.
   *
   * @default - none
   */
  readonly global_defs?: readonly string[];
  /**
   * The scripts.
   *
   * @default - none
   */
  readonly vrrp_script?: readonly ExistingVrrpScript[];
  /** The instances. */
  readonly vrrp_instance: readonly ExistingVrrpInstance[];
}

const WORD = text(WORD_PATTERN);
const LINE = text({ ...LINE_PATTERN, maxLength: 1024 });
const LINES = list(LINE);

/** The schema of `ExistingVrrpScript`. */
export const VRRP_SCRIPT: FieldsOf<ExistingVrrpScript> = {
  name: required(WORD),
  script: required(LINE),
  interval: optional(decimal({ min: 0 })),
  timeout: optional(decimal({ min: 0 })),
  weight: optional(integer({ min: -253, max: 253 })),
  fall: optional(integer({ min: 1 })),
  rise: optional(integer({ min: 1 })),
  extra: optional(LINES),
};

/** The schema of `VrrpAuthentication`. */
export const VRRP_AUTHENTICATION: FieldsOf<VrrpAuthentication> = {
  auth_type: required(oneOf(['PASS', 'AH'])),
  auth_pass: required(secret()),
};

/** The schema of `ExistingVrrpInstance`. */
export const VRRP_INSTANCE: FieldsOf<ExistingVrrpInstance> = {
  name: required(WORD),
  state: optional(oneOf(['MASTER', 'BACKUP'])),
  interface: optional(WORD),
  virtual_router_id: required(integer({ min: 1, max: 255 })),
  priority: optional(integer({ min: 1, max: 255 })),
  advert_int: optional(decimal({ min: 0.01, max: 255 })),
  nopreempt: optional(flag()),
  authentication: optional(object<VrrpAuthentication>(VRRP_AUTHENTICATION)),
  unicast_src_ip: optional(WORD),
  unicast_peer: optional(LINES),
  virtual_ipaddress: required(LINES),
  track_script: optional(LINES),
  extra: optional(LINES),
};

/** The schema of `ExistingKeepalivedProps`. */
export const KEEPALIVED_FILE: FieldsOf<ExistingKeepalivedProps> = {
  global_defs: optional(LINES),
  vrrp_script: optional(list(object<ExistingVrrpScript>(VRRP_SCRIPT))),
  vrrp_instance: required(list(object<ExistingVrrpInstance>(VRRP_INSTANCE))),
};
