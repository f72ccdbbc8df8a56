import type { SystemdSection } from './sections';

/** The [Timer] section. See systemd.timer(5). */
export interface SystemdTimerSection extends SystemdSection {
  /**
   * Calendar times, for example `*-*-* 03:00:00`.
   *
   * @default - none
   */
  readonly OnCalendar?: readonly string[];
  /**
   * Time after the boot.
   *
   * @default - systemd's default
   */
  readonly OnBootSec?: number | string;
  /**
   * Time after the unit was last started.
   *
   * @default - systemd's default
   */
  readonly OnUnitActiveSec?: number | string;
  /**
   * Time after the unit last stopped.
   *
   * @default - systemd's default
   */
  readonly OnUnitInactiveSec?: number | string;
  /**
   * The maximum random delay.
   *
   * @default - systemd's default
   */
  readonly RandomizedDelaySec?: number | string;
  /**
   * Time window in which the timer can elapse.
   *
   * @default - systemd's default
   */
  readonly AccuracySec?: number | string;
  /**
   * Whether a run that was missed while the machine was off is made up for.
   *
   * @default - systemd's default
   */
  readonly Persistent?: boolean;
  /**
   * The unit that it starts.
   *
   * @default - systemd's default
   */
  readonly Unit?: string;
}

/** The [Path] section. See systemd.path(5). */
export interface SystemdPathSection extends SystemdSection {
  /**
   * Paths that start the unit when they exist.
   *
   * @default - none
   */
  readonly PathExists?: readonly string[];
  /**
   * Paths that start the unit when a file is closed after writing.
   *
   * @default - none
   */
  readonly PathChanged?: readonly string[];
  /**
   * Paths that start the unit on every write.
   *
   * @default - none
   */
  readonly PathModified?: readonly string[];
  /**
   * Directories that start the unit when they contain anything.
   *
   * @default - none
   */
  readonly DirectoryNotEmpty?: readonly string[];
  /**
   * Whether the directories are created if they are missing.
   *
   * @default - systemd's default
   */
  readonly MakeDirectory?: boolean;
  /**
   * The unit that it starts.
   *
   * @default - systemd's default
   */
  readonly Unit?: string;
}

/** The [Socket] section. See systemd.socket(5). */
export interface SystemdSocketSection extends SystemdSection {
  /**
   * Ports, addresses with ports, or paths for stream sockets.
   *
   * @default - none
   */
  readonly ListenStream?: readonly string[];
  /**
   * The same for datagram sockets.
   *
   * @default - none
   */
  readonly ListenDatagram?: readonly string[];
  /**
   * Whether each connection gets its own service instance.
   *
   * @default - systemd's default
   */
  readonly Accept?: boolean;
  /**
   * The mode of a socket in the file system, for example 0o660.
   *
   * @default - systemd's default
   */
  readonly SocketMode?: number;
  /**
   * The unit that it starts.
   *
   * @default - systemd's default
   */
  readonly Service?: string;
}
