import { defineFinding } from '../core/errors/finding-type';

/** Runbook codes: clusters that runbooks cannot describe, and procedures that would lose data or the quorum. */
export const OPERATIONS = {
  twice: defineFinding('operations', {
    code: 'KV8001',
    level: 'error',
    title: 'two hosts of a cluster have the same name or address',
    explanation: 'Runbooks remove etcd members by address and nodes by name, so they could remove the wrong one.',
    fix: 'give each host its own name and address',
    source: 'kvorum',
  }),
  count: defineFinding('operations', {
    code: 'KV8002',
    level: 'error',
    title: 'the number of etcd members is not supported',
    explanation:
      'An even number of members tolerates no more failures than one member fewer, and more than seven members slow down every write.',
    fix: 'have 1, 3, 5 or 7',
    source: 'etcd',
  }),
  ipv6: defineFinding('operations', {
    code: 'KV8003',
    level: 'error',
    title: 'runbooks do not support IPv6 host addresses',
    explanation: 'Their commands put the address into URLs, where an IPv6 address needs brackets.',
    fix: 'name the host by its DNS name',
    source: 'kvorum',
  }),
  noArbiter: defineFinding('operations', {
    code: 'KV8004',
    level: 'error',
    title: 'this Deckhouse release does not support an etcd arbiter',
    explanation:
      'Releases before 1.75 ignore the label of an arbiter, so the two masters would have no third etcd member.',
    fix: 'upgrade to release 1.75 first, or use 1, 3, 5 or 7 masters',
    source: 'Deckhouse',
  }),
  unknownHost: defineFinding('operations', {
    code: 'KV8101',
    level: 'error',
    title: 'a procedure names a host that the cluster does not have',
    explanation: 'Procedures identify hosts by their names in the definition of the cluster.',
    fix: 'name a host of the cluster',
    source: 'kvorum',
  }),
  evenResult: defineFinding('operations', {
    code: 'KV8102',
    level: 'error',
    title: 'the cluster would end with an even number of masters, or with none',
    explanation:
      'With two masters every write needs both, so losing either stops the cluster. An even number is allowed only as an intermediate step.',
    fix: 'end with 1, 3, 5 or 7 masters, or with two and an arbiter',
    source: 'etcd',
  }),
  nothingToDo: defineFinding('operations', {
    code: 'KV8103',
    level: 'error',
    title: 'the cluster is already in the requested state',
    explanation: 'There is nothing to do.',
    fix: 'name what the cluster does not have yet, or do nothing',
    source: 'kvorum',
  }),
  addressInUse: defineFinding('operations', {
    code: 'KV8104',
    level: 'error',
    title: 'a new host has the name or the address of another one',
    explanation: 'etcd and Kubernetes would mistake one for the other.',
    fix: 'give the new host a name and an address of its own',
    source: 'etcd, Kubernetes',
  }),
  noMajority: defineFinding('operations', {
    code: 'KV8105',
    level: 'error',
    title: 'etcd has lost quorum',
    explanation:
      'Without quorum etcd accepts no writes, and no member can be added or removed. The usual repair would destroy the last copy of the data: ' +
      '`kubeadm reset` empties the data directory and exits 0.',
    fix: 'switch one of the lost masters on again, or run recover-quorum',
    source: 'etcd, kubeadm',
  }),
  hasMajority: defineFinding('operations', {
    code: 'KV8106',
    level: 'error',
    title: 'etcd still has quorum',
    explanation:
      'A recovery creates a new cluster from one copy of the data. If the old one still accepts writes, the result is a split brain.',
    fix: 'run replace-master, for one lost master at a time',
    source: 'etcd',
  }),
  otherIsDead: defineFinding('operations', {
    code: 'KV8107',
    level: 'error',
    title: 'another master is lost, too',
    explanation: 'A procedure that temporarily removes a member needs all other members to be healthy.',
    fix: 'bring the other master back first',
    source: 'etcd',
  }),
  isAlive: defineFinding('operations', {
    code: 'KV8108',
    level: 'error',
    title: 'the master that is to be replaced is alive',
    explanation:
      'A healthy master is removed in a different order than a lost one: first its workloads, then its etcd member.',
    fix: 'run rebuild-masters, which recreates healthy masters',
    source: 'kvorum',
  }),
  onlyMaster: defineFinding('operations', {
    code: 'KV8109',
    level: 'error',
    title: 'it is the only master',
    explanation: 'It has the only copy of the data.',
    fix: 'scale to three masters first',
    source: 'etcd',
  }),
  notServed: defineFinding('operations', {
    code: 'KV8110',
    level: 'error',
    title: 'the procedure is not available for this kind of cluster',
    explanation: 'Some procedures apply to components that only kubeadm clusters have.',
    fix: 'use the runbook that the message names',
    source: 'kvorum',
  }),
  skippedVersion: defineFinding('operations', {
    code: 'KV8112',
    level: 'error',
    title: 'an upgrade skips a minor version',
    explanation: 'Kubernetes and etcd can read the data of the version just before, but not of older ones.',
    fix: 'upgrade one minor version at a time',
    source: 'Kubernetes, etcd',
  }),
  notNewer: defineFinding('operations', {
    code: 'KV8113',
    level: 'error',
    title: 'the version of an upgrade is not newer than the one that runs',
    explanation: 'An older version cannot read the data that a newer one has written.',
    fix: 'name a newer version; to go back, restore a snapshot taken with the older version',
    source: 'Kubernetes, etcd',
  }),
  notProven: defineFinding('operations', {
    code: 'KV8111',
    level: 'error',
    title: 'the plan could not be verified',
    explanation:
      'Each plan is run on a model of the cluster before it is written. A step with an unmet precondition could lose data or quorum.',
    fix: 'report it, and do not run the procedure by hand',
    source: 'kvorum',
  }),
} as const;
