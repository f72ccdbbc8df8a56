import { SecurityGroups, SecurityRuleTarget } from '../../lib/yandex';
import { codesOf, refusals } from '../support/errors';
import { newStack, written } from './stacks';

const PROPS = { cluster: 'lab', networkId: 'enp1', apiClients: ['10.0.0.0/8'] };

/** Each rule as `GROUP DIRECTION PROTOCOL PORTS TARGET`. */
function rulesOf(props: object = {}, change: (groups: SecurityGroups) => void = () => undefined): readonly string[] {
  const stack = newStack();
  change(new SecurityGroups(stack, 'groups', { ...PROPS, ...props }));
  const rules = Object.entries(written(stack).resource!.yandex_vpc_security_group_rule!);
  return rules.map(([, rule]) => {
    const group = /lab_(\w+)\.id/.exec(String(rule.security_group_binding))?.[1];
    const from = /lab_(\w+)\.id/.exec(String(rule.security_group_id))?.[1];
    const ports =
      rule.port ?? (rule.from_port === undefined ? 'all' : `${rule.from_port as number}-${rule.to_port as number}`);
    const target = from ?? rule.predefined_target ?? (rule.v4_cidr_blocks as readonly string[]).join();
    return [group, rule.direction, rule.protocol, ports, target].join(' ');
  });
}

describe('SecurityGroups', () => {
  it('allow the required traffic between masters and workers', () => {
    expect([...rulesOf()].sort()).toEqual([
      'masters egress ANY all 0.0.0.0/0',
      'masters ingress ANY all self_security_group',
      'masters ingress ICMP all workers',
      'masters ingress TCP 10250 workers',
      'masters ingress TCP 6443 10.0.0.0/8',
      'masters ingress TCP 6443 workers',
      'masters ingress UDP 8472 workers',
      'workers egress ANY all 0.0.0.0/0',
      'workers ingress ANY all masters',
      'workers ingress ANY all self_security_group',
    ]);
  });

  it('allow a balancer, its clients and its health checks', () => {
    expect(rulesOf({ balancedPort: 7443 })).toEqual(
      expect.arrayContaining([
        'masters ingress TCP 6443 10.0.0.0/8',
        'masters ingress TCP 7443 10.0.0.0/8',
        'masters ingress TCP 7443 loadbalancer_healthchecks',
      ]),
    );
  });

  it('allow no SSH access unless configured', () => {
    expect(rulesOf().filter((rule) => rule.includes(' 22 '))).toEqual([]);
    expect(rulesOf({ sshClients: ['10.1.0.0/16'] }).filter((rule) => rule.includes(' 22 '))).toHaveLength(2);
  });

  it('accept additional rules', () => {
    const from = SecurityRuleTarget.networks('0.0.0.0/0');
    const rules = rulesOf({}, ({ workers }) => {
      workers.allow({ name: 'node-ports', from, protocol: 'TCP', ports: [30000, 32767] });
      workers.allow({ name: 'web', from, protocol: 'TCP', ports: [443, 443] });
    });
    expect(rules).toEqual(
      expect.arrayContaining(['workers ingress TCP 30000-32767 0.0.0.0/0', 'workers ingress TCP 443 0.0.0.0/0']),
    );
  });

  it('reject invalid rules', () => {
    const { masters } = new SecurityGroups(newStack(), 'groups', PROPS);
    const rule = { name: 'x', from: SecurityRuleTarget.sameGroup(), protocol: 'TCP' } as const;
    expect(refusals(() => masters.allow({ ...rule, ports: [2, 1] }))).toEqual(['KV7007 toPort']);
    expect(refusals(() => masters.allow({ ...rule, protocol: 'ICMP', ports: 1 }))).toEqual(['KV7007 protocol']);
    expect(refusals(() => masters.allow({ ...rule, from: '10.0.0.0/8' as never }))).toEqual(['KV1203 from']);
    expect(refusals(() => masters.allow({ ...rule, ports: 0 }))).toEqual(['KV1203 ports']);
    masters.allow(rule);
    expect(codesOf(() => masters.allow(rule))).toEqual(['KV1008']);
  });
});
