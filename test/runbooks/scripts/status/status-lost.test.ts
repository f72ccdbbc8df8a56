/** What status.sh says when masters are lost: the next step depends on the majority, and on what comes back by itself. */
import type { ClusterShape } from 'kvorum/operations';

import { ARBITER, arbiterShape, deckhouseShape, etcdShape, kubeadmShape, mastersAlone } from '../../shapes';
import type { Finding } from './status-hosts';
import { CERTIFICATE } from './status-hosts';
import { StoredHosts } from './stored-hosts';

let world: StoredHosts;
afterEach(() => world.end());

type Case = readonly [
  name: string,
  shape: ClusterShape,
  change: () => void,
  code: number,
  findings: readonly Finding[],
];

async function says(...[, shape, change, code, findings]: Case): Promise<void> {
  world = new StoredHosts(shape);
  change();
  await world.expectVerdict(code, findings);
}

const FROM_DATABASE =
  "ssh 10.0.0.1 'cat /var/lib/etcd/member/snap/db' > etcd.db. Then ./restore-cluster.sh --snapshot etcd.db";
const BACKUP = '~/.kvorum/backups/prod/20260301T100000Z/etcd.db';
const DENIED = 'Authorized people only\nroot@10.0.0.2: Permission denied (publickey).\n';
const CRASH = '{"level":"fatal","ts":"2026","caller":"a.go:1","msg":"discovery failed","error":"walpb: crc mismatch"}';
const CUT_OFF = `'endpoint health --cluster')
  "$STUBS/etcdctl" "$@" | if [ "$ADDRESS" = 10.0.0.1 ]; then sed '/10.0.0.3/s/is healthy.*/is unhealthy/'; else cat; fi ;;`;
// The request ends some seconds after etcd's first slow answer, and etcd is fast from then on.
const SLOWS_ETCD = `*go-template=*)
  while [ -e "$LAB/took" ] && [ ! -e "$DISK/answers" ]; do /bin/sleep 0.1; done
  /bin/sleep 3; rm -f "$LAB/took"; exec "$STUBS/kubectl" "$@" ;;`;
const SLOW: Finding = ['master-1: etcd takes 1.73 s to respond or write', "ssh 10.0.0.1 'vmstat 1 5'"];
const [one, three, five] = [1, 3, 5].map((masters) => kubeadmShape(masters)) as [
  ClusterShape,
  ClusterShape,
  ClusterShape,
];
const off = (...addresses: readonly string[]): void => addresses.forEach((address) => world.power(address, false));
const stopEtcd = (...addresses: readonly string[]): void =>
  addresses.forEach((address) => world.stop(address, 'etcd', 'kube-apiserver'));

describe('for a host that does not respond', () => {
  test.each<Case>([
    [
      'it says what ssh has said: the machine may work',
      three,
      () => world.keep('ssh-10.0.0.2', DENIED),
      5,
      [['master-2 could not be checked: root@10.0.0.2: Permission denied (publickey). ', "ssh 10.0.0.2 'true'"]],
    ],
    [
      'it names the network if only one master cannot reach a member',
      three,
      () => world.override('etcdctl', CUT_OFF),
      4,
      [['master-1 cannot reach the etcd on master-3', "ip route get 10.0.0.3; ip -br link'"]],
    ],
    [
      'it asks whether it is off, and names the runbook for one that is lost',
      three,
      () => off('10.0.0.2'),
      5,
      [
        [
          'master-2 does not answer: No route to host. If it is off, power it on',
          './replace-master.sh --dead master-2',
        ],
      ],
    ],
    [
      'it says so of each, as long as there is a majority',
      five,
      () => off('10.0.0.2', '10.0.0.4'),
      5,
      [
        [
          'master-2 does not answer',
          'and master-4 lost permanently? ./replace-master.sh --dead master-2 --lost master-4',
        ],
        [
          'master-4 does not answer',
          'and master-2 lost permanently? ./replace-master.sh --dead master-4 --lost master-2',
        ],
      ],
    ],
    [
      'it says so, too, where etcd runs elsewhere',
      mastersAlone(3),
      () => off('10.0.0.2'),
      5,
      [['master-2 does not answer', './replace-master.sh --dead master-2']],
    ],
    [
      'it says so, too, of an etcd on machines of its own',
      etcdShape(3),
      () => off('10.0.0.2'),
      5,
      [['master-2 does not answer', './replace-master.sh --dead master-2']],
    ],
    [
      'it names the runbook of the arbiter',
      arbiterShape(),
      () => off(ARBITER.address),
      5,
      [['arbiter-1 does not answer', './replace-arbiter.sh']],
    ],
  ])('%s', says);
});

