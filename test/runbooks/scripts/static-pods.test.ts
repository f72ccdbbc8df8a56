/** Every step that stops a static Pod ends, whatever the kubelet does, and leaves the manifests where they belong. */
import { utimesSync } from 'node:fs';

import { Operation, runbooksOf } from 'kvorum/operations';

import { entriesOf } from '../../support/folders';
import { planOf } from '../plan-of';
import { hosts, kubeadmShape } from '../shapes';
import { onlySteps } from './only-steps';
import { StubHosts } from './stub-hosts';

const AT = '10.0.0.1';
const MANIFESTS = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].map((pod) => `${pod}.yaml`);
/** Above Linux's highest process ID, so that signals reach nothing. */
const PID = 4194305;
const KUBELET_CERTIFICATE = 'var/lib/kubelet/pki/kubelet-client-current.pem';
const SETTINGS = 'kubernetesVersion: v1.34.4';

/** A component runs while it has a manifest, unless a file on the host says otherwise. */
const PGREP = `*'-f '*)
  [[ $* =~ etcd|kube-[a-z-]+ ]] && pod=$BASH_REMATCH || pod=kube-apiserver
  if [ -e "$DISK/never-stops-$pod" ]; then echo ${PID} && exit; fi
  if [ ! -e "$DISK/etc/kubernetes/manifests/$pod.yaml" ]; then echo "$pod" >> "$DISK/restarted" && exit 1; fi
  if [ -e "$DISK/restarted" ] && [[ -e $DISK/never-starts-$pod || -e $DISK/back-off ]]; then exit 1; fi
  echo ${PID} ;;`;

let world: StubHosts;
beforeEach(() => {
  world = new StubHosts(hosts(1));
  world.addCertificates();
  world.write(AT, KUBELET_CERTIFICATE, 'valid');
  world.keep('key', `${'a'.repeat(43)}=`);
  world.write(AT, 'etc/kubernetes/encryption/config.yaml', '  - name: key1\n    secret: old\n');
  for (const name of MANIFESTS) world.write(AT, `etc/kubernetes/manifests/${name}`, 'old');
  world.override('pgrep', PGREP);
  world.override('ps', `'-o etimes= -p ${PID}') if [ -e "$DISK/restarted" ]; then echo 0; else echo 86400; fi ;;`);
  world.override('ss', '-Hlntp) ;;');
  world.override('curl', '*/readyz) grep -qs kube-apiserver "$DISK/restarted" ;;');
  world.override('systemctl', `'restart kubelet') rm -f "$DISK/back-off" && exec "$STUBS/systemctl" "$@" ;;`);
  world.override('kubectl', `*'get configmap kubeadm-config'*) echo '${SETTINGS}' ;;`);
  world.override(
    'kubeadm',
    `'init phase '*' --dry-run '*) cd "$KUBEADM_INIT_DRYRUN_DIR" && echo new | tee ${MANIFESTS.join(' ')} ;;`,
  );
});
afterEach(() => world.end());

/** Runs one step, with time for one attempt. */
function runStep(runbook: Operation | string, id: string, ...args: readonly string[]): ReturnType<StubHosts['run']> {
  const shape = kubeadmShape(1);
  const whole =
    typeof runbook === 'string'
      ? runbooksOf(shape)
          .find(({ name }) => name === runbook)!
          .text()
      : planOf(runbook, shape).script();
  const script = onlySteps(whole, new RegExp(`^${id}$`));
  return world.run(
    script.replaceAll('find /var/log/', 'find $DISK/var/log/').replace(/^(step \S+ \S+) \d+/gm, '$1 1'),
    args,
    { after: 'Type prod', line: 'prod' },
    { TZ: 'UTC' },
  );
}
const filesIn = (folder: string): readonly string[] => entriesOf(world.path(`disks/${AT}/etc/kubernetes/${folder}`));

const RESTARTS = {
  renewal: () => runStep(Operation.renewCertificates(), 'restart-master-1'),
  reconfiguration: () => runStep(Operation.reconfigureControlPlane({ configuration: SETTINGS }), 'settings-master-1'),
  rotation: () => runStep(Operation.rotateEncryptionKey({ to: 2 }), 'read-master-1', '--key', world.path('key')),
  repair: () => runStep(Operation.repairApiServer(), 'policy', '--master', 'master-1'),
};

test.each(Object.entries(RESTARTS))('a %s gives up on an API server that does not stop', async (_, run) => {
  world.write(AT, 'never-stops-kube-apiserver');
  world.override('ps', `'-o etimes= -p ${PID}') echo 86400 ;;`);
  expect(await run()).toMatchObject({ code: 20, stdout: expect.stringMatching(/still running .*: kube-apiserver\./) });
  expect([filesIn('manifests'), filesIn('stopped')]).toEqual([MANIFESTS, []]);
  expect(world.read(AT, 'etc/kubernetes/manifests/kube-apiserver.yaml')).toBe('old');
});

test.each([
  ['renewal', 'etcd'],
  ['reconfiguration', 'kube-scheduler'],
  ['rotation', 'kube-apiserver'],
] as const)('a %s gives up if %s does not start', async (name, pod) => {
  world.write(AT, `never-starts-${pod}`);
  expect(await RESTARTS[name]()).toMatchObject({ code: 20, stdout: expect.stringContaining(`${pod} has not started`) });
  expect([filesIn('manifests'), filesIn('stopped')]).toEqual([MANIFESTS, []]);
});

