import { Testing } from 'cdk8s';
import { ControlPlaneManager } from 'kvorum/deckhouse';
import type { AuditLogOptions } from 'kvorum/deckhouse';

import { refusals } from '../../support/errors';
import { chartFor } from '../objects';

function specsOf(audit: AuditLogOptions): readonly unknown[] {
  const chart = chartFor('1.76');
  new ControlPlaneManager(chart, 'control-plane', { audit });
  return Testing.synth(chart).flatMap(({ kind, spec }) => (kind === 'ModuleConfig' ? [] : [spec]));
}

test('reads the file that the API servers write', () => {
  expect(
    specsOf({
      output: 'File',
      path: '/var/log/api',
      reader: { loki: 'http://loki.logs:3100', destinations: ['siem'] },
    }),
  ).toEqual([
    { type: 'Loki', loki: { endpoint: 'http://loki.logs:3100' } },
    { type: 'File', file: { include: ['/var/log/api/audit.log'] }, destinationRefs: ['kube-audit', 'siem'] },
  ]);
  expect(specsOf({})).toEqual([]);
});

test("can read the audit events from the API servers' output instead", () => {
  expect(specsOf({ output: 'Stdout', reader: { destinations: ['siem'] } })).toMatchObject([
    { type: 'KubernetesPods', logFilter: [{ field: 'auditID', operator: 'Exists' }] },
  ]);
});

test('needs a destination', () => {
  expect(refusals(() => specsOf({ reader: {} }))).toEqual(['KV1202 audit.reader']);
  expect(refusals(() => specsOf({ reader: { loki: 'loki:3100' } }))).toEqual(['KV1206 audit.reader.loki']);
});
