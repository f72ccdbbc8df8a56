/** What status.sh says when every program runs, and clients still fail. */
import type { ClusterShape } from 'kvorum/operations';

import { deckhouseShape, kubeadmShape } from '../../shapes';
import type { Finding } from './status-hosts';
import { MANIFESTS } from './status-hosts';
import { StoredHosts } from './stored-hosts';

const [ONE, THREE] = [kubeadmShape(1), kubeadmShape(3)];
let world: StoredHosts;
afterEach(() => world.end());

type Case = readonly [name: string, change: () => void, code: number, findings: readonly Finding[]];

function on(shape: ClusterShape) {
  return async (...[, change, code, findings]: Case): Promise<void> => {
    world = new StoredHosts(shape);
    change();
    await world.expectVerdict(code, findings);
  };
}

const fail = (request: string, error: string): void => world.keep(`fails-${request}`, `${error}\n`);
const reject = (request: string, code: number, message: string): void =>
  world.keep(`answer-${request}`, `${code} ${JSON.stringify({ kind: 'Status', message })}`);
const list = (kind: string, ...lines: readonly string[]): void =>
  world.keep(`list-${kind}`, lines.map((line) => `${line}\n`).join(''));

const planAddons = (yaml: string): void =>
  world.write('10.0.0.1', 'var/lib/kvorum/delivered/ClusterConfiguration.yaml', `${yaml}\n`);
const keepConfigMaps = (addon: string): void =>
  list('configmaps', ...[addon, 'kubeadm-config', 'kubelet-config'].map((name) => `object ConfigMap/${name}`));
function removeProxy(): void {
  list('daemonsets', 'daemon-set kube-flannel flannel 3 3');
  keepConfigMaps('coredns');
}
function removeDns(): void {
  list('pods');
  keepConfigMaps('kube-proxy');
  world.answer('10.0.0.1', 'dns timeout');
}

const REPAIR = './repair-host.sh --node master-1';
const WEBHOOK = 'webhook ValidatingWebhookConfiguration policies check.example.org Fail guard/hook';
const DELETE_WEBHOOK =
  '> ~/.kvorum/prod-validatingwebhookconfiguration-policies.yaml) && kubectl delete validatingwebhookconfiguration policies';
const DEAD_WEBHOOK =
  'Internal error occurred: failed calling webhook "check.example.org": failed to call webhook: service "hook" not found';
const DENIED = 'admission webhook "check.example.org" denied the request: no team label';

