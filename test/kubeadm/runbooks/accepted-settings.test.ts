import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { findAccepted } from '../../../lib/kubeadm/runbooks/settings/accepted';
import { skipWithout } from '../../judges/shared';
import { freshFolder } from '../../support/folders';

skipWithout({ linux: true });

const root = freshFolder();
const [RUNNING, STOPPED, BEFORE] = [
  'etc/kubernetes/manifests',
  'etc/kubernetes/stopped',
  'var/lib/kvorum/manifests-before',
];

test.each([
  ['runs', { [RUNNING]: 'v1.34.3', [BEFORE]: 'v1.33.4' }],
  ['was stopped for a restart', { [STOPPED]: 'v1.34.3', [BEFORE]: 'v1.33.4' }],
  ['has only a saved manifest', { [BEFORE]: 'v1.34.3' }],
])('a master keeps the version of an API server that %s', (_, versions) => {
  for (const [folder, version] of Object.entries(versions)) {
    mkdirSync(join(root(), folder), { recursive: true });
    writeFileSync(join(root(), folder, 'kube-apiserver.yaml'), `    image: k8s.test/kube-apiserver:${version}\n`);
  }
  const code = findAccepted({ optionalFiles: [] }).replace(/\/(?=etc\/|var\/)/g, '');
  const script = `set -eu; configuration='clusterName: prod'\n${code}\necho "$settings"`;
  expect(execFileSync('bash', ['-c', script], { cwd: root(), encoding: 'utf8' })).toBe(
    'clusterName: prod\nimageRepository: k8s.test\nkubernetesVersion: v1.34.3\n',
  );
});
