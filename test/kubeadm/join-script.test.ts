/** join.sh of a worker, run on a host that is a folder, with stubs for curl and kubeadm. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { ClusterApp } from 'kvorum';
import { KubernetesVersion } from 'kvorum/kubeadm';

import { textOf } from '../machine/machines';
import { newFolder, removeFolder } from '../support/folders';
import { kubeadm, lab } from './clusters';

const NO_SWAP = 'Filename\tType\tSize\tUsed\tPriority\n';

function runJoin(files: Readonly<Record<string, string>>, version = '1.36.3') {
  const cluster = lab(ClusterApp.forTesting(), kubeadm({ kubernetesVersion: KubernetesVersion.of(version) }));
  const script = textOf(cluster.machine('worker01').toButane(), '/etc/kvorum/join.sh')!;
  const root = newFolder();
  try {
    const all = {
      'join.sh': script.replace(/\/(?:etc|var|proc|usr)\//g, (path) => `${root}${path}`),
      'usr/bin/curl': '#!/bin/sh\n',
      'usr/bin/sync': '#!/bin/sh\n',
      'usr/bin/kubeadm': '#!/bin/sh\necho "$@"\n',
      'etc/kvorum/discovery.conf': 'token',
      'etc/kvorum/pki/ca.crt': '',
      'etc/kvorum/patches/other.json': '',
      'etc/kubernetes/pki/ca.crt': '',
      'proc/swaps': NO_SWAP,
      ...files,
    };
    for (const [path, text] of Object.entries(all)) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), text, { mode: 0o755 });
    }
    const { stdout: command } = spawnSync('sh', [join(root, 'join.sh')], { encoding: 'utf8' });
    const hasToken = existsSync(join(root, 'etc/kvorum/discovery.conf'));
    const patch = join(root, 'etc/kvorum/patches/kubeletconfiguration+merge.yaml');
    return { command, hasToken, patch: existsSync(patch) ? readFileSync(patch, 'utf8') : undefined };
  } finally {
    removeFolder(root);
  }
}

it.each([
  ['zram', { 'proc/swaps': `${NO_SWAP}/dev/zram0\tpartition\t4194300\t0\t100\n` }],
  ['a swap unit that is not active yet', { 'etc/systemd/system/dev-vdb.swap': '' }],
])('lets the kubelet start with %s', (_, files) => {
  expect(runJoin(files).patch).toBe('failSwapOn: false\n');
});

it('leaves the kubelet alone on a host without swap', () => {
  expect(runJoin({})).toMatchObject({ command: expect.stringMatching(/^join /) as string, patch: undefined });
});

it('removes the bootstrap token once the host has joined', () => {
  expect(runJoin({}).hasToken).toBe(false);
  expect(runJoin({ 'usr/bin/kubeadm': '#!/bin/sh\nexit 1\n' }).hasToken).toBe(true);
});

it('skips the check for conntrack only with kubeadm 1.31', () => {
  expect(runJoin({}, '1.31.4').command).toContain(',FileExisting-conntrack');
  expect(runJoin({}, '1.32.3').command).not.toContain('conntrack');
});
