/** A worker with Debian's own kernel, under QEMU. Unlike the lab's other hosts, it has cgroup v2, AppArmor, swap, a real disk, and no systemd-resolved. */
import { join } from 'node:path';

import { must } from '../../judges/run';
import { describeJourney } from '../../lab/describe-journey';
import { NUMBERS } from '../../lab/journey';

const GUEST = join(__dirname, '../../lab/own-kernel/guest.sh');
const WORKER = "{ name: 'worker-0', address: '10.0.0.20' }";
/** Well below the limit of a command in the lab, so that a script can report its own timeout. */
const SECONDS = 900;

describeJourney('kernel', {}, (journey, step) => {
  const env = { ...(process.env as Record<string, string>), KVORUM_LAB: journey.lab.name };
  const guest = (...args: readonly string[]) => must(GUEST, args, { env, limit: SECONDS * 1000 });
  const onWorker = async (command: string) =>
    (await journey.reader.type(`ssh worker-0 'sudo sh -c "${command}"'`)).replaceAll('\r', '').trim();

  async function expectWorkingKubelet(): Promise<void> {
    const bootId = await onWorker('cat /proc/sys/kernel/random/boot_id');
    for (const condition of [`jsonpath={.status.nodeInfo.bootID}=${bootId}`, 'condition=Ready']) {
      await journey.reader.type(`kubectl wait node/worker-0 --timeout=${SECONDS}s '--for=${condition}'`);
    }
    expect(await onWorker('cat /proc/swaps')).toContain('/dev/vda2');
    expect(await onWorker('sysctl -n net.ipv4.ip_forward net.bridge.bridge-nf-call-iptables')).toBe('1\n1');
    expect(await onWorker('systemctl show --property NRestarts --value containerd')).toBe('0');
  }

  step('boots next to a master', async () => {
    await guest('build');
    await journey.boot('master-0');
    await journey.init('--masters 1');
    journey.useMirrors();
    journey.edit([WORKER, '']);
    journey.addProps('hardening: false');
    await journey.install();
    await guest('create', 'worker-0', `${NUMBERS['worker-0']}`);
    await guest('on', 'worker-0');
    await guest('wait', 'worker-0');
    journey.edit(['workers: [', `workers: [${WORKER}`]);
    await journey.reader.type('npm run synth');
  });

  step.attached('passes the check with its swap on', async () => {
    expect(await onWorker('stat -fc %T /sys/fs/cgroup; cat /sys/module/apparmor/parameters/enabled')).toBe(
      'cgroup2fs\nY',
    );
    expect(await onWorker('cat /proc/swaps')).toContain('/dev/vda2');
    await journey.reader.type(`kvorum.out/prod/apply.sh --check --wait ${SECONDS} worker-0`);
  });

  step.attached('is installed, and its kubelet works', async () => {
    await journey.reader.type(`kvorum.out/prod/apply.sh --wait ${SECONDS} worker-0`);
    await expectWorkingKubelet();
  });

  step.attached('its kubelet works again after a power cut', async () => {
    for (const action of ['off', 'on', 'wait']) await guest(action, 'worker-0');
    await expectWorkingKubelet();
  });
});
