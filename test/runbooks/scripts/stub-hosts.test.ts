/** The stubs themselves: a test must not pass because a stub accepted a wrong command, or because the machine was fast. */
import { hosts } from '../shapes';
import { StubHosts } from './stub-hosts';

let world: StubHosts;
beforeEach(() => (world = new StubHosts(hosts(1))));
afterEach(() => world.end());

test.each([
  'crictl rm --all',
  'curl https://10.0.0.1:6443/ready',
  'etcd --versions',
  'etcdctl alarm clear',
  'etcdutl snapshot restor etcd.db',
  'ip link show',
  'journalctl --unit kubelet',
  'kubeadm reset --forse',
  'kubectl get pdos',
  'openssl x509 -checkends 0',
  'pgrep --fully etcd',
  'systemctl restart --no-blok kubelet',
  'systemd-run reboot',
])('%s fails the test, although the script ignores the error', async (command) => {
  await expect(world.run(`"$KVORUM_SSH" 10.0.0.1 '${command}' 2> /dev/null || true`)).rejects.toThrow(command);
});

test('only sleep advances the clock, and it does not wait', async () => {
  const { stdout } = await world.run('sleep 0.05; echo $SECONDS; sleep 0.5; sleep 3600; echo $SECONDS');
  expect(stdout).toBe('0\n3601\n');
});
