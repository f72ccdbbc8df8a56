/**
 * Faults on a real cluster. Each test waits for the first line of status.sh, types the command at its end, and expects a healthy
 * cluster. With KVORUM_SITE, it uses the running cluster of that operator's folder, and leaves it running.
 */
import { CI_RELEASE } from '../judges/kubernetes/releases';
import { until } from '../judges/run';
import { describeConformance } from '../judges/shared';
import { labJudges } from '../lab/releases';
import { deployEcho } from '../lab/traffic';
import { tell } from '../support/stderr';
import type { HostName } from './debian-site';
import { DebianSite } from './debian-site';

const MANIFESTS = '/etc/kubernetes/manifests';
const PKI = '/etc/kubernetes/pki';
const ETCDCTL = `/proc/$(pgrep -o -x etcd)/root/usr/local/bin/etcdctl --cacert ${PKI}/etcd/ca.crt --cert ${PKI}/etcd/peer.crt --key ${PKI}/etcd/peer.key`;
const WEBHOOK = {
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingWebhookConfiguration',
  metadata: { name: 'guard' },
  webhooks: [
    {
      name: 'guard.example.org',
      admissionReviewVersions: ['v1'],
      sideEffects: 'None',
      clientConfig: { service: { namespace: 'default', name: 'gone' } },
      rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
    },
  ],
};
const METRICS = {
  apiVersion: 'apiregistration.k8s.io/v1',
  kind: 'APIService',
  metadata: { name: 'v1beta1.metrics.k8s.io' },
  spec: {
    ...{ group: 'metrics.k8s.io', version: 'v1beta1', groupPriorityMinimum: 100, versionPriority: 100 },
    ...{ service: { namespace: 'default', name: 'gone' }, insecureSkipTLSVerify: true },
  },
};

jest.setTimeout(1_800_000);

