/** Faults of a real host: status.sh names each one, its advice repairs it, and status.sh then finds nothing. */
import { CI_RELEASE } from '../../judges/kubernetes/releases';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { labJudges } from '../../lab/releases';
import { deployEcho } from '../../lab/traffic';
import { DebianSite } from '../debian-site';

jest.setTimeout(1_800_000);

const KUBECTL = 'kubectl --kubeconfig=/etc/kubernetes/admin.conf';
const PKI = '/etc/kubernetes/pki';
const DROP_IN = '/etc/systemd/system/kubelet.service.d/99-debug.conf';

const FAULTS: readonly (readonly [title: string, host: string, damage: string, finding: string])[] = [
  [
    'an empty kubelet configuration',
    'm1',
    ': > /var/lib/kubelet/config.yaml; systemctl restart kubelet',
    'config.yaml differs from what was delivered',
  ],
  [
    'a stray drop-in, a kernel parameter, and a disabled runtime',
    'w1',
    `mkdir -p $(dirname ${DROP_IN}); printf '[Service]\\nExecStart=\\nExecStart=/bin/false\\n' > ${DROP_IN}; systemctl daemon-reload
     systemctl restart kubelet; sysctl -qw net.ipv4.ip_forward=0; systemctl disable --now containerd`,
    'containerd is not running',
  ],
  ['a damaged kubelet.conf', 'w1', 'echo x > /etc/kubernetes/kubelet.conf', 'kubelet.conf or its key is missing'],
  [
    'other keys, and missing certificates',
    'm1',
    `cd ${PKI}; openssl genrsa -out sa.key 2048; cp ca.key apiserver.key; rm etcd/peer.crt front-proxy-client.key
     : > ../scheduler.conf; rm ../kubelet.conf; kill $(pgrep -f '^kube-apiserver ')`,
    'sa.key differs from what was delivered',
  ],
  ['a deleted Node', 'm1', `${KUBECTL} delete node m1`, 'm1 has joined, but its Node is gone'],
];

describeConformance('the repairs of a kubeadm host', { judges: labJudges() }, () => {
  const site = new DebianSite('repairs');
  const status = () => site.run('$out/runbooks/status.sh');
  const isHealthy = () => until('status.sh finds no problem', async () => (await status()).code === 0, 300_000);

  beforeAll(async () => {
    site.edit({ masters: 1 });
    await site.start([CI_RELEASE]);
    site.synth();
    await site.succeed('$out/apply.sh --create-cluster --accept-host-keys');
    await site.succeed('kvorum kubeconfig');
  });
  afterAll(() => site.stop());

  it('a new cluster has no differences', async () => {
    await isHealthy();
    expect((await status()).stdout).not.toMatch(/delivered|not compared|was edited/);
  });

  it.each(FAULTS)('%s', async (_, host, damage, finding) => {
    await site.lab.host(host).exec(`${damage}; true`);
    expect(await status()).toMatchObject({ code: 4, stdout: expect.stringContaining(finding) });
    await site.succeed(`$out/runbooks/repair-host.sh --node ${host}`);
    await isHealthy();
  });

  it('administrators regain their access', async () => {
    const damage = `${KUBECTL} delete clusterrolebinding kubeadm:cluster-admins; rm /etc/kubernetes/*admin.conf`;
    await site.lab.host('m1').exec(damage);
    await site.succeed('$out/runbooks/restore-admin-access.sh');
    const left = await site.onHosts(`${KUBECTL} get nodes > /dev/null; ls -d /run/kvorum-admin.* || true`, ['m1']);
    expect(left).toEqual(['']);
    await isHealthy();
  });

  it('an update keeps the record true', async () => {
    site.synth({ kubeadm: { kubelet: { maxPods: 50 } } });
    await site.succeed('$out/apply.sh');
    await isHealthy();
    await deployEcho(site.lab, site.kubeconfig);
    await site.waitForTraffic();
  });
});
