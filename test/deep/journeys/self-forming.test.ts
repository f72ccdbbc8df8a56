/** With `phase: 'bootstrap'`, hosts whose image has Kubernetes form a cluster without a login. They use only a virtual IP. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { Operation } from 'kvorum/operations';

import { until } from '../../judges/run';
import { describeJourney } from '../../lab/describe-journey';
import { IgnitionHosts } from '../../lab/ignition-hosts';
import { MASTERS, NODES, VIRTUAL_IP } from '../../lab/journey';
import { onCall } from '../../lab/on-call';
import { deployEcho } from '../../lab/traffic';
import { textsBelow } from '../../support/folders';

const OF_WORKER = "taints: [{ key: 'example.org/storage', effect: 'NoSchedule' }], kubelet: { maxPods: 77 }";

describeJourney('self-forming', {}, (journey, step) => {
  const { lab } = journey;
  const hosts = new IgnitionHosts(journey, 'image');
  const others = MASTERS.slice(1);
  const waitForFile = (name: string, file: string) =>
    until(`${name} has ${file}`, () => existsSync(join(lab.host(name).disk, 'var/lib/kvorum', file)));

  step('no master takes the virtual IP without an API server', async () => {
    await hosts.init();
    journey.addProps("phase: 'bootstrap', hardening: false, kubelet: { maxPods: 55 }");
    journey.edit(
      ['{ NodeLocalEndpoint }', '{ KeepalivedEndpoint }'],
      ['new NodeLocalEndpoint({', "new KeepalivedEndpoint({ on: 'masters',"],
      ['public: {', '...{'],
      ["host('worker-0'", `{ ${OF_WORKER}, ...host('worker-0'`],
      [/(?<=host\('worker-0'.*\)),/, '},'],
    );
    await journey.reader.type('npm run synth');
    for (const name of NODES.slice(1)) await hosts.boot(name);
    for (let i = 0; i < 200; i++) {
      expect(await journey.findHolders()).toEqual([]);
      await pause(100);
    }
    expect(await lab.execOn(others, 'systemctl is-active haproxy keepalived')).toEqual(
      others.map(() => 'active\nactive'),
    );
  });

  step('the cluster forms, although masters lose power in the init and in a join', async () => {
    await hosts.boot('master-0');
    for (const [name, file, seconds] of [
      ['master-0', 'begun-init', 15],
      ['master-1', 'begun-join', 10],
    ] as const) {
      await waitForFile(name, file);
      await pause(seconds * 1000);
      await lab.host(name).cyclePower();
    }
    for (const name of NODES) await waitForFile(name, 'member');
    for (const host of lab.hosts) await lab.ssh.trustKey(host);
    await journey.reader.type('npx kvorum kubeconfig\nexport KUBECONFIG=~/.kvorum/prod.conf');
    await deployEcho(lab, journey.kubeconfig);
    await journey.waitForTraffic();
    expect(await lab.execOn(NODES, 'systemctl --failed --no-legend')).toEqual(NODES.map(() => ''));
  });

  step('nodes have their taints and kubelet settings', async () => {
    expect(await journey.ofNodes('status.capacity.pods')).toEqual(['55', '55', '55', '77']);
    const taints = [...MASTERS.map(() => 'node-role.kubernetes.io/control-plane'), 'example.org/storage'];
    expect(await journey.ofNodes('spec.taints[*].key')).toEqual(taints);
  });

  step('no secret appears in a journal or in process arguments', async () => {
    const files = Object.entries(textsBelow(join(journey.reader.project, 'secrets')));
    const secrets = files.filter(([path]) => /key$|token$/.test(path));
    expect(secrets).toHaveLength(6);
    const longestLine = (text: string) => text.split('\n').sort((a, b) => b.length - a.length)[0];
    for (const shown of await lab.execOn(NODES, 'journalctl -o cat; ps axww -o args; systemctl show "*"')) {
      expect(shown).toContain('kvorum');
      expect(secrets.filter(([, text]) => shown.includes(longestLine(text)))).toEqual([]);
    }
  });

  step('restarting a unit changes nothing, and the token can be extended', async () => {
    const hash = 'find /etc/kubernetes /var/lib/kubelet/config.yaml -type f -exec sha256sum {} + | sort -k2';
    const before = await lab.execOn(NODES, hash);
    await lab.host('master-0').exec('systemctl restart kvorum-init kvorum-network');
    await lab.execOn(NODES.slice(1), 'systemctl restart kvorum-join');
    expect(await lab.execOn(NODES, hash)).toEqual(before);
    const tokens = await lab.host('master-1').exec('systemctl start kvorum-token && kubeadm token list -o json');
    expect(tokens).toContain('system:bootstrappers:kubeadm:default-node-token');
  });

  step('recovers the quorum, and the lost masters rejoin with their old disks', async () => {
    for (const name of others) await lab.host(name).powerOff();
    await journey.runbook('recover-quorum', { killAt: 'salvage' });
    for (const name of others) {
      await lab.host(name).powerOn();
      await journey.replaceMaster(name);
    }
    await onCall(journey).healthy();
  });

  step('masters become workers, and workers masters', async () => {
    const scale = (killAt: string) => journey.probe(() => journey.runbook('scale-masters', { killAt }), VIRTUAL_IP);
    const listMasters = () => journey.kubectl('get nodes --selector node-role.kubernetes.io/control-plane -o name');
    hosts.addRunbook(Operation.scaleMasters({ to: ['master-0'], former: 'workers' }));
    expect((await scale('remove-master-1')).failed).toBeLessThanOrEqual(5);
    expect([await listMasters(), await journey.ofNodes('metadata.name')]).toEqual(['node/master-0\n', NODES]);
    hosts.addRunbook(Operation.scaleMasters({ to: MASTERS }), 1);
    expect((await scale('join-master-1')).failed).toBeLessThanOrEqual(5);
    expect(await listMasters()).toBe(MASTERS.map((name) => `node/${name}\n`).join(''));
    await journey.waitForControlPlane();
  });

  step('new masters form a cluster with the old keys, and a snapshot fills it', async () => {
    await journey.kubectl('create configmap last');
    await journey.reader.type('npx kvorum backup');
    for (const name of MASTERS) await lab.ssh.forgetKey(lab.host(name));
    await lab.loseHosts(MASTERS);
    for (const name of MASTERS) await hosts.boot(name);
    for (const name of MASTERS) await waitForFile(name, 'member');
    await journey.runbook(`restore-cluster --snapshot ${journey.snapshots().at(-1)}`, { killAt: 'swap' });
    await journey.kubectl('get configmap last');
    await journey.waitForTraffic();
  });
});
