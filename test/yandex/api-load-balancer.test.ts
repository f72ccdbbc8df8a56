import { ApiLoadBalancer, YandexNetwork } from '../../lib/yandex';
import { refusals } from '../support/errors';
import { newStack, written } from './stacks';

const subnet = YandexNetwork.fromIds({
  networkId: 'enp1',
  subnets: [{ zone: 'ru-central1-a', id: 'e9b1', cidr: '10.0.0.0/24' }],
}).subnet('ru-central1-a');
const PROPS = { cluster: 'lab', masters: [{ subnet, address: subnet.address(10) }] };

function balancerOf(props: object): unknown {
  const stack = newStack();
  new ApiLoadBalancer(stack, 'api', { ...PROPS, ...props });
  return written(stack).resource!.yandex_lb_network_load_balancer!.lab_api;
}

describe('ApiLoadBalancer', () => {
  it("has a public address, and forwards connections to the masters' addresses", () => {
    const stack = newStack();
    new ApiLoadBalancer(stack, 'api', PROPS);
    const { yandex_lb_network_load_balancer: balancers, yandex_lb_target_group: groups } = written(stack).resource!;
    expect(groups!.lab_api).toEqual({ name: 'lab-api', target: [{ address: '10.0.0.10', subnet_id: 'e9b1' }] });
    expect(balancers!.lab_api).toEqual({
      ...{ name: 'lab-api', type: 'external' },
      listener: [{ name: 'api', port: 6443, target_port: 6443, protocol: 'tcp', external_address_spec: {} }],
      attached_target_group: [
        {
          target_group_id: '${yandex_lb_target_group.lab_api.id}',
          healthcheck: [{ name: 'api', tcp_options: { port: 6443 } }],
        },
      ],
    });
  });

  it('has an internal address, with a separate port on the masters', () => {
    const internal = { subnet, address: subnet.address(5), targetPort: 7443 };
    expect(balancerOf({ internal })).toMatchObject({
      type: 'internal',
      listener: [{ port: 6443, target_port: 7443, internal_address_spec: { subnet_id: 'e9b1', address: '10.0.0.5' } }],
      attached_target_group: [{ healthcheck: [{ tcp_options: { port: 7443 } }] }],
    });
  });

  it('rejects a setup that cuts the masters off from their own port', () => {
    const internal = { subnet, address: subnet.address(5), targetPort: 6443 };
    expect(refusals(() => balancerOf({ internal }))).toEqual(['KV7109 internal.targetPort']);
  });

  it('rejects two addresses, and no masters', () => {
    const internal = { subnet, address: subnet.address(5), targetPort: 7443 };
    expect(refusals(() => balancerOf({ internal, publicAddress: '1.2.3.4' }))).toEqual(['KV1212']);
    expect(refusals(() => balancerOf({ masters: [] }))).toEqual(['KV1205 masters']);
  });
});
