import type { SystemdCommand } from './command';
import type { SystemdSection } from './sections';

/** The [Service] section. See systemd.service(5) and systemd.exec(5). */
export interface SystemdServiceSection extends SystemdSection {
  /**
   * When the service counts as started.
   *
   * @default - systemd's default
   */
  readonly Type?: 'simple' | 'exec' | 'forking' | 'oneshot' | 'dbus' | 'notify' | 'notify-reload' | 'idle';
  /**
   * Whether it stays active after its process has exited.
   *
   * @default - systemd's default
   */
  readonly RemainAfterExit?: boolean;
  /**
   * Which processes can send messages to systemd, for example for Type notify.
   *
   * @default - systemd's default
   */
  readonly NotifyAccess?: 'none' | 'main' | 'exec' | 'all';
  /**
   * Environment variables of its processes, by name.
   *
   * @default - none
   */
  readonly Environment?: Readonly<Record<string, string>>;
  /**
   * Files with environment variables. The prefix `-` makes a file optional.
   *
   * @default - none
   */
  readonly EnvironmentFile?: readonly string[];
  /**
   * Commands that decide whether the service is started. Since systemd 243.
   *
   * @default - none
   */
  readonly ExecCondition?: readonly SystemdCommand[];
  /**
   * Commands that run before `ExecStart`.
   *
   * @default - none
   */
  readonly ExecStartPre?: readonly SystemdCommand[];
  /**
   * The command of the service; with Type oneshot any number of them.
   *
   * @default - none
   */
  readonly ExecStart?: readonly SystemdCommand[];
  /**
   * Commands that run after the start.
   *
   * @default - none
   */
  readonly ExecStartPost?: readonly SystemdCommand[];
  /**
   * Commands that reload it.
   *
   * @default - none
   */
  readonly ExecReload?: readonly SystemdCommand[];
  /**
   * Commands that stop it.
   *
   * @default - none
   */
  readonly ExecStop?: readonly SystemdCommand[];
  /**
   * Commands that run after the stop.
   *
   * @default - none
   */
  readonly ExecStopPost?: readonly SystemdCommand[];
  /**
   * When it is restarted.
   *
   * @default - systemd's default
   */
  readonly Restart?: 'no' | 'on-success' | 'on-failure' | 'on-abnormal' | 'on-watchdog' | 'on-abort' | 'always';
  /**
   * The delay before a restart: seconds, or a string such as 1min.
   *
   * @default - systemd's default
   */
  readonly RestartSec?: number | string;
  /**
   * Time limit for the start: seconds, a string such as 5min, or infinity.
   *
   * @default - systemd's default
   */
  readonly TimeoutStartSec?: number | string;
  /**
   * Time limit for the stop.
   *
   * @default - systemd's default
   */
  readonly TimeoutStopSec?: number | string;
  /**
   * Watchdog timeout: if the service does not send a keep-alive message within this time, systemd stops it.
   *
   * @default - systemd's default
   */
  readonly WatchdogSec?: number | string;
  /**
   * Which processes are killed when it stops.
   *
   * @default - systemd's default
   */
  readonly KillMode?: 'control-group' | 'mixed' | 'process' | 'none';
  /**
   * The user that it runs as.
   *
   * @default - systemd's default
   */
  readonly User?: string;
  /**
   * The group that it runs as.
   *
   * @default - systemd's default
   */
  readonly Group?: string;
  /**
   * The directory that it runs in.
   *
   * @default - systemd's default
   */
  readonly WorkingDirectory?: string;
  /**
   * The file mode creation mask, for example 0o077.
   *
   * @default - systemd's default
   */
  readonly UMask?: number;
  /**
   * Directories below /var/lib that are created for it.
   *
   * @default - none
   */
  readonly StateDirectory?: readonly string[];
  /**
   * Directories below /run that are created for it.
   *
   * @default - none
   */
  readonly RuntimeDirectory?: readonly string[];
  /**
   * The part of the file system that is read-only for it.
   *
   * @default - systemd's default
   */
  readonly ProtectSystem?: 'yes' | 'no' | 'full' | 'strict';
  /**
   * Whether it has a private /tmp.
   *
   * @default - systemd's default
   */
  readonly PrivateTmp?: boolean;
  /**
   * Whether it and its children cannot gain privileges.
   *
   * @default - systemd's default
   */
  readonly NoNewPrivileges?: boolean;
  /**
   * The maximum number of open files: a number or infinity.
   *
   * @default - systemd's default
   */
  readonly LimitNOFILE?: number | 'infinity';
  /**
   * The maximum number of processes of its user.
   *
   * @default - systemd's default
   */
  readonly LimitNPROC?: number | 'infinity';
  /**
   * The maximum size of a core dump in bytes; 0 for none.
   *
   * @default - systemd's default
   */
  readonly LimitCORE?: number | 'infinity';
  /**
   * Maximum memory in bytes that it can lock.
   *
   * @default - systemd's default
   */
  readonly LimitMEMLOCK?: number | 'infinity';
  /**
   * The maximum number of its tasks.
   *
   * @default - systemd's default
   */
  readonly TasksMax?: number | 'infinity';
  /**
   * Adjustment of the OOM killer's choice, from -1000 (never killed) to 1000 (killed first).
   *
   * @default - systemd's default
   */
  readonly OOMScoreAdjust?: number;
  /**
   * Whether it manages its own cgroups, as container runtimes do. systemd then leaves them alone.
   *
   * @default - systemd's default
   */
  readonly Delegate?: boolean;
  /**
   * Whether its CPU time is counted. systemd 262 ignores it, with a warning.
   *
   * @default - systemd's default
   */
  readonly CPUAccounting?: boolean;
  /**
   * Whether its memory is counted.
   *
   * @default - systemd's default
   */
  readonly MemoryAccounting?: boolean;
  /**
   * The destination of its output, for example journal.
   *
   * @default - systemd's default
   */
  readonly StandardOutput?: string;
  /**
   * The destination of its error output.
   *
   * @default - same as `StandardOutput`
   */
  readonly StandardError?: string;
  /**
   * The name of its lines in the journal.
   *
   * @default - the name of its program
   */
  readonly SyslogIdentifier?: string;
  /**
   * The slice that it runs in.
   *
   * @default - systemd's default
   */
  readonly Slice?: string;
}
