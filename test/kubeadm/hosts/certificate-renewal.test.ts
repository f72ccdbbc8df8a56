/** The renewal script on a master that is a folder, with real certificates. The journey "credentials" runs it on a cluster. */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp, SecretValue } from 'kvorum';
import { EtcdConnection, EtcdVersion } from 'kvorum/etcd';
import type { KubeadmProps } from 'kvorum/kubeadm';

import { skipWithout } from '../../judges/shared';
import { link, write } from '../../lab/files';
import { textOf } from '../../machine/machines';
import { freshFolder } from '../../support/folders';
import { hosts, kubeadm, lab } from '../clusters';

skipWithout({ linux: true, judges: ['openssl'] });

const SCRIPT = '/etc/kvorum/renew-certificates.sh';
const PODS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'];
const STOPS = PODS.map((pod) => `stop ${pod}`);
const RENEWAL = ['create lease', 'renew', 'hand over', ...STOPS, 'release'];
const masters = [1, 2, 3].map((i) => ({ name: `m${i}`, address: `10.77.0.1${i}` }));
const root = freshFolder();
const at = (path: string): string => join(root(), path);

function scriptOf(host: string, props: Partial<KubeadmProps> = {}, more = {}): string | undefined {
  const cluster = lab(ClusterApp.forTesting(), kubeadm(props), { infrastructure: hosts({ masters }), ...more });
  return textOf(cluster.machine(host).toButane(), SCRIPT);
}

function certificate(days: number): string {
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', at('key')];
  return execFileSync('openssl', ['req', '-x509', ...key, '-subj', '/CN=a', '-days', `${days}`], {
    stdio: 'pipe',
  }).toString();
}

