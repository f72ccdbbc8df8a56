/** A worker with Debian's own kernel, under QEMU. Unlike the lab's other hosts, it has cgroup v2, AppArmor, swap, a real disk, and no systemd-resolved. */
import { CI_RELEASE } from '../judges/kubernetes/releases';
import { must } from '../judges/run';
import { describeConformance } from '../judges/shared';
import { labJudges } from '../lab/releases';
import { checkout } from '../package/built';
import { inSequence } from '../support/steps';
import { DebianSite, NUMBERS } from './debian-site';

/** Well below the limit of a command in the lab, so that a script can report its own timeout. */
const SECONDS = 900;
jest.setTimeout(4 * SECONDS * 1000);

describeConformance('a worker with its own kernel', { judges: labJudges() }, () => {
  const site = new DebianSite('kernel');
  const step = inSequence();
  const env = { ...(process.env as Record<string, string>), KVORUM_LAB: site.lab.name };
  const guest = (...args: readonly string[]) =>
    must(`${checkout}/test/lab/own-kernel/guest.sh`, args, { env, limit: SECONDS * 1000 });
  const onWorker = async (command: string) => (await site.succeed(`ssh w1 'sudo sh -c "${command}"'`)).trim();

  async function expectWorkingKubelet(): Promise<void> {
    const bootId = await onWorker('cat /proc/sys/kernel/random/boot_id');
    for (const condition of [`jsonpath={.status.nodeInfo.bootID}=${bootId}`, 'condition=Ready']) {
      await site.succeed(`kubectl wait node/w1 --timeout=${SECONDS}s '--for=${condition}'`);
    }
    expect(await onWorker('cat /proc/swaps')).toContain('/dev/vda2');
    expect(await onWorker('sysctl -n net.ipv4.ip_forward net.bridge.bridge-nf-call-iptables')).toBe('1\n1');
    expect(await onWorker('systemctl show --property NRestarts --value containerd')).toBe('0');
  }

  beforeAll(async () => {
    await guest('build');
    site.edit({ masters: 1, workers: [] });
    await site.start([CI_RELEASE]);
    await site.succeed('kvorum apply --yes --accept-host-keys');
    await guest('create', 'w1', `${NUMBERS.w1}`);
    await guest('on', 'w1');
    await guest('wait', 'w1');
    site.synth({ workers: ['w1'] });
  });
  afterAll(() => site.stop());

  step('passes the check with its swap on', async () => {
    expect(await onWorker('stat -fc %T /sys/fs/cgroup; cat /sys/module/apparmor/parameters/enabled')).toBe(
      'cgroup2fs\nY',
    );
    expect(await onWorker('cat /proc/swaps')).toContain('/dev/vda2');
    await site.succeed(`$out/apply.sh --check --wait ${SECONDS} w1`);
  });

  step('is installed, and its kubelet works', async () => {
    await site.succeed(`$out/apply.sh --wait ${SECONDS} w1`);
    await expectWorkingKubelet();
  });

  step('its kubelet works again after a power cut', async () => {
    for (const action of ['off', 'on', 'wait']) await guest(action, 'w1');
    await expectWorkingKubelet();
  });
});
