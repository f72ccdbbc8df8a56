/** After a restore the state of dhctl goes back into the API, although Deckhouse lets no admin change its own objects. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { Operation } from 'kvorum/operations';

import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { deckhouseShape } from '../../runbooks/shapes';
import { scriptOf } from '../runbooks/runbooks-on-etcd';

const SYSTEM = ['--as=system:serviceaccount:d8-system:deckhouse', '--as-group=system:masters'];
const STATE = `apiVersion: v1
kind: Secret
metadata:
  name: d8-cluster-terraform-state
  namespace: d8-system
  labels: { heritage: deckhouse }
stringData: { state: STATE }
`;
// The rule of Deckhouse since 1.66, in our words: its objects are changed by accounts of the system alone.
const RULE = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: heritage }
spec:
  matchConstraints:
    resourceRules: [{ apiGroups: [''], apiVersions: ['*'], operations: [CREATE, UPDATE, DELETE], resources: ['*'] }]
  validations:
    - expression: "request.userInfo.username.startsWith('system:serviceaccount:d8-')"
  matchConditions:
    - name: own
      expression: "(object == null ? oldObject : object).metadata.?labels['heritage'].orValue('') == 'deckhouse'"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: heritage }
spec: { policyName: heritage, validationActions: [Deny] }
`;

describeConformance('the dhctl state', { judges: apiServerJudges }, () => {
  let api: ApiServer;
  beforeAll(async () => {
    api = await ApiServer.start();
  });
  afterAll(() => api.stop());

  const kubectl = (...args: readonly string[]): ReturnType<typeof run> =>
    run(judge('kubectl'), [`--kubeconfig=${api.kubeconfig}`, ...args], { env: { HOME: api.folder } });
  const file = (name: string, text: string): string => {
    const path = join(api.folder, name);
    writeFileSync(path, text);
    return path;
  };

  test('is restored by the runbook, and cannot be restored without its account', async () => {
    await api.createNamespace('d8-system');
    const old = file('old.yaml', STATE.replace('STATE', 'old'));
    const now = file('now.yaml', STATE.replace('STATE', 'now'));
    expect(await kubectl('apply', '--server-side', ...SYSTEM, '-f', old)).toMatchObject({ code: 0 });
    expect(await kubectl('apply', '-f', file('rule.yaml', RULE))).toMatchObject({ code: 0 });
    const apply = (): ReturnType<typeof run> => kubectl('apply', '--server-side', '--force-conflicts', '-f', now);
    // The server takes a moment to know a new rule.
    let refused = await apply();
    for (let tries = 0; refused.code === 0 && tries < 50; tries++) refused = await apply();
    expect(refused.stderr).toContain('denied request');
    await kubectl('apply', '--server-side', '--force-conflicts', ...SYSTEM, '-f', old);

    const script = scriptOf(Operation.restoreCluster(), deckhouseShape(3, { machines: 'cloud' }));
    const step = /^do_put_dhctl_state_back\(\) \{\n[^]*?\n\}$/m
      .exec(script)![0]
      .replace(/^about .*|^find_masters$/gm, '');
    const kube = `kube() { '${judge('kubectl')}' --kubeconfig='${api.kubeconfig}' "$@"; }`;
    const text = `set -euo pipefail\n${kube}\ndhctl_state='${now}'\n${step}\ndo_put_dhctl_state_back`;
    expect(await run('bash', ['-c', text], { env: { HOME: api.folder } })).toMatchObject({ code: 0 });
    const { stdout } = await kubectl('-n', 'd8-system', 'get', 'secret', 'd8-cluster-terraform-state', '-o', 'yaml');
    expect(stdout).toContain(Buffer.from('now').toString('base64'));
  });
});
