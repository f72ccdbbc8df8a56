/**
 * The runbook change-machines on a real cluster. An emulated machine is too slow for Kubernetes, so each host of the lab is
 * paired with an empty domain on a real libvirtd: it shuts down and starts when virsh is told to do that to the domain.
 */
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';

import { BalancerPrograms, NodeLocalEndpoint } from 'kvorum/balancer';
import { ClusterSecrets, KubernetesVersion } from 'kvorum/kubeadm';
import { LibvirtHosts } from 'kvorum/libvirt';
import type { LibvirtHostsProps } from 'kvorum/libvirt';

import { APPLY, LibvirtSite, MASTERS, refusal } from '../../conformance/libvirt/libvirt-site';
import { HYPERVISORS, LIBVIRT_JUDGES } from '../../judges/hypervisors';
import { CI_RELEASE } from '../../judges/kubernetes/releases';
import { must } from '../../judges/run';
import { judge } from '../../judges/shared';
import { lab as addCluster, kubeadm } from '../../kubeadm/clusters';
import { describeJourney } from '../../lab/describe-journey';
import { IgnitionHosts } from '../../lab/ignition-hosts';
import { confirming, NODES } from '../../lab/journey';
import { underProbe } from '../../lab/probe';

/** The names that `LibvirtHosts` gives the hosts. */
const HOSTS = { master01: '10.0.0.10', master02: '10.0.0.11', master03: '10.0.0.12', worker01: '10.0.0.20' };
const masters = { ...MASTERS, addresses: Object.values(HOSTS).slice(0, 3) };
const workers = { memory: 6144, cores: 2, addresses: [HOSTS.worker01] };
const LARGER = { ...masters, memory: 6144 };

describeJourney('change-machines', { judges: [...LIBVIRT_JUDGES, 'shellcheck'] }, (journey, step) => {
  const { lab } = journey;
  let site: LibvirtSite;

  function synth(changes: Partial<LibvirtHostsProps> = {}): void {
    const network = { subnet: '10.0.0.0/24', gateway: '10.0.0.1' };
    const infrastructure = new LibvirtHosts(site.props({ ...network, masters, workers, ...changes }));
    const distribution = kubeadm({
      kubernetesVersion: KubernetesVersion.of(CI_RELEASE),
      secrets: ClusterSecrets.fromDirectory(join(journey.reader.project, 'secrets')),
    });
    const endpoint = new NodeLocalEndpoint({
      name: 'api.prod.internal',
      port: 7445,
      programs: BalancerPrograms.inImage(),
    });
    site.write((app) => addCluster(app, distribution, { infrastructure, endpoint, login: { user: 'ops' } }));
  }

  /** Runs the runbook of the last synth, and accepts the change, which is rejected before. */
  async function change(killAt?: string): Promise<void> {
    const output = `--output ${site.path('kvorum.out')}`;
    const accept = `npx kvorum accept lab ${output} --lock ${site.path('kvorum.lock.json')}`;
    const virsh = `bash ${join(__dirname, 'paired-virsh.sh')} ${process.pid} ${lab.folder} ${site.lab.enter}`;
    const command = `KVORUM_VIRSH='${virsh}' npx kvorum run ${output} change-machines`;
    const runbook = site.path('kvorum.out/lab/runbooks/change-machines');
    await must(judge('shellcheck'), [`${runbook}.sh`]);
    await journey.reader.type(`! ${accept}`);
    if (killAt) await journey.killWhen(`grep -qs 'begins ${killAt}' ${runbook}.journal`, `${command} <<< lab`);
    await journey.reacting([confirming('lab')], () => journey.reader.type(`${command}\n${accept}`));
  }

  afterAll(() => site?.lab.stop());

  step('creates a cluster, and its domains', async () => {
    // The lab has no block devices, so its hosts boot from configs without disks.
    const hosts = new IgnitionHosts(journey, 'image');
    await hosts.init();
    journey.edit(...Object.keys(HOSTS).map((name, i) => [NODES[i], name] as const));
    journey.edit(['return { name,', "return { zone: name === 'worker01' ? 'node3' : undefined, name,"]);
    await hosts.install(HOSTS);
    site = await LibvirtSite.start();
    synth();
    await site.prepareAll();
    await site.applied();
    copyFileSync(site.path('kvorum.out/lab/shape.json'), site.path('kvorum.lock.json'));
  });

  step.attached('apply.sh recognizes real API servers and kubelets', async () => {
    const apply = (args: string) => journey.run(`KVORUM_VIRSH='${site.lab.enter} virsh' ${site.path(APPLY)} ${args}`);
    expect(await apply('--replace master02')).toEqual(refusal('master02 is a working master'));
    expect(await apply('--erase-configs')).toMatchObject({ code: 0, stderr: '' });
  });

  step.attached('three masters get more memory, one at a time', async () => {
    synth({ masters: LARGER });
    const kubeconfig = join(lab.host('master01').disk, 'etc/kubernetes/admin.conf');
    const { sent, failed } = await underProbe({ host: lab.host('worker01'), kubeconfig, address: '127.0.0.1' }, change);
    expect(failed / sent).toBeLessThan(0.1);
    for (const [i, name] of HYPERVISORS.entries()) {
      expect(await site.lab.virsh(name, `dominfo lab-master0${i + 1}`)).toMatch(/running[^]*Max memory: +6291456 KiB/);
    }
    await journey.waitForControlPlane();
  });

  step.attached('a worker moves to another hypervisor, although the runbook is killed', async () => {
    synth({ masters: LARGER, hosts: { worker01: { hypervisor: 'node5' } } });
    await change('drain-worker01');
    expect(await site.lab.domains('node5', '--state-running')).toEqual(['lab-master03', 'lab-worker01']);
    expect(await journey.kubectl('get node worker01 -L topology.kubernetes.io/zone')).toMatch(/ Ready .* node5$/m);
    expect(await lab.host('worker01').exec('cat /var/lib/kubelet/kubeadm-flags.env')).toContain('zone=node5');
  });
});
