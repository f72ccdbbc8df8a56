import { ExistingHosts } from 'kvorum';
import { BalancerHosts, KeepalivedEndpoint } from 'kvorum/balancer';
import { EtcdConnection, EtcdVersion, ExternalEtcd, MemberForm } from 'kvorum/etcd';

import type { Program } from '../cluster/changed-programs';
import { onHosts } from '../cluster/deployed-programs';
import { byHand } from '../kubeadm/existing-clusters';

function hostsIn(
  role: string,
  first: number,
  zones: string,
): readonly { name: string; address: string; zone: string; bootstrapped: true }[] {
  return [...zones].map((zone, i) => ({
    name: `${role}-${i}`,
    address: `10.0.0.${first + i}`,
    zone: `rack-${zone}`,
    bootstrapped: true,
  }));
}

/** Deckhouse with a master in the rack of each letter. */
export function inRacks(zones: string): Program {
  return (app) => {
    const infrastructure = new ExistingHosts({
      masters: hostsIn('master', 10, zones),
      workers: hostsIn('worker', 20, 'aaabbbccc'),
    });
    onHosts({ masters: zones.length, cluster: { infrastructure } })(app);
  };
}

/** Two masters, and an arbiter in a third rack. */
export const withArbiter: Program = (app) => {
  const infrastructure = new ExistingHosts({
    masters: hostsIn('master', 10, 'ab'),
    arbiter: hostsIn('arbiter', 30, 'c')[0]!,
  });
  onHosts({ masters: '2+arbiter', cluster: { infrastructure } })(app);
};

/** Three masters with an external etcd, behind balancers of these names. */
export function behind(...names: readonly string[]): Program {
  const etcd = new EtcdConnection({ endpoints: [1, 2, 3].map((i) => `https://10.0.0.4${i}:2379`) });
  return withExternal(
    etcd,
    names.map((name) => ({ name })),
  );
}

/** An external etcd with a member in the rack of each letter. */
export function etcdIn(zones: string, balancer?: string): EtcdConnection {
  return new ExternalEtcd({
    version: EtcdVersion.V3_6,
    members: hostsIn('etcd', 41, zones).map(({ name, address, zone }) => ({ name, address, zone })),
    token: 'prod-etcd-1',
    form: MemberForm.systemd({ program: '/usr/local/bin/etcd' }),
    ...(balancer !== undefined && { loadBalancer: { host: balancer } }),
  }).connection;
}

/** Three masters in three racks with this etcd, behind these balancers. */
export function withExternal(
  external: EtcdConnection,
  balancers: readonly { readonly name: string; readonly zone?: string }[] = [
    { name: 'lb-0', zone: 'rack-a' },
    { name: 'lb-1', zone: 'rack-b' },
  ],
): Program {
  return (app) => {
    const on = BalancerHosts.of(
      balancers.map((host, i) => ({ ...host, address: `10.0.0.${i + 2}/24`, interface: 'eth0' })),
    );
    byHand(
      { controlPlaneEndpoint: 'api.example.org:8443' },
      {
        infrastructure: new ExistingHosts({ masters: hostsIn('master', 10, 'abc') }),
        endpoint: new KeepalivedEndpoint({ name: 'api.example.org', port: 8443, virtualIp: '10.0.0.5', on }),
        etcd: { external },
      },
    )(app);
  };
}