const restore = () => {
  world.keep('snapshot.db', 'snapshot');
  return runStep(Operation.restoreCluster(), 'stop-api', '--snapshot', world.path('snapshot.db'));
};

test.each(Object.entries({ ...RESTARTS, restore }))(
  'a %s stops nothing if the kubelet certificate has expired',
  async (_, run) => {
    world.write(AT, KUBELET_CERTIFICATE, 'ended');
    expect(await run()).toMatchObject({ code: 20, stdout: expect.stringContaining('Run renew-certificates first') });
    expect([filesIn('manifests'), world.read(AT, 'restarted')]).toEqual([MANIFESTS, undefined]);
  },
);

test.each(Object.entries(RESTARTS))('a %s stops nothing while the kubelet is down', async (_, run) => {
  world.override('systemctl', `'is-active --quiet kubelet') exit 3 ;;`);
  expect(await run()).toMatchObject({ code: 20, stdout: expect.stringContaining('is not running, so') });
  expect([filesIn('manifests'), world.read(AT, 'restarted')]).toEqual([MANIFESTS, undefined]);
});

test('a failure while the Pod is stopped puts its old manifest back', async () => {
  world.override('sync', `*.next) echo 'No space left on device' >&2 && exit 1 ;; /*) ;;`);
  expect(await RESTARTS.reconfiguration()).toMatchObject({ code: 20, stdout: expect.stringContaining('No space') });
  expect(world.read(AT, 'etc/kubernetes/manifests/kube-apiserver.yaml')).toBe('old');
});

test.each([true, false])('the kubelet is restarted only if it backs off: %s', async (backsOff) => {
  if (backsOff) world.write(AT, 'back-off');
  expect(await RESTARTS.renewal()).toMatchObject({ code: 0 });
  expect(world.changes).toEqual(backsOff ? [`${AT}: systemctl restart kubelet`] : []);
});

const listRestarted = () => [...new Set(world.read(AT, 'restarted')?.trim().split('\n'))].sort();

test.each(['rotation', 'repair'] as const)('a %s restarts the controller manager with the API server', async (name) => {
  await RESTARTS[name]();
  expect(listRestarted()).toEqual(['kube-apiserver', 'kube-controller-manager']);
  expect([filesIn('manifests'), filesIn('stopped')]).toEqual([MANIFESTS, []]);
});

test('a controller manager that is no static Pod is left alone, and so is the kubelet', async () => {
  world.remove(`disks/${AT}/etc/kubernetes/manifests/kube-controller-manager.yaml`);
  await RESTARTS.rotation();
  expect([listRestarted(), world.changes]).toEqual([['kube-apiserver'], []]);
});

test('a rotation that a power cut has interrupted also starts the controller manager', async () => {
  for (const name of ['kube-apiserver.yaml', 'kube-controller-manager.yaml']) {
    world.remove(`disks/${AT}/etc/kubernetes/manifests/${name}`);
    world.write(AT, `etc/kubernetes/stopped/${name}`, 'old');
  }
  await RESTARTS.rotation();
  expect([filesIn('manifests'), filesIn('stopped')]).toEqual([MANIFESTS, []]);
});

test('a restart that a power cut has interrupted is finished', async () => {
  world.remove(`disks/${AT}/etc/kubernetes/manifests/etcd.yaml`);
  world.write(AT, 'etc/kubernetes/stopped/etcd.yaml', 'old');
  expect(await RESTARTS.renewal()).toMatchObject({ code: 0 });
  expect([filesIn('manifests'), filesIn('stopped')]).toEqual([MANIFESTS, []]);
});

test('a restore that cannot stop one component keeps the others stopped', async () => {
  world.write(AT, 'never-stops-kube-apiserver');
  expect(await restore()).toMatchObject({ code: 20, stdout: expect.stringContaining('still running') });
  expect(filesIn('manifests')).toEqual(['etcd.yaml']);
});

test.each([
  { log: 'Unauthorized', age: 86400, restarts: true },
  { log: 'connection refused', age: 86400, restarts: false },
  { log: 'Unauthorized', age: 0, restarts: false },
])(
  'repair-host restarts a rejected scheduler that is older than its kubeconfig: %j',
  async ({ log, age, restarts }) => {
    const path = `disks/${AT}/var/log/pods/kube-system_kube-scheduler-master-1_1/kube-scheduler/0.log`;
    // A time in the future stays recent, however slow the test is.
    const time = new Date(Date.now() + 86_400_000);
    world.keep(
      path,
      `${time.toISOString()} stderr F E0102 reflector.go:205] "Failed to watch" err="${log}"\n`.repeat(2),
    );
    utimesSync(world.path(path), time, time);
    world.write(AT, 'etc/kubernetes/scheduler.conf');
    const kubeconfig = world.path(`disks/${AT}/etc/kubernetes/scheduler.conf`);
    world.write(AT, 'etc/kubernetes/manifests/kube-scheduler.yaml', `- --kubeconfig=${kubeconfig}`);
    world.override('curl', '*/readyz | */health*) ;;');
    world.override('ps', `'-o etimes= -p ${PID}') if [ -e "$DISK/restarted" ]; then echo 0; else echo ${age}; fi ;;`);
    const { code, stdout } = await runStep('repair-host.sh', 'services', '--node', 'master-1');
    expect([code, world.read(AT, 'restarted') !== undefined, filesIn('manifests')]).toEqual([0, restarts, MANIFESTS]);
    expect(stdout).toMatch(restarts ? /^Done\.$/m : /had to be changed\.\nIf the problem remains.* on master-1\./);
  },
);
