import assert from 'node:assert/strict';
import { AuditPolicy } from 'kvorum/audit';

const { path, content, extraArgs, extraVolumes } = AuditPolicy.recommended().forApiServer();
assert.equal(path, '/etc/kubernetes/audit/policy.yaml');
assert.ok(content.startsWith('apiVersion: audit.k8s.io/v1'));
assert.deepEqual(extraArgs[0], { name: 'audit-policy-file', value: path });
assert.equal(extraVolumes[0]?.hostPath, path);
