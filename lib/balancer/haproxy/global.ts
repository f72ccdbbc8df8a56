/** A log destination: `log stdout format raw daemon info`. */
export interface HaproxyLog {
  /** `stdout`, the path of a socket such as /dev/log, or an address with its port. */
  readonly target: string;
  /**
   * The format of the lines.
   *
   * @default - rfc3164, or short for a file descriptor
   */
  readonly format?: 'local' | 'rfc3164' | 'rfc5424' | 'priority' | 'short' | 'timed' | 'iso' | 'raw';
  /** The syslog facility, for example daemon or local0. */
  readonly facility: HaproxyFacility;
  /**
   * The lowest level to log.
   *
   * @default - all
   */
  readonly level?: 'emerg' | 'alert' | 'crit' | 'err' | 'warning' | 'notice' | 'info' | 'debug';
}

/** A syslog facility. */
export type HaproxyFacility =
  | 'kern'
  | 'user'
  | 'mail'
  | 'daemon'
  | 'auth'
  | 'syslog'
  | 'cron'
  | 'local0'
  | 'local1'
  | 'local2'
  | 'local3'
  | 'local4'
  | 'local5'
  | 'local6'
  | 'local7';

/** The `global` section. Its keys are haproxy's keywords. */
export interface HaproxyGlobal {
  /**
   * Log destinations. Containers have no /dev/log: logs sent there are lost silently.
   *
   * @default - nowhere
   */
  readonly log?: readonly HaproxyLog[];
  /**
   * The user that haproxy switches to after the start.
   *
   * @default - the user who starts it, often root
   */
  readonly user?: string;
  /**
   * The group that haproxy switches to after the start.
   *
   * @default - the group of the user who starts it
   */
  readonly group?: string;
  /**
   * Whether haproxy runs in the background. systemd units start it in the foreground.
   *
   * @default false
   */
  readonly daemon?: boolean;
  /**
   * The maximum number of connections of the process.
   *
   * @default - derived from the limit of open files
   */
  readonly maxconn?: number;
  /**
   * How long connections may outlive a reload.
   *
   * @default - forever
   */
  readonly 'hard-stop-after'?: string;
  /**
   * Random variation of the check intervals in percent, 0 to 50.
   *
   * @default 0
   */
  readonly 'spread-checks'?: number;
  /**
   * More lines of the section, one string each.
   *
   * @default - none
   */
  readonly extra?: readonly string[];
}
