/** What apply.sh knows about the hosts. test/conformance/kubeadm/host-checks runs the checks. */
import { ClusterApp } from 'kvorum';
import type { ExistingHostsProps } from 'kvorum';
import { KubernetesPrograms } from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';

import { hosts, kubeadm, lab } from './clusters';
import { debianCluster } from './debian-cluster';

function applyScript(addCluster: (app: ClusterApp) => unknown): string {
  const app = ClusterApp.forTesting();
  addCluster(app);
  return app.render().find(({ path }) => path === 'lab/apply.sh')!.text;
}

const onDebian = (props: Partial<KubeadmProps>, machines: Partial<ExistingHostsProps> = {}): string =>
  applyScript((app) => debianCluster(app, props, machines));
const checksIn = (script: string): readonly string[] => script.match(/(?<=enabled_checks=\().*(?=\))/g)!;

it('hosts share a profile unless their requirements differ', () => {
  const workers = [1, 2, 3].map((i) => ({ name: `w${i}`, address: `10.77.0.2${i}` }));
  const strict = { name: 'strict', address: '10.77.0.30', kubelet: { failCgroupV1: true } };
  const script = onDebian({}, { workers: [...workers, strict] });
  expect(script).toContain('check_profile=([m1]=0 [m2]=0 [m3]=0 [w1]=1 [w2]=1 [w3]=1 [strict]=2)');
  expect(checksIn(script).map((checks) => checks.includes('cgroups'))).toEqual([false, false, true]);
});

it('hosts that boot from Ignition are not checked for what they set up themselves', () => {
  const script = applyScript((app) => lab(app, kubeadm({ phase: undefined }), { infrastructure: hosts() }));
  expect(checksIn(script).join(' ')).toContain('firewall');
  expect(checksIn(script).join(' ')).not.toMatch(/ports|leftovers|apt|downloads|system/);
});

it.each([
  ['https://files.example.org/k8s', true],
  ['https://user:password@files.example.org/k8s', false],
])('the download from %s is probed: %s', (baseUrl, isProbed) => {
  const hash = 'a'.repeat(64);
  const programs = KubernetesPrograms.download({ baseUrl, sha256: { kubeadm: hash, kubelet: hash, kubectl: hash } });
  expect(onDebian({ programs }).includes('files.example.org')).toBe(isProbed);
});

it('skipChecks rejects an unknown name', () => {
  expect(() => onDebian({ skipChecks: ['swap' as never] })).toThrow(/skipChecks[^]*virtual-ip/);
});
