import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { SecretValue } from 'kvorum';
import { EtcdConnection } from 'kvorum/etcd';
import { KubernetesPrograms, KubernetesVersion } from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';

import { adopted, changed, outputOf } from '../cluster/changed-programs';
import type { Program } from '../cluster/changed-programs';
import { ofKubeadm } from '../cluster/deployed-programs';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';

const folder = freshFolder();
silentStderr();

const version = (text: string): { readonly kubernetesVersion: KubernetesVersion } => ({
  kubernetesVersion: KubernetesVersion.of(text),
});

test('a version change gets a runbook for the cluster as deployed', () => {
  const lock = adopted(ofKubeadm(3, version('1.35.0')), folder());
  const { app, code } = changed(ofKubeadm(3, version('1.36.3')), lock);
  expect(code).toBe(3);
  const script = outputOf(app, 'lab/runbooks/upgrade-kubernetes.sh');
  expect(script).toContain('kubeadm upgrade apply v1.36.3 --yes --patches=/etc/kvorum/patches');
  // The image of the hosts holds the programs.
  expect(script).not.toContain('--programs');
  expect(outputOf(app, 'lab/runbooks/upgrade-kubernetes.md')).toContain('Kubernetes from 1.35.0 to 1.36.3');
});

test('hosts with downloaded binaries get the new ones from the runbook', () => {
  const hash = '0'.repeat(64);
  const programs = KubernetesPrograms.download({
    baseUrl: 'https://mirror.example.org/bin',
    sha256: { kubeadm: hash, kubelet: hash, kubectl: hash },
  });
  const lock = adopted(ofKubeadm(3, { ...version('1.35.0'), programs }), folder());
  const { app } = changed(ofKubeadm(3, { ...version('1.36.3'), programs }), lock);
  expect(outputOf(app, 'lab/runbooks/upgrade-kubernetes.sh')).toContain('/opt/bin/kubelet');
});

test('kubeadm does not require CoreDNS if the cluster has none', () => {
  const lock = adopted(ofKubeadm(3, { ...version('1.35.0'), coreDns: false }), folder());
  const { app } = changed(ofKubeadm(3, { ...version('1.36.3'), coreDns: false }), lock);
  expect(outputOf(app, 'lab/runbooks/upgrade-kubernetes.sh')).toContain('CoreDNSMigration');
});

test("the upgrade has the program's maxUnavailable and ignored preflight errors", () => {
  const props = { maxUnavailable: 2, ignorePreflightErrors: ['SystemVerification'] };
  const lock = adopted(ofKubeadm(3, { ...version('1.35.0'), ...props }), folder());
  const { app } = changed(ofKubeadm(3, { ...version('1.36.3'), ...props }), lock);
  expect(outputOf(app, 'lab/runbooks/upgrade-kubernetes.sh')).toMatch(
    /the workers, 2 at a time[^]*--ignore-preflight-errors=SystemVerification\n/,
  );
});

test('a new version and more masters: a runbook each', () => {
  const lock = adopted(ofKubeadm(1, version('1.35.0')), folder());
  const { app } = changed(ofKubeadm(3, version('1.36.3')), lock);
  expect(outputOf(app, 'lab/runbooks/upgrade-kubernetes.sh')).toContain("masters='master01'");
  expect(outputOf(app, 'lab/runbooks/scale-masters.sh')).toContain('join');
});

describe('an external etcd', () => {
  const pem = SecretValue.fromEnv('PEM');
  const etcdClient = { ca: pem, certificate: pem, key: pem };
  const withMembers = (...numbers: readonly number[]): Program => withSettings({}, ...numbers);
  const withSettings = (settings: Partial<KubeadmProps>, ...numbers: readonly number[]): Program => {
    const external = new EtcdConnection({ endpoints: numbers.map((i) => `https://10.150.0.${i}:2379`) });
    return ofKubeadm(3, { etcdClient, ...settings }, [], { etcd: { external } });
  };

  test('its masters have runbooks', () => {
    const { app } = changed(withMembers(21, 22, 23), adopted(withMembers(21, 22, 23), folder()));
    expect(outputOf(app, 'lab/runbooks/replace-master.sh')).toContain('kubeadm token create');
    expect(outputOf(app, 'lab/runbooks/status.sh')).toContain('https://10.150.0.21:2379');
  });

  test('a change of members is listed with its runbook', () => {
    const lock = adopted(withMembers(21, 22, 23), folder());
    const { app, code, text } = changed(withMembers(21, 22, 24), lock);
    expect([code, text]).toEqual([3, expect.stringContaining('change-etcd-servers')]);
    expect(text).toMatch(/etcd.external https:\/\/10.150.0.23:2379 +"?used"? -> /);
    expect(text).toContain('etcd.external https://10.150.0.24:2379');
    expect(text).not.toContain('10.150.0.22');
    const script = outputOf(app, 'lab/runbooks/change-etcd-servers.sh');
    expect(script).toContain('https://10.150.0.21:2379,https://10.150.0.22:2379,https://10.150.0.24:2379');
  });

  test('new settings wait for the member change, or they would switch all API servers at once', () => {
    const lock = adopted(withMembers(21, 22, 23), folder());
    const settings = { extraArgs: { scheduler: { v: '4' } } };
    const runbook = 'lab/runbooks/reconfigure-control-plane.sh';
    expect(outputOf(changed(withSettings(settings, 21, 22, 23), lock).app, runbook)).toContain('- name: v');
    const { app } = changed(withSettings(settings, 21, 22, 24), lock);
    expect(existsSync(join(app.kvorumOutdir, runbook))).toBe(false);
    expect(outputOf(app, 'lab/runbooks/change-etcd-servers.sh')).toContain('https://10.150.0.24:2379');
  });

  test('reordering the members changes nothing', () => {
    expect(changed(withMembers(22, 21), adopted(withMembers(21, 22), folder()))).toMatchObject({ code: 0 });
  });
});
