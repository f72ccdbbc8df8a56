/** status.sh on a cluster that works, and on one in which something is broken: what it says to type is typed. */
import { join } from 'node:path';

import type { Outcome } from '../judges/run';
import { run, until } from '../judges/run';
import type { KubeadmCluster } from './kubeadm-cluster';
import { Operator } from './operator';
import { slowDown } from './slow-etcd';

const MANIFESTS = '/etc/kubernetes/manifests';

/** Something that is broken on a host, and how the line about it begins. */
type Fault = readonly [name: string, host: string, command: string, line: string];

const FAULTS: readonly Fault[] = [
  [
    'the file of haproxy',
    'master02',
    "sed -i 's/^    balance .*/    balance nothing/' /etc/haproxy/haproxy.cfg; systemctl restart haproxy || true",
    '! master02: haproxy is not running: [/etc/haproxy/haproxy.cfg:',
  ],
  [
    'the manifest of a controller manager',
    'master01',
    `sed -i 's/^  containers:/   containers:/' ${MANIFESTS}/kube-controller-manager.yaml`,
    '! master01: kube-controller-manager is not running',
  ],
  [
    'a copy among the manifests',
    'master03',
    `cp ${MANIFESTS}/kube-scheduler.yaml ${MANIFESTS}/kube-scheduler.yaml.bak`,
    '! master03: the kubelet also runs the manifest ',
  ],
  ['a kubelet that was stopped', 'master03', 'systemctl stop kubelet', '! master03: the kubelet is not running'],
];

/** Data of etcd on a disk of their own, which then fails: the kernel writes nothing more to it. */
const DEAD_DISK = [
  `mv ${MANIFESTS}/etcd.yaml /root/ && while pgrep -x etcd; do sleep 1; done`,
  'mkdir -p /mnt/disk && mount -t tmpfs -o size=500m,mode=700 disk /mnt/disk',
  'cp -a /var/lib/etcd/. /mnt/disk/ && rm -rf /var/lib/etcd/member && mount --move /mnt/disk /var/lib/etcd',
  `mount -o remount,ro /var/lib/etcd && mv /root/etcd.yaml ${MANIFESTS}/`,
].join('; ');
const DEFAULT_THRESHOLD = 'env -u KVORUM_SLOW_ETCD_MS ./status.sh';
const LOOKS = Array.from({ length: 8 }, (_, i) => i);

/** Tests for a cluster that works. It works again after them. */
export function describeStatus(clusterOf: () => KubeadmCluster): void {
  describe('status.sh', () => {
    let operator: Operator;
    let folder: string;
    beforeAll(() => {
      operator = new Operator(clusterOf());
      folder = join(clusterOf().output, 'lab/runbooks');
    });
    afterAll(() => operator.stop());

    const type = (command: string): Promise<Outcome> => {
      const env = { HOME: folder, ...operator.environment };
      return run('bash', ['-c', command], { cwd: folder, env, limit: 180_000 });
    };
    const findings = async (command = './status.sh'): Promise<readonly string[]> => {
      const { stdout } = await type(command);
      // These clusters have no backup, no DNS and no Pod network.
      return stdout.split('\n').filter((line) => line.startsWith('! ') && !/no backup|was not checked/.test(line));
    };

    test('finds nothing on a cluster that works', async () => {
      const stdout = expect.stringContaining('No problems found');
      expect(await type('./status.sh')).toMatchObject({ code: 0, stdout, stderr: '' });
      expect(await findings()).toEqual([]);
    });

    test.each(FAULTS)(
      'finds %s, and says how to repair it',
      async (_, host, command, begin) => {
        await clusterOf().lab.shell(host, command);
        let line = '';
        await until(`"${begin}"`, async () => {
          line = (await findings()).find((one) => one.startsWith(begin)) ?? '';
          return line !== '';
        });
        const [step = ''] = /(\.\/[\w-]+\.sh|\S+\/ssh) .*$/.exec(line) ?? [];
        expect(await type(step)).toMatchObject({ code: 0 });
        await until('everything is well again', async () => (await findings()).length === 0, 100_000);
      },
      400_000,
    );

    test('leaves a Pod alone that has just been replaced', async () => {
      const { lab } = clusterOf();
      const away = `mv ${MANIFESTS}/kube-scheduler.yaml /root/ && while pgrep -x kube-scheduler; do sleep 1; done`;
      await lab.shell('master02', `${away}; mv /root/kube-scheduler.yaml ${MANIFESTS}/`);
      const said: string[] = [];
      await until(
        'it runs again',
        async () => {
          const lines = await findings();
          said.push(...lines);
          return lines.length === 0;
        },
        100_000,
      );
      expect(said.filter((line) => !line.includes('kube-scheduler has been starting for'))).toEqual([]);
    }, 100_000);

    test('finds a slow etcd at each look, and never when it is not', async () => {
      const end = slowDown(clusterOf().masters);
      const slow: string[] = [];
      try {
        for (const _ of LOOKS) slow.push((await findings(DEFAULT_THRESHOLD))[0] ?? 'nothing');
      } finally {
        await end();
      }
      process.stdout.write(`${slow.join('\n')}\n`);
      expect(slow.filter((line) => !/^! (etcd is slow on|master\d+: etcd takes) /.test(line))).toEqual([]);
      await until('everything is well again', async () => (await findings()).length === 0, 100_000);
      for (const _ of LOOKS) expect(await findings(DEFAULT_THRESHOLD)).toEqual([]);
    }, 400_000);

    test('says that a master needs another disk, and replace-master waits for it', async () => {
      const { lab } = clusterOf();
      await lab.shell('master02', DEAD_DISK);
      const begin = '! master02: etcd is not running because /var/lib/etcd is read-only.';
      let line = '';
      await until(`"${begin}"`, async () => {
        line = (await findings()).find((one) => one.startsWith(begin)) ?? '';
        return line !== '';
      });
      const [step = ''] = /\.\/replace-master\.sh .*$/.exec(line) ?? [];
      const replaced = type(`echo master02 | ${step} > replaced 2>&1; cat replaced`);
      await until(
        'it asks for another disk',
        async () => (await type('cat replaced')).stdout.includes('is read-only because its disk has failed'),
        100_000,
      ).catch(async (error: unknown) => {
        process.stdout.write((await type('cat replaced replace-master.log')).stdout);
        throw error;
      });
      await lab.shell('master02', 'umount -l /var/lib/etcd');
      expect((await replaced).stdout).toContain('ok    works');
      await until('everything is well again', async () => (await findings()).length === 0, 100_000);
    }, 500_000);
  });
}
