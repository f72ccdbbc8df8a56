/** Whole runs of status.sh. Each has several independent problems, so that a few runs produce every kind of answer. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { ClusterShape } from 'kvorum/operations';

import { deckhouseShape, kubeadmShape, mastersAlone } from '../../shapes';
import { recordHost } from '../recorded-host';
import type { Recording } from './answer-file';
import { parseRecordings } from './answer-file';
import { CERTIFICATE, MANIFESTS } from './status-hosts';
import { StoredHosts } from './stored-hosts';

const [FIRST, SECOND, THIRD] = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const WORKER = { name: 'worker-1', address: '10.0.0.21' };
const [ONE, THREE] = [kubeadmShape(1), kubeadmShape(3)];

interface Case {
  readonly name: string;
  readonly shape: ClusterShape;
  readonly prepare: (world: StoredHosts) => void;
  readonly answers: readonly string[];
}

const unit = (name: string, state: string): string => `Id=${name}\nLoadState=loaded\nActiveState=${state}\n`;
const member = (n: number): string =>
  `a${n}, started, master-${n}, https://10.0.0.${n}:2380, https://10.0.0.${n}:2379, false\n`;

const CASES: readonly Case[] = [
  {
    name: 'disk space and backups',
    shape: THREE,
    prepare: (world) => {
      world.write(FIRST, 'free', '12');
      world.write(FIRST, 'mount', `${world.path(`disks/${FIRST}/var/lib/etcd`)}\n`);
      world.write(FIRST, 'var/lib/etcd/old.db', 'x'.repeat(3_000_000));
      world.write(SECOND, 'free', '900000');
      world.write(SECOND, 'var/lib/etcd/etcd-backup.tar.gz');
      world.write(THIRD, 'var/lib/kubelet/.free-inodes', '0');
      world.keep('fields', '"DBSize" : 900000000\n"DBSizeInUse" : 90000000\n"DBSizeQuota" : 2147483648\n');
    },
    answers: [
      ...['full /var/lib/etcd', 'own-disk yes', 'largest-file 3 /var/lib/etcd/old.db', 'low-space 878 /var/lib/etcd'],
      ...['no-inodes /var/lib/kubelet', 'size 858 2048', 'unused yes', 'unused-space 858 90'],
    ],
  },
  {
    name: 'read-only disks, and etcd without quorum',
    shape: THREE,
    prepare: (world) => {
      world.write(FIRST, 'etc/kubernetes/.read-only');
      world.write(SECOND, 'var/lib/etcd/.read-only');
      for (const address of [SECOND, THIRD]) {
        world.stop(address, 'etcd', 'kube-apiserver');
        world.remove(`disks/${address}/${MANIFESTS}/etcd.yaml`);
      }
      world.write(SECOND, 'etc/kubernetes/stopped/etcd.yaml');
      world.remove(`disks/${THIRD}/etc/kubernetes/pki/etcd/ca.crt`);
    },
    answers: [
      ...['unwritable /etc/kubernetes', 'read-only /var/lib/etcd', 'etcd silent', 'progress 3000000000601'],
      ...['runbook-stopped-etcd yes', 'blank yes'],
    ],
  },
  {
    name: 'certificates, timers, the clock and the virtual IP',
    shape: kubeadmShape(1, { joins: 'boot', tokenExpires: true, virtualIp: '10.0.0.100' }),
    prepare: (world) => {
      world.write(FIRST, CERTIFICATE, 'ends 2020-01-01 12:30 UTC\n');
      world.write(FIRST, 'var/lib/kubelet/pki/kubelet-client-current.pem', 'ends 2021-01-01 12:30 UTC\n');
      world.write(FIRST, 'var/lib/kvorum/renewal-status', 'failed openssl is not installed\n');
      world.write(FIRST, 'var/lib/kvorum/renewal-unfinished.tar');
      world.write(FIRST, 'units', unit('kvorum-renew-certificates.timer', 'inactive'));
      world.write(FIRST, 'etc/systemd/system/timers.target.wants/kvorum-token.timer');
      world.write(FIRST, 'clock', '-30');
      world.write(FIRST, 'addresses', '10.0.0.100\n');
    },
    answers: [
      ...[`expired /${CERTIFICATE} 2020-01-01 12:30 UTC`, 'kubelet-expired 2021-01-01 12:30 UTC'],
      ...['renewal failed openssl is not installed', 'timer-off kvorum-renew-certificates.timer stopped'],
      ...['renewal-begun yes', 'renews-token yes', 'clock {now -30}', 'virtual-ip 10.0.0.100/32 dev eth0'],
    ],
  },
  {
    name: 'programs and delivered files',
    shape: ONE,
    prepare: (world) => {
      recordHost(world, FIRST, 'start');
      world.write(FIRST, `${MANIFESTS}/kube-scheduler.yaml`, '    - --v=1\n');
      world.write(FIRST, `${MANIFESTS}/etcd.yaml.bak`);
      world.write(FIRST, 'units', `${unit('containerd.service', 'inactive')}\n${unit('kubelet.service', 'failed')}`);
      world.write(FIRST, 'seconds-changed', '11');
      world.stop(FIRST, 'containerd', 'kube-scheduler');
      world.log(FIRST, 'kube-scheduler', 'Error: unknown flag');
    },
    answers: [
      ...[
        'record yes',
        'differs edited kube-scheduler',
        'flag kube-scheduler v 1',
        `copies /${MANIFESTS}/etcd.yaml.bak`,
      ],
      ...['runtime containerd', 'crashes-kubelet yes', 'starting-kube-scheduler 11'],
      'last-error-kube-scheduler Error: unknown flag',
    ],
  },
  {
    name: 'two etcd clusters, and a blocked port',
    shape: THREE,
    prepare: (world) => {
      world.keep(`members-${FIRST}`, member(1));
      world.keep('members', member(2) + member(3));
      world.write(FIRST, 'is-empty');
      world.write(FIRST, `${MANIFESTS}/etcd.yaml`, `    - --initial-cluster=master-1=https://${FIRST}:2380\n`);
      world.write(FIRST, `blocked-${SECOND}:2380`, '28');
      world.write(SECOND, 'iptables', '*filter\n[5:300] -A INPUT -p tcp -j DROP\n');
      world.write(SECOND, 'var/lib/kvorum/recovered', '42\n');
      world.write(THIRD, 'hash', '555');
    },
    answers: [
      ...['empty yes', 'keys 190', 'keys 640', 'may-bootstrap yes', 'recovered 42', `early-hash ${THIRD} 4530 555 40`],
      ...[`connects ${SECOND} 2380 timed out`, 'blocker iptables -D INPUT -p tcp -j DROP'],
    ],
  },
  {
    name: 'slow etcd responses, and a master that is off',
    shape: THREE,
    prepare: (world) => {
      world.keep('took', '1.734s\n');
      world.power(THIRD, false);
    },
    answers: ['slow 1734', 'peers slow', 'ssh-exit 255'],
  },
  {
    name: 'a member that the others cannot reach',
    shape: THREE,
    prepare: (world) => world.power(THIRD, false),
    answers: [`silent-member ${THIRD}`, 'peers yes'],
  },
  {
    name: 'slow etcd writes, and an alarm',
    shape: ONE,
    prepare: (world) => {
      world.keep('seconds-per-write', '0.5\n');
      world.keep('alarms', 'memberID:11 alarm:NOSPACE\n');
    },
    answers: ['slow 500', 'alarms memberID:11 alarm:NOSPACE'],
  },
  {
    name: 'errors in logs',
    shape: ONE,
    prepare: (world) => {
      // Times in the future stay recent, however long the test takes.
      const line = (text: string, seconds = 3600): string =>
        `${new Date(world.createdAt + seconds * 1000).toISOString()} stderr F E1227 1 a.go:1] ${text}\n`;
      const log = (program: string, text: string): void =>
        world.write(FIRST, `var/log/pods/kube-system_${program}-a_1/${program}/0.log`, text);
      const unreadable = 'unexpected ListAndWatch error: unable to transform key "/registry/secrets/shop/key"';
      log('kube-apiserver', (line(unreadable) + line('failing closed')).repeat(2));
      log('kube-scheduler', line('Unauthorized').repeat(2));
      log('kube-proxy', line('Failed to watch', -45) + line('Failed to watch'));
      world.keep('stored-secret', 'k8s:enc:aescbc:v1:key1:data');
      world.write(
        FIRST,
        'journal-kubelet',
        '"CreatePodSandbox for pod failed" err="no image" pod="shop/web"\n'.repeat(2),
      );
    },
    answers: [
      'blocked-write failing closed',
      'cannot-watch-kube-proxy Failed to watch',
      'rejected-kube-scheduler Unauthorized',
      'no-sandbox shop/web no image',
    ],
  },
  {
    name: 'rejected requests, and recent changes',
    shape: ONE,
    prepare: (world) => {
      world.keep('answer-pod', '400 {"message":"denied the request"}');
      world.keep('list-workloads', 'kube-proxy|kube-system|kube-proxy|kube-proxy|{}|{}\n');
      world.keep('fails-replacement', 'exceeded quota: small\n');
      world.keep('list-changes', `${new Date(world.createdAt).toISOString()} helm FlowSchema limit\n`);
    },
    answers: ['pod denied the request', 'copy ok', 'replacement exceeded quota: small'],
  },
  {
    name: 'a DaemonSet whose status leaves out a node',
    shape: THREE,
    prepare: (world) => {
      world.keep('list-daemonsets', 'daemon-set kube-system kube-proxy 2 2\ndaemon-set kube-system calico-node 3 3\n');
      world.keep('list-running', 'kube-proxy-aaaaa\n');
    },
    answers: ['daemon-set kube-system kube-proxy 2 2', 'kube-proxy-aaaaa'],
  },
  {
    name: 'Deckhouse with a worker',
    shape: deckhouseShape(1, { workers: [WORKER] }),
    prepare: (world) => {
      world.showNodes([{ name: 'master-1' }, { name: WORKER.name, isMaster: false }]);
      world.power(WORKER.address, true);
      world.stop(WORKER.address, 'kubelet');
      world.keep('list-keys', `sa.key ${btoa('delivered')}\n`);
    },
    answers: [
      'queue empty',
      'worker-logs worker-1 ok',
      'stopped-kubelet yes',
      'delivered /etc/kubernetes/pki/sa.key 373e0712c83cffe1',
    ],
  },
  {
    name: 'Deckhouse with a failing task, and a worker that has not joined',
    shape: deckhouseShape(1, { workers: [WORKER] }),
    prepare: (world) => {
      world.keep('queue', ' 1. ModuleRun:main:upmeter:failures 3:no image\n');
      world.keep('list-instances', 'instance worker-1 Pending|\n');
      world.keep('list-addresses', 'node-address 10.0.0.1\n');
    },
    answers: [
      'tasks-stay yes',
      'failing-task ModuleRun:main:upmeter',
      'instance worker-1 Pending|',
      'node-address 10.0.0.1',
    ],
  },
  {
    name: 'a node that joins, pulls and forwards nothing',
    shape: ONE,
    prepare: (world) => {
      world.write(FIRST, 'etc/kubernetes/bootstrap-kubelet.conf');
      world.write(FIRST, 'iptables', '*filter\n:FORWARD DROP [0:0]\n');
      const error = 'failed to pull image \\"pause:3.10\\": not found';
      world.write(
        FIRST,
        'journal-kubelet',
        `E1 1 a.go:1] "CreatePodSandbox for pod failed" err="${error}" pod="a/b"\n`,
      );
    },
    answers: [
      'joining yes',
      'drop-policy forward iptables ip filter FORWARD',
      'failed-pull sandbox a/b pause:3.10 docker.io not found',
    ],
  },
  {
    name: 'the latest changes',
    shape: ONE,
    prepare: (world) => {
      world.keep('list-pods', 'dns-pod a master-1 10.244.0.2 False\n');
      world.keep('list-changes', `${new Date(world.createdAt).toISOString()} helm FlowSchema limit\n`);
    },
    answers: ['recent-change 0 helm flowschema/limit'],
  },
  {
    name: 'masters with an external etcd',
    shape: mastersAlone(3),
    prepare: (world) => world.stop(SECOND, 'kube-apiserver'),
    answers: ['api ready', 'api silent'],
  },
];

const recordings = new Map<Case, Recording>();
async function ask(one: Case): Promise<Recording> {
  if (!recordings.has(one)) {
    const world = new StoredHosts(one.shape);
    one.prepare(world);
    const { recording, outcome } = await world.record().finally(() => world.end());
    expect(outcome.stderr).toBe('');
    recordings.set(one, recording);
  }
  return recordings.get(one)!;
}

function linesOf({ connections }: Recording): readonly string[] {
  return [...connections.values()]
    .flatMap((answers) => [...answers.values()].flatMap((lines) => lines.split('\n')))
    .map((line) => line.replace(/^early |\{lab\}\/disks\/[\d.]+/g, '').trimEnd());
}

/** The functions that have asked, and the words of the answers without the program that they are about. */
function kindsOf(recording: Recording): readonly string[] {
  const words = linesOf(recording).flatMap((line) => /^[a-z-]+(?= |$)/.exec(line) ?? []);
  return [
    ...[...recording.connections.keys()].map((name) => name.split(' ')[1]!),
    ...words.map((word) => word.replace(/-(?:kube.*|proxy-.*|etcd|haproxy|keepalived|containerd)$/, '')),
  ];
}

