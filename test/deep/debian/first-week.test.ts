/** A new user's first cluster, from its creation to its successor, with only the commands of the manual. */
import { describeConformance } from '../../judges/shared';
import { Journey, MASTERS, TRUST_NEW_KEY } from '../../lab/journey';
import { labJudges } from '../../lab/releases';
import { deployEcho } from '../../lab/traffic';
import { inSequence } from '../../support/steps';

const NODES = [...MASTERS, 'worker-0'];
const WORKERS = "workers: [{ name: 'worker-0', address: '10.0.0.20' }]";

jest.setTimeout(1_800_000);

describeConformance("a new user's first week", { judges: labJudges() }, () => {
  const journey = new Journey('week');
  const { lab } = journey;
  const step = inSequence();

  beforeAll(() => journey.start());
  afterAll(() => journey.stop());

  step('creates three masters', async () => {
    lab.ssh.useStockSettings();
    await journey.boot(...NODES);
    await journey.init();
    journey.useMirrors();
    journey.edit([WORKERS, 'workers: []']);
    await journey.install();
  });

  step('adds a worker', async () => {
    journey.edit(['workers: []', WORKERS]);
    await journey.apply();
  });

  step('loses a master, and replaces it with the command that the status names', async () => {
    const dead = lab.host('master-2');
    await dead.destroy();
    expect(await journey.reader.type('! npx kvorum status')).toContain('npx kvorum run replace-master --dead master-2');
    const replace = () => journey.reader.follow('broken/master.md', 'Replace a master that has failed permanently');
    const reactions = [
      TRUST_NEW_KEY,
      [/Type master-2 to continue/, 'master-2'],
      [/machine: starting/, () => journey.boot(dead.name)],
    ] as const;
    await journey.reacting(reactions, replace);
    await journey.waitForDnsPods();
    await journey.expectWorking(NODES);
    await journey.reader.type('npx kvorum run run-scheduled-backup');
  });

  step('destroys the cluster, and keeps its backups, a mounted volume and the firewall rules of others', async () => {
    const worker = lab.host('worker-0');
    await worker.exec(`set -e; mkdir -p /srv/volume /var/lib/kubelet/pods/1/volumes/local; echo precious > /srv/volume/data
      mount --bind /srv/volume /var/lib/kubelet/pods/1/volumes/local; iptables -A INPUT -s 192.0.2.1 -j DROP`);
    const listScheduled = () => lab.execOn(NODES, "find /var/backups -name 'etcd-*Z' -printf '%f\\n' | sort");
    const [backups, scheduled] = [journey.snapshots().length, await listScheduled()];
    expect(scheduled.join()).toContain('etcd-');

    expect(await journey.destroy()).not.toContain('warning:');
    expect([journey.snapshots().length, await listScheduled()]).toEqual([backups + 1, scheduled]);
    expect(await worker.exec('cat /srv/volume/data; iptables -S INPUT')).toMatch(/^precious\n[^]*192\.0\.2\.1/);
    await journey.expectNoLeftovers(NODES);
  });

  step('creates a new cluster on the same hosts, without a reboot', async () => {
    await journey.reader.type('npx kvorum apply');
    await deployEcho(lab, journey.kubeconfig);
    await journey.expectWorking(NODES);
  });
});