describe('requests', () => {
  const group = (name: string, version: string, freshness: string) => ({
    metadata: { name },
    versions: [{ version, freshness }],
  });
  test.each<Case>([
    [
      'a webhook that blocks Pods is named, with the way to set it aside',
      () => {
        reject('pod', 500, DEAD_WEBHOOK);
        list('webhooks', WEBHOOK);
      },
      4,
      [['Pods cannot be created, because of the ValidatingWebhookConfiguration policies: Internal', DELETE_WEBHOOK]],
    ],
    [
      'so is one without a backend that covers other objects',
      () => list('webhooks', WEBHOOK),
      4,
      [['the ValidatingWebhookConfiguration policies rejects the requests that it covers', DELETE_WEBHOOK]],
    ],
    [
      'earlier copies of it are kept',
      () => {
        list('webhooks', WEBHOOK);
        for (const end of ['', '-2'])
          world.keep(`home/.kvorum/prod-validatingwebhookconfiguration-policies${end}.yaml`, '');
      },
      4,
      [['the ValidatingWebhookConfiguration policies rejects', DELETE_WEBHOOK.replace('.yaml', '-3.yaml')]],
    ],
    ['but not if it fails open', () => list('webhooks', WEBHOOK.replace('Fail', 'Ignore')), 0, []],
    [
      'a policy that rejects only the test Pod is a note',
      () => {
        reject('pod', 400, DENIED);
        list('webhooks', WEBHOOK);
        list('endpointslices', 'backend guard/hook 10.244.1.9');
      },
      0,
      [['a policy rejects the test object of this script', 'policies -o yaml']],
    ],
    [
      'and a problem if it would reject a running Pod, too',
      () => {
        reject('pod', 400, DENIED);
        fail('copy', DENIED);
        list('webhooks', WEBHOOK);
      },
      4,
      [['Pods cannot be created, because of the ValidatingWebhookConfiguration policies', DELETE_WEBHOOK]],
    ],
    [
      'an aggregated API that does not answer',
      () => {
        const items = [group('apps', 'v1', 'Current'), group('metrics.k8s.io', 'v1beta1', 'Stale')];
        world.keep('answer-discovery', `200 ${JSON.stringify({ items })}`);
      },
      4,
      [['the API metrics.k8s.io/v1beta1 is unavailable', 'kubectl delete apiservice v1beta1.metrics.k8s.io']],
    ],
    [
      'a token that is rejected',
      () => reject('token-through-endpoint', 401, 'Unauthorized'),
      4,
      [['master-1: a service account cannot authenticate: Unauthorized', REPAIR]],
    ],
    [
      'a Secret that cannot be decrypted',
      () => reject('secret', 500, 'Internal error occurred: no matching key was found'),
      4,
      [['master-1: Secrets cannot be read: Internal error occurred: no matching key', REPAIR]],
    ],
    [
      'an endpoint that does not forward',
      () => world.keep('answer-through-endpoint', 'curl: (35) TLS connect error: unexpected eof while reading'),
      4,
      [['master-1: its API server works, but a request through the endpoint', REPAIR]],
    ],
    [
      'a curl that gives no answer is not counted as healthy',
      () => world.override('curl', '--config*) exit 2 ;;'),
      5,
      [['master-1: the requests of clients could not be tried there', "'curl --version'"]],
    ],
    [
      'an administrator without rights',
      () => world.keep('answer-admin', '201 {"status":{"allowed":false}}'),
      4,
      [['master-1: administrator access with admin.conf fails: Forbidden', './restore-admin-access.sh']],
    ],
    [
      'a kubelet without a serving certificate',
      () => reject('logs', 500, 'error trying to reach service: remote error: tls: internal error'),
      4,
      [['master-1: its kubelet has no serving certificate', 'kubectl get csr']],
    ],
    [
      'a problem is followed by the latest changes',
      () => {
        reject('token', 429, 'Too many requests, please try again later.');
        const now = new Date(world.createdAt).toISOString();
        list('changes', `${now} kube-apiserver FlowSchema exempt`, `${now} kubectl-create FlowSchema limit`);
      },
      4,
      [
        [
          'master-1: a service account cannot authenticate: Too many',
          '/debug/api_priority_and_fairness/dump_priority_levels',
        ],
        [
          'the latest changes that affect the whole cluster are flowschema/limit by kubectl-create 0 min ago.',
          'get flowschema/limit -o yaml',
        ],
      ],
    ],
    [
      'but not by repairs, or by the namespaces of apps',
      () => {
        reject('token', 429, 'Too many requests, please try again later.');
        const now = new Date(world.createdAt).toISOString();
        list(
          'changes',
          `${now} kvorum-repair DaemonSet kube-proxy kube-system`,
          `${now} kubectl-create Namespace shop`,
        );
      },
      4,
      [
        [
          'master-1: a service account cannot authenticate: Too many',
          '/debug/api_priority_and_fairness/dump_priority_levels',
        ],
      ],
    ],
    [
      'a problem whose cause is known shows none',
      () => {
        world.answer('10.0.0.1', 'stale-bridge 10.9.0.1/24');
        list('changes', `${new Date(world.createdAt).toISOString()} helm FlowSchema limit`);
      },
      4,
      [['master-1: it cannot start Pods', REPAIR]],
    ],
    [
      'a healthy cluster shows none',
      () => list('changes', `${new Date(world.createdAt).toISOString()} helm FlowSchema limit`),
      0,
      [],
    ],
    [
      'a firewall rule does not hide the other advice',
      () => {
        world.keep('answer-through-endpoint', 'curl: (7) Failed to connect');
        world.write('10.0.0.1', 'iptables', '*filter\n[5:300] -A INPUT -p udp -j DROP\n');
      },
      4,
      [['master-1: its API server works', `-p udp -j DROP'. If they are all intended: ${REPAIR}`]],
    ],
    [
      'a policy engine that rejects a test object in several lines is a note',
      () => {
        fail('others', `Error from server: error when creating "STDIN": ${DENIED}\n\nrequire-labels: validation error`);
        list('webhooks', WEBHOOK);
        list('endpointslices', 'backend guard/hook 10.244.1.9');
      },
      0,
      [['a policy rejects the test object of this script', 'policies -o yaml']],
    ],
    [
      'a list that fails is not counted as healthy',
      () => fail('objects', 'Unable to connect to the server: EOF'),
      5,
      [['the objects of the cluster could not be checked: Unable to connect', './status.sh']],
    ],
  ])('%s', on(ONE));
});