describe('without quorum', () => {
  test.each<Case>([
    [
      'it names one runbook for all lost masters',
      three,
      () => off('10.0.0.2', '10.0.0.3'),
      5,
      [['etcd has no quorum: master-2 does not answer (No route to host), master-3 does', './recover-quorum.sh']],
    ],
    [
      'it keeps the data of the one that runs, where another one answers, too',
      three,
      () => {
        off('10.0.0.1');
        stopEtcd('10.0.0.2');
      },
      5,
      [['etcd has no quorum', 'can you accept losing the last writes? ./recover-quorum.sh --survivor master-3']],
    ],
    [
      'it saves what can still be read from a failed disk, when there is nothing else',
      three,
      () => {
        off('10.0.0.1', '10.0.0.2');
        stopEtcd('10.0.0.3');
        world.write('10.0.0.3', 'var/lib/etcd/.read-only');
      },
      5,
      [['etcd has no quorum', './restore-cluster.sh --snapshot etcd.db']],
    ],
    [
      'it gives nobody up while a disk is full',
      three,
      () => {
        off('10.0.0.3');
        stopEtcd('10.0.0.2');
        world.write('10.0.0.2', 'free', '12');
      },
      5,
      [
        ['master-2: the disk of /var/lib/etcd is full', 'sort -h | tail'],
        ['master-3 does not answer', 'Check again when the others are healthy: ./status.sh'],
      ],
    ],
    [
      'it gives nobody up whom it could not ask',
      three,
      () => {
        off('10.0.0.3');
        stopEtcd('10.0.0.2');
        world.keep('ssh-10.0.0.2', DENIED);
      },
      5,
      [
        ['master-2 could not be checked', "ssh 10.0.0.2 'true'"],
        ['master-3 does not answer', 'Check again when the others are healthy: ./status.sh'],
      ],
    ],
    [
      'it asks for the network of the operator where nobody answers',
      three,
      () => off(...world.addresses),
      5,
      [['no master answers: No route to host. Check your own network.', `./restore-cluster.sh --snapshot ${BACKUP}`]],
    ],
    [
      'it saves the data of the arbiter where both masters are lost',
      arbiterShape(),
      () => off('10.0.0.1', '10.0.0.2'),
      5,
      [['etcd has no quorum', './back-up-arbiter.sh']],
    ],
  ])('%s', says);
});

describe('for an etcd that is not running', () => {
  test.each<Case>([
    [
      'it says its last words, and names the runbook',
      three,
      () => {
        stopEtcd('10.0.0.2');
        world.log('10.0.0.2', 'etcd', CRASH, '{"level":"info","msg":"bye"}');
      },
      4,
      [
        [
          'master-2: etcd is not running: discovery failed: walpb: crc mismatch. ',
          './replace-master.sh --dead master-2',
        ],
      ],
    ],
    [
      'it says that its disk has failed, and that another one is needed',
      three,
      () => {
        stopEtcd('10.0.0.2');
        world.write('10.0.0.2', 'var/lib/etcd/.read-only');
      },
      4,
      [
        [
          'master-2: etcd is not running because /var/lib/etcd is read-only. The kernel does this when a disk fails. Reboot',
          'or the machine. The data is safe on master-1 master-3 (revision 4530). ./replace-master.sh --dead master-2',
        ],
      ],
    ],
    [
      'it says so, too, of a unit',
      etcdShape(3),
      () => {
        stopEtcd('10.0.0.2');
        world.write('10.0.0.2', 'journal-etcd.service', `${CRASH}\netcd.service: Failed with result 'exit-code'.\n`);
      },
      4,
      [
        [
          'master-2: etcd is not running: discovery failed: walpb: crc mismatch. ',
          './replace-master.sh --dead master-2',
        ],
      ],
    ],
    [
      'it says that a runbook has stopped it',
      three,
      () => {
        stopEtcd('10.0.0.2');
        world.remove('disks/10.0.0.2/etc/kubernetes/manifests/etcd.yaml');
        world.write('10.0.0.2', 'etc/kubernetes/stopped/etcd.yaml');
      },
      4,
      [['master-2: etcd is not running: a runbook has stopped it. ', './replace-master.sh --dead master-2']],
    ],
    [
      'it goes back to the last backup on a single master',
      one,
      () => stopEtcd('10.0.0.1'),
      4,
      [['master-1: etcd is not running', `./restore-cluster.sh --snapshot ${BACKUP}`]],
    ],
    [
      'it takes the database of a single master whose log is damaged',
      one,
      () => {
        stopEtcd('10.0.0.1');
        world.log('10.0.0.1', 'etcd', '{"level":"fatal","msg":"discovery failed","error":"walpb: crc mismatch"}');
      },
      4,
      [['master-1: etcd is not running', FROM_DATABASE]],
    ],
    [
      'and of one without a backup',
      one,
      () => {
        stopEtcd('10.0.0.1');
        world.remove(BACKUP.replace('~', 'home'));
      },
      4,
      [['master-1: etcd is not running', FROM_DATABASE]],
    ],
  ])('%s', says);
});

