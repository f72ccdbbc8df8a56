/** What status.sh says of a kubeadm cluster, and what it must not make up. */
import { rmSync } from 'node:fs';

import { entriesOf } from '../../../support/folders';
import { kubeadmShape } from '../../shapes';
import type { Finding, StubNode } from './status-hosts';
import { CERTIFICATE, CERTIFICATES, KUBECTL, MANIFESTS } from './status-hosts';
import { StoredHosts } from './stored-hosts';

const VIRTUAL_IP = '10.0.0.100';
const SHAPE = kubeadmShape(3, { balancers: ['haproxy', 'keepalived'], virtualIp: VIRTUAL_IP, tokenExpires: true });
let world: StoredHosts;

beforeEach(() => {
  world = new StoredHosts(SHAPE);
  world.write('10.0.0.1', 'addresses', `${VIRTUAL_IP}\n`);
});
afterEach(() => world.end());

/** The backup on this machine is eight and a half days old: at a whole number, the result would depend on rounding. */
const DAYS_AGO = `#!/bin/bash
if [ "$1" = -r ]; then echo $(($(/usr/bin/date +%s) - 204 * 3600)); else exec /usr/bin/date "$@"; fi
`;

type Case = readonly [name: string, change: () => void, code: number, findings: readonly Finding[]];

async function says(_: string, change: () => void, code: number, findings: readonly Finding[]): Promise<void> {
  change();
  await world.expectVerdict(code, findings);
}

describe('for the whole cluster it reports', () => {
  test.each<Case>([
    ['nothing, when all is as planned', () => undefined, 0, []],
    [
      'that there is no backup, which does not count as a fault',
      () => world.remove('home/.kvorum/backups/prod/20260301T100000Z/etcd.db'),
      0,
      [['there is no backup, neither on this machine nor on a master', './back-up.sh']],
    ],
    [
      'that a master keeps the bootstrap token valid, which does not count as a fault',
      () => world.write('10.0.0.2', 'etc/systemd/system/timers.target.wants/kvorum-token.timer'),
      0,
      [['master-2: it keeps the bootstrap token valid', "'systemctl disable --now kvorum-token.timer'"]],
    ],
    [
      'how old the last backup is',
      () => world.keep('programs/date', DAYS_AGO, 0o755),
      0,
      [['the last backup is 8 days old', './back-up.sh']],
    ],
    [
      'nothing of that where a master has a newer one',
      () => {
        world.keep('programs/date', DAYS_AGO, 0o755);
        world.write('10.0.0.2', 'var/lib/etcd/etcd-backup.tar.gz');
      },
      0,
      [],
    ],
    [
      'that a runbook was begun and has not ended, with the whole command',
      () =>
        world.keep(
          'replace-master.journal',
          '2026-12-22T00:00:00Z replace-master 12ab --dead master-2\n2026-12-22T00:00:00Z begins remove\n',
        ),
      0,
      [['replace-master was started and has not finished', './replace-master.sh --dead master-2']],
    ],
    [
      'the current spelling of a flag that an earlier journal has with a value',
      () =>
        world.keep(
          'restore-cluster.journal',
          '2026-12-22T00:00:00Z restore-cluster 12ab --foreign yes --round 2\n2026-12-22T00:00:00Z begins stop\n',
        ),
      0,
      [['restore-cluster was started and has not finished', './restore-cluster.sh --foreign --round 2']],
    ],
    [
      'so, too, of a run of an earlier release, whose options nobody has kept',
      () =>
        world.keep('free-space.journal', '2026-12-22T00:00:00Z free-space 12ab\n2026-12-22T00:00:00Z begins compact\n'),
      0,
      [['free-space was started and has not finished', './free-space.sh']],
    ],
    [
      'nothing of runbooks that have ended, or have changed nothing',
      () => {
        world.keep('replace-master.journal', '2026-12-22T00:00:00Z begins remove\nEND 12ab\n');
        world.keep('free-space.journal', '2026-12-22T00:00:00Z begins backup\n');
        world.keep('reconfigure-control-plane.journal', '2026-12-22T00:00:00Z begins copy-1\n');
      },
      0,
      [],
    ],
    [
      'that an answer is not whole',
      () => world.keep('cut-10.0.0.2', '61'),
      5,
      [['the response from master-2 was cut off', './status.sh']],
    ],
  ])('%s', says);
});

