import { AuditPolicy } from 'kvorum/audit';
import { Deckhouse } from 'kvorum/deckhouse';

new Deckhouse({ audit: { policy: AuditPolicy.recommended(), reader: { loki: 'http://loki.logs:3100' } } });
