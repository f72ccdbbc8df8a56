import { defineFinding } from '../core/errors/finding-type';

/** Codes of machines on libvirt. */
export const LIBVIRT = {
  majorityOnOne: defineFinding('libvirt', {
    code: 'KV7501',
    level: 'error',
    advice: true,
    title: 'the loss of one hypervisor would stop the cluster',
    explanation:
      'etcd needs a majority of its members. If a hypervisor runs more masters than the cluster can spare, every ' +
      'reboot of it stops the API, and the loss of its disks requires a recovery or a restore.',
    fix: 'add hypervisors until each master has its own',
    source: 'etcd',
  }),
  sharedHypervisor: defineFinding('libvirt', {
    code: 'KV7502',
    level: 'warning',
    title: 'several masters share a hypervisor',
    explanation:
      'Masters on one hypervisor fail together, so the cluster survives fewer failures than its number of masters ' +
      'suggests.',
    fix: 'add hypervisors until each master has its own, or acknowledge it for a trial',
    source: 'kvorum',
  }),
  smallMaster: defineFinding('libvirt', {
    code: 'KV7503',
    level: 'error',
    title: 'a master is too small',
    explanation:
      'kubeadm rejects a master with fewer than 2 CPUs or less than 1700 MB of memory, and the kernel keeps part of' +
      ' the memory for itself.',
    fix: 'give masters at least 2 cores and 2048 MiB',
    source: "kubeadm's preflight checks",
  }),
  outsideSubnet: defineFinding('libvirt', {
    code: 'KV7504',
    level: 'error',
    title: 'an address is not a host address of the subnet',
    explanation:
      'Machines, their gateway and the virtual address are in the network of the bridge. Its first and last ' +
      'addresses are reserved.',
    fix: 'choose an address in `subnet`, or correct `subnet`',
    source: 'kvorum',
  }),
  addressTaken: defineFinding('libvirt', {
    code: 'KV7505',
    level: 'error',
    title: 'an address is used twice on the bridge',
    explanation:
      'Hosts, hypervisors, the gateway and the virtual address share one network. If two of them have the same IP ' +
      'or MAC address, each gets part of the traffic.',
    fix: 'choose a free address',
    source: 'kvorum',
  }),
  badHypervisors: defineFinding('libvirt', {
    code: 'KV7506',
    level: 'error',
    title: 'the hypervisors cannot run the cluster',
    explanation:
      'Each hypervisor has its own name and URI, and at least one is active. Machines behind NAT cannot reach those' +
      ' on another hypervisor.',
    fix: 'correct `hypervisors`',
    source: 'kvorum',
  }),
  unknownName: defineFinding('libvirt', {
    code: 'KV7507',
    level: 'error',
    title: 'a host or hypervisor is not in the cluster',
    explanation:
      '`hosts` and `replacing` refer to hosts of the program, and a host can only be placed on an active ' +
      'hypervisor.',
    fix: 'use one of the names in the message',
    source: 'kvorum',
  }),
  notRetired: defineFinding('libvirt', {
    code: 'KV7508',
    level: 'error',
    title: 'a retired host is still in the cluster',
    explanation:
      '`apply.sh` destroys the machines of retired hosts. A master that is destroyed while it is a member still ' +
      'counts for the majority of etcd.',
    fix: 'remove its address, run the runbook that `kvorum plan` names, accept the change, and only then retire it',
    source: 'kvorum',
  }),
  forgottenHypervisor: defineFinding('libvirt', {
    code: 'KV7509',
    level: 'error',
    title: 'a hypervisor that runs hosts is missing from the program',
    explanation: 'Its machines may still run. New ones on other hypervisors would have the same addresses.',
    fix: "keep it in `hypervisors` with state: 'leaving' or state: 'lost' until the change is accepted",
    source: 'kvorum',
  }),
  noSuchDisk: defineFinding('libvirt', {
    code: 'KV7510',
    level: 'error',
    title: 'a machine config uses a disk that the machine does not have',
    explanation: 'Ignition waits 90 seconds for the device, and then the host ends up in emergency mode.',
    fix: 'add the disk to `extraDisks`, or correct its name',
    source: 'Ignition',
  }),
  noSuchInterface: defineFinding('libvirt', {
    code: 'KV7511',
    level: 'error',
    advice: true,
    title: 'keepalived uses an interface that the machine does not have',
    explanation:
      'The network interface of every machine is called lan0, whatever the image and the machine type. keepalived ' +
      'does not start with an interface that does not exist.',
    fix: 'remove interface, so that each master finds its own',
    source: 'keepalived',
  }),
} as const;
