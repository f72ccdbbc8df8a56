import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import type { ExistingWorker } from 'kvorum';
import type { DeckhouseProps } from 'kvorum/deckhouse';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

import { ExistingObjects } from '../../../lib/deckhouse/existing-objects';
import { ClusterConfiguration, StaticClusterConfiguration } from '../../../lib/deckhouse/resources/dhctl-documents';
import { StaticInstance } from '../../../lib/deckhouse/resources/cluster-objects';
import { errorsOf } from '../../support/errors';
import { findingsOf } from '../../support/findings';
import { outcome } from './outcome';

// The addresses of hosts against all networks that a program knows.

const masters = [0, 1, 2].map((i) => ({ name: `m${i}`, address: `10.0.0.1${i}` }));

/** What is said about the hosts of a cluster, as `CODE path property: given`. */
function said(deckhouse: DeckhouseProps, workers: readonly ExistingWorker[] = [], ssh = true): readonly string[] {
  const app = ClusterApp.forTesting();
  const program = (): unknown =>
    new MultiMasterCluster(app, 'prod', {
      replicas: 3,
      distribution: new Deckhouse({
        release: DeckhouseRelease.V1_76,
        cni: Cni.cilium(),
        deckhouse: { releaseChannel: 'Stable' },
        ...deckhouse,
      }),
      infrastructure: new ExistingHosts({
        masters,
        workers,
        ...(ssh ? { ssh: { user: 'ops', privateKey: SecretValue.fromEnv('SSH_KEY') } } : {}),
      }),
    }).deckhouse.addNodeGroup('by-hand');
  const errors = errorsOf(program);
  return (errors.length > 0 ? errors : findingsOf(app)).map((e) => `${e.code} ${e.path} ${e.property}: ${e.given}`);
}
const worker = (address: string): readonly ExistingWorker[] => [{ name: 'w', address }];

describe('internal networks', () => {
  it.each([true, false])('must contain every host, however it is set up (over SSH: %p)', (ssh) => {
    expect(said({ internalNetworkCIDRs: ['192.168.199.0/24'] }, [], ssh)).toEqual([
      'KV3511 prod infrastructure: m0 10.0.0.10, m1 10.0.0.11, m2 10.0.0.12',
    ]);
    expect(said({ internalNetworkCIDRs: ['10.0.0.0/24'] }, worker('172.16.0.9'), ssh)).toEqual([
      'KV3511 prod infrastructure: w 172.16.0.9',
      ...(ssh ? [] : ['KV3009 prod infrastructure.ssh: ']),
    ]);
  });

  it('may be several', () => {
    expect(said({ internalNetworkCIDRs: ['10.0.0.0/24', '172.16.0.0/24'] }, worker('172.16.0.9'))).toEqual([]);
  });

  it.each([
    ['10.0.0.0', true],
    ['10.0.0.1', false],
    ['10.0.0.254', false],
    ['10.0.0.255', true],
  ])('reserve their first and last address: %s', (address, isRefused) => {
    const expected = isRefused ? [`KV3512 prod infrastructure: w ${address}`] : [];
    expect(said({ internalNetworkCIDRs: ['10.0.0.0/24'] }, worker(address))).toEqual(expected);
  });

  it('reserve no address in a /31', () => {
    const internalNetworkCIDRs = ['10.0.0.0/24', '172.16.0.8/31'];
    expect(said({ internalNetworkCIDRs }, worker('172.16.0.8'))).toEqual([]);
  });
});

describe('the Pod and Service networks', () => {
  it.each<[string, DeckhouseProps, string, boolean]>([
    ['the default one of Pods', {}, '10.111.7.1', true],
    ['the default one of Services', {}, '10.222.1.1', true],
    ['one beside them', {}, '10.112.0.1', false],
    ['a given one of Pods', { install: { podSubnetCIDR: '10.0.4.0/22' } }, '10.0.5.1', true],
    ['a given one of Services', { install: { serviceSubnetCIDR: '10.0.4.0/22' } }, '10.0.5.1', true],
    ['what was the default', { install: { podSubnetCIDR: '10.50.0.0/16' } }, '10.111.7.1', false],
  ])('must not contain a host: %s', (_, deckhouse, address, isRefused) => {
    expect(said(deckhouse, worker(address))).toEqual(isRefused ? [`KV3510 prod infrastructure: w ${address}`] : []);
  });
});

it.each(['127.0.0.1', '169.254.1.1', '0.0.0.0', '224.0.0.5', '240.0.0.1', '255.255.255.255'])(
  'no host may have the address %s',
  (address) => {
    expect(said({}, worker(address))).toEqual([`KV2004 prod infrastructure.workers[0].address: "${address}"`]);
  },
);

describe('a StaticInstance outside a cluster', () => {
  const instance = (address: string) => (chart: Parameters<Parameters<typeof outcome>[1]>[0]) => {
    ExistingObjects.of(chart).addSshCredentials('ssh');
    new ClusterConfiguration(chart, 'cluster', {
      clusterType: 'Static',
      podSubnetCIDR: '10.111.0.0/16',
      serviceSubnetCIDR: '10.222.0.0/16',
      kubernetesVersion: 'Automatic',
    });
    new StaticClusterConfiguration(chart, 'static', { internalNetworkCIDRs: ['10.0.0.0/16'] });
    new StaticInstance(chart, 'w', {
      metadata: { name: 'w' },
      spec: { address, credentialsRef: { kind: 'SSHCredentials', name: 'ssh' } },
    });
  };

  it.each([
    [
      '10.111.0.9',
      [
        'KV3511 spec.address: hosts have addresses in none of the internal networks (w 10.111.0.9)',
        'KV3510 spec.address: hosts have addresses in the network of the Pods (w 10.111.0.9)',
      ],
    ],
    ['192.168.0.9', ['KV3511 spec.address: hosts have addresses in none of the internal networks (w 192.168.0.9)']],
    ['10.0.255.255', ['KV3512 spec.address: hosts have the first or the last address of 10.0.0.0/16 (w 10.0.255.255)']],
    ['10.0.0.9', []],
  ])("is checked against the program's networks: %s", (address, expected) => {
    expect(outcome('KV351', instance(address))).toEqual(expected);
  });

  it.each([
    ['127.0.0.1', true],
    ['128.0.0.1', false],
  ])('is checked by its address alone: %s', (address, isRefused) => {
    expect(outcome('KV3513', instance(address)).length).toBe(isRefused ? 1 : 0);
  });
});
