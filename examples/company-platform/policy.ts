import { Findings } from 'kvorum';
import type { FindingType, MultiMasterCluster } from 'kvorum';
import { Deckhouse } from 'kvorum/deckhouse';

const BASELINE: FindingType = {
  code: 'ACME-1',
  level: 'error',
  title: 'a production cluster is below the baseline',
  explanation: 'Production survives the loss of a master, keeps an audit log, and runs a supported version.',
  fix: 'change the cluster, or ask the platform team for an exception',
  source: 'the platform team',
  // An exception is an acknowledgement with a reason.
  advice: true,
};

/** Makes the synth fail if a cluster is not fit for production. */
export function requireProductionBaseline(cluster: MultiMasterCluster): void {
  Findings.of(cluster).addCheck(() =>
    findProblems(cluster).map((message) => ({ type: BASELINE, scope: cluster, details: { message } })),
  );
}

function findProblems({ distribution, replicas }: MultiMasterCluster): string[] {
  if (!(distribution instanceof Deckhouse)) return ['it does not run Deckhouse'];
  const { kubernetesMinor = 0, auditPolicy, etcdBackup } = distribution.settings;
  return [
    ...(replicas === 1 ? ['it has only one master'] : []),
    ...(kubernetesMinor < 34 ? ['Kubernetes is older than 1.34'] : []),
    ...(auditPolicy ? [] : ['it has no audit policy']),
    ...(etcdBackup ? [] : ['etcd has no backups']),
  ];
}
