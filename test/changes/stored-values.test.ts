import type { ClusterRecord } from 'kvorum/operations';
import { ClusterChanges, Lock } from 'kvorum/operations';

import { STORED, storedPool, storedRuntimeObstacle } from '../../lib/changes/lock/stored-values';
import { migrated } from './earlier-lock';
import { rowsBetween } from './records';

const cluster = (fields: ClusterRecord['fields']): ClusterRecord => ({
  ...{ platform: 'kubeadm', masters: 3, hosts: {}, held: {}, objects: {} },
  fields,
});
const withEtcd = (value: string) => migrated(cluster({ 'kubeadm etcd': { value, change: 'refused' } }));

// Users' locks contain these strings. Add to the lists, but never edit them.
describe('the identifiers in locks', () => {
  it('are the released values', () => {
    expect(STORED).toEqual({
      none: 'none',
      stackedEtcd: 'on the masters',
      externalEtcd: 'outside the cluster',
      usedEndpoint: 'used',
      healthOnly: 'health checks only',
      imageSize: 'as the image',
      cloudBalancer: 'cloud load balancer',
      externalBalancer: 'external load balancer',
    });
    expect(storedPool('fast', '/data')).toBe('fast in /data');
    expect(storedRuntimeObstacle('a.sh', '/etc/containerd/conf.d')).toBe(
      'refused while NodeGroupConfiguration a.sh writes to /etc/containerd/conf.d: remove that first, and the files on the nodes',
    );
  });

  it('include every released effect', () => {
    const effects =
      `in place; refused; refused once set; stays on; upgrades Kubernetes; upgrades Deckhouse; adds or removes nodes;
      replaces nodes; replaces masters; disrupts nodes; restarts kubelet; restarts the control plane;
      restarts the control plane and kubelet; restarts the control plane, for new Pods; changes the members of etcd;
      rotates the encryption key; is set when the cluster is made; upgrades Deckhouse on LTS; scales masters; taints nodes;
      needs reboots; new clusters only; new machines only; by hand; unknown; moves masters; moves nodes; places machines;
      changes public addresses; grows while it is off; refused by Terraform; restarts machines; grows disks;
      replaces lost masters; stops; replaces; replaces when smaller`.split(/;\s+/);
    const fields = Object.fromEntries(effects.map((change, i) => [`kubeadm field${i}`, { change }]));
    const lock = Lock.parse(JSON.stringify({ version: 2, clusters: { prod: { ...cluster({}), fields } } }));
    expect(lock.cluster('prod')?.fields).toEqual(fields);
  });
});

describe('the identifier of an earlier release', () => {
  it('is not a change', () => {
    expect(rowsBetween(withEtcd('outside of the cluster'), withEtcd(STORED.externalEtcd))).toEqual([]);
  });

  it('still differs from another identifier, and is reported as the current one', () => {
    const { changes } = new ClusterChanges('prod', withEtcd('outside of the cluster'), withEtcd(STORED.stackedEtcd));
    expect(changes).toMatchObject([{ before: 'outside the cluster', after: 'on the masters', effect: 'refused' }]);
  });

  it('is an alias only in its own field', () => {
    const withLabel = (value: string) => cluster({ 'rack label': { value, change: 'unknown' } });
    expect(rowsBetween(withLabel('outside of the cluster'), withLabel('outside the cluster'))).toHaveLength(1);
  });
});

describe('the plan', () => {
  const withDisk = (property: string, value: unknown) =>
    cluster({ [`disk/a ${property}`]: { value, change: 'in place' } });

  it('shows the label of an identifier', () => {
    expect(rowsBetween(withDisk('rootDiskSize', STORED.imageSize), withDisk('rootDiskSize', 30))).toEqual([
      '~ disk a | rootDiskSize | size of the image -> 30',
    ]);
  });

  it("shows a user's value unchanged if it equals an identifier", () => {
    expect(rowsBetween(withDisk('label', STORED.imageSize), withDisk('label', 'b'))).toEqual([
      '~ disk a | label | as the image -> b',
    ]);
  });

  it.each([
    [storedRuntimeObstacle('a.sh', '/etc/x'), 'a.sh writes to /etc/x: first remove it, and its files on the nodes'],
    ['drain the rack first', '; drain the rack first'],
  ])('shows the obstacle "%s"', (obstacle, shown) => {
    const withType = (value: string) => cluster({ 'rack type': { value, change: 'in place', obstacle } });
    expect(rowsBetween(withType('a'), withType('b'))).toEqual([expect.stringContaining(shown)]);
  });
});

it('the suggested correction quotes a value with spaces', () => {
  const [finding] = new ClusterChanges('prod', withEtcd(STORED.stackedEtcd), withEtcd(STORED.externalEtcd)).findings();
  expect(finding?.details.fix).toContain("`kvorum accept prod --correct 'etcd=outside the cluster'`");
});
