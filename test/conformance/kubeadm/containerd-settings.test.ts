/** containerd 1.x reads a host's settings and drop-in files, and keeps what Kubernetes needs. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';
import type { ContainerdSettings } from 'kvorum';

import { must } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { debianCluster } from '../../kubeadm/debian-cluster';
import { textOf } from '../../machine/machines';
import { freshFolder } from '../../support/folders';

const CRI = 'io.containerd.grpc.v1.cri';
const containerd: ContainerdSettings = {
  runtimes: {
    nvidia: { binary: '/usr/bin/nvidia-container-runtime' },
    gvisor: { type: 'io.containerd.runsc.v1', options: { TypeUrl: 'io.containerd.runsc.v1.options' } },
  },
  defaultRuntime: 'nvidia',
  dataDirectory: '/data/containerd',
  config: { plugins: { [CRI]: { max_concurrent_downloads: 7 } } },
};

describeConformance('containerd settings', { judges: ['containerd'] }, () => {
  const folder = freshFolder();
  const workers = [{ name: 'gpu-0', address: '10.77.0.30', containerd }];
  const machine = debianCluster(ClusterApp.forTesting(), {}, { workers }).machine('gpu-0');
  const config = textOf(machine.toButane(), '/etc/kvorum/containerd/config-1.toml')!;

  /** The lines `TABLE KEY = VALUE` of a config. */
  function settingsIn(toml: string): readonly string[] {
    let table = '';
    return toml.split('\n').flatMap((line) => {
      if (line.trim().startsWith('[')) table = line.trim();
      return line.includes(' = ') && !line.startsWith('imports') ? `${table} ${line.trim()}` : [];
    });
  }

  async function dump(dropIn?: string): Promise<readonly string[]> {
    const [file, dropIns] = [join(folder(), 'config.toml'), join(folder(), 'conf.d')];
    mkdirSync(dropIns);
    writeFileSync(file, config.replace('/etc/containerd/conf.d', dropIns));
    if (dropIn !== undefined) writeFileSync(join(dropIns, 'own.toml'), `version = 2\n${dropIn}\n`);
    return settingsIn(await must(judge('containerd'), ['--config', file, 'config', 'dump']));
  }

  it('are all recognized, also without a drop-in file', async () => {
    expect(await dump()).toEqual(
      expect.arrayContaining([
        ...settingsIn(config),
        ' root = "/data/containerd"',
        `[plugins."${CRI}"] max_concurrent_downloads = 7`,
        `[plugins."${CRI}".containerd] default_runtime_name = "nvidia"`,
        `[plugins."${CRI}".containerd.runtimes.nvidia.options] SystemdCgroup = true`,
        `[plugins."${CRI}".containerd.runtimes.gvisor] runtime_type = "io.containerd.runsc.v1"`,
      ]),
    );
  });

  it('stay when a drop-in file adds others', async () => {
    expect(await dump('[metrics]\naddress = "127.0.0.1:1338"')).toEqual(
      expect.arrayContaining([...settingsIn(config), '[metrics] address = "127.0.0.1:1338"']),
    );
  });

  it('are lost when a drop-in file has the CRI plugin, as KV6641 says', async () => {
    const settings = await dump(`[plugins."${CRI}"]\nmax_concurrent_downloads = 9`);
    expect(settings).toContain(`[plugins."${CRI}"] max_concurrent_downloads = 9`);
    expect(settings.filter((line) => line.includes('SystemdCgroup = true'))).toEqual([]);
  });
});
