import { ApiObject, Testing } from 'cdk8s';

import { ClusterApp } from 'kvorum';
import { BalancerPrograms, NodeLocalEndpoint } from 'kvorum/balancer';
import { ClusterNetwork } from 'kvorum/kubeadm';

import { findingsOf } from '../support/findings';
import { ENDPOINT, kubeadm, lab } from './clusters';
import { calicoNode, installation, networkOf } from './pod-networks';

const VIRTUAL_IP = { public: { virtualIp: '10.150.0.100', subnet: '10.150.0.0/24' } };

function codes(network: ClusterNetwork, more = {}): readonly string[] {
  const app = ClusterApp.forTesting();
  const endpoint = new NodeLocalEndpoint({ ...ENDPOINT, programs: BalancerPrograms.inImage(), ...more });
  lab(app, kubeadm({ network }), { endpoint, runbooks: false });
  return findingsOf(app).flatMap(({ code }) => (/^KV(?:666|6611|6705|1110)/.test(code) ? code : []));
}

const object = (kind: string, fields: object) => ({ apiVersion: 'v1', kind, metadata: { name: 'one' }, ...fields });

it.each<[string, (subnet: string) => object]>([
  ['Cilium', (subnet) => object('ConfigMap', { data: { 'cluster-pool-ipv4-cidr': subnet } })],
  ['Calico', (subnet) => calicoNode({ CALICO_IPV4POOL_CIDR: subnet })],
  ["Calico's operator", (cidr) => installation({ ipPools: [{ cidr }] })],
])('a manifest of %s is rejected with another subnet', (_, make) => {
  expect(codes(networkOf(make('10.0.0.0/8')))).toEqual(['KV6611']);
  expect(codes(networkOf(make('10.244.0.0/16')))).toEqual([]);
});

it("Calico's operator may have smaller pools, and those of IPv6", () => {
  expect(codes(networkOf(installation({ ipPools: [{ cidr: '10.244.0.0/17' }, { cidr: 'fd00::/48' }] })))).toEqual([]);
});

it("a chart is rejected for the operator's pool, too", () => {
  const chart = Testing.chart();
  new ApiObject(chart, 'calico', installation({ ipPools: [{ cidr: '192.168.0.0/16' }] }));
  expect(codes(ClusterNetwork.chart(chart, { podSubnet: '10.244.0.0/16' }))).toEqual(['KV6611']);
});

it('a manifest is rejected with a secret', () => {
  expect(codes(networkOf(object('Secret', { data: { 'ca.key': 'a2V5' } })))).toEqual(['KV6705']);
  expect(codes(networkOf(object('ConfigMap', { data: { password: 'hunter22' } })))).toEqual(['KV1110']);
  expect(codes(networkOf(object('Secret', { type: 'kubernetes.io/service-account-token' })))).toEqual([]);
});

describe('beside a virtual IP', () => {
  it.each([
    ['its default', calicoNode()],
    ['first-found', calicoNode({ IP_AUTODETECTION_METHOD: 'first-found' })],
    ["its operator's default", installation({})],
    ['firstFound', installation({ nodeAddressAutodetectionV4: { firstFound: true } })],
  ])('Calico may not detect addresses with %s', (_, calico) => {
    expect(codes(networkOf(calico), VIRTUAL_IP)).toEqual(['KV6665']);
    expect(codes(networkOf(calico))).toEqual([]);
  });

  it.each([
    ["the Node's address", calicoNode({ IP_AUTODETECTION_METHOD: 'kubernetes-internal-ip' })],
    ["the Pod's host address", calicoNode({ IP: { fieldRef: { fieldPath: 'status.hostIP' } } })],
    ['no address, as in Canal', calicoNode({ IP: '' })],
    ['NodeInternalIP', installation({ nodeAddressAutodetectionV4: { kubernetes: 'NodeInternalIP' } })],
  ])('Calico may use %s', (_, calico) => {
    expect(codes(networkOf(calico), VIRTUAL_IP)).toEqual([]);
  });
});
