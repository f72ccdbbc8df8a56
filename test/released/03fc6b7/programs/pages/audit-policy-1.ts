import { App, Chart } from 'cdk8s';
import { AuditPolicy } from 'kvorum/audit';
import { ControlPlaneManager, DeckhouseRelease } from 'kvorum/deckhouse';

const app = new App();
DeckhouseRelease.V1_76.setFor(app);
const policy = AuditPolicy.builder({ omitStages: ['RequestReceived'] })
  .none({ users: ['system:serviceaccount:shop:cache'], verbs: ['get', 'watch'] })
  .metadata({ resources: [{ group: '', resources: ['secrets', 'configmaps'] }] })
  .request({ verbs: ['create', 'update', 'patch'], resources: [{ group: 'apps' }] })
  .build();
new ControlPlaneManager(new Chart(app, 'audit'), 'control-plane-manager', { audit: policy });
app.synth();
