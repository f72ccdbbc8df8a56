/** The conformance test of the encryption keys describes a real snapshot. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';

import { describeSnapshot } from '../../lib/tools/restore/describe-snapshot';
import { freshFolder } from '../support/folders';

const folder = freshFolder();
const settings = (version: string) =>
  `/registry/configmaps/kube-system/kubeadm-config\0kubernetesVersion: v${version}\n`;
const UNKNOWN = /^The age of \S+ is unknown\.$/;

it.each<[string, Readonly<Record<string, string | Buffer>>, string | RegExp]>([
  ["a runbook's backup", { '20260301T090000Z/etcd.db': '' }, 'was taken at 2026-03-01 09:00 UTC, 3 hours ago.'],
  ['a scheduled backup', { 'snapshot.db': '', 'manifest.json': '{"time":"20260301T115900Z"}' }, ', 1 minute ago.'],
  ['a time in the future', { '20260302T090000Z/etcd.db': '' }, "ahead of this machine's clock"],
  ['an impossible time', { '20269901T090000Z/etcd.db': '' }, UNKNOWN],
  ["another file in a backup's folder", { '20260301T090000Z/other.db': '' }, UNKNOWN],
  ['a damaged manifest', { 'snapshot.db': '', 'manifest.json': '{"time":7}' }, UNKNOWN],
  ['an upgraded cluster', { db: ['1.34.9', '1.34.10', '1.33.1'].map(settings).join('') }, 'from Kubernetes 1.34.10.'],
  ['an archive', { 'a.tar.gz': gzipSync('clusterVersion3.5.0') }, 'It is from etcd 3.5.'],
  ['a truncated archive', { 'a.tar.gz': gzipSync('clusterVersion3.5.0').subarray(0, 15) }, UNKNOWN],
])('describes %s', async (_, files, expected) => {
  const snapshot = join(folder(), Object.keys(files)[0]!);
  mkdirSync(dirname(snapshot), { recursive: true });
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder(), name), content);
  expect(await describeSnapshot(snapshot, Date.parse('2026-03-01T12:00Z'))).toMatch(expected);
});
