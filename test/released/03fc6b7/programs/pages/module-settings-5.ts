// fails
import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, ModuleConfig } from 'kvorum/deckhouse';

const chart = new Chart(new ClusterApp(), 'modules');
new ModuleConfig(chart, 'control-plane', {
  metadata: { name: 'control-plane-manager' },
  release: DeckhouseRelease.V1_76,
  spec: { version: 3, settings: { apiserver: { auditPolicyEnabled: true } } },
});