describe('for a running etcd', () => {
  const grow = (bytes: string): void => world.keep('fields', `"DBSize" : ${bytes}\n"DBSizeQuota" : 2147483648\n`);
  const MB = 1024 * 1024;
  const use = (size: number, used: number): void =>
    world.keep('fields', `"DBSize" : ${size * MB}\n"DBSizeInUse" : ${used * MB}\n"DBSizeQuota" : 2147483648\n`);
  const UNUSED = [
    'master-1: the etcd database has 1000 MB, and 85 percent of it is unused',
    './free-space.sh',
  ] as const;
  test.each<Case>([
    [
      'it says that it takes no more writes',
      three,
      () => world.keep('alarms', 'memberID:12 alarm:NOSPACE \n'),
      4,
      [['etcd has no space left and rejects writes', './free-space.sh']],
    ],
    [
      'it says that first, and that a scheduler without its lease comes back',
      three,
      () => {
        world.keep('alarms', 'memberID:12 alarm:NOSPACE \n');
        world.stop('10.0.0.1', 'kube-scheduler');
        world.log('10.0.0.1', 'kube-scheduler', 'E1222 00:18:11.1 1 server.go:337] "Leaderelection lost"');
      },
      4,
      [
        ['etcd has no space left and rejects writes', './free-space.sh'],
        ['master-1: kube-scheduler exited because it could not write to etcd', './status.sh'],
      ],
    ],
    [
      'it says that it comes near to its limit',
      three,
      () => grow('1900000000'),
      4,
      [['master-1, master-2, master-3: etcd uses 1811 MB of its 2048 MB', './free-space.sh']],
    ],
    [
      'it says so, too, of one before 3.6',
      one,
      () => {
        world.keep('fields', '"DBSize" : 1900000000\n');
        world.keep('metrics', 'etcd_server_quota_backend_bytes 2.147483648e+09\n');
      },
      4,
      [['master-1: etcd uses 1811 MB of its 2048 MB', './free-space.sh']],
    ],
    ['it says nothing of half of that', three, () => grow('1100000000'), 0, []],
    ['it notes a large database that is mostly unused', one, () => use(1000, 150), 0, [UNUSED]],
    [
      'it notes that before 3.6, too',
      one,
      () => {
        world.keep('fields', `"DBSize" : ${1000 * MB}\n`);
        world.keep('metrics', 'etcd_mvcc_db_total_size_in_use_in_bytes 1.572864e+08\n');
      },
      0,
      [UNUSED],
    ],
    ['but not one that is mostly used', one, () => use(1000, 600), 0, []],
    ['and not a small one', one, () => use(400, 40), 0, []],
    ['it says that it is slow', one, () => world.keep('took', '1.734s\n'), 4, [SLOW]],
    [
      'it says nothing if it is slow only while the script asks the API server',
      one,
      () => {
        world.keep('took', '1.734s\n');
        world.override('kubectl', SLOWS_ETCD);
      },
      0,
      [],
    ],
    [
      'it says so in one line where all of them are',
      three,
      () => world.keep('took', '431.2ms\n8ms\n460ms\n'),
      4,
      [['etcd is slow on master-1 master-2 master-3: it takes up to 0.4', "ssh 10.0.0.1 'vmstat 1 5'"]],
    ],
    [
      'it says so, too, where only writes are',
      one,
      () => world.keep('seconds-per-write', '0.45\n'),
      4,
      [['master-1: etcd takes 0.4', "ssh 10.0.0.1 'vmstat 1 5'"]],
    ],
    [
      'it says that after a broken file, which it does not explain',
      one,
      () => {
        world.keep('took', '1.734s\n');
        world.stop('10.0.0.1', 'kube-scheduler');
      },
      4,
      [['master-1: kube-scheduler is not running', './repair-host.sh --node master-1'], SLOW],
    ],
    [
      'it says that before a member is called lost',
      three,
      () => {
        world.keep('took', '1.734s\n');
        off('10.0.0.3');
      },
      5,
      [
        ['etcd is slow on master-1 master-2', "'vmstat 1 5'"],
        ['master-3 does not answer', './replace-master.sh --dead master-3'],
      ],
    ],
    [
      'it says that an API server waits for it',
      one,
      () => {
        world.keep('took', '1.734s\n');
        world.write('10.0.0.1', 'silent-api');
      },
      4,
      [SLOW, ['master-1: the API server is not ready. It may be waiting for etcd', './status.sh']],
    ],
    [
      'it does not blame the kubelets that cannot write to it',
      three,
      () => {
        world.keep('alarms', 'memberID:12 alarm:NOSPACE \n');
        world.showNodes(three.masters.map(({ name }, i) => ({ name, ready: i === 0 ? 'Unknown' : 'True' })));
      },
      4,
      [
        ['etcd has no space left and rejects writes', './free-space.sh'],
        ['master-1: not Ready. A kubelet cannot report status while etcd is slow or rejects writes', './status.sh'],
      ],
    ],
    [
      'it keeps the reason of a kubelet that has reported',
      one,
      () => {
        world.keep('took', '1.734s\n');
        world.showNodes([{ name: 'master-1', ready: 'False', reason: 'container runtime is down' }]);
      },
      4,
      [['master-1 is not Ready: container runtime is down', "'systemctl restart kubelet'"], SLOW],
    ],
    ['it says nothing of one slow answer among others', one, () => world.keep('took', '5ms\n1.534s\n6ms\n'), 0, []],
    ['it says nothing of writes on a good disk', one, () => world.keep('seconds-per-write', '0.02\n'), 0, []],
  ])('%s', says);
});

