import { defineFinding } from '../core/errors/finding-type';

/** Codes for problems between the strategies of a cluster. */
export const ROLES = {
  needsFixedAddress: defineFinding('roles', {
    code: 'KV2201',
    level: 'error',
    title: 'a host needs an address that is known at synth',
    explanation:
      'The address is part of a file or an object that is written at synth, but the infrastructure knows it only ' +
      'after apply, or not at all.',
    fix: 'give the host a fixed address',
    source: 'kvorum',
  }),
  noSuchMaster: defineFinding('roles', {
    code: 'KV2202',
    level: 'error',
    title: 'the first master is not a master of the cluster',
    explanation: 'The control plane starts on one master, and the others join it. Select it by the name of its host.',
    fix: 'set firstMaster to the name of a master, or leave it out to use the first in the list',
    source: 'kvorum',
  }),
  noCdktf: defineFinding('roles', {
    code: 'KV2203',
    level: 'error',
    title: 'a strategy creates a Terraform stack, and cdktf is not installed',
    explanation:
      'cdktf is an optional peer dependency: only programs that create stacks need it, or its successor cdktn.',
    fix: 'npm install cdktf',
    source: 'kvorum',
  }),
  notServed: defineFinding('roles', {
    code: 'KV2204',
    level: 'error',
    title: 'the distribution does not support an option of the cluster',
    explanation:
      'An option that the distribution does not support would have no effect, and you would not notice until ' +
      'it is needed.',
    fix: 'leave the option out, or use a distribution that supports it',
    source: 'kvorum',
  }),
  conflict: defineFinding('roles', {
    code: 'KV2205',
    level: 'error',
    title: 'two strategies of a cluster cannot work together',
    explanation: 'The distribution, the infrastructure and the endpoint have requirements for each other.',
    fix: 'replace one of the two',
    source: 'kvorum',
  }),
  partsWithoutMachine: defineFinding('roles', {
    code: 'KV2206',
    level: 'error',
    title: 'a host has parts, but the distribution writes no machine config for it',
    explanation:
      'Parts from the infrastructure and the endpoint are installed through the machine config of a host. ' +
      'Distributions that prepare their hosts themselves, such as Deckhouse, write none, so nothing would install ' +
      'the parts.',
    fix: 'leave the parts out and install them by other means, or use a distribution that writes machine configs',
    source: 'kvorum',
  }),
  noMachineOs: defineFinding('roles', {
    code: 'KV2207',
    level: 'error',
    title: 'the operating system of a host is unknown',
    explanation: 'The distribution writes a machine config for the host, whose format depends on the operating system.',
    fix: 'give the operating system where the hosts are described, for example os: MachineOs.altContainer(); for hosts that do not boot from Ignition, use the distribution ExistingKubeadm',
    source: 'kvorum',
  }),
  noMachine: defineFinding('roles', {
    code: 'KV2208',
    level: 'error',
    title: 'the cluster has no machine config of this name',
    explanation: 'A machine config has the name of its host, and exists only if the distribution needs one.',
    fix: 'use the name of a host that has a machine config',
    source: 'kvorum',
  }),
  badStep: defineFinding('roles', {
    code: 'KV2209',
    level: 'error',
    title: 'a step is invalid',
    explanation:
      'Reports and runbooks are based on steps. Each needs a unique id, and can refer only to hosts of the cluster ' +
      'and to earlier steps.',
    fix: 'correct the class that returned the step',
    source: 'kvorum',
  }),
  hostName: defineFinding('roles', {
    code: 'KV2210',
    level: 'error',
    title: 'the distribution does not accept the name of a host',
    explanation: 'Some platforms accept host names with dots, others only single labels.',
    fix: 'give the host a name without dots',
    source: 'kvorum',
  }),
  noGroups: defineFinding('roles', {
    code: 'KV2211',
    level: 'error',
    title: 'the distribution has no node groups',
    explanation:
      'Some platforms set up nodes in groups, others individually. Options of a group would have no effect there.',
    fix: 'leave groups out, and set the options for each host',
    source: 'kvorum',
  }),
  smallEtcdDisk: defineFinding('roles', {
    code: 'KV2212',
    level: 'warning',
    title: 'etcd may grow beyond its disk',
    explanation:
      'The disk holds the database, a second copy while it is defragmented or restored, and about 1 GB of logs. A ' +
      'full disk stops etcd, and all masters fill up together.',
    fix: 'enlarge etcdDiskSize, or lower quota-backend-bytes of etcd',
    source: 'kvorum',
  }),
  unusedSsh: defineFinding('roles', {
    code: 'KV2213',
    level: 'warning',
    title: 'an SSH prop of the hosts has no effect',
    explanation:
      'Only Deckhouse and its installer log in with `ssh` and `installerSsh`. Scripts and commands use `login`.',
    fix: "remove it, and set your own login on the cluster, for example login: { user: 'ops' }",
    source: 'kvorum',
  }),
  unknownLoginHost: defineFinding('roles', {
    code: 'KV2214',
    level: 'warning',
    title: 'a login is for a host that the cluster does not have',
    explanation: 'The keys of `login.hosts` are the names of hosts in the program or in the lock.',
    fix: 'correct the name, or remove the entry',
    source: 'kvorum',
  }),
  noSettingsYet: defineFinding('roles', {
    code: 'KV2215',
    level: 'error',
    title: 'the settings of a strategy were read before it was passed to a cluster',
    explanation: "Some defaults depend on the cluster's name, its hosts and its lock.",
    fix: 'create the MultiMasterCluster first, then read the settings',
    source: 'kvorum',
  }),
} as const;
