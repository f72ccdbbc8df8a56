/** Runbooks stop before kubeadm drops a manual edit of a manifest. kubeadm, kubectl and the API server are real. */
import { EtcdVersion } from 'kvorum/etcd';
import { KubeadmRunbooks } from 'kvorum/operations';
import type { KubeadmRunbooksProps, Plan, Refusal } from 'kvorum/operations';

import { edit } from '../../docs/tutorial';
import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { must } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { onlySteps } from '../../runbooks/scripts/only-steps';
import { StubHosts } from '../../runbooks/scripts/stub-hosts';
import { hosts } from '../../runbooks/shapes';
import { itAtLength } from '../../support/seed';
import { mustKubectl, useRealKubectl } from './real-kubectl';

const ADDRESS = '10.0.0.1';
const settings = (more = ''): string =>
  `apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v1.34.3\n${more}`;
const withFlag = (name: string, value: string): string =>
  settings(`scheduler: {extraArgs: [{name: ${name}, value: "${value}"}]}\n`);
const DROP = { after: 'to continue:', line: 'drop-edits' };
const PASSES = { code: 0, stdout: expect.not.stringContaining('to continue') };

const runbooks = (props: Partial<KubeadmRunbooksProps> = {}) =>
  new KubeadmRunbooks({
    name: 'prod',
    kubernetes: '1.34.3',
    etcd: EtcdVersion.V3_6,
    endpoint: 'api.example.org:6443',
    masters: hosts(3),
    configuration: settings(),
    ...props,
  });
const guardOf = (plan: Plan | Refusal): string => onlySteps((plan as Plan).script(), /^edits-master-1$/);
const upgrade = (props = {}): string => guardOf(runbooks(props).upgradeKubernetes({ to: '1.35.1' }));
const listed = ({ stdout }: { stdout: string }) => stdout.match(/(?<=^ {8})\S.*/gm);