describe('controllers', () => {
  test.each<Case>([
    [
      'a lease that nobody renews',
      () => list('leases', 'lease kube-controller-manager master-1_a now', 'lease kube-scheduler ghost_b 2020-01-01'),
      4,
      [['no kube-scheduler is active: its lease was last renewed', `${REPAIR} --manifest kube-scheduler`]],
    ],
    [
      'a Pod that the scheduler has ignored for minutes',
      () => list('pending', 'unscheduled 2020-01-01T00:00:00Z shop/web'),
      4,
      [['kube-scheduler on master-1 holds the lease, but has not handled the Pod shop/web', 'kube-scheduler']],
    ],
    ['but not a new one', () => list('pending', 'unscheduled 2099-01-01T00:00:00Z shop/web'), 0, []],
    [
      'a cordoned node is a note while another one takes Pods',
      () => list('nodes', 'open-node master-1', 'cordoned-node spare'),
      0,
      [['these nodes are cordoned: spare', 'kubectl uncordon spare']],
    ],
    [
      'and a problem if none does',
      () => list('nodes', 'cordoned-node master-1'),
      4,
      [['no worker accepts new Pods', 'kubectl uncordon master-1']],
    ],
  ])('%s', on(ONE));
});

describe('what fails silently until a restart', () => {
  const PROXY = '--addon kube-proxy --master master-1';
  const rejectPods = (why: string): void => {
    list('workloads', 'kube-proxy|kube-system|kube-proxy|kube-proxy|{}|{}');
    fail('replacement', `pods "kube-system.kube-proxy" is forbidden: ${why}`);
  };
  test.each<Case>([
    [
      'a controller without its role',
      () => list('rights', 'denied built-in system:kube-scheduler create pods/binding'),
      4,
      [['system:kube-scheduler may no longer create pods/binding', "'pkill -x kube-apiserver'"]],
    ],
    [
      'an add-on without its role is named once',
      () => list('rights', 'denied kube-proxy proxy watch services', 'denied kube-proxy proxy watch endpointslices'),
      4,
      [['kube-proxy may no longer watch services', PROXY]],
    ],
    [
      'kubelet certificates that nobody approves',
      () => list('rights', 'denied rotation system:node:master-1 create certificatesigningrequests/selfnodeclient'),
      4,
      [['kubelets cannot renew their certificates', '| kubectl auth reconcile -f -']],
    ],
    ...['bootstrap', 'approval'].map((right): Case => [
      `a missing right to join: ${right}`,
      () => list('rights', `denied ${right} system:bootstrap:kvorum create certificatesigningrequests`),
      4,
      [['no node can join', '| kubectl auth reconcile -f -']],
    ]),
    [
      'a renewal timer that is off',
      () => {
        world.end();
        world = new StoredHosts(kubeadmShape(1, { joins: 'boot' }));
        world.write(
          '10.0.0.1',
          'units',
          'Id=kvorum-renew-certificates.timer\nLoadState=loaded\nActiveState=inactive\n',
        );
      },
      4,
      [['master-1: kvorum-renew-certificates.timer is off', "--now kvorum-renew-certificates.timer'"]],
    ],
    [
      'a deleted service account',
      () => rejectPods('error looking up service account kube-system/kube-proxy: not found'),
      4,
      [['the Pods of kube-proxy could not be replaced', PROXY]],
    ],
    [
      'Pod Security in a system namespace',
      () => rejectPods('violates PodSecurity "restricted:latest"'),
      4,
      [
        [
          'the Pods of DNS or the network could not be replaced',
          'kube-system --overwrite pod-security.kubernetes.io/enforce=privileged',
        ],
      ],
    ],
    [
      'a quota in a system namespace',
      () => rejectPods('exceeded quota: small, requested: pods=1'),
      4,
      [['the Pods of DNS or the network could not be replaced', 'delete -n kube-system resourcequota small']],
    ],
    [
      'a deleted ConfigMap of kubeadm',
      () => list('configmaps', 'object ConfigMap/coredns', 'object ConfigMap/kubeadm-config'),
      4,
      [['the ConfigMap kubelet-config is missing', "--from-file=kubelet=/var/lib/kubelet/config.yaml'"]],
    ],
  ])('%s', on(ONE));
});

