/** With `hostsFile: 'masters'`, a new worker leaves the other hosts alone. */
import { ClusterApp } from 'kvorum';
import type { MultiMasterCluster } from 'kvorum';
import { ContainerRuntime } from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';

import { outputOf } from '../../cluster/changed-programs';
import { textOf } from '../../machine/machines';
import { silentStderr } from '../../support/stderr';
import { hosts, kubeadm, lab } from '../clusters';
import { debianCluster } from '../debian-cluster';

silentStderr();
const proxy = { url: 'http://proxy.lab.internal:3128' };
const workers = (count: number) =>
  Array.from({ length: count }, (_, i) => ({ name: `w${i + 1}`, address: `10.77.0.2${i + 1}` }));

type Build = (app: ClusterApp, props: Partial<KubeadmProps>, count: number) => MultiMasterCluster;
const debian: Build = (app, props, count) =>
  debianCluster(app, { runtime: ContainerRuntime.containerdPackage({ proxy }), ...props }, { workers: workers(count) });
const ignition: Build = (app, props, count) =>
  lab(app, kubeadm({ runtime: ContainerRuntime.crio({ proxy }), phase: 'steady', ...props }), {
    infrastructure: hosts({ workers: workers(count) }),
  });

/** The files and units of existing hosts that differ once the cluster has another worker. */
function changesByNewWorker(build: Build, props: Partial<KubeadmProps>): readonly string[] {
  const entriesOf = (count: number): ReadonlyMap<string, string> =>
    new Map(
      build(ClusterApp.forTesting(), { hardening: true, ...props }, count)
        .machines.filter(({ host }) => host !== 'w2')
        .flatMap((machine) => {
          const { storage: { files = [] } = {}, systemd: { units = [] } = {}, ...rest } = machine.toButane();
          return [
            ...files.map((file) => [`${machine.host} ${file.path}`, JSON.stringify(file)] as const),
            ...units.map((unit) => [`${machine.host} ${unit.name}`, JSON.stringify(unit)] as const),
            [machine.host, JSON.stringify(rest)] as const,
          ];
        }),
    );
  const [before, after] = [entriesOf(1), entriesOf(2)];
  return [...new Set([...before.keys(), ...after.keys()])].filter((key) => before.get(key) !== after.get(key));
}

test('on Debian, only the masters get its name, to approve its certificate', () => {
  expect(changesByNewWorker(debian, { hostsFile: 'masters' })).toEqual(
    ['m1', 'm2', 'm3'].map((name) => `${name} /etc/kvorum/planned-hosts`),
  );
});

test('without hardening, the installers of all other hosts stay the same', () => {
  const installers = (count: number): readonly string[] => {
    const app = ClusterApp.forTesting();
    debian(app, { hostsFile: 'masters' }, count);
    app.synth();
    return ['m1', 'm2', 'm3', 'w1'].map((name) => outputOf(app, `lab/hosts/${name}/install.sh`));
  };
  expect(installers(2)).toEqual(installers(1));
});

test('with Ignition, no config changes, and the ConfigMap has the new worker', () => {
  expect(changesByNewWorker(ignition, { hostsFile: 'masters' })).toEqual([]);
  const cluster = ignition(ClusterApp.forTesting(), { hostsFile: 'masters', hardening: true }, 2);
  expect(JSON.stringify(cluster.toJson())).toContain('w2 10.77.0.22');
});

test("with hostsFile: 'all', every host gets its name and address", () => {
  const changes = changesByNewWorker(debian, { hostsFile: 'all' });
  expect(changes).toEqual(expect.arrayContaining(['w1 /etc/hosts', 'w1 containerd.service']));
});

test('a worker resolves the masters, the endpoint and itself', () => {
  const worker = debian(ClusterApp.forTesting(), { hostsFile: 'masters' }, 2).machine('w1');
  const names = textOf(worker.toButane(), '/etc/hosts')!.split(/\s+/);
  expect(names).toEqual(expect.arrayContaining(['m1', 'm2', 'm3', 'api.lab.internal', 'w1']));
  expect(names).not.toContain('w2');
});
