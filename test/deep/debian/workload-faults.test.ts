/** Faults of the API, the add-ons and the Pod network, each repaired as status.sh advises. */
import { describeConformance } from '../../judges/shared';
import { labJudges } from '../../lab/releases';
import type { HostName } from '../debian-site';
import { DebianSite } from '../debian-site';
import { onCall } from './on-call';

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

describeConformance('status.sh on a cluster with broken workloads', { judges: labJudges() }, () => {
  const site = DebianSite.withCluster();
  const { status, healthy, repair } = onCall(site);
  const on = (host: HostName, command: string) => site.lab.host(host).exec(command);
  const create = (object: object) => site.succeed(`kubectl create -f - <<< '${JSON.stringify(object)}'`);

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
});
