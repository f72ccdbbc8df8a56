import assert from 'node:assert/strict';
import { AuditPolicy } from 'kvorum/audit';

const policy = AuditPolicy.builder({ omitStages: ['RequestReceived'] })
  .none({ users: ['system:serviceaccount:shop:cache'], verbs: ['get', 'watch'] })
  .add(...AuditPolicy.recommended().rules)
  .build();

const shell = policy.evaluate({ user: 'oncall', verb: 'create', resource: 'pods/exec', namespace: 'shop' });
assert.equal(shell.level, 'Request');
