import { Construct } from 'constructs';
import { MultiMasterCluster, SecretValue, SSH_KEY_PLACEHOLDER } from 'kvorum';
import { Deckhouse, DeckhouseRelease, DhctlYandexCloud, YandexInstanceClass } from 'kvorum/deckhouse';

import { CostReportModule } from './imports/cost-report.js';

const IMAGE_ID = 'fd80example0image000';

/** What differs between the company's environments. */
export interface EnvironmentProps {
  /** The number of masters. */
  readonly replicas: 1 | 3;
  /** The Kubernetes version. Upgrade dev first. */
  readonly kubernetesVersion: '1.33' | '1.34' | '1.35';
  /** The cloud folder, and its network, which has the jump host. */
  readonly folderID: string;
  readonly networkID: string;
  /** The most workers in each zone. */
  readonly maxWorkersPerZone: number;
  /** Four digits. */
  readonly costCenter: string;
}

/** A Deckhouse cluster in Yandex Cloud, as the company runs them. Its ID is the cluster's name. */
export class Environment extends Construct {
  public readonly cluster: MultiMasterCluster;

  public constructor(scope: Construct, name: string, props: EnvironmentProps) {
    super(scope, name);
    const { replicas, kubernetesVersion, folderID, costCenter } = props;
    this.cluster = new MultiMasterCluster(this, 'cluster', {
      name,
      replicas,
      distribution: new Deckhouse({
        release: DeckhouseRelease.V1_77,
        deckhouse: { releaseChannel: 'Stable' },
        install: { kubernetesVersion },
      }),
      infrastructure: new DhctlYandexCloud({
        cloudID: 'b1g0example0cloud000',
        folderID,
        // Each environment has its own secrets. A command for dev does not read those of prod.
        serviceAccountJSON: SecretValue.fromFile(`~/.config/yandex-cloud/${name}.json`),
        sshPublicKey: process.env.SSH_PUBLIC_KEY ?? SSH_KEY_PLACEHOLDER,
        layout: 'Standard',
        existingNetworkID: props.networkID,
        nodeNetworkCIDR: '10.0.0.0/22',
        masters: { instanceClass: { cores: 4, memory: 8192, imageID: IMAGE_ID, platform: 'standard-v3' } },
        labels: { 'cost-center': costCenter },
      }),
      login: { user: 'ubuntu', jumpHost: `ubuntu@jump.${name}.example.com` },
    });

    const machines = new YandexInstanceClass(this.cluster, 'worker-class', {
      metadata: { name: 'worker' },
      spec: { cores: 4, memory: 16384, imageID: IMAGE_ID, diskType: 'network-ssd' },
    });
    this.cluster.deckhouse.addNodeGroup('worker', {
      instanceClass: machines,
      minPerZone: 1,
      maxPerZone: props.maxWorkersPerZone,
    });
    new CostReportModule(this.cluster, 'cost-report', {
      settings: { costCenter, token: SecretValue.fromEnv(`${name.toUpperCase()}_COST_REPORT_TOKEN`) },
    });
  }
}
