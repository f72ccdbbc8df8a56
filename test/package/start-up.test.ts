import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { EmptyRepo } from './empty-repo';

// What a program reads at its start.

const QUICK_START = `
  const { ClusterApp, MultiMasterCluster } = require('kvorum');
  const app = new ClusterApp();
  new MultiMasterCluster(app, 'prod', { replicas: 3 });
  app.synth();
`;

let repo: EmptyRepo;
beforeAll(() => {
  repo = new EmptyRepo(['cdk8s', 'constructs', 'ignore', 'ipaddr.js']);
  writeFileSync(join(repo.folder, 'main.js'), QUICK_START);
});
afterAll(() => repo.remove());

test('the quick start loads no machine or runbook code, and nothing that only other modules need', () => {
  const report =
    'console.log(JSON.stringify(Object.keys(require.cache).filter((f) => /kvorum.build|ignore/.test(f))));';
  const files = JSON.parse(repo.node('-e', `${QUICK_START}${report}`).stdout) as readonly string[];
  expect(files.filter((file) => file.includes('ignore'))).toEqual([]);
  const texts = files.map((file) => readFileSync(file, 'utf8'));
  expect(texts.some((text) => /\bMultiMasterCluster = class/.test(text))).toBe(true);
  const others = ['MachineConfig', 'ApiServerBalancer', 'KubeSchedulerConfiguration', 'EtcdRestorePod'];
  for (const apart of [...others, 'StaticDeckhouseRunbooks']) {
    expect(texts.filter((text) => new RegExp(`\\b${apart} = class`).test(text))).toEqual([]);
  }
  expect(files.filter((file) => /build\/(machine|modules)/.test(file))).toEqual([]);
});

test('names from earlier releases load no extra code', () => {
  const loadedBy = (module: string): readonly string[] => {
    const report = "Object.keys(require.cache).filter((f) => /kvorum.build/.test(f)).join('\\n')";
    const { stdout } = repo.node('-e', `require('kvorum/${module}'); console.log(${report});`);
    return stdout.split('\n').filter((file) => !file.endsWith(join(module, 'index.js')));
  };
  const without = loadedBy('roles');
  expect(without.length).toBeGreaterThan(3);
  for (const module of ['core', 'etcd', 'topology']) expect(loadedBy(module)).toEqual(without);
});

test('all subpaths share one copy of every class, including the machine module', () => {
  const script = `
    process.env.KVORUM_QUIET = '1';
    const { ClusterApp, ExistingHosts, KvorumError, MultiMasterCluster } = require('kvorum');
    const { MachineConfig, MachineOs, SystemdUnit } = require('kvorum/machine');
    const masters = [0, 1, 2].map((i) => ({ name: 'm' + i, address: '10.0.0.' + (i + 1) }));
    const distribution = {
      name: 'toy',
      serves: [],
      bindDistribution: (_, { hosts: { hosts } }) => ({ machines: hosts.map(({ name }) => ({ host: name, parts: [] })) }),
    };
    const infrastructure = new ExistingHosts({ masters, os: MachineOs.altContainer() });
    const cluster = new MultiMasterCluster(new ClusterApp(), 'x', { replicas: 3, infrastructure, distribution });
    let error;
    try { new SystemdUnit({ name: 'x' }); } catch (e) { error = e; }
    console.log(cluster.machine('m0') instanceof MachineConfig, error instanceof KvorumError,
      require('kvorum/roles').ExistingHosts === ExistingHosts, require('kvorum/core').KvorumError === KvorumError);`;
  expect(repo.node('-e', script)).toEqual({ status: 0, stdout: 'true true true true\n', stderr: '' });
});
