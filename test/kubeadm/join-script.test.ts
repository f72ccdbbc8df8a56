/** join.sh of a worker, run on a host that is a folder, with stubs for curl and kubeadm. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { ClusterApp } from 'kvorum';
import { KubernetesVersion } from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';

import { skipWithout } from '../judges/shared';
import { textOf } from '../machine/machines';
import { newFolder, removeFolder } from '../support/folders';
import { kubeadm, lab } from './clusters';

skipWithout({ linux: true });

function runJoin(files: Readonly<Record<string, string>>, props: Partial<KubeadmProps> = {}) {
  const cluster = lab(ClusterApp.forTesting(), kubeadm(props));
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
      ...files,
    };
    for (const [path, text] of Object.entries(all)) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), text, { mode: 0o755 });
    }
    const { stdout: command } = spawnSync('sh', [join(root, 'join.sh')], { encoding: 'utf8' });
    const hasToken = existsSync(join(root, 'etc/kvorum/discovery.conf'));
    return { command, hasToken };
  } finally {
    removeFolder(root);
  }
}

it('passes ignorePreflightErrors to kubeadm', () => {
  expect(runJoin({}, { ignorePreflightErrors: ['NumCPU', 'Mem'] }).command).toMatch(/^join .*,NumCPU,Mem$/m);
  expect(runJoin({}).command).not.toContain('NumCPU');
});

it('removes the bootstrap token once the host has joined', () => {
  expect(runJoin({}).hasToken).toBe(false);
  expect(runJoin({ 'usr/bin/kubeadm': '#!/bin/sh\nexit 1\n' }).hasToken).toBe(true);
});

it('skips the check for conntrack only with kubeadm 1.31', () => {
  expect(runJoin({}, { kubernetesVersion: KubernetesVersion.of('1.31.4') }).command).toContain(
    ',FileExisting-conntrack',
  );
  expect(runJoin({}, { kubernetesVersion: KubernetesVersion.of('1.32.3') }).command).not.toContain('conntrack');
});
