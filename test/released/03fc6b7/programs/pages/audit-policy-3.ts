import assert from 'node:assert/strict';
import { AuditPolicy } from 'kvorum/audit';

const policy = AuditPolicy.recommended();
const shell = policy.evaluate({ user: 'oncall', verb: 'create', resource: 'pods/exec', namespace: 'shop' });
assert.equal(shell.level, 'Request');
assert.equal(shell.rule, policy.rules[shell.index]);