test.each(CASES.map((one) => [one.name, one] as const))('%s', async (_, one) => {
  const lines = linesOf(await ask(one));
  expect(one.answers.filter((answer) => !lines.includes(answer))).toEqual([]);
});

test('these runs produce every kind of stored answer that stub hosts can compute', async () => {
  const produced = new Set<string>();
  for (const one of CASES) for (const kind of kindsOf(await ask(one))) produced.add(kind);
  const folder = join(__dirname, 'answers');
  const stored = readdirSync(folder).flatMap((file) => [
    ...parseRecordings(readFileSync(join(folder, file), 'utf8')).values(),
  ]);
  // Tests write these lines themselves: the questions need a real node, or a kubectl that evaluates templates.
  const given = [
    ...['api-service', 'dns', 'flannel-lacks', 'lacks-program', 'large-packets', 'no-pod-addresses', 'other-network'],
    ...[
      'pod-dns',
      'pod-dns-works',
      'scheduled-backup',
      'stale-bridge',
      'cordoned-node',
      'denied',
      'group-has',
      'node-group',
      'node-has',
      'open-node',
    ],
    ...['pending', 'unscheduled', 'webhook', 'extra-file', 'direct', 'missing-name'],
  ];
  expect([...new Set(stored.flatMap(kindsOf))].filter((kind) => !produced.has(kind)).sort()).toEqual(given.sort());
});
