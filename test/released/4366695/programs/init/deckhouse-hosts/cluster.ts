import { ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import type { ClusterApp } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

/** The audit policy of the API servers. */
export const audit = AuditPolicy.recommended();

/** The cluster. Replace the example values with yours: errors say which ones cannot work, and how to fix them. */
export function cluster(app: ClusterApp): MultiMasterCluster {
  return new MultiMasterCluster(app, 'prod', {
    replicas: 3,
    audit,
    distribution: new Deckhouse({
      release: DeckhouseRelease.of('1.77'),
      install: { podSubnetCIDR: '10.111.0.0/16', serviceSubnetCIDR: '10.222.0.0/16' },
      cni: Cni.cilium({ tunnelMode: 'VXLAN' }),
      internalNetworkCIDRs: ['10.0.0.0/24'],
    }),
    infrastructure: new ExistingHosts({
      // dhctl sets up the first master, and the cluster the others.
      masters: [
        { name: 'master-0', address: '10.0.0.10', bootstrapped: true },
        { name: 'master-1', address: '10.0.0.11' },
        { name: 'master-2', address: '10.0.0.12' },
      ],
      // The private key itself, from the environment: SSH_KEY="$(cat ~/.ssh/id_ed25519)" npm run synth
      ssh: { user: 'ubuntu', privateKey: SecretValue.fromEnv('SSH_KEY') },
    }),
  });
}