describeConformance('status.sh on a broken cluster', { judges: labJudges() }, () => {
  const kept = process.env.KVORUM_SITE;
  const site = new DebianSite('nights', kept);
  const on = (host: HostName, command: string) => site.lab.host(host).exec(command);
  const create = (object: object) => site.succeed(`kubectl create -f - <<< '${JSON.stringify(object)}'`);
  const type = (command: string, answer = '') => site.succeed(`cd $out/runbooks && { ${command}; } <<< '${answer}'`);

  async function status(): Promise<{ code: number | null; lines: readonly string[] }> {
    const { code, stdout, stderr } = await site.run('cd $out/runbooks && ./status.sh');
    tell(stdout + stderr);
    expect(stderr).toBe('');
    return { code, lines: stdout.match(/^! .*/gm) ?? [] };
  }

  /** Waits until the first finding matches, with an exit code that is not 0. It returns the pattern's first group. */
  async function firstFinding(pattern: RegExp): Promise<string> {
    let match: RegExpExecArray | null | undefined;
    const isFound = async () => {
      const { code, lines } = await status();
      match = code === 0 ? null : pattern.exec(lines[0] ?? '');
      return match !== null;
    };
    await until(`status.sh says ${pattern}`, isFound, 240_000);
    return match![1] ?? '';
  }

  const healthy = () => until('status.sh exits with 0', async () => (await status()).code === 0, 400_000);

  async function repair(pattern: RegExp, answer?: string): Promise<void> {
    await type(await firstFinding(pattern), answer);
    await healthy();
  }

  const withoutEtcd = (command: string) =>
    `mv ${MANIFESTS}/etcd.yaml /root/ && while pgrep -x etcd; do sleep 1; done; ${command}; mv /root/etcd.yaml ${MANIFESTS}/`;

  beforeAll(async () => {
    if (kept !== undefined) return;
    await site.start([CI_RELEASE]);
    site.edit({ kubeadm: { hardening: true } });
    await site.succeed('kvorum apply --yes --accept-host-keys');
    await deployEcho(site.lab, site.kubeconfig);
  });
  afterAll(async () => {
    if (kept === undefined) await site.stop();
  });

  it('has nothing to say of a new cluster', async () => {
    await healthy();
    expect((await status()).lines).toEqual([]);
  });

  it('finds a webhook that blocks Pods', async () => {
    await create(WEBHOOK);
    await repair(/^! Pods cannot be created, because of the ValidatingWebhookConfiguration guard: .*: (\(umask .*)/);
  });

  it('finds an aggregated API without a backend', async () => {
    await create(METRICS);
    await repair(/^! the API metrics.k8s.io\/v1beta1 is unavailable.*: (\(umask .*)/);
  });

  it('finds a DNS Service that selects nothing', async () => {
    await site.kubectl(`-n kube-system patch service kube-dns -p '{"spec":{"selector":{"k8s-app":"none"}}}'`);
    await repair(/^! the DNS Pods answer, but the Service kube-dns .*: (\.\/restore-addon.*)/);
  });

  it('finds a Corefile for another domain', async () => {
    await site.kubectl(
      '-n kube-system get cm coredns -o yaml | sed s/cluster.local/other.local/ | kubectl replace -f -',
    );
    await site.kubectl('-n kube-system delete pods -l k8s-app=kube-dns');
    await repair(/^! (?:CoreDNS answers|.*DNS Pod).*: (\.\/restore-addon.*)/, 'coredns');
  });

  it.each([
    ['kube-system', 'kube-proxy'],
    ['kube-flannel', 'flannel'],
  ])('finds that %s/%s is gone', async (namespace, name) => {
    await site.kubectl(`-n ${namespace} delete daemonset ${name}`);
    await repair(/is missing.*: (\.\/restore-addon.*)/);
  });

  it.each([
    ['its subnet file', 'rm -f /run/flannel/subnet.env', /subnet.env is missing.*: (kubectl delete pods .*)/],
    [
      'a free address',
      'net=$(sed -n "s/^FLANNEL_SUBNET=\\(.*\\)\\.1.24/\\1/p" /run/flannel/subnet.env); cd /var/lib/cni/networks/cbr0; for i in $(seq 2 254); do [ -e $net.$i ] || echo gone > $net.$i; done',
      /are reserved.*: (ssh .*)/,
    ],
    ['a CNI plugin', 'rm /usr/lib/cni/host-local', /the program host-local is missing.*: (ssh .*)/],
    [
      'forwarding',
      'iptables -I FORWARD -i cni0 -j DROP',
      /(?:but its Pods cannot|cannot reach the DNS Pod on w1).*not intended: (ssh .*)\. If they/,
    ],
    [
      'a way to the API Service',
      'iptables -t raw -I OUTPUT -d 10.96.0.1 -j DROP',
      /cannot reach the API at 10.96.0.1.*not intended: (ssh .*)\. If they/,
    ],
    [
      'large packets',
      'iptables -I INPUT -p udp --dport 8472 -m length --length 1000: -j DROP',
      /large ones are lost.*not intended: (ssh .*)\. If they/,
    ],
  ])('repairs a Ready worker without %s', async (_, damage, advice) => {
    await on('w1', damage);
    await repair(advice);
  });

  it('restores the rights of kube-proxy', async () => {
    await site.kubectl('delete clusterrolebinding kubeadm:node-proxier');
    await repair(/^! kube-proxy may no longer watch services.*: (\.\/restore-addon.*)/);
  });

  it('sees that the network Pods could not be replaced', async () => {
    await site.kubectl('-n kube-flannel create quota none --hard=pods=0');
    await repair(/could not be replaced.*: (\(umask .*)/);
  });

  it('advises deleting a Secret that cannot be decrypted, but only once', async () => {
    await on('m1', `${ETCDCTL} put /registry/secrets/default/old k8s:enc:aescbc:v1:lost-key:0123456789`);
    await type(
      await firstFinding(/cannot read the object .* begins with k8s:enc:aescbc:v1:lost-key\. .*: (\(umask .*)/),
    );
    expect((await status()).lines.join()).not.toContain('cannot read the object');
    await healthy();
  });

  it('corrects the peer URL of a member', async () => {
    await on(
      'm1',
      `${ETCDCTL} member update $(${ETCDCTL} member list | awk -F ', ' '$3 == "m3" { print $1 }') --peer-urls=https://10.77.0.99:2380`,
    );
    await repair(/^! m3: the other etcd members look for it at https:..10.77.0.99.*: (ssh .*)/);
  });

  // This must precede the wrong key: flannel loses its watch then, and misses that a Node came back with another subnet.
  it('restores the role of a master whose Node was deleted', async () => {
    await site.kubectl('delete node m3');
    await repair(/^! m3.*(\.\/repair-host\.sh --node m3)$/, 'm3');
    expect(await site.kubectl(`get node m3 -o 'jsonpath={.spec.taints[*].key}'`)).toContain('control-plane');
  });

  it('finds a master with another service account key', async () => {
    await on('m2', `cd ${PKI} && openssl genrsa -out sa.key && openssl rsa -in sa.key -pubout -out sa.pub`);
    await on('m2', 'pkill -KILL -x kube-apiserver');
    await repair(/^! m2: .*sa\.(?:key|pub).*(\.\/repair-host\.sh --node m2)$/, 'm2');
  });

  it('does not advise restarting a kubelet with an empty configuration', async () => {
    await on('m2', ': > /var/lib/kubelet/config.yaml && systemctl restart kubelet');
    await repair(/^! m2: .*(\.\/repair-host\.sh --node m2)$/, 'm2');
  });

  it('regains administrator access', async () => {
    await site.kubectl('delete clusterrolebinding kubeadm:cluster-admins');
    await repair(/administrator access with admin.conf fails.*(\.\/restore-admin-access\.sh)$/);
  });

  it('removes a leftover learner', async () => {
    await on('m1', `${ETCDCTL} member add ghost --learner --peer-urls=https://10.77.0.99:2380`);
    const command = await firstFinding(/a learner that has never started.*(\.\/remove-etcd-member\.sh --id \w+)$/);
    await type(command, command.split(' ').at(-1));
    await healthy();
  });

  it('names the two masters between which etcd is cut', async () => {
    await on('m3', 'ip route add blackhole 10.77.0.11');
    await repair(/^! m1 cannot connect to m3 on port 2379, 2380.*: (ssh .*)/);
  });

  describe('when the first master has lost its etcd data', () => {
    const removeMember = () =>
      on('m2', `${ETCDCTL} member remove $(${ETCDCTL} member list | awk -F ', ' '$3 == "m1" { print $1 }')`);
    const REPLACE = /^! m1: .*The data is safe on m2 m3 .*(\.\/replace-master\.sh --dead m1)$/;

    it('names the side to stop if that master has started a second cluster', async () => {
      await removeMember();
      const unguarded = `sed -i -e /--initial-cluster-state/d -e 's#--initial-cluster=.*#--initial-cluster=m1=https://10.77.0.11:2380#' /root/etcd.yaml`;
      await on('m1', withoutEtcd(`rm -r /var/lib/etcd/member; ${unguarded}`));
      await on('m1', 'pkill -KILL -x kube-apiserver || true');
      await firstFinding(/^! split brain: .*m1: 1 members.*m2 m3: 2 members.* Keep m2 m3: .* Power off m1 without/);
      await site.replace('m1');
      await repair(REPLACE, 'm1');
    });
  });
});