test('a command has sudo if the login needs it, for each of its parts', async () => {
  world.stop('10.0.0.2', 'kubelet');
  world.write('10.0.0.3', 'free', '12');
  const { stdout } = await world.look([], { SUDO_USER: 'ops' });
  expect(stdout).toContain("ssh 10.0.0.2 'sudo systemctl restart kubelet'");
  expect(stdout).toContain(`ssh 10.0.0.3 'sudo sh -c "journalctl --vacuum-size=100M; du -xah /var/lib/etcd"'`);
});

test('it reports that nothing is wrong only if that is true', async () => {
  const sentence = 'No problems found.';
  expect((await world.look()).stdout).toContain(sentence);
  world.stop('10.0.0.2', 'kube-scheduler');
  expect((await world.look()).stdout).not.toContain(sentence);
});

const JOURNALS = "ssh 10.0.0.2 'journalctl --vacuum-size=100M; du -xah /var/lib/etcd'";

describe('the command that frees a full disk', () => {
  const DATA = 'var/lib/etcd';
  const typeFirstCommand = async (): Promise<void> => {
    world.write('10.0.0.2', 'free', '12');
    world.write('10.0.0.2', `${DATA}/member/snap/db`, 'data');
    const [, command = ''] = /^! .*: (ssh .*)$/m.exec((await world.look()).stdout) ?? [];
    expect(await world.run(`${world.path('programs')}/${command}`, [])).toMatchObject({ code: 0, stderr: '' });
  };

  test.each(['member copy', "member's", 'member;', 'membe?', '$(echo member)', 'снимок 1'])(
    'removes %j, and nothing else',
    async (name) => {
      world.write('10.0.0.2', `${DATA}/${name}/snap/db`, 'x'.repeat(3_000_000));
      await typeFirstCommand();
      expect(entriesOf(world.path(`disks/10.0.0.2/${DATA}`))).toEqual(['member']);
    },
  );

  test('leaves the etcd log alone if it has its own folder', async () => {
    world.write('10.0.0.2', `${DATA}/wal/0.wal`, 'x'.repeat(9_000_000));
    world.write('10.0.0.2', `${DATA}/old.db`, 'x'.repeat(3_000_000));
    await typeFirstCommand();
    expect(entriesOf(world.path(`disks/10.0.0.2/${DATA}`))).toEqual(['member', 'wal']);
  });

  test('does not list moved-away data if etcd has no other data', async () => {
    world.write('10.0.0.2', 'free', '12');
    world.write('10.0.0.2', `${DATA}/member/snap/db`, 'data');
    world.write('10.0.0.2', `${DATA}/replaced-1/member/snap/db`, 'x'.repeat(3_000_000));
    expect((await world.look()).stdout).toContain(`rm -r /${DATA}/replaced-1`);
    rmSync(world.path(`disks/10.0.0.2/${DATA}/member`), { recursive: true });
    expect((await world.look()).stdout).not.toContain('rm -r');
  });
});

