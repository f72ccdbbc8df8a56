/** What a container that `ctr` runs needs on the host. */
export interface ContainerSpecInput {
  readonly name: string;
  readonly command: readonly string[];
  /** Host directories that it can read. */
  readonly folders: readonly string[];
  /** Capabilities in addition to the usual ones, without `CAP_`. */
  readonly capabilities: readonly string[];
  /** Its limit of open files. */
  readonly openFiles: number;
}

// What haproxy and keepalived need to bind ports, change their user, and signal their children.
const USUAL = ['CHOWN', 'DAC_OVERRIDE', 'KILL', 'NET_BIND_SERVICE', 'SETGID', 'SETUID', 'SYS_CHROOT'];
const SAFE = ['nosuid', 'noexec', 'nodev'];

/**
 * The OCI runtime spec of a container in the host's network. The spec that `ctr run` generates allows 1024 open files
 * and uses the image's user. The flags to change these exist only since containerd 2.3 and 1.7.
 */
export function containerSpec({ name, command, folders, capabilities, openFiles }: ContainerSpecInput): object {
  const granted = [...USUAL, ...capabilities].map((capability) => `CAP_${capability}`);
  return {
    ociVersion: '1.0.2',
    // prepare-container.sh mounts the image there.
    root: { path: `/run/kvorum-containers/${name}` },
    process: {
      user: { uid: 0, gid: 0 },
      args: command,
      env: ['PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'],
      cwd: '/',
      capabilities: { bounding: granted, effective: granted, permitted: granted },
      rlimits: [{ type: 'RLIMIT_NOFILE', soft: openFiles, hard: openFiles }],
      noNewPrivileges: true,
    },
    mounts: [
      { destination: '/proc', type: 'proc', source: 'proc', options: SAFE },
      { destination: '/sys', type: 'sysfs', source: 'sysfs', options: [...SAFE, 'ro'] },
      { destination: '/dev', type: 'tmpfs', source: 'tmpfs', options: ['nosuid', 'mode=755'] },
      { destination: '/run', type: 'tmpfs', source: 'tmpfs', options: ['nosuid', 'mode=755'] },
      ...['/etc/hosts', '/etc/resolv.conf', ...folders].map((path) => ({
        destination: path,
        type: 'bind',
        source: path,
        options: ['rbind', 'ro'],
      })),
    ],
    linux: {
      cgroupsPath: `/balancer/${name}`,
      namespaces: ['pid', 'ipc', 'uts', 'mount'].map((type) => ({ type })),
      resources: { devices: [{ allow: false, access: 'rwm' }] },
      maskedPaths: ['/proc/kcore', '/proc/keys', '/sys/firmware'],
      readonlyPaths: ['/proc/bus', '/proc/irq', '/proc/sys', '/proc/sysrq-trigger'],
    },
  };
}
