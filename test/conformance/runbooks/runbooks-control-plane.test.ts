/** The steps that write control plane manifests, with the real kubeadm, kubectl and API server. The kubelet is a stand-in. */
import { KubernetesVersion } from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';

import { adopted, changed, outputOf } from '../../cluster/changed-programs';
import type { Program } from '../../cluster/changed-programs';
import { ofKubeadm } from '../../cluster/deployed-programs';
import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { must, until } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { onlySteps } from '../../runbooks/scripts/only-steps';
import { StubHosts } from '../../runbooks/scripts/stub-hosts';
import { silentStderr } from '../../support/stderr';
import { mustKubectl, useRealKubectl } from './real-kubectl';

const ADDRESS = '10.150.0.161';
const MANIFESTS = 'etc/kubernetes/manifests';
const FLAG = 'authentication-config';
const OLD = `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.34.3
imageRepository: mirror.example.org:5000/k8s
`;
/** What the installer has left on the master, and the accepted settings use. */
const INSTALLED = ['etc/kubernetes/audit/policy.yaml', 'etc/kvorum/pki/signing/ca.crt', 'etc/kvorum/patches/.keep'];
const SETTINGS = /^(file-|configuration|settings-)/;

function program(version: string, props: Partial<KubeadmProps> = {}): Program {
  const kubernetesVersion = KubernetesVersion.of(version);
  return ofKubeadm(1, {
    kubernetesVersion,
    encryption: 'none',
    extraArgs: { apiServer: { 'event-ttl': '2h' } },
    ...props,
  });
}

