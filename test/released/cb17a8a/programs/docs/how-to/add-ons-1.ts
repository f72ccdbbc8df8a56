import { ApiObject, Chart, Helm } from 'cdk8s';
import type { MultiMasterCluster } from 'kvorum';

export function addMonitoring(cluster: MultiMasterCluster, version: string): void {
  const namespace = 'monitoring';
  const chart = new Chart(cluster, namespace, { namespace });
  const labels = { 'pod-security.kubernetes.io/enforce': 'privileged' };
  new ApiObject(chart, 'namespace', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace, labels } });
  new Helm(chart, 'prometheus', {
    repo: 'https://prometheus-community.github.io/helm-charts',
    chart: 'prometheus',
    version,
    namespace,
    helmFlags: ['--include-crds', '--skip-tests'],
  });
}
