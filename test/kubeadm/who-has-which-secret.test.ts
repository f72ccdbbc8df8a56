import { basename, join } from 'node:path';

import { ClusterApp } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { BalancerPrograms, KeepalivedEndpoint, NodeLocalEndpoint } from 'kvorum/balancer';
import { ClusterSecrets } from 'kvorum/kubeadm';

import { runFolder } from '../app/writer/run-folder';
import { kvorum } from '../cli/kvorum';
import { modesBelow, textsBelow } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { shows } from '../support/traces';
import { ENDPOINT, hosts, kubeadm, lab, MASTERS } from './clusters';

silentStderr();
const folder = runFolder();

const WORKER = ['bootstrap-token', 'pki/ca.crt'];
const MASTER = [
  ...['bootstrap-token', 'encryption-key', 'pki/ca.crt', 'pki/ca.key', 'pki/etcd/ca.crt', 'pki/etcd/ca.key'],
  ...['pki/front-proxy-ca.crt', 'pki/front-proxy-ca.key', 'pki/sa.key', 'pki/sa.pub'],
];
const OF_CLUSTER = {
  'encryption-keys': ['encryption-key'],
  'ca-certificates': ['pki/ca.crt', 'pki/etcd/ca.crt', 'pki/front-proxy-ca.crt'],
};
const WORKERS = [1, 2, 3].map((i) => ({ name: `worker0${i}`, address: `10.150.0.17${i}` }));

/** The files of a cluster with the names of the secrets that each of them shows. */
function synth(phase: 'bootstrap' | 'steady'): ReadonlyMap<string, readonly string[]> {
  const secrets = join(folder(), 'secrets');
  expect(kvorum('secrets', 'init', secrets).code).toBe(0);
  const app = new ClusterApp({ outdir: join(folder(), 'out/dist') });
  const programs = BalancerPrograms.inImage();
  const publicEndpoint = new KeepalivedEndpoint({
    ...{ ...ENDPOINT, virtualIp: '10.150.0.160', on: 'masters', interface: 'eth0', subnet: '10.150.0.0/24' },
  });
  lab(app, kubeadm({ phase, secrets: ClusterSecrets.fromDirectory(secrets) }), {
    infrastructure: hosts({ workers: WORKERS }),
    endpoint: new NodeLocalEndpoint({ ...ENDPOINT, programs, public: publicEndpoint }),
    audit: AuditPolicy.recommended(),
  });
  app.synth();
  const values = Object.entries(textsBelow(secrets)).filter(([name]) => name !== '.gitignore');
  return new Map(
    Object.entries(textsBelow(join(folder(), 'out'))).map(([path, text]) => [
      path,
      values.flatMap(([name, value]) => (shows(text, value) ? [name] : [])),
    ]),
  );
}

test.each(['bootstrap', 'steady'] as const)('in %s each host has the secrets of its role, and no others', (phase) => {
  const files = synth(phase);
  const machines = [...files].filter(([path]) => path.endsWith('.ign'));
  expect(Object.fromEntries(machines.map(([path, names]) => [/([^/]+)\.ign$/.exec(path)![1], names]))).toEqual({
    ...Object.fromEntries(MASTERS.map(({ name }) => [name, MASTER])),
    ...Object.fromEntries(WORKERS.map(({ name }) => [name, WORKER])),
  });
});

test("the files next to a host's config contain no other secrets, and only the owner can read them", () => {
  const files = synth('bootstrap');
  const modes = modesBelow(join(folder(), 'out'));
  for (const [path, names] of files) {
    const host = /\/hosts\/([^/]+)\//.exec(path)?.[1];
    const ofCluster = OF_CLUSTER[basename(path)] ?? [];
    const allowed = host === undefined ? ofCluster : host.startsWith('master') ? MASTER : WORKER;
    expect([path, names.filter((name) => !allowed.includes(name))]).toEqual([path, []]);
    if (names.length > 0) expect([path, modes[path]]).toEqual([path, '0600']);
  }
});