describeConformance('control plane manifests', { judges: [...apiServerJudges, 'kubeadm-1.34'] }, () => {
  silentStderr();
  let server: ApiServer;
  let world: StubHosts;

  const manifest = (name = 'kube-apiserver'): string => world.read(ADDRESS, `${MANIFESTS}/${name}.yaml`)!;
  const stored = (): Promise<string> => mustKubectl(server, '-n kube-system get configmap kubeadm-config -o yaml');
  const storeOld = (): Promise<string> =>
    mustKubectl(server, '-n kube-system replace --force -f -', {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'kubeadm-config' },
      data: { ClusterConfiguration: OLD },
    });

  function runbook(name: string, steps: RegExp, accepted: Program, wanted: Program): string {
    world.keep(`${name}/.keep`, '');
    const { app } = changed(wanted, adopted(accepted, world.path(name)));
    const script = onlySteps(outputOf(app, `lab/runbooks/${name}.sh`), steps);
    return script.replaceAll('/etc/kvorum', world.path(`disks/${ADDRESS}/etc/kvorum`));
  }
  const upgrade = (steps: RegExp): string => runbook('upgrade-kubernetes', steps, program('1.33.4'), program('1.34.3'));
  const withPendingFlag = (name: string, steps: RegExp): string =>
    runbook(
      name,
      steps,
      program('1.34.3'),
      program('1.34.3', { extraArgs: { apiServer: { 'goaway-chance': '0.01' } } }),
    );

  async function succeed(script: string, ...args: string[]): Promise<string> {
    const { code, stdout, stderr } = await world.run(script, args);
    if (code !== 0) throw new Error(`exit code ${code}\n${stdout}${stderr}${world.find('runbook.log')}`);
    return stdout;
  }
  const repair = (): Promise<string> =>
    succeed(withPendingFlag('repair-host', /^api-server$/), '--node', 'master01', '--manifest', 'kube-apiserver');
  const restore = (): Promise<string> =>
    succeed(withPendingFlag('restore-cluster', SETTINGS), '--snapshot', world.path('etcd.db'));

  beforeAll(async () => {
    server = await ApiServer.start();
  });
  afterAll(() => server.stop());

  beforeEach(async () => {
    world = new StubHosts([{ name: 'master01', address: ADDRESS }]);
    useRealKubectl(world, server);
    world.keep('etcd.db', 'snapshot');
    world.override('kubeadm', `'init phase '*' --dry-run '*) exec ${judge('kubeadm-1.34')} "$@" ;;`);
    // A component runs while it has a manifest, and etcd has the version of its image.
    world.override(
      'pgrep',
      `*'-f ^'*kube-*) pod=\${*: -1}; pod=\${pod#*[?]}; test -e "$DISK/${MANIFESTS}/\${pod//[ ^]/}.yaml" && echo 4242 ;;
      '-f ^([^ ]*/)?etcd '*) if [ -e "$DISK/${MANIFESTS}/etcd.yaml" ]; then echo 4242; else ls "$DISK/${MANIFESTS}" > "$DISK/without-etcd" && false; fi ;;`,
    );
    world.override('ps', "'-o etimes= -p 4242') echo 0 ;;");
    world.override('curl', `*/readyz) test -e "$DISK/${MANIFESTS}/kube-apiserver.yaml" ;; */health*) ;;`);
    world.override(
      'etcdctl',
      `'endpoint status -w json') sed -nE 's/.*image: .*:v?(3[0-9.]+).*/[{"Status":{"version":"\\1"}}]/p' "$DISK/${MANIFESTS}/etcd.yaml" ;;`,
    );
    world.keep(
      'old.yaml',
      `${OLD}etcd: {local: {imageTag: 3.5.21-0}}\n---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration
localAPIEndpoint: {advertiseAddress: ${ADDRESS}}\nnodeRegistration: {name: master01, criSocket: "unix:///none"}\n`,
    );
    world.write(ADDRESS, `${MANIFESTS}/.keep`);
    for (const path of INSTALLED) world.write(ADDRESS, path);
    const env = { KUBEADM_INIT_DRYRUN_DIR: world.path(`disks/${ADDRESS}/${MANIFESTS}`) };
    for (const phase of ['control-plane all', 'etcd local']) {
      await must(
        judge('kubeadm-1.34'),
        ['init', 'phase', ...phase.split(' '), '--dry-run', '--config', world.path('old.yaml')],
        { env },
      );
    }
    await storeOld();
  });
  afterEach(() => world.end());

  test('an upgrade sets the flag of its version, and neither a repair nor a restore with an older ConfigMap removes it', async () => {
    await succeed(upgrade(SETTINGS));
    const upgraded = manifest();
    expect(upgraded).toContain(`--${FLAG}=`);
    expect(world.read(ADDRESS, 'etc/kubernetes/authentication/config.yaml')).toContain('/readyz');
    expect(await stored()).toContain(FLAG);

    await storeOld();
    world.write(ADDRESS, `${MANIFESTS}/kube-apiserver.yaml`, upgraded.replace('event-ttl', 'typo'));
    await repair();
    expect(manifest()).toBe(upgraded);

    await restore();
    expect(world.find('runbook.journal')!.split('restore-cluster')[1]).not.toContain('begins settings-');
    expect(await stored()).toContain(FLAG);
  });

  test.each([
    ['repair', repair],
    ['restore', restore],
  ])('a %s sets accepted flags, but neither pending ones nor one that the cluster never had', async (_, run) => {
    world.write(ADDRESS, 'etc/kubernetes/authentication/config.yaml', 'delivered, but unused');
    await run();
    expect(manifest()).toContain('--event-ttl=2h');
    expect(manifest()).toContain('image: mirror.example.org:5000/k8s/kube-apiserver:v1.34.3');
    expect(manifest() + (await stored())).not.toMatch(/authentication|goaway-chance/);
  });

  test('a repair takes the flag from the cluster if the manifest is gone', async () => {
    await succeed(upgrade(SETTINGS));
    world.remove(`disks/${ADDRESS}/${MANIFESTS}/kube-apiserver.yaml`);
    await repair();
    expect(manifest()).toContain(`--${FLAG}=`);
  });

  test('no manifest is replaced while a file that it mounts is missing', async () => {
    const before = manifest();
    const { code, stdout } = await world.run(upgrade(/^settings-/).replace('apply_settings 300', 'apply_settings 1'));
    expect([code, stdout]).toEqual([20, expect.stringMatching(/master01 lacks \S+authentication\/config.yaml/)]);
    expect(manifest()).toBe(before);
  });

  describe('the etcd patch release', () => {
    const pods = (): Promise<string> =>
      mustKubectl(server, '-n kube-system get pods -o jsonpath={..containers[0].image}');
    const setTag = (tag: string): void =>
      world.write(ADDRESS, `${MANIFESTS}/etcd.yaml`, manifest('etcd').replace('3.5.21-0', tag));

    async function finishPull(status: object): Promise<void> {
      await until('the Pod exists', async () => (await pods()) !== '');
      const patch = `--subresource=status --type=merge -p ${JSON.stringify({ status })}`;
      await mustKubectl(server, `-n kube-system patch pod kvorum-pull-master01 ${patch}`);
    }

    test.each([
      ['3.5.21-0', '3.5.30-0'],
      [`v3.5.9@sha256:${'a'.repeat(64)}`, 'v3.5.30'],
    ])('replaces only the tag %s, after the pull', async (from, to) => {
      setTag(from);
      const before = manifest('etcd');
      await Promise.all([succeed(upgrade(/^etcd-/)), finishPull({ phase: 'Succeeded' })]);
      expect(manifest('etcd')).toBe(before.replace(from, to));
      expect(await pods()).toBe('');
    });

    test('stops the API server while its etcd is down, so that the kubelet does not wait for it', async () => {
      const before = manifest();
      await succeed(upgrade(/^etcd-master/));
      expect(world.read(ADDRESS, 'without-etcd')).toBe('kube-controller-manager.yaml\nkube-scheduler.yaml\n');
      expect(manifest()).toBe(before);
    });

    test('starts an API server that a power cut has left stopped, and keeps etcd running', async () => {
      const before = manifest();
      setTag('3.5.30-0');
      world.remove(`disks/${ADDRESS}/${MANIFESTS}/kube-apiserver.yaml`);
      world.write(ADDRESS, 'etc/kubernetes/stopped/kube-apiserver.yaml', before);
      await succeed(upgrade(/^etcd-master/));
      expect([manifest(), world.read(ADDRESS, 'without-etcd')]).toEqual([before, undefined]);
    });

    test.each(['3.5.26-0', '3.5.32-0', '3.6.5-0'])('leaves %s alone', async (tag) => {
      setTag(tag);
      expect(await succeed(upgrade(/^etcd-/))).toContain('Nothing in the cluster had to be changed.');
    });

    test('touches no member if the image cannot be pulled', async () => {
      const before = manifest('etcd');
      const [{ code, stdout }] = await Promise.all([
        world.run(upgrade(/^etcd-/).replace('pull_etcd 600', 'pull_etcd 1')),
        finishPull({ containerStatuses: [{ name: 'etcd', state: { waiting: { reason: 'ErrImagePull' } } }] }),
      ]);
      expect(stdout).toContain('cannot pull and run mirror.example.org:5000/k8s/etcd:3.5.30-0 (Pending ErrImagePull');
      expect([code, manifest('etcd')]).toEqual([10, before]);
    });
  });
});
