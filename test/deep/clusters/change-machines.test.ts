/**
 * The runbook change-machines on a real cluster. An emulated machine is too slow for Kubernetes, so each host of the lab is
 * paired with an empty domain on a real libvirtd: it shuts down and starts when virsh is told to do that to the domain.
 */
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { LibvirtHosts } from 'kvorum/libvirt';
import type { LibvirtHostsProps } from 'kvorum/libvirt';

import { machines } from '../../../examples/kubeadm-libvirt/main';
import { kvorum } from '../../cli/kvorum';
import { ignitionLab } from '../../clusters/cluster-lab';
import { KubeadmCluster } from '../../clusters/kubeadm-cluster';
import { Operator } from '../../clusters/operator';
import { clusterWith, nodeLocal } from '../../clusters/programs';
import { APPLY, LibvirtSite, MASTERS, refusal } from '../../conformance/libvirt/libvirt-site';
import { HYPERVISORS } from '../../judges/hypervisors';
import type { Outcome } from '../../judges/run';
import { must, run } from '../../judges/run';
import { judge } from '../../judges/shared';
import { hosts } from '../../kubeadm/clusters';

jest.setTimeout(2_400_000);

const WORKERS = { ...machines.workers!, addresses: ['10.150.0.171'] };
const LARGER = { ...MASTERS, memory: 6144 };
const endpoint = (): ReturnType<typeof nodeLocal> => nodeLocal(false);

let cluster: KubeadmCluster;
let site: LibvirtSite;
let operator: Operator;

function synth(changes: Partial<LibvirtHostsProps> = {}): void {
  const infrastructure = new LibvirtHosts(site.props({ workers: WORKERS, ...changes }));
  site.write((app) => clusterWith(endpoint, { infrastructure })(app, cluster.secrets));
}

/** Writes the virsh that pairs hosts with domains. */
function pairedVirsh(): string {
  const lab = (command: string): string =>
    `KVORUM_LAB=${ignitionLab.name} KVORUM_LAB_DISKS=${join(ignitionLab.folder, '..')} ${join(__dirname, '../../lab/lab.sh')} ${command} "\${5#lab-}"`;
  const script = `#!/bin/bash
case $4 in
  shutdown)
    pid=$(cat "${ignitionLab.folder}/hosts/\${5#lab-}/pid")
    ${lab('exec')} 'systemctl poweroff' || true
    while [ -n "$pid" ] && [ -e "/proc/$pid/ns/mnt" ]; do sleep 0.2; done
    ${lab('off')} ;;
  start) ${lab('on')} ;;
esac >&2
exec ${site.lab.enter} virsh "\${@/#shutdown/destroy}"
`;
  writeFileSync(site.path('paired-virsh'), script, { mode: 0o755 });
  return site.path('paired-virsh');
}

/** Runs the runbook of the last synth, and accepts the change, which is refused before. */
async function carryOut(killAt?: string): ReturnType<Operator['runScript']> {
  const accept = (): number =>
    kvorum('accept', 'lab', '--output', site.path('kvorum.out'), '--lock', site.path('kvorum.lock.json')).code;
  const plan = readFileSync(site.path('kvorum.out/lab/plan.json'), 'utf8');
  const { runbooks } = JSON.parse(plan) as { readonly runbooks: Readonly<Record<string, string>> };
  const script = site.path('kvorum.out/lab/runbooks/change-machines.sh');
  await must(judge('shellcheck'), [script]);
  expect(accept()).not.toBe(0);
  const requests = await operator.runScript(script, runbooks['change-machines']!, { killAt, limit: 900 });
  expect(accept()).toBe(0);
  return requests;
}

beforeAll(async () => {
  site = await LibvirtSite.start();
  // The lab has no block devices, so its hosts boot from configs without disks.
  const infrastructure = hosts({ workers: [{ name: 'worker01', address: '10.150.0.171', zone: 'node3' }] });
  cluster = KubeadmCluster.of(clusterWith(endpoint, { infrastructure }), false);
  await cluster.lab.boot();
  synth();
  await site.prepareAll();
  await site.applied();
  copyFileSync(site.path('kvorum.out/lab/shape.json'), site.path('kvorum.lock.json'));
  await cluster.lab.settle(600);
  operator = new Operator(cluster, { KVORUM_VIRSH: pairedVirsh() });
});

afterAll(async () => {
  await Promise.all([cluster.stop(), site.lab.stop()]);
  await operator.stop();
});

test('apply.sh recognizes real API servers and kubelets', async () => {
  const options = { env: { KVORUM_VIRSH: `${site.lab.enter} virsh` }, limit: 600_000 };
  const apply = (...args: readonly string[]): Promise<Outcome> =>
    run('ip', ['netns', 'exec', cluster.lab.host('worker01').namespace, site.path(APPLY), ...args], options);
  expect(await apply('--replace', 'master02')).toEqual(refusal('master02 is a working master'));
  expect(await apply('--erase-configs')).toMatchObject({ code: 0, stderr: '' });
});

test('three masters get more memory, one at a time', async () => {
  synth({ masters: LARGER });
  const { sent, failed } = await carryOut();
  // On a machine that does other things, too, the balancers lose their API servers now and then.
  expect(failed / sent).toBeLessThan(0.1);
  for (const [i, name] of HYPERVISORS.entries()) {
    expect(await site.lab.virsh(name, `dominfo lab-master0${i + 1}`)).toMatch(/running[^]*Max memory: +6291456 KiB/);
  }
  await cluster.lab.settle(200);
});

test('a worker moves to another hypervisor, although the runbook is killed, and runs Pods again', async () => {
  synth({ masters: LARGER, hosts: { worker01: { hypervisor: 'node5' } } });
  // The probe runs on this worker, so its count means nothing here.
  await carryOut('drain-worker01');
  expect(await site.lab.domains('node5', '--state-running')).toEqual(['lab-master03', 'lab-worker01']);
  expect(await operator.kubectl('get', 'node', 'worker01', '-L', 'topology.kubernetes.io/zone')).toMatch(
    /^worker01 +Ready .* node5$/m,
  );
  expect(await cluster.lab.shell('worker01', 'cat /var/lib/kubelet/kubeadm-flags.env')).toContain('zone=node5');
});
