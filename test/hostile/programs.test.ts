import { Construct } from 'constructs';
import * as root from 'kvorum';
import { ClusterApp } from 'kvorum';
import * as balancer from 'kvorum/balancer';
import * as deckhouse from 'kvorum/deckhouse';
import * as etcd from 'kvorum/etcd';
import * as kubeadm from 'kvorum/kubeadm';
import * as machine from 'kvorum/machine';
import * as libvirt from 'kvorum/libvirt';
import * as yandex from 'kvorum/yandex';

import { silentStderr } from '../support/stderr';
import { PROGRAMS } from './programs';

silentStderr();

it.each(PROGRAMS.map((program) => [program.name, program] as const))(
  '%s is accepted before it is changed',
  (_, { props, around, make }) => {
    const app = ClusterApp.forTesting();
    make(around(app), props());
    expect(app.render().length).toBeGreaterThan(1);
  },
);

// Bases of others, and documents of dhctl that DhctlConfiguration is made of.
const ELSEWHERE = [
  ...['ClusterApp', 'NodeGroupBase', 'PlatformObject', 'ModuleSettings', 'DhctlDocument', 'ClusterConfiguration'],
  ...['InitConfiguration', 'StaticClusterConfiguration', 'YandexClusterConfiguration', 'SSHConfig', 'SSHHost'],
  ...['CloudConfiguration', 'YandexResource', 'YandexDataSource', 'CheckedResource', 'CheckedDataSource'],
  // Settings of modules, as those of ControlPlaneManager.
  ...['GlobalSettings', 'NodeManager', 'DeckhouseSettings', 'UserAuthn', 'CertManager', 'CniModule'],
  // Takes what EtcdBackup takes.
  'DeckhouseArchiveCopy',
];

it('there is a program for every construct and every machine part', () => {
  const classes = Object.entries({
    ...root,
    ...deckhouse,
    ...etcd,
    ...machine,
    ...balancer,
    ...kubeadm,
    ...libvirt,
    ...yandex,
  }).flatMap(([name, value]) => {
    const prototype = (value as { readonly prototype?: { readonly bind?: unknown } }).prototype;
    return prototype instanceof Construct || typeof prototype?.bind === 'function' ? [name] : [];
  });
  expect(classes.length).toBeGreaterThan(40);
  const known = new Set([...ELSEWHERE, ...PROGRAMS.map(({ name }) => name.split(' ')[0])]);
  expect(classes.filter((name) => !known.has(name))).toEqual([]);
});
