import { prelude } from '../../../core/output/prelude';
import { BashFile } from '../../../runbooks/bash-file';
import type { Procedure } from '../../../runbooks/procedure';
import type { Step } from '../../../runbooks/step';
import { restartFunctions } from '../../../runbooks/steps/static-pods';
import { checkMasterHealth } from '../../../runbooks/steps/works';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import source from './repair-api-server.sh';

const BASH = new BashFile(source);

/** Repairs an API server that fails to start because of its audit policy. */
export function repairApiServer(cluster: KubeadmRunbookCluster): Procedure {
  return {
    name: 'repair-api-server',
    purpose: text('Repairs an API server that fails to start after an audit policy change.'),
    notFor: text('If etcd does not answer, fix etcd first: an API server cannot start without it.'),
    needs: text('Access to the master.'),
    options: [{ name: 'master', type: 'master', help: text('the master whose API server does not start') }],
    steps: [
      checkPolicyRejected(),
      replaceAuditPolicy(cluster),
      checkMasterHealth(cluster, { name: '$master', address: '' }),
    ],
    afterwards: text(
      '{advice} If the program has created the hosts, the original policy is in `../hosts/$master/$master.bu`.',
      {
        advice: text(
          'The API server now uses a fallback policy that logs the metadata of every request. Check your own policy with `kvorum audit check`, then put it back.',
        ),
      },
    ),
    ifUnchanged: text(
      'The API server already responds, and this run has not touched its policy. If /var/lib/kvorum on $master has a `refused-policy` file, an earlier run has. For other problems, run `kvorum status`.',
    ),
    cases: cluster.masterNames.map((name) => ({ binding: { $master: [name] }, lost: [] })),
  };
}

/** Checks that the API server's log blames the policy. Replacing a good policy with a plain one would log less and fix nothing. */
function checkPolicyRejected(): Step {
  return {
    ...BASH.step('policy_refused', { shorten_errors: prelude('shorten_errors') }),
    id: 'reason',
    title: text('The audit policy prevents the API server from starting'),
    hosts: ['$master'],
    expect: text(
      'The log has a line with `loading audit policy file`. If it shows another error, this runbook will not help.',
    ),
    look: 'tail -n 3 /var/log/pods/*_kube-apiserver-*/kube-apiserver/*.log',
    // An API server that has just started takes a moment to fail.
    seconds: 120,
    back: text(
      'for a broken manifest or a stray copy of it, run `repair-host`. Also check etcd: an API server cannot start without it',
    ),
    effects: [],
  };
}

/** Gives the API server a policy that every release accepts. */
function replaceAuditPolicy({ places }: KubeadmRunbookCluster): Step {
  return {
    ...BASH.step('replace_audit_policy', { restart_functions: restartFunctions(places) }),
    id: 'policy',
    title: text('The API server on the master responds'),
    hosts: ['$master'],
    expect: text('`ok`. The rejected policy is in /var/lib/kvorum. `kvorum audit check` shows what is wrong with it.'),
    look: 'curl --insecure "https://$address:6443/readyz"',
    seconds: 180,
    takes: '15 s',
    back: text('look for another reason in the API server log in /var/log/containers'),
    changesHost: true,
    effects: [],
  };
}
