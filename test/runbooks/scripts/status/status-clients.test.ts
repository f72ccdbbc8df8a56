/** What status.sh says when every program runs, and clients still fail. */
import type { ClusterShape } from 'kvorum/operations';

import { deckhouseShape, kubeadmShape } from '../../shapes';
import type { Finding } from './status-hosts';
import { MANIFESTS, StatusHosts } from './status-hosts';

const [ONE, THREE] = [kubeadmShape(1), kubeadmShape(3)];
let world: StatusHosts;
afterEach(() => world.end());

type Case = readonly [name: string, change: () => void, code: number, findings: readonly Finding[]];

function on(shape: ClusterShape) {
  return async (...[, change, code, findings]: Case): Promise<void> => {
    world = new StatusHosts(shape);
    change();
    await world.expectVerdict(code, findings);
  };
}

const fail = (request: string, error: string): void => world.keep(`fails-${request}`, `${error}\n`);
const list = (kind: string, ...lines: readonly string[]): void =>
  world.keep(`list-${kind}`, lines.map((line) => `${line}\n`).join(''));

const REPAIR = './repair-host.sh --node master-1';
const WEBHOOK = 'webhook ValidatingWebhookConfiguration policies check.example.org Fail guard/hook';
const DELETE_WEBHOOK = '> policies.yaml && kubectl delete validatingwebhookconfiguration policies';
const CREATING = 'error when creating "STDIN":';
const DEAD_WEBHOOK = `Error from server (InternalError): ${CREATING} Internal error occurred: failed calling webhook "check.example.org": failed to call webhook: service "hook" not found`;
const DENIED = `Error from server (Forbidden): ${CREATING} admission webhook "check.example.org" denied the request: no team label`;

describe('requests', () => {
  test.each<Case>([
    [
      'a webhook that blocks Pods is named, with the way to set it aside',
      () => {
        fail('pod', DEAD_WEBHOOK);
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
    ['but not if it fails open', () => list('webhooks', WEBHOOK.replace('Fail', 'Ignore')), 0, []],
    [
      'a policy that rejects only the test Pod is a note',
      () => {
        fail('pod', DENIED);
        list('webhooks', WEBHOOK);
        list('endpointslices', 'backend guard/hook 10.244.1.9');
      },
      0,
      [['a policy rejects the test object of this script', 'policies -o yaml']],
    ],
    [
      'and a problem if it would reject a running Pod, too',
      () => {
        for (const request of ['pod', 'copy']) fail(request, DENIED);
        list('webhooks', WEBHOOK);
      },
      4,
      [['Pods cannot be created, because of the ValidatingWebhookConfiguration policies', DELETE_WEBHOOK]],
    ],
    [
      'an aggregated API that does not answer',
      () =>
        fail(
          'discovery',
          'error: unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: stale GroupVersion discovery: metrics.k8s.io/v1beta1',
        ),
      4,
      [['the API metrics.k8s.io/v1beta1 is unavailable', 'kubectl delete apiservice v1beta1.metrics.k8s.io']],
    ],
    [
      'a token that is rejected',
      () => fail('token', 'error: You must be logged in to the server (Unauthorized)'),
      4,
      [['master-1: a service account cannot authenticate: You must be logged in', REPAIR]],
    ],
    [
      'a Secret that cannot be decrypted',
      () => fail('secret', 'Error from server (InternalError): Internal error occurred: no matching key was found'),
      4,
      [['master-1: Secrets cannot be read: Internal error occurred: no matching key', REPAIR]],
    ],
    [
      'an endpoint that does not forward',
      () => fail('endpoint', 'Unable to connect to the server: EOF'),
      4,
      [['master-1: its API server works, but a request through the endpoint', REPAIR]],
    ],
    [
      'a list that fails is not counted as healthy',
      () => fail('daemonsets', 'Unable to connect to the server: EOF'),
      5,
      [['the objects of the cluster could not be checked: Unable to connect', './status.sh']],
    ],
  ])('%s', on(ONE));
});

describe('controllers', () => {
  test.each<Case>([
    [
      'a lease that nobody renews',
      () => list('lease', 'kube-controller-manager master-1_a now', 'kube-scheduler ghost_b 2020-01-01T00:00:00Z'),
      4,
      [['no kube-scheduler is active: its lease was last renewed', `${REPAIR} --manifest kube-scheduler`]],
    ],
    [
      'a Pod that the scheduler has ignored for minutes',
      () => list('unscheduled', 'unscheduled 2020-01-01T00:00:00Z shop/web'),
      4,
      [['kube-scheduler on master-1 holds the lease, but has not handled the Pod shop/web', 'kube-scheduler']],
    ],
    ['but not a new one', () => list('unscheduled', 'unscheduled 2099-01-01T00:00:00Z shop/web'), 0, []],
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
      'a cluster without CoreDNS is a note',
      () => ['pods', 'configmaps'].forEach((kind) => list(kind)),
      0,
      [['DNS was not checked, because the cluster has no CoreDNS', 'get pods']],
    ],
    [
      'kube-proxy that runs nowhere',
      () => list('daemonsets', 'daemon-set kube-system kube-proxy 0 0', 'daemon-set kube-system calico-node 3 3'),
      4,
      [['the DaemonSet kube-system/kube-proxy has ready Pods on 0 of 3', '--addon kube-proxy --master master-1']],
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
    [
      'another log level is a note',
      () => flags('--v=2', '--v=4', '--v=2'),
      0,
      [['master-2: kube-apiserver --v differs', '--node master-2 --manifest kube-apiserver']],
    ],
  ])('%s', on(THREE));

  test('no key and no value of a flag is printed', async () => {
    world = new StatusHosts(THREE);
    world.write('10.0.0.2', KEY, 'private-key');
    flags('--service-x=usual', '--service-x=usual', '--service-x=private-flag');
    expect((await world.look()).stdout.match(/differs|private/g)).toEqual(['differs', 'differs']);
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
    ['a node that has it', () => list('groups', ...planned, 'node-has master-1 taint dedicated=:NoSchedule'), 0, []],
  ])('%s', on(deckhouseShape(1)));
});