/** A master whose scheduler has a certificate for so many days. Its other certificates are valid for a year. */
function createMaster(days: number, script = scriptOf('m1')!, hasEtcd = true): void {
  const valid = certificate(365);
  const kubeconfig = (pem: string): string => `    client-certificate-data: ${btoa(pem)}\n`;
  const ofEtcd = ['apiserver-etcd-client', 'etcd/server', 'etcd/peer', 'etcd/healthcheck-client'];
  write(at('new.crt'), valid);
  for (const name of ['apiserver', 'apiserver-kubelet-client', 'front-proxy-client', ...(hasEtcd ? ofEtcd : [])]) {
    write(at(`etc/kubernetes/pki/${name}.crt`), valid);
  }
  for (const name of ['admin', 'controller-manager']) write(at(`etc/kubernetes/${name}.conf`), kubeconfig(valid));
  write(at('etc/kubernetes/scheduler.conf'), kubeconfig(certificate(days)));
  for (const pod of PODS.slice(0, hasEtcd ? 4 : 3)) write(at(`etc/kubernetes/manifests/${pod}.yaml`), '');
  for (const path of ['run/kvorum.lock', 'var/lib/kvorum/member']) write(at(path), '');
  for (const name of ['curl', 'etcdctl', 'kubeadm', 'kubectl', 'pgrep', 'ps', 'sleep', 'sync', 'systemctl']) {
    link(at(`usr/bin/${name}`), join(__dirname, 'renewal-stubs.sh'));
  }
  const moved = script.replace(/\/(?:etc|var|run|usr)\//g, (path) => `${root()}${path}`);
  write(at('renew.sh'), moved.replaceAll('-C / ', `-C ${root()} `).replace('${file#/}', `\${file#${root()}/}`));
}

function run(...wrapper: readonly string[]) {
  write(at('log'), '');
  const [command, ...args] = [...wrapper, 'bash', at('renew.sh')];
  const { status: code } = spawnSync(command, args, { env: { PATH: process.env.PATH, ROOT: root() } });
  const file = at('var/lib/kvorum/renewal-status');
  const status = existsSync(file) ? readFileSync(file, 'utf8').trim().replaceAll(root(), '') : undefined;
  return { code, status, steps: readFileSync(at('log'), 'utf8').split('\n').slice(0, -1) };
}

const leaseOf = (holder: string, minutesAgo: number): void =>
  write(at('lease'), `7|${holder}|${new Date(Date.now() - minutesAgo * 60_000).toISOString()}`);

it('is only on the masters, unless it is turned off', () => {
  expect(scriptOf('m2')).toContain('host=m2 address=10.77.0.12');
  expect([scriptOf('worker01'), scriptOf('m1', { certificateRenewal: false })]).toEqual([undefined, undefined]);
});

it('does nothing 91 days before the first certificate expires', () => {
  createMaster(91);
  expect(run()).toEqual({ code: 0, status: undefined, steps: [] });
});

it('renews 89 days before, restarts the components, and does so once', () => {
  createMaster(89);
  expect(run()).toEqual({ code: 0, status: undefined, steps: RENEWAL });
  expect(readdirSync(at('etc/kubernetes/manifests'))).toHaveLength(4);
  expect(run().steps).toEqual([]);
});

it('leaves an external etcd alone', () => {
  const pem = SecretValue.fromEnv('PEM');
  const external = new EtcdConnection({ endpoints: ['https://10.77.0.20:2379'], version: EtcdVersion.V3_6 });
  const props = { etcdClient: { ca: pem, certificate: pem, key: pem } };
  createMaster(89, scriptOf('m1', props, { etcd: { external } }), false);
  expect(run()).toEqual({ code: 0, steps: RENEWAL.filter((step) => !/etcd|hand over/.test(step)) });
});

describe.each([
  ['api-down-10.77.0.12', 'the API server of m2 is not ready'],
  ['pod-down', 'the Pod kube-scheduler-m2 is not ready'],
  ['etcd-down', 'the etcd member at https://b:2380 does not respond'],
  ['no-api', 'the API does not respond'],
])('with %s', (fault, reason) => {
  it('waits 15 days before', () => {
    createMaster(15);
    write(at(fault), '');
    expect(run()).toEqual({
      code: 0,
      status: `postponed ${reason}`,
      steps: fault === 'no-api' ? [] : ['create lease', 'release'],
    });
  });

  it('renews 13 days before', () => {
    createMaster(13);
    write(at(fault), '');
    expect(run()).toEqual({ code: 0, steps: expect.arrayContaining(['renew', ...STOPS]) as string[] });
  });
});

it('waits for the lock, for the holder of the Lease and for a stopped component, even in the last days', () => {
  createMaster(1);
  write(at('run/kvorum.lock'), '1 desk back-up');
  const postponed = (reason: string) => ({ code: 0, status: `postponed ${reason}`, steps: [] });
  expect(run('flock', at('run/kvorum.lock'))).toEqual(postponed('another operation has the lock: 1 desk back-up'));
  leaseOf('m2', 25);
  expect(run()).toEqual(postponed('m2 is renewing its certificates'));
  rmSync(at('etc/kubernetes/manifests/etcd.yaml'));
  write(at('etc/kubernetes/stopped/etcd.yaml'), '');
  expect(run()).toEqual(postponed('/etc/kubernetes/manifests/etcd.yaml is missing'));
});

it('waits for the winner after it has lost two races for the Lease, even in the last days', () => {
  createMaster(1);
  write(at('rival-1'), '7||');
  write(at('rival-2'), `8|m3|${new Date().toISOString()}`);
  expect(run()).toEqual({ code: 0, status: 'postponed m3 is renewing its certificates', steps: [] });
});

it('takes the Lease of a dead holder', () => {
  createMaster(89);
  leaseOf('m2', 31);
  expect(run().steps).toEqual(['replace lease', ...RENEWAL.slice(1)]);
});

it('reports a failure, and then finishes although a file is empty and no certificate is due', () => {
  createMaster(89);
  write(at('kubeadm-fails'), '');
  expect(run()).toMatchObject({ code: 1, status: 'failed kubeadm certs renew: cannot read ca.key' });
  rmSync(at('kubeadm-fails'));
  write(at('etc/kubernetes/scheduler.conf'), '');
  expect(run()).toEqual({ code: 0, status: undefined, steps: RENEWAL });
});

it('starts the components that an interrupted run has stopped', () => {
  createMaster(365);
  for (const name of ['unfinished.tar', 'unfinished.tar.renewed', 'restarting']) {
    write(at(`var/lib/kvorum/renewal-${name}`), '');
  }
  renameSync(at('etc/kubernetes/manifests'), at('etc/kubernetes/stopped'));
  write(at('etc/kubernetes/manifests/other.yaml'), '');
  expect(run()).toEqual({ code: 0, steps: RENEWAL.filter((step) => step !== 'renew') });
  expect(readdirSync(at('etc/kubernetes/stopped'))).toEqual([]);
});

it('does not restart the control plane every hour if new certificates are short-lived, too', () => {
  createMaster(89);
  write(at('new.crt'), certificate(30));
  run();
  expect(run()).toEqual({ code: 1, status: 'failed a renewed certificate expires within 90 days, too', steps: [] });
});

it('reports a component that does not start again, and leaves every manifest in place', () => {
  createMaster(89);
  write(at('never-starts-etcd'), '');
  expect(run()).toMatchObject({ code: 1, status: 'failed etcd does not run' });
  expect(readdirSync(at('etc/kubernetes/manifests'))).toHaveLength(4);
});