describe('for a host it reports', () => {
  const COPY = `/${MANIFESTS}/etcd.yaml.bak`;
  test.each<Case>([
    [
      'that its disk is full, and not that its etcd is lost',
      () => {
        world.stop('10.0.0.2', 'etcd', 'kube-apiserver');
        world.write('10.0.0.2', 'free', '12');
      },
      4,
      [
        [
          'master-2: the disk of /var/lib/etcd is full. Old journals are safe to delete',
          `${JOURNALS} | sort -h | tail`,
        ],
      ],
    ],
    [
      'which file may go there, the largest one',
      () => {
        world.write('10.0.0.2', 'free', '12');
        world.write('10.0.0.2', 'var/lib/etcd/member/snap/db', 'x'.repeat(9_000_000));
        world.write('10.0.0.2', 'var/lib/etcd/old.db', 'x'.repeat(3_000_000));
        world.write('10.0.0.2', 'var/lib/etcd/older.db', 'x'.repeat(2_000_000));
      },
      4,
      [
        [
          'master-2: the disk of /var/lib/etcd is full. 3 MB is used by /var/lib/etcd/old.db, which is not etcd data. ',
          "ssh 10.0.0.2 'rm -r /var/lib/etcd/old.db'",
        ],
      ],
    ],
    [
      'that the copy of a defragmentation may go, unless etcd runs',
      () => {
        world.stop('10.0.0.2', 'etcd', 'kube-apiserver');
        for (const address of ['10.0.0.1', '10.0.0.2']) {
          world.write(address, 'free', '12');
          world.write(address, 'mount', `${world.path(`disks/${address}/var/lib/etcd`)}\n`);
          world.write(address, 'var/lib/etcd/member/snap/db.tmp.12', 'x'.repeat(3_000_000));
        }
      },
      4,
      [
        ['master-1: the disk of /var/lib/etcd is full and has only etcd files', "ssh 10.0.0.1 'df -h /var/lib/etcd'"],
        [
          'master-2: the disk of /var/lib/etcd is full. 3 MB',
          "ssh 10.0.0.2 'rm -r /var/lib/etcd/member/snap/db.tmp.12'",
        ],
      ],
    ],
    [
      'to make the database smaller where half of it is empty, and nothing else is there',
      () => {
        world.keep('fields', '"DBSize" : 900000000\n"DBSizeInUse" : 90000000\n"DBSizeQuota" : 2147483648\n');
        world.write('10.0.0.2', 'free', '12');
        world.write('10.0.0.2', 'mount', `${world.path('disks/10.0.0.2/var/lib/etcd')}\n`);
      },
      4,
      [
        ['master-2: the disk of /var/lib/etcd is full and has only etcd files. Do not remove them', './free-space.sh'],
        ['master-1, master-3: the etcd database has 858 MB', './free-space.sh'],
      ],
    ],
    [
      'that little space is left',
      () => world.write('10.0.0.2', 'free', '900000'),
      4,
      [
        [
          'master-2: only 878 MB are left for /var/lib/etcd',
          "ssh 10.0.0.2 'du -xh --max-depth=3 /var' | sort -h | tail",
        ],
      ],
    ],
    [
      'that the filesystem of the Pod logs is full',
      () => world.write('10.0.0.2', 'var/log/pods/.free', '12'),
      4,
      [['master-2: the disk of /var/log/pods is full', 'sort -h | tail']],
    ],
    [
      'that a filesystem has no inodes left',
      () => world.write('10.0.0.2', 'var/lib/kubelet/.free-inodes', '0'),
      4,
      [['master-2: the filesystem of /var/lib/kubelet has no free inodes', 'sort -n | tail']],
    ],
    [
      'that another filesystem than that of etcd is read-only',
      () => world.write('10.0.0.2', 'etc/kubernetes/.read-only'),
      4,
      [['master-2: /etc/kubernetes is read-only', "ssh 10.0.0.2 'mount -o remount,rw /'"]],
    ],
    ['nothing of a disk with enough space', () => world.write('10.0.0.2', 'free', '2200000'), 0, []],
    [
      'that its clock is wrong',
      () => world.write('10.0.0.2', 'clock', '-3600'),
      4,
      [['master-2: its clock is 3', 'ssh 10.0.0.2 "date -s @$(date +%s)"']],
    ],
    ['nothing of a clock that is a second off', () => world.write('10.0.0.2', 'clock', '1'), 0, []],
    [
      'that a copy lies among its manifests',
      () => world.write('10.0.0.2', `${MANIFESTS}/etcd.yaml.bak`),
      4,
      [[`master-2: the kubelet also runs the manifest ${COPY}`, './repair-host.sh --node master-2']],
    ],
    [
      'so, too, when the copy has a name of its own',
      () => world.write('10.0.0.2', `${MANIFESTS}/old.yaml`, 'metadata:\n  name: kube-scheduler\n'),
      4,
      [['master-2: the kubelet also runs the manifest', './repair-host.sh --node master-2']],
    ],
    [
      'nothing of the manifests of other Pods',
      () => {
        world.write('10.0.0.2', `${MANIFESTS}/etcd-defrag.yaml`, 'metadata:\n  name: etcd-defrag\n');
      },
      0,
      [],
    ],
  ])('%s', says);
});