describe("for a single master's clock", () => {
  test.each<Case>([
    [
      'it says nothing: that of this machine may be the wrong one',
      one,
      () => world.write('10.0.0.1', 'clock', '99'),
      0,
      [],
    ],
  ])('%s', says);
});

describe('Deckhouse', () => {
  test.each<Case>([
    ['is as planned', deckhouseShape(3), () => undefined, 0, []],
    ['is as planned in a cloud', deckhouseShape(3, { machines: 'cloud' }), () => undefined, 0, []],
    [
      'has lost a master in a cloud',
      deckhouseShape(3, { machines: 'cloud' }),
      () => off('10.0.0.2'),
      5,
      [['master-2 does not answer: No route to host', './replace-master.sh --dead master-2']],
    ],
    [
      'has another machine at the address of a master',
      deckhouseShape(3, { machines: 'cloud' }),
      () => world.write('10.0.0.2', 'var/lib/bashible/discovered-node-name', 'worker-7\n'),
      5,
      [['master-2 could not be checked: wrong-host: 10.0.0.2 is worker-7 now', "ssh 10.0.0.2 'true'"]],
    ],
    ['is as planned with an arbiter', arbiterShape(), () => undefined, 0, []],
    [
      'has no scheduler, and writes its manifest again',
      deckhouseShape(3),
      () => world.stop('10.0.0.2', 'kube-scheduler'),
      4,
      [['master-2: kube-scheduler is not running', '--field-selector=spec.nodeName=master-2']],
    ],
    [
      'has an API server that refuses a flag',
      deckhouseShape(3),
      () => {
        world.stop('10.0.0.2', 'kube-apiserver');
        world.log('10.0.0.2', 'kube-apiserver', 'Error: unknown flag: --log-levl');
      },
      4,
      [['master-2: the API server is not running: Error: unknown flag', './repair-api-server.sh --master master-2']],
    ],
    [
      'has certificates that have expired',
      deckhouseShape(3, { machines: 'cloud' }),
      () => {
        stopEtcd(...world.addresses);
        for (const address of world.addresses) world.write(address, CERTIFICATE, 'ends 2020-01-01\n');
      },
      4,
      three.masters.map(({ name }) => [
        `${name}: /etc/kubernetes/pki/apiserver.crt expired on`,
        './renew-certificates.sh',
      ]),
    ],
    [
      'does not say whether it has tasks',
      deckhouseShape(3),
      () => world.keep('queue', ''),
      5,
      [['cannot read the Deckhouse queue', 'deckhouse-controller queue list']],
    ],
  ])('%s', says);

  test('cannot locate its masters while its API is down', async () => {
    world = new StoredHosts(deckhouseShape(3, { machines: 'cloud' }));
    world.keep('no-api', '');
    const { code, stdout } = await world.look();
    expect([code, stdout]).toEqual([
      5,
      expect.stringContaining('! master-1, master-2, master-3: its address is unknown.'),
    ]);
  });
});
