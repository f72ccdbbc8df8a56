import { ExistingHosts, MultiMasterCluster, SecretValue, type ClusterApp } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

/** The cluster. Replace the example values with yours: errors say which ones cannot work, and how to fix them. */
export const cluster = (app: ClusterApp): MultiMasterCluster =>
  new MultiMasterCluster(app, 'prod', {
    replicas: 3,
    audit: AuditPolicy.recommended(),
    distribution: new Deckhouse({
      release: DeckhouseRelease.of('1.77.9'),
      // Later patches are installed automatically. A minor release waits until you change `release`, and apply that.
      deckhouse: { releaseChannel: 'Stable', update: { mode: 'AutoPatch' } },
      install: { podSubnetCIDR: '10.111.0.0/16', serviceSubnetCIDR: '10.222.0.0/16' },
      cni: Cni.cilium({ tunnelMode: 'VXLAN' }),
      internalNetworkCIDRs: ['10.0.0.0/24'],
    }),
    infrastructure: new ExistingHosts({
      // dhctl sets up the first master, and the cluster the others. Each name must be the host's own host name.
      masters: [
        { name: 'master-0', address: '10.0.0.10', bootstrapped: true },
        { name: 'master-1', address: '10.0.0.11' },
        { name: 'master-2', address: '10.0.0.12' },
      ],
      // Until it has a worker, Deckhouse makes no nightly backup, and runs one replica of itself.
      workers: [{ name: 'worker-0', address: '10.0.0.20' }],
      // The cluster's own login, with the private key itself: SSH_KEY="$(cat ~/.ssh/id_ed25519)" npm run synth
      ssh: { user: 'ubuntu', privateKey: SecretValue.fromEnv('SSH_KEY') },
    }),
    // How scripts log in: as root, or as a user with sudo without a password. Also: port, keyFile, jumpHost.
    login: { user: 'ubuntu' },
  });