describe('requests that only a log shows', () => {
  const log = (program: string, line: string, ...secondsAgo: readonly number[]): void => {
    const at = (seconds: number): string => new Date(world.createdAt - seconds * 1000).toISOString();
    const lines = secondsAgo.map((seconds) => `${at(seconds)} stderr F E1227 1 file.go:1] ${line}\n`);
    world.write('10.0.0.1', `var/log/pods/kube-system_${program}-a_1/${program}/0.log`, lines.join(''));
  };
  // Times in the future stay recent, however long the test takes.
  const NOW = -3600;
  const UNREADABLE =
    'cacher (secrets): unexpected ListAndWatch error: unable to transform key "/registry/secrets/shop/key"';
  const LIST_FAILED = 'cacher (nodes): unexpected ListAndWatch error: failed to list *core.Node';
  const WIDGETS_FAILED =
    'cacher (widgets.example.org): unexpected ListAndWatch error: failed to list example.org/v1, Kind=Widget';
  const CLOSED = `Failed calling webhook, failing closed check.example.org: ${DEAD_WEBHOOK}`;
  test.each<Case>([
    [
      'kube-proxy that cannot watch',
      () => log('kube-proxy', '"Failed to watch" err="connection refused"', 45, NOW),
      4,
      [['master-1: kube-proxy cannot read from the API', '--addon kube-proxy --master master-1']],
    ],
    ['but not if that has ended', () => log('kube-proxy', '"Failed to watch"', 50, 45), 0, []],
    [
      'an object that cannot be decrypted is saved before it is deleted',
      () => {
        log('kube-apiserver', UNREADABLE, NOW, NOW);
        world.keep('stored-secret', 'k8s:enc:aescbc:v1:key1:data');
      },
      4,
      [['the API cannot read the object /registry/secrets/shop/key', "del /registry/secrets/shop/key'"]],
    ],
    ['but not once it is gone', () => log('kube-apiserver', UNREADABLE, NOW, NOW), 0, []],
    [
      'an object that cannot be decoded has to be searched for',
      () => log('kube-apiserver', `${LIST_FAILED}: proto: wrong wireType = 0`, NOW, NOW),
      4,
      [['the API cannot read some stored nodes', "--order=DESCEND --limit=5'"]],
    ],
    [
      'but not if etcd has refused the list',
      () => log('kube-apiserver', `${LIST_FAILED}: etcdserver: rpc not supported for learner`, NOW, NOW),
      0,
      [],
    ],
    [
      'nor if etcd was down for a custom resource',
      () => log('kube-apiserver', `${WIDGETS_FAILED}: rpc error: code = Unavailable desc = error reading`, NOW, NOW),
      0,
      [],
    ],
    [
      'a conversion webhook that fails',
      () =>
        log(
          'kube-apiserver',
          'cacher (widgets.example.org): unexpected ListAndWatch error: conversion webhook failed',
          NOW,
          NOW,
        ),
      4,
      [['the API cannot list widgets.example.org', `'{"spec":{"conversion":{"strategy":"None","webhook":null}}}'`]],
    ],
    ['one error is not a problem', () => log('kube-apiserver', UNREADABLE, NOW), 0, []],
    [
      'a webhook that fails for other requests than ours',
      () => {
        log('kube-apiserver', CLOSED, NOW, NOW);
        list('webhooks', WEBHOOK.replace('guard/hook', '-'));
      },
      4,
      [['writes fail, because of the ValidatingWebhookConfiguration policies', DELETE_WEBHOOK]],
    ],
    ['but not after it was deleted', () => log('kube-apiserver', CLOSED, NOW, NOW), 0, []],
  ])('%s', on(ONE));
});