test("if this machine's clock is wrong too, the time comes from either master with a correct clock", async () => {
  for (const address of world.addresses.slice(1)) world.write(address, 'clock', '-3600');
  const { code, stdout } = await world.look();
  const line = /^! master-1: its clock is 3.* ssh 10\.0\.0\.1 "date -s @\$\(ssh 10\.0\.0\.[23] 'date \+%s'\)"$/;
  expect([code, stdout.match(/^!.*/gm)]).toEqual([4, [expect.stringMatching(line)]]);
});

describe('for certificates it reports', () => {
  const inside = (text: string): string => `    client-certificate-data: ${Buffer.from(text).toString('base64')}\n`;
  const ENDED = 'ends 2020-01-01 12:30 UTC\n';
  test.each<Case>([
    [
      'which has ended, and when',
      () => world.write('10.0.0.2', CERTIFICATE, ENDED),
      4,
      [[`master-2: /${CERTIFICATE} expired on 2020-01-01 12:30 UTC.`, './renew-certificates.sh']],
    ],
    [
      'so, too, when it is inside of a kubeconfig',
      () => world.write('10.0.0.2', 'etc/kubernetes/admin.conf', inside(ENDED)),
      4,
      [['master-2: /etc/kubernetes/admin.conf expired on', './renew-certificates.sh']],
    ],
    [
      'so, and not that etcd has no majority, when all have ended',
      () => {
        world.remove('disks/10.0.0.1/addresses');
        for (const address of world.addresses) {
          world.write(address, CERTIFICATE, ENDED);
          world.stop(address, 'etcd', 'kube-apiserver');
        }
      },
      4,
      SHAPE.masters.map(({ name }) => [`${name}: /${CERTIFICATE} expired on`, './renew-certificates.sh']),
    ],
    [
      'that the one of a kubelet has expired',
      () => world.write('10.0.0.2', 'var/lib/kubelet/pki/kubelet-client-current.pem', ENDED),
      4,
      [['master-2: its kubelet certificate expired on 2020-01-01', './renew-certificates.sh']],
    ],
    [
      "that the operator's own has ended, which is not a fault of the cluster",
      () => world.keep('home/.kube/config', inside(ENDED)),
      0,
      [
        [
          'the certificate in your kubeconfig has expired',
          "ssh 10.0.0.3 'cat /etc/kubernetes/admin.conf' | sed 's#server: .*#server: https://10.0.0.3:6443#' > ~/.kvorum/prod.conf) && export KUBECONFIG=~/.kvorum/prod.conf",
        ],
      ],
    ],
    [
      "nothing of the operator's own while it is valid",
      () => world.keep('home/.kube/config', inside('ends 2099-01-01\n')),
      0,
      [],
    ],
    [
      'that nobody knows how long they last',
      () => CERTIFICATES.forEach((path) => world.remove(`disks/10.0.0.2/${path}`)),
      5,
      [['cannot read certificate expiry dates on master-2', "ssh 10.0.0.2 'ls -l /etc/kubernetes/pki/etcd'"]],
    ],
  ])('%s', says);
});

/** A unit as systemctl shows it. Its state has changed when the host was started. */
function units(name: string, state: string, part: string, restarts: number): string {
  return [
    ...[`Id=${name}.service`, 'LoadState=loaded', `ActiveState=${state}`, `SubState=${part}`],
    ...['StateChangeTimestampMonotonic=9000000', `NRestarts=${restarts}`, ''],
  ].join('\n');
}

