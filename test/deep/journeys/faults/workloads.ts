/** Faults of the API, the add-ons and the Pod network. */
import type { Step } from '../../../lab/describe-journey';
import type { Journey } from '../../../lab/journey';
import { onCall } from '../../../lab/on-call';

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

export function breakWorkloads(journey: Journey, step: Step): void {
  const { repair } = onCall(journey);
  const create = (object: object) => journey.kubectl(`create -f - <<< '${JSON.stringify(object)}'`);

  step('finds a webhook that blocks Pods', async () => {
    await create(WEBHOOK);
    await repair(/^! Pods cannot be created, because of the ValidatingWebhookConfiguration guard: .*: (\(umask .*)/);
  });

  step('finds an aggregated API without a backend', async () => {
    await create(METRICS);
    await repair(/^! the API metrics.k8s.io\/v1beta1 is unavailable.*: (\(umask .*)/);
  });

  step('finds a DNS Service that selects nothing', async () => {
    await journey.kubectl(`-n kube-system patch service kube-dns -p '{"spec":{"selector":{"k8s-app":"none"}}}'`);
    await repair(/^! the DNS Pods answer, but the Service kube-dns .*: (npx kvorum run restore-addon.*)/);
  });

  step('finds a Corefile for another domain', async () => {
    await journey.kubectl(
      '-n kube-system get cm coredns -o yaml | sed s/cluster.local/other.local/ | kubectl replace -f -',
    );
    await journey.kubectl('-n kube-system delete pods -l k8s-app=kube-dns');
    await repair(/^! (?:CoreDNS answers|.*DNS Pod).*: (npx kvorum run restore-addon.*)/);
  });

  for (const [namespace, name] of [
    ['kube-system', 'kube-proxy'],
    ['kube-flannel', 'flannel'],
  ]) {
    step(`finds that ${name} is gone`, async () => {
      await journey.kubectl(`-n ${namespace} delete daemonset ${name}`);
      await repair(/is missing.*: (npx kvorum run restore-addon.*)/);
    });
  }

  for (const [title, damage, advice] of [
    ['its subnet file', 'rm -f /run/flannel/subnet.env', /subnet.env is missing.*: (kubectl delete pods .*)/],
    [
      'a free address',
      'net=$(sed -n "s/^FLANNEL_SUBNET=\\(.*\\)\\.1.24/\\1/p" /run/flannel/subnet.env); cd /var/lib/cni/networks/cbr0; for i in $(seq 2 254); do [ -e $net.$i ] || echo gone > $net.$i; done',
      /are reserved.*: (ssh .*)/,
    ],
    ['a CNI plugin', 'rm /opt/cni/bin/host-local', /the program host-local is missing.*: (npx kvorum run .*)/],
    ['runc', ': > /usr/local/bin/runc', /the program runc is missing.*: (npx kvorum run .*)/],
    [
      'forwarding',
      'iptables -I FORWARD -i cni0 -j DROP',
      /(?:but its Pods cannot|cannot reach the DNS Pod on worker-0).*not intended: (ssh .*)\. If they/,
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
  ] as const) {
    step(`repairs a Ready worker without ${title}`, async () => {
      await journey.lab.host('worker-0').exec(damage);
      await repair(advice);
    });
  }

  step('restores the rights of kube-proxy', async () => {
    await journey.kubectl('delete clusterrolebinding kubeadm:node-proxier');
    await repair(/^! kube-proxy may no longer watch services.*: (npx kvorum run restore-addon.*)/);
  });

  step('sees that the network Pods could not be replaced', async () => {
    await journey.kubectl('-n kube-flannel create quota none --hard=pods=0');
    await repair(/could not be replaced.*: (\(umask .*)/);
  });
}