describe('a node that is Ready', () => {
  const NETWORK_PODS =
    '-n kube-system --field-selector=spec.nodeName=master-1 -l k8s-app=kube-proxy; kubectl delete pods -n kube-flannel --field-selector=spec.nodeName=master-1 -l app=flannel';
  const answer = (line: string) => (): void => world.answer('10.0.0.1', line);
  const failSandbox = (): void => {
    const line =
      'E1227 1 a.go:1] "CreatePodSandbox for pod failed" err="rpc error: code = Unknown desc = no pause image" pod="shop/web"';
    world.write('10.0.0.1', 'journal-kubelet', `${line}\n${line}\n`);
  };
  test.each<Case>([
    [
      'without runc',
      answer('lacks-program runc runc'),
      4,
      [['master-1: it cannot start Pods', "--reinstall -y runc'"]],
    ],
    [
      'without its subnet file',
      answer('flannel-lacks /run/flannel/subnet.env'),
      4,
      [['master-1: it cannot start Pods', NETWORK_PODS]],
    ],
    ['without free addresses', answer('no-pod-addresses 253'), 4, [['master-1: it cannot start Pods', "xargs -r rm'"]]],
    [
      'with a bridge of another subnet',
      answer('stale-bridge 10.9.0.1/24'),
      4,
      [['master-1: it cannot start Pods', REPAIR]],
    ],
    [
      'with another network first',
      answer('other-network /etc/cni/net.d/0.conf'),
      4,
      [['master-1: new Pods get', "/etc/cni/net.d/0.conf /root/'"]],
    ],
    [
      'whose Pods do not reach DNS',
      answer('pod-dns fails'),
      4,
      [['master-1: the host can use the DNS Service', 'networkpolicies -A']],
    ],
    [
      'whose Pods do not reach the API',
      answer('api-service 10.96.0.1'),
      4,
      [['master-1: its Pods cannot reach the API', 'networkpolicies -A']],
    ],
    [
      'that loses large packets',
      answer('large-packets lost'),
      4,
      [['master-1: small packets reach Pods', './status.sh']],
    ],
    [
      'whose kubelet cannot create a Pod',
      () => {
        failSandbox();
        list('pending', 'pending shop/web');
      },
      4,
      [['master-1: it cannot start the Pod shop/web: no pause image.', REPAIR]],
    ],
    ['but not if that Pod has started since', failSandbox, 0, []],
    [
      'with a condition that keeps Pods away',
      () => world.showNodes([{ name: 'master-1', taints: 'node.kubernetes.io/network-unavailable=:NoSchedule ' }]),
      4,
      [['master-1 accepts no Pods', NETWORK_PODS]],
    ],
    [
      'so, but no Pod is deleted without a selector',
      () => {
        list('daemonsets', 'daemon-set kube-system calico-node 1 1 ');
        world.showNodes([{ name: 'master-1', taints: 'node.kubernetes.io/network-unavailable=:NoSchedule ' }]);
      },
      4,
      [['master-1 accepts no Pods', 'starts: kubectl get pods -A --field-selector=spec.nodeName=master-1']],
    ],
    [
      'that is low on memory',
      () => world.showNodes([{ name: 'master-1', taints: 'node.kubernetes.io/memory-pressure=:NoSchedule ' }]),
      4,
      [['master-1 is low on memory', '| head']],
    ],
    [
      'with a forgotten taint that evicts its Pods',
      () => world.showNodes([{ name: 'master-1', taints: 'node.kubernetes.io/out-of-service=x:NoExecute ' }]),
      4,
      [['master-1: its Node has the taint', 'master-1 node.kubernetes.io/out-of-service:NoExecute-']],
    ],
  ])('%s', on(ONE));
});

describe('a blocked port', () => {
  const FINDING = 'master-1 cannot connect to master-2 on port 2380 (timed out)';
  const block =
    (file: string, ...lines: readonly string[]) =>
    (): void => {
      world.write('10.0.0.1', 'blocked-10.0.0.2:2380', '28');
      world.write('10.0.0.2', file, `${lines.join('\n')}\n`);
    };
  const OTHER_RULES = [
    '*filter',
    '[9:540] -A KUBE-FIREWALL -s 127.0.0.0/8 -j DROP',
    '[0:0] -A INPUT -p udp -j DROP',
    '[9:540] -A INPUT -j DROP',
  ];
  test.each<Case>([
    [
      'the rule that has dropped packets is named',
      block('iptables', '*filter', '[5:300] -A INPUT -p tcp -m tcp --dport 2380 -j DROP'),
      4,
      [[FINDING, "ssh 10.0.0.2 'iptables -D INPUT -p tcp -m tcp --dport 2380 -j DROP'"]],
    ],
    [
      'so is a rule of nftables',
      block(
        'nftables',
        'table inet site { # handle 1',
        '\tchain in { # handle 2',
        '\t\ttcp dport 2380 drop # handle 3',
      ),
      4,
      [[FINDING, "'nft delete rule inet site in handle 3'"]],
    ],
    ['and a route', block('routes', 'blackhole 10.0.0.1 '), 4, [[FINDING, "'ip route del blackhole 10.0.0.1'"]]],
    [
      "but no rule of Kubernetes, no unused one, and not the firewall's default",
      block('iptables', ...OTHER_RULES),
      4,
      [[`${FINDING}, although a program listens there. No rule`, "ip -br link'"]],
    ],
  ])('%s', on(THREE));
});

