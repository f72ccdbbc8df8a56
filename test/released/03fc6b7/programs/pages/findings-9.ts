import type { FindingType } from 'kvorum';
import { ClusterApp, Findings } from 'kvorum';
import { Chart } from 'cdk8s';

const TEAM_LABEL: FindingType = {
  code: 'SHOP-1',
  level: 'warning',
  title: 'a chart names no team',
  explanation: 'Every chart of the shop has the label team.',
  fix: 'add the label team',
  source: 'the rules of the shop',
};
const app = new ClusterApp();
const chart = new Chart(app, 'shop');
Findings.of(chart).addCheck(() =>
  'team' in chart.labels ? [] : [{ type: TEAM_LABEL, scope: chart, details: { message: 'the chart has no label team' } }],
);
app.synth();
