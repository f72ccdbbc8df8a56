/** The real keepalived on masters that have two network cards each, with different names. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { ClusterApp, ExistingHosts, MultiMasterCluster } from '../../../lib';
import { KeepalivedEndpoint } from '../../../lib/balancer';
import { MachineOs } from '../../../lib/machine';
import { ToyKubeadm } from '../../cluster/lab';
import { run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { freshFolder } from '../../support/folders';

describeConformance('keepalived finds the interface of the virtual IP', { judges: ['keepalived'] }, () => {
  const folder = freshFolder();

  /** Writes each master's files below FOLDER/NAME, and the command of its drop-in to FOLDER/NAME/before-start. */
  beforeEach(() => {
    const masters = [1, 2, 3].map((i) => ({ name: `m${i}`, address: `10.77.0.1${i}` }));
    const cluster = new MultiMasterCluster(new ClusterApp(), 'lab', {
      replicas: 3,
      distribution: new ToyKubeadm(),
      infrastructure: new ExistingHosts({ masters, os: MachineOs.debian({ release: '13' }) }),
      endpoint: new KeepalivedEndpoint({ on: 'masters', virtualIp: '10.77.0.100', advertInterval: 1 }),
    });
    for (const machine of cluster.machines) {
      const { storage, systemd } = machine.toButane();
      const write = (path: string, text: string): void => {
        mkdirSync(dirname(join(folder(), machine.host, path)), { recursive: true });
        writeFileSync(join(folder(), machine.host, path), text);
      };
      for (const { path, contents } of storage!.files!) write(path, String(contents?.inline));
      const dropIns = systemd!.units!.find(({ name }) => name === 'keepalived.service')!.dropins!;
      write(
        'before-start',
        dropIns.flatMap(({ contents }) => /^ExecStartPre=\+(.*)/m.exec(contents!)?.[1] ?? []).join(),
      );
    }
  });

  /** Runs a scenario of the script. Its processes end with its PID namespace. */
  async function play(scenario: string): Promise<readonly string[]> {
    const namespaces = ['--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
    const script = [join(__dirname, 'found-interface.sh'), folder(), judge('keepalived'), scenario];
    const { code, stdout, stderr } = await run('unshare', [...namespaces, 'bash', ...script]);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    return stdout.trim().split('\n');
  }

  it('one master holds it, on the card with its address, also after a reboot has swapped the names', async () => {
    expect(await play('failover')).toEqual(['m1 eth1', 'm2 ens19', 'm3 enp3s0', 'm1 eth0']);
  });

  it('it returns after the interface of every master has been recreated', async () => {
    expect(await play('recreated')).toEqual(['try-restart --no-block keepalived.service', 'one master holds it']);
  });

  it('keepalived does not start without the file that names the interface', async () => {
    expect(await play('missing_file')).toEqual([expect.stringContaining('interface.conf'), 'keepalived has stopped']);
  });

  it('the script waits for the address, prefers the card with the subnet, and fails without an address', async () => {
    expect(await play('addresses')).toEqual([
      'no network interface has the address 10.77.0.11 of this host, so keepalived cannot start',
      'no file',
      '10.77.0.11 is on first',
      '10.77.0.11 is on second',
      'interface second',
    ]);
  });
});