describe('DNS and the Pod network', () => {
  const pods = (first: string, second: string): void =>
    list('pods', `dns-pod a ${first} 10.244.0.2 True`, `dns-pod b ${second} 10.244.0.3 True`);
  test.each<Case>([
    [
      'all DNS Pods on one node is a note',
      () => pods('master-1', 'master-1'),
      0,
      [['all DNS Pods are on master-1', 'rollout restart deployment -l k8s-app=kube-dns']],
    ],
    [
      'no ready DNS Pod is a problem',
      () => list('pods', 'dns-pod a master-1 10.244.0.2 False'),
      4,
      [['no DNS Pod is ready', './restore-addon.sh --addon coredns --master master-1']],
    ],
    [
      'so is one of two that is not ready',
      () => list('pods', 'dns-pod a master-1 10.244.0.2 True', 'dns-pod b master-2 10.244.1.2 False'),
      4,
      [['the DNS Pod b on master-2 is not ready', '--addon coredns --master master-1']],
    ],
    [
      'kube-proxy that leaves out a node',
      () => list('daemonsets', 'daemon-set kube-system kube-proxy 2 2', 'daemon-set kube-system calico-node 3 3'),
      4,
      [['the DaemonSet kube-system/kube-proxy has ready Pods on 2 of 3', '--addon kube-proxy --master master-1']],
    ],
    [
      'but not if only its status leaves one out',
      () => {
        list('daemonsets', 'daemon-set kube-system kube-proxy 2 2', 'daemon-set kube-system calico-node 3 3');
        list('running', 'kube-proxy-aaaaa', 'kube-proxy-bbbbb', 'kube-proxy-ccccc');
      },
      0,
      [],
    ],
    [
      'a cluster without CoreDNS is a note',
      () => {
        list('pods');
        list('configmaps', 'object ConfigMap/kubeadm-config', 'object ConfigMap/kubelet-config');
      },
      0,
      [['DNS was not checked, because the cluster has no CoreDNS', 'get pods']],
    ],
    [
      'kube-proxy that runs nowhere',
      () => list('daemonsets', 'daemon-set kube-system kube-proxy 0 0', 'daemon-set kube-flannel flannel 3 3'),
      4,
      [['the DaemonSet kube-system/kube-proxy has ready Pods on 0 of 3', '--addon kube-proxy --master master-1']],
    ],
    [
      'unless Calico has replaced it',
      () => list('daemonsets', 'daemon-set kube-system kube-proxy 0 0', 'daemon-set kube-system calico-node 3 3'),
      0,
      [],
    ],
    [
      'a file that flannel has left behind next to Calico',
      () => {
        list('daemonsets', 'daemon-set kube-system calico-node 3 3');
        world.answer('10.0.0.1', 'other-network /etc/cni/net.d/10-calico.conflist');
      },
      0,
      [],
    ],
    [
      'kube-proxy that was deleted with its ConfigMap',
      () => {
        removeProxy();
        planAddons('proxy: {}');
      },
      4,
      [['the DaemonSet kube-proxy is missing', '--addon kube-proxy --master master-1']],
    ],
    [
      'but not if the cluster was created without it',
      () => {
        removeProxy();
        planAddons('proxy:\n  disabled: true');
      },
      0,
      [],
    ],
    [
      'CoreDNS that was deleted with its ConfigMap',
      () => {
        removeDns();
        planAddons('dns: {}');
      },
      4,
      [['no DNS Pod is ready', './restore-addon.sh --addon coredns --master master-1']],
    ],
    [
      'but that is a note if the cluster was created without it',
      () => {
        removeDns();
        planAddons('dns:\n  disabled: true');
      },
      0,
      [['DNS was not checked', 'kubectl -n kube-system get pods']],
    ],
    ['no kube-proxy next to Cilium', () => list('daemonsets', 'daemon-set kube-system cilium 3 3'), 0, []],
  ])('%s', on(THREE));
});