describeConformance('manual edits of manifests', { judges: [...apiServerJudges, 'kubeadm-1.34'] }, () => {
  let server: ApiServer;
  let world: StubHosts;

  const manifests = (): string => world.path(`disks/${ADDRESS}/etc/kubernetes/manifests`);
  const change = (pod: string, from: string | RegExp, to: string) => edit(`${manifests()}/${pod}.yaml`, [from, to]);
  const addWords = (pod: string, ...words: readonly string[]) =>
    change(pod, `- ${pod}\n`, `- ${[pod, ...words].join('\n    - ')}\n`);
  const save = (configuration: string) => world.run((runbooks({ configuration }).saveSettings() as Plan).script());
  const stored = () => mustKubectl(server, '-n kube-system get configmap kubeadm-config -o jsonpath={.data.*}');
  const store = (ClusterConfiguration: string) =>
    mustKubectl(server, '-n kube-system replace --force -f -', {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'kubeadm-config' },
      data: { ClusterConfiguration },
    });

  async function install(configuration: string, patches = ''): Promise<void> {
    world.keep(
      'init.yaml',
      `${configuration}---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\npatches: {directory: "${patches}"}
localAPIEndpoint: {advertiseAddress: ${ADDRESS}}\nnodeRegistration: {name: master-1, criSocket: "unix:///none"}\n`,
    );
    for (const phase of ['control-plane all', 'etcd local']) {
      const args = ['init', 'phase', ...phase.split(' '), '--dry-run', '--config', world.path('init.yaml')];
      await must(judge('kubeadm-1.34'), args, { env: { KUBEADM_INIT_DRYRUN_DIR: manifests() } });
    }
    await store(configuration);
  }

  beforeAll(async () => {
    server = await ApiServer.start();
  });
  afterAll(() => server.stop());

  beforeEach(async () => {
    world = new StubHosts(hosts(3));
    useRealKubectl(world, server);
    world.override('kubeadm', `'init phase '*' --dry-run '*) exec ${judge('kubeadm-1.34')} "$@" ;;`);
    world.write(ADDRESS, 'etc/kubernetes/manifests/.keep');
    await install(settings());
  });
  afterEach(() => world.end());

  test('formatting, the members of etcd, its patch release and kubeadm patches are not edits', async () => {
    world.keep('patches/kube-scheduler.yaml', 'spec: {hostPID: true}');
    await install(settings(), world.path('patches'));
    change('kube-scheduler', '- --leader-elect=true', '# Checked.\n    - --leader-elect');
    change('kube-scheduler', '--bind-address=127.0.0.1', '"--bind-address"\n    - 127.0.0.1');
    addWords('etcd', '--initial-cluster-state=existing');
    change('etcd', /etcd:3.*/, 'etcd:3.6.99-0');
    expect(await world.run(upgrade({ patches: world.path('patches') }))).toMatchObject(PASSES);
    expect(listed(await world.run(upgrade()))).toEqual(['kube-scheduler: spec.hostPID']);
  });

  test('an upgrade names each edit and the runbook that saves it, and shows no value', async () => {
    addWords('kube-apiserver', '--oidc-client-id=hunter1', '--token', 'hunter2', 'hunter3');
    change('kube-apiserver', /^ +- --enable-admission-plugins.*\n/m, '');
    change('kube-apiserver', 'cpu: 250m', 'cpu: 1');
    change(
      'kube-scheduler',
      '    image: registry.k8s.io',
      '    env: [{name: KEY, value: hunter4}]\n    image: example.org',
    );
    change('kube-controller-manager', 'path: /etc/kubernetes/pki', 'path: /srv/pki');
    change('etcd', '  hostNetwork:', '  - {name: helper, image: hunter5}\n  hostNetwork:');
    const outcome = await world.run(upgrade());
    expect(listed(outcome)).toEqual([
      'etcd: container helper',
      'kube-apiserver: --enable-admission-plugins is removed',
      'kube-apiserver: --oidc-client-id',
      'kube-apiserver: --token',
      'kube-apiserver: command',
      'kube-apiserver: resources',
      'kube-controller-manager: volume k8s-certs',
      'kube-scheduler: env KEY',
      'kube-scheduler: image',
    ]);
    expect(outcome).toMatchObject({ code: 30, stdout: expect.stringContaining('run ./save-settings.sh') });
    expect(outcome.stderr).toContain('Nothing was changed.');
    expect(await world.run(upgrade(), [], DROP)).toMatchObject({ code: 0 });
    expect(outcome.stdout + outcome.stderr + world.find('runbook.log')).not.toContain('hunter');
  });

  test('a confirmation holds for the edits that were shown, and for one runbook', async () => {
    addWords('kube-scheduler', '--v=4');
    expect(await world.run(upgrade(), [], DROP)).toMatchObject({ code: 0 });
    addWords('kube-scheduler', '--profiling=false');
    expect(listed(await world.run(upgrade()))).toEqual(['kube-scheduler: --profiling']);
    expect(listed(await world.run(guardOf(runbooks().scaleMasters({ to: hosts(5) }))))).toHaveLength(2);
  });

  test('the order of a repeated flag counts, and a manifest that cannot be read', async () => {
    await install(settings('scheduler: {extraArgs: [{name: vmodule, value: a}, {name: vmodule, value: b}]}\n'));
    change('kube-scheduler', '=a\n    - --vmodule=b', '=b\n    - --vmodule=a');
    change('etcd', 'spec:', 'spec: [hunter');
    expect(listed(await world.run(upgrade()))).toEqual([
      'etcd: the whole manifest, which kubectl cannot read',
      'kube-scheduler: the order of --vmodule',
    ]);
  });

  itAtLength('probes count only if the manifests are from this version of kubeadm', async () => {
    change('kube-scheduler', 'port: probe-port', 'port: 10259');
    expect(listed(await world.run(upgrade()))).toEqual(['kube-scheduler: livenessProbe']);
    change('kube-apiserver', ':v1.34.3', ':v1.33.4');
    expect(await world.run(upgrade())).toMatchObject(PASSES);
  });

  test('no confirmation drops a moved etcd folder, and save-settings keeps it', async () => {
    change('etcd', ' path: /var/lib/etcd', ' path: /data/etcd/');
    change('kube-scheduler', 'bind-address=127.0.0.1', 'bind-address=0.0.0.0');
    const stderr = expect.stringContaining('would start without its data');
    expect(await world.run(upgrade(), [], DROP)).toMatchObject({ code: 10, stderr });
    world.power('10.0.0.3', false);
    const edited = `${withFlag('bind-address', '0.0.0.0')}etcd: {local: {dataDir: /data/etcd}}\n`;
    expect(await save(edited.replace('1.34.3', '1.35.1'))).toMatchObject(PASSES);
    expect(await stored()).toBe(edited);
    expect(await world.run(upgrade())).toMatchObject(PASSES);
  });

  test('save-settings neither adds a flag that does not run, nor removes one that does', async () => {
    await install(withFlag('v', '4'));
    const stderr = expect.stringContaining('kube-scheduler: --profiling, kube-scheduler: --v.');
    expect(await save(withFlag('profiling', 'false'))).toMatchObject({ code: 10, stderr });
    expect(await stored()).toBe(withFlag('v', '4'));
  });

  test('a replacement stops at the edits of the survivors, and not at those of the lost master', async () => {
    addWords('kube-scheduler', '--v=4');
    const script = guardOf(runbooks().replaceMaster());
    world.remove('disks/10.0.0.2/etcd');
    expect(listed(await world.run(script, ['--dead', 'master-2']))).toEqual(['kube-scheduler: --v']);
    world.write('10.0.0.2', 'etcd');
    world.remove(`disks/${ADDRESS}/etcd`);
    expect((await world.run(script, ['--dead', 'master-1'])).stdout).toContain('ok    edits-master-1');
  });

  test('a repair stops at the edits of the other masters, if it replaces a manifest', async () => {
    addWords('kube-scheduler', '--v=4');
    world.override('curl', '*/readyz | */health* | */livez) ;;');
    const repair = (args: string) => world.run(guardOf(runbooks().repairHost()), args.split(' '));
    expect(await repair('--node master-2')).toMatchObject(PASSES);
    expect(await repair('--node master-1 --manifest kube-scheduler')).toMatchObject(PASSES);
    expect(listed(await repair('--node master-2 --manifest kube-scheduler'))).toEqual(['kube-scheduler: --v']);
  });

  test.each([
    ['/etc/kubernetes/keys/', undefined],
    ['/srv/keys', '/srv/keys/key.yaml'],
  ])('a backup looks for the encryption key where it is mounted from: %s', async (path, missing) => {
    world.write(ADDRESS, 'etc/kubernetes/keys/key.yaml');
    addWords('kube-apiserver', '"--encryption-provider-config=/keys/key.yaml" # By hand.');
    change('kube-apiserver', 'volumeMounts:', 'volumeMounts:\n    - {name: keys, mountPath: /keys}');
    change('kube-apiserver', 'volumes:', `volumes:\n  - {name: keys, hostPath: {path: ${path}}}`);
    const { code, stdout } = await world.run(onlySteps((runbooks().backUp() as Plan).script(), /^backup$/));
    expect([code, /lacks (.*)\)/.exec(stdout)?.[1]]).toEqual([0, missing]);
  });

  test('new settings ask only about what the program does not change, also in a resumed run', async () => {
    const script = guardOf(runbooks().reconfigureControlPlane({ configuration: withFlag('v', '4') }));
    await install(withFlag('v', '2'));
    expect(await world.run(script)).toMatchObject(PASSES);
    await store(withFlag('v', '4'));
    world.keep('home/.kvorum/prod-ClusterConfiguration.yaml', withFlag('v', '2'));
    addWords('kube-scheduler', '--profiling=false');
    const outcome = await world.run(script, [], { ...DROP, line: 'master-1' });
    expect([outcome.code, listed(outcome)]).toEqual([0, ['kube-scheduler: --profiling']]);
  });
});
