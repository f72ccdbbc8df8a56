import { dirname } from 'node:path/posix';

import { fullImageName } from '../../core/values/image-name';
import type { IMachine } from '../../machine/config/machine';
import { FileText } from '../../machine/entries/file-text';
import { SystemdCommand } from '../../systemd/command';
import type { SystemdSections } from '../../systemd/unit-props';
import { containerSpec } from './container-spec';
import prepareContainer from './prepare-container.sh';

/** A program that runs in a container on the machine, in the host network. */
export interface HostContainer {
  /** The name of the unit and of the container. */
  readonly name: string;
  readonly image: string;
  /** The program and its arguments. */
  readonly command: readonly string[];
  /** Files that it reads. Their folders are mounted into the container. */
  readonly files: readonly string[];
  /** Kernel capabilities in addition to the usual ones. */
  readonly capabilities: readonly string[];
  /** The number of open files that it needs. podman and Docker allow enough by default. */
  readonly openFiles: number;
}

const PREPARE_SCRIPT = '/etc/kvorum/prepare-container.sh';
const STOP_SECONDS = '10';

const specFileOf = (name: string): string => `/etc/kvorum/${name}/container.json`;

/** The files that can say which folders a container sees. */
export function containerFiles(name: string): readonly string[] {
  return [`/etc/systemd/system/${name}.service`, specFileOf(name)];
}

/** Adds the files that the container needs, and returns the settings of its unit. */
export function addContainer(machine: IMachine, container: HostContainer): SystemdSections {
  const store = machine.os.images;
  return store === 'containerd' ? addCtrContainer(machine, container) : { service: dockerLike(container, store) };
}

function dockerLike(container: HostContainer, store: 'podman' | 'docker'): NonNullable<SystemdSections['service']> {
  const { name, image, command, capabilities } = container;
  const [entry = '', ...args] = command;
  const program = `/usr/bin/${store}`;
  const isPodman = store === 'podman';
  // podman cannot pull a short name. A local image of that name, such as localhost/NAME, is still used.
  const fullName = fullImageName(image);
  const tag = isPodman && fullName !== image && !image.includes('@') ? [[program, 'tag', image, fullName]] : [];
  const run = [
    ...[program, 'run', '--rm', '--name', name, '--network', 'host', '--user', '0'],
    // Host folders keep their SELinux labels.
    ...['--security-opt', 'label=disable'],
    // The journal assigns a message to the unit in whose cgroup its process is.
    ...(isPodman ? ['--log-driver', 'passthrough', '--cgroups', 'split'] : ['--log-driver', 'none']),
    // With the SIGUSR1 of its image, haproxy closes its ports, and then waits for connections that never end.
    ...['--stop-signal', 'SIGTERM'],
    ...capabilities.flatMap((capability) => ['--cap-add', capability]),
    ...folders(container).flatMap((folder) => ['--volume', `${folder}:${folder}:ro`]),
    ...['--entrypoint', entry, fullName, ...args],
  ];
  return {
    Type: 'exec',
    ExecStartPre: [[program, 'rm', '--force', name], ...tag].map((one) =>
      SystemdCommand.of(one, { ignoreFailure: true }),
    ),
    ExecStart: [SystemdCommand.of(run)],
    ExecStop: [SystemdCommand.of([program, 'stop', '--time', STOP_SECONDS, name])],
    ...(isPodman && { Delegate: true }),
    SyslogIdentifier: name,
  };
}

function addCtrContainer(machine: IMachine, container: HostContainer): SystemdSections {
  const { name, image } = container;
  const specFile = specFileOf(name);
  const spec = FileText.json(containerSpec({ ...container, folders: folders(container) }));
  machine.addFile({ path: specFile, contents: spec, mode: 0o644, overwrite: true });
  machine.addFile({ path: PREPARE_SCRIPT, contents: prepareContainer, mode: 0o644, overwrite: true });
  // No absolute path, because a downloaded containerd is in /usr/local/bin.
  const ctr = ['ctr', '--namespace', 'balancer'];
  return {
    unit: { Wants: ['containerd.service'], After: ['containerd.service'] },
    service: {
      Type: 'exec',
      ExecStartPre: [SystemdCommand.of(['/bin/bash', PREPARE_SCRIPT, name, fullImageName(image)])],
      ExecStart: [SystemdCommand.of([...ctr, 'run', '--rm', '--config', specFile, name])],
      ExecStop: [SystemdCommand.of([...ctr, 'tasks', 'kill', name])],
    },
  };
}

/** The folders that hold the files. A mount of a single file would keep showing the old file after it is replaced. */
function folders({ files }: HostContainer): readonly string[] {
  return [...new Set(files.map((file) => dirname(file)))].sort();
}