describe('for components it reports', () => {
  const unreadyFor = (seconds: number): void => {
    world.write('10.0.0.2', 'silent-api');
    world.write('10.0.0.2', 'seconds-of-kube-apiserver', `${seconds}\n`);
  };
  const HAPROXY = [
    '[NOTICE]   (71) : haproxy version is 2.6.12',
    "[ALERT]    (71) : config : parsing [/etc/haproxy/haproxy.cfg:27] : unknown keyword 'leastcon'",
    '[ALERT]    (71) : config : Fatal errors found in configuration.',
    "haproxy.service: Failed with result 'exit-code'.",
    'Failed to start haproxy.service.',
  ].join('\n');
  const MANIFEST = `E1222 00:18:11.1 1 file.go:108] "Unable to process watch event" err="can't process config file \\"/${MANIFESTS}/kube-apiserver.yaml\\""`;
  const AUDIT = 'E1222 00:18:11.1 1 run.go:72] "command failed" err="loading audit policy file: failed decoding"';
  test.each<Case>([
    [
      'that a controller manager does not run, with its last words',
      () => {
        world.log('10.0.0.2', 'kube-controller-manager', 'Error: unknown flag: --log-levl');
        world.stop('10.0.0.2', 'kube-controller-manager');
      },
      4,
      [
        [
          'master-2: kube-controller-manager is not running: Error: unknown flag: --log-levl. ',
          './repair-host.sh --node master-2',
        ],
      ],
    ],
    [
      'which line of its file haproxy does not take',
      () => {
        world.write('10.0.0.2', 'journal-haproxy', HAPROXY);
        world.stop('10.0.0.2', 'haproxy');
      },
      4,
      [
        [
          "master-2: haproxy is not running: [/etc/haproxy/haproxy.cfg:27] : unknown keyword 'leastcon'. ",
          './repair-host.sh --node master-2',
        ],
      ],
    ],
    [
      'that systemd starts keepalived again and again',
      () => world.write('10.0.0.2', 'units', units('keepalived', 'activating', 'auto-restart', 7)),
      4,
      [['master-2: keepalived is not running', './repair-host.sh --node master-2']],
    ],
    [
      'nothing of units that run, and of those that are not there',
      () => {
        const missing = units('haproxy', 'inactive', 'dead', 0).replace('loaded', 'not-found');
        world.write('10.0.0.2', 'units', `${units('keepalived', 'active', 'running', 0)}\n${missing}`);
      },
      0,
      [],
    ],
    [
      'that the kubelet is not running, and nothing of what it would start',
      () => world.stop('10.0.0.2', 'kubelet', 'kube-apiserver', 'kube-scheduler'),
      4,
      [['master-2: the kubelet is not running', "ssh 10.0.0.2 'systemctl restart kubelet'"]],
    ],
    [
      'that an API server refuses its audit policy',
      () => {
        world.stop('10.0.0.2', 'kube-apiserver', 'kube-scheduler');
        world.log('10.0.0.2', 'kube-apiserver', AUDIT, 'I1222 00:18:11.1 1 a.go:1] bye');
      },
      4,
      [['master-2: the API server rejects its audit policy', './repair-api-server.sh --master master-2']],
    ],
    [
      'that the manifest of an API server is broken, and not its audit policy',
      () => {
        world.stop('10.0.0.2', 'kube-apiserver');
        world.log('10.0.0.2', 'kube-apiserver', AUDIT);
        world.write('10.0.0.2', 'journal-kubelet', MANIFEST);
      },
      4,
      [['master-2: the API server is not running: ', './repair-host.sh --node master-2']],
    ],
    [
      'that the manifest of etcd is gone, and not that its data are lost',
      () => {
        world.stop('10.0.0.2', 'etcd', 'kube-apiserver');
        world.remove(`disks/10.0.0.2/${MANIFESTS}/etcd.yaml`);
      },
      4,
      [[`master-2: etcd is not running: /${MANIFESTS}/etcd.yaml is missing. `, './repair-host.sh --node master-2']],
    ],
    [
      'to wait for one whose manifest was changed just now, and for how long it has been so',
      () => {
        world.write('10.0.0.2', 'seconds-changed', '11');
        world.log('10.0.0.2', 'kube-controller-manager', 'Error: unknown flag: --log-levl');
        world.stop('10.0.0.2', 'kube-controller-manager');
      },
      4,
      [['master-2: kube-controller-manager has been starting for 1', './status.sh']],
    ],
    [
      'to wait for all of them on a host that was switched on just now',
      () => {
        world.write('10.0.0.2', 'seconds-on', '20\n');
        world.stop('10.0.0.2', 'etcd', 'kube-apiserver', 'kube-scheduler');
      },
      4,
      [['master-2: etcd has been starting for 20 s. It has two minutes in all', './status.sh']],
    ],
    [
      'not to wait for an etcd that has found its log damaged',
      () => {
        world.write('10.0.0.2', 'seconds-on', '20\n');
        world.log('10.0.0.2', 'etcd', '{"level":"fatal","msg":"failed to read WAL","error":"walpb: crc mismatch"}');
        world.stop('10.0.0.2', 'etcd', 'kube-apiserver');
      },
      4,
      [['master-2: etcd is not running: failed to read WAL', './replace-master.sh --dead master-2']],
    ],
    [
      'not to wait where the kubelet cannot read the new manifest',
      () => {
        world.write('10.0.0.2', 'seconds-changed', '11');
        world.write('10.0.0.2', 'journal-kubelet', MANIFEST);
        world.stop('10.0.0.2', 'kube-apiserver');
      },
      4,
      [['master-2: the API server is not running: ', './repair-host.sh --node master-2']],
    ],
    [
      'to wait for an API server that has just started',
      () => unreadyFor(30),
      4,
      [['master-2: kube-apiserver has been starting for 30 s', './status.sh']],
    ],
    [
      'to restart one that has run for long and is not ready',
      () => unreadyFor(9000),
      4,
      [['master-2: the API server is not ready. Restart it', "ssh 10.0.0.2 'pkill -KILL -x kube-apiserver'"]],
    ],
    [
      'the next step if a restart has not helped',
      () => unreadyFor(200),
      4,
      [['master-2: the API server is not ready. It was started 200 s ago', './repair-host.sh --node master-2']],
    ],
    [
      'the step after a repair that has failed, and where the data is',
      () => {
        unreadyFor(200);
        world.keep(
          'repair-host.journal',
          '2026-12-22T00:00:00Z repair-host 12ab --node master-2\n2026-12-22T00:03:00Z fails\n',
        );
      },
      4,
      [['master-2: the API server is not ready.', 'master-3 (revision 4530). ./replace-master.sh --dead master-2']],
    ],
    [
      'to wait for one that was killed, without quoting a harmless line',
      () => {
        world.stop('10.0.0.2', 'kube-apiserver');
        world.log('10.0.0.2', 'kube-apiserver', 'I1222 00:18:11.1 1 a.go:1] serving securely');
      },
      4,
      [
        [
          'master-2: kube-apiserver has stopped without logging an error',
          'within five minutes. Then check again: ./status.sh',
        ],
      ],
    ],
    [
      'not to restart a kubelet that fails at every start',
      () => {
        world.write('10.0.0.2', 'units', units('kubelet', 'activating', 'auto-restart', 7));
        world.write('10.0.0.2', 'journal-kubelet', 'E1222 00:18:11.1 1 run.go:72] "command failed" err="empty"\n');
      },
      4,
      [['master-2: the kubelet is not running: "empty". It fails at every start', './repair-host.sh --node master-2']],
    ],
    [
      'to move away a checkpoint that the kubelet cannot use',
      () => {
        const error = String.raw`delete the CPU manager checkpoint file \"/var/lib/kubelet/cpu_manager_state\" before restarting`;
        world.write('10.0.0.2', 'units', units('kubelet', 'activating', 'auto-restart', 7));
        world.write('10.0.0.2', 'journal-kubelet', `E1222 00:18:11.1 1 run.go:72] "command failed" err="${error}"\n`);
      },
      4,
      [
        [
          'master-2: the kubelet is not running',
          "ssh 10.0.0.2 'mv /var/lib/kubelet/cpu_manager_state /root/; systemctl restart kubelet'",
        ],
      ],
    ],
    [
      'that the container runtime is stopped, and not the kubelet that needs it',
      () => {
        world.write('10.0.0.2', 'units', units('containerd', 'inactive', 'dead', 0));
        world.stop('10.0.0.2', 'containerd', 'kubelet');
      },
      4,
      [['master-2: containerd is not running', "ssh 10.0.0.2 'systemctl restart containerd'"]],
    ],
  ])('%s', says);
});

