import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease, GlobalSettings, NodeManager, StaticNodeGroup } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'modules');
DeckhouseRelease.V1_76.setFor(chart);
new GlobalSettings(chart, 'global', { settings: { modules: { publicDomainTemplate: '%s.apps.example.com' } } });
new NodeManager(chart, 'node-manager', { settings: { instancePrefix: 'shop' } });
new StaticNodeGroup(chart, 'web', { taints: [{ key: 'example.com/web', effect: 'NoSchedule' }] });
app.synth();
