/** Components that run, but get nothing from the API, and advice that must not go in a circle. */
import { kubeadmShape } from '../../shapes';
import { StoredHosts } from './stored-hosts';

const AT = '10.0.0.2';
const REPAIR = './repair-host.sh --node master-2';
const REJECTED = 'rejected-kube-scheduler "Failed to watch" err="failed to list *v1.Pod: Unauthorized"';
const SHAPE = kubeadmShape(3);
let world: StoredHosts;

beforeEach(() => {
  world = new StoredHosts(SHAPE);
});
afterEach(() => world.end());

test('a certificate without the name of the endpoint is blamed on its master alone', async () => {
  world.keep('answer-through-endpoint', "curl: (60) SSL: no alternative certificate subject name matches 'api'");
  expect((await world.look()).stdout).toContain('a request through the endpoint');
  world.answer(AT, 'differs damaged /etc/kubernetes/pki/apiserver.crt', 'missing-name api');
  await world.expectVerdict(4, [['master-2: /etc/kubernetes/pki/apiserver.crt lacks the name api,', REPAIR]]);
});

test('a rejected scheduler is reported with its effect', async () => {
  world.answer(AT, REJECTED);
  const what = 'master-2: the API rejects the certificate of kube-scheduler, so it schedules no Pod';
  await world.expectVerdict(4, [[what, REPAIR]]);
});

const runOn = (host: string): string => `2026-12-22T00:00:00Z repair-host abc --node ${host}\n`;

test.each([
  ['changed nothing', runOn('master-2'), true],
  ['was of another host', runOn('master-1'), false],
  ['was resumed', `${runOn('master-2')}2026-12-22T00:00:01Z begins services\n${runOn('master-2')}`, false],
])('the advice after a repair that %s', async (_, runs, isIdle) => {
  world.answer(AT, REJECTED);
  world.keep('repair-host.journal', `format 1\n${runs}END abc\n`);
  const { stdout } = await world.look();
  expect(/nothing to change there, so look for the cause with ssh .*journalctl/.test(stdout)).toBe(isIdle);
});

test('a kube-proxy without a connection and without a server is restored', async () => {
  world.statusScript = world.statusScript.replace('/proc/$pid/root/var/lib/kube-proxy', '/var/lib/kube-proxy');
  world.write(AT, 'var/lib/kube-proxy/kubeconfig.conf', '    server: https://127.0.0.1:1\n');
  world.override('pgrep', `'-o -x kube-proxy') echo 77 ;;`);
  world.override('ss', `'-Hntp state established') ;;`);
  world.keep('programs/curl', world.find('programs/curl')!.replace('case "$*" in', '$&\n*:1/livez) exit 7 ;;'));
  await world.expectVerdict(4, [
    ['master-2: kube-proxy cannot read from the API', './restore-addon.sh --addon kube-proxy --master master-1'],
  ]);
});

test('kubeadm-config, which runbooks write, is not among the suspects', async () => {
  const time = new Date(world.createdAt).toISOString();
  const changes = ['kubeadm-config', 'coredns'].map(
    (name) => `${time} kubectl-replace ConfigMap ${name} kube-system\n`,
  );
  world.keep('list-changes', changes.join(''));
  world.keep('list-pods', 'dns-pod a master-1 10.244.0.2 False\n');
  const { stdout } = await world.look();
  expect(stdout).toContain('configmap/coredns by kubectl-replace');
  expect(stdout).not.toContain('kubeadm-config');
});