describe('what masters must share', () => {
  const KEY = 'etc/kubernetes/pki/sa.key';
  const flags = (...values: readonly string[]): void =>
    world.addresses.forEach((address, i) =>
      world.write(
        address,
        `${MANIFESTS}/kube-apiserver.yaml`,
        `    - --advertise-address=${address}\n    - ${values[i]}\n`,
      ),
    );
  test.each<Case>([
    [
      'the master with another key is named',
      () => world.write('10.0.0.2', KEY, 'another key'),
      4,
      [[`master-2: /${KEY} differs from the other masters`, './repair-host.sh --node master-2']],
    ],
    [
      'nobody is named if all differ',
      () => world.addresses.forEach((address) => world.write(address, KEY, address)),
      4,
      [[`the masters differ in /${KEY}, and no majority agrees`, "/etc/kubernetes/pki'"]],
    ],
    [
      'a difference is a note while a runbook changes the masters',
      () => {
        world.write('10.0.0.2', KEY, 'another key');
        world.keep('rotate-encryption-key.journal', '2026-12-22T00:00:00Z begins add-master-2\n');
      },
      0,
      [
        ['rotate-encryption-key was started', './rotate-encryption-key.sh'],
        [`the masters differ in /${KEY}, which is expected`, 'has finished'],
      ],
    ],
    [
      'another token issuer is a problem',
      () => flags(...['a', 'a', 'b'].map((value) => `--service-account-issuer=${value}`)),
      4,
      [['master-3: kube-apiserver --service-account-issuer differs', '--node master-3 --manifest kube-apiserver']],
    ],
    ['quotes and comments are no difference', () => flags('--v=2', '"--v=2"  # Why.', "'--v=2' "), 0, []],
    [
      'another log level is a note',
      () => flags('--v=2', '--v=4', '--v=2'),
      0,
      [['master-2: kube-apiserver --v differs', '--node master-2 --manifest kube-apiserver']],
    ],
  ])('%s', on(THREE));

  test('no key and no value of a flag is printed', async () => {
    world = new StoredHosts(THREE);
    world.write('10.0.0.2', KEY, 'private-key');
    flags('--service-x=usual', '--service-x=usual', '--service-x=private-flag');
    expect((await world.look()).stdout.match(/ differs|private/g)).toEqual([' differs', ' differs']);
  });
});

describe('Deckhouse', () => {
  const planned = ['node-group master-1 master', 'group-has master taint dedicated=:NoSchedule'];
  test.each<Case>([
    [
      'a node without a taint of its group',
      () => list('groups', ...planned),
      4,
      [['master-1: it lacks the taint dedicated=:NoSchedule', 'taint node master-1 dedicated=:NoSchedule --overwrite']],
    ],
    [
      'an API proxy that does not listen',
      () => {
        world.write('10.0.0.1', 'etc/kubernetes/admin.conf', 'current-context: prod\nserver: https://127.0.0.1:6445\n');
        world.keep('answer-through-endpoint', 'curl: (7) Failed to connect to 127.0.0.1 port 6445');
      },
      4,
      [
        [
          'master-1: its API server works, but a request through the endpoint',
          "/var/log/containers/kubernetes-api-proxy-*'",
        ],
      ],
    ],
    [
      'a key that Deckhouse has not delivered',
      () => list('keys', `sa.key ${btoa('delivered')}`),
      4,
      [
        [
          'master-1: /etc/kubernetes/pki/sa.key differs from the Secret d8-pki',
          '--field-selector=spec.nodeName=master-1',
        ],
      ],
    ],
    [
      'one that it has',
      () => {
        list('keys', `etcd-ca.key ${btoa('delivered')}`);
        world.write('10.0.0.1', 'etc/kubernetes/pki/etcd/ca.key', 'delivered\n');
      },
      0,
      [],
    ],
    [
      'a node that has its taint',
      () => list('groups', ...planned, 'node-has master-1 taint dedicated=:NoSchedule'),
      0,
      [],
    ],
  ])('%s', on(deckhouseShape(1)));
});
