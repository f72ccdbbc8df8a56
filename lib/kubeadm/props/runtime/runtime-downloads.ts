import type { MachineOs } from '../../../machine/config/machine-os';
import type { HostDownload } from '../../../machine/downloads/downloads';
import type { ReleaseDownload } from '../../../machine/downloads/release';
import { releaseDownloads } from '../../../machine/downloads/release';
import { SystemdCommand } from '../../../systemd/command';
import { SystemdUnit } from '../../../systemd/unit';
import { PLUGINS } from './cni-paths';
import type { ContainerdReleaseOptions, RuntimeTools } from './runtime-options';

/** The downloads of the CNI plugins and crictl, if the options ask for them. */
export function toolDownloads({ cniPlugins, crictl }: RuntimeTools, os: MachineOs): readonly HostDownload[] {
  // On Flatcar, /usr/local is read-only.
  const binaries = os.variant === 'flatcar' ? '/opt/bin' : '/usr/local/bin';
  return [
    ...(cniPlugins === undefined ? [] : cniPluginDownloads(cniPlugins)),
    ...(crictl === undefined ? [] : crictlDownloads(crictl, binaries)),
  ];
}

function cniPluginDownloads(release: ReleaseDownload): readonly HostDownload[] {
  const tag = `v${release.version}`;
  return releaseDownloads(
    {
      repository: 'containernetworking/plugins',
      tag,
      kind: 'archive',
      target: PLUGINS,
      fileName: (architecture) => `cni-plugins-linux-${architecture}-${tag}.tgz`,
      checksumName: (name) => `${name}.sha256`,
    },
    release,
  );
}

function crictlDownloads(release: ReleaseDownload, target: string): readonly HostDownload[] {
  const tag = `v${release.version}`;
  return releaseDownloads(
    {
      repository: 'kubernetes-sigs/cri-tools',
      tag,
      kind: 'archive',
      target,
      fileName: (architecture) => `crictl-${tag}-linux-${architecture}.tar.gz`,
      checksumName: (name) => `${name}.sha256`,
    },
    release,
  );
}

/** The downloads of containerd and runc. */
export function containerdDownloads({ containerd, runc }: ContainerdReleaseOptions): readonly HostDownload[] {
  return [
    ...releaseDownloads(
      {
        repository: 'containerd/containerd',
        tag: `v${containerd.version}`,
        kind: 'archive',
        target: '/usr/local',
        fileName: (architecture) => `containerd-${containerd.version}-linux-${architecture}.tar.gz`,
        checksumName: (name) => `${name}.sha256sum`,
      },
      containerd,
    ),
    ...releaseDownloads(
      {
        repository: 'opencontainers/runc',
        tag: `v${runc.version}`,
        kind: 'binary',
        target: '/usr/local/bin/runc',
        fileName: (architecture) => `runc.${architecture}`,
        checksumName: () => 'runc.sha256sum',
      },
      runc,
    ),
  ];
}

/** The unit of a downloaded containerd. Its description has the version, so the installer restarts it after an upgrade. */
export function containerdUnit({ containerd }: ContainerdReleaseOptions): SystemdUnit {
  return new SystemdUnit({
    name: 'containerd.service',
    enabled: true,
    unit: { Description: `containerd ${containerd.version}`, After: ['network.target'] },
    service: {
      Type: 'notify',
      ExecStart: [SystemdCommand.of(['/usr/local/bin/containerd'])],
      // Containers keep running while containerd restarts.
      KillMode: 'process',
      Delegate: true,
      Restart: 'always',
      RestartSec: 5,
      TasksMax: 'infinity',
      OOMScoreAdjust: -999,
    },
    install: { WantedBy: ['multi-user.target'] },
  });
}