describe('for the virtual address it reports', () => {
  test.each<Case>([
    [
      'that nobody has it',
      () => world.remove('disks/10.0.0.1/addresses'),
      4,
      [[`no master has the address ${VIRTUAL_IP}`, "ssh 10.0.0.3 'systemctl restart keepalived'"]],
    ],
    [
      'that two have it',
      () => world.write('10.0.0.3', 'addresses', `${VIRTUAL_IP}\n`),
      4,
      [
        [
          `master-1 master-3 hold the address ${VIRTUAL_IP} at the same time`,
          "ssh 10.0.0.3 'systemctl restart keepalived'",
        ],
      ],
    ],
    [
      'nothing more where a dead keepalived has left it',
      () => {
        world.write('10.0.0.3', 'addresses', `${VIRTUAL_IP}\n`);
        world.stop('10.0.0.3', 'keepalived');
      },
      4,
      [['master-3: keepalived is not running', './repair-host.sh --node master-3']],
    ],
  ])('%s', says);
});

describe('for nodes it reports', () => {
  const [first, second, third] = SHAPE.masters.map(({ name }): StubNode => ({ name })) as [
    StubNode,
    StubNode,
    StubNode,
  ];
  const reason = 'Kubelet stopped posting node status.';
  test.each<Case>([
    [
      'that one is not ready, and why',
      () => world.showNodes([first, second, { ...third, ready: 'Unknown', reason }]),
      4,
      [[`master-3 is not Ready: ${reason} `, "ssh 10.0.0.3 'systemctl restart kubelet'"]],
    ],
    [
      'that one is missing',
      () => world.showNodes([first, second]),
      4,
      [['master-3: it is not registered as a node', "ssh 10.0.0.1 'kubeadm token create --print-join-command'"]],
    ],
    [
      'that one is a master, and should not be',
      () => world.showNodes([first, second, third, { name: 'worker-1' }]),
      4,
      [['worker-1 is a master in the cluster, but not in your program', 'Add it to the program']],
    ],
    [
      'that one has another version',
      () => world.showNodes([first, second, { ...third, version: 'v1.35.1' }]),
      4,
      [
        [
          'master-3 runs Kubernetes 1.35.1, but 1.34 is the version in your program',
          'Set the same version in your program',
        ],
      ],
    ],
    [
      'that nobody could ask for them',
      () => world.override('kubectl', `*'get nodes'*jsonpath*) exit 1 ;;\n${KUBECTL}`),
      5,
      [['cannot list the nodes', "ssh 10.0.0.3 'kubectl --kubeconfig=/etc/kubernetes/admin.conf get nodes'"]],
    ],
  ])('%s', says);
});

describe('after recover-quorum it reports', () => {
  const only = (master: number): string =>
    `a${master}, started, master-${master}, https://10.0.0.${master}:2380, https://10.0.0.${master}:2379, false\n`;

  const KEEP_OFF =
    /^! master-2, master-3: this master is no longer an etcd member\. .* keep it powered off .* \.\/replace-master\.sh --dead master-2 --fixes \S+$/m;

  test('that abandoned masters must stay off', async () => {
    world.keep('members', only(1));
    for (const address of ['10.0.0.2', '10.0.0.3']) world.power(address, false);
    const { stdout } = await world.look();
    expect(stdout).toMatch(KEEP_OFF);
    expect(stdout).toContain('./replace-master.sh --dead master-3');
    expect(stdout).not.toContain('power it on');
  });

  test('that one that is still powered on must be switched off, too', async () => {
    world.keep('members', only(1));
    world.keep('members-10.0.0.2', only(2) + only(3));
    world.power('10.0.0.3', false);
    expect((await world.look()).stdout).toMatch(KEEP_OFF);
  });

  test('none of that while a master is merely off', async () => {
    world.power('10.0.0.3', false);
    expect((await world.look()).stdout).toContain('master-3 does not answer: ');
    expect((await world.look()).stdout).toContain('power it on and it will recover');
  });
});
