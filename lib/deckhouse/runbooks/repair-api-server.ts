import { prelude } from '../../core/output/prelude';
import { BashFile } from '../../runbooks/bash-file';
import type { Procedure } from '../../runbooks/procedure';
import type { Step } from '../../runbooks/step';
import { text } from '../../runbooks/text';
import { releaseHas } from '../release-features';
import type { DeckhouseRunbookCluster } from './cluster';
import source from './repair-api-server.sh';

const BASH = new BashFile(source);
const refused = BASH.lines('refused');
const MASTER = ['$master'];

/**
 * Repairs an API server that fails to start because of its audit policy or another flag. Deckhouse generates both from
 * cluster objects, so if another API server is up, those objects are corrected and the host is not touched.
 */
export function repairApiServer({ mastersWithApi, release }: DeckhouseRunbookCluster): Procedure {
  return {
    name: 'repair-api-server',
    purpose: text('Repairs an API server that rejects its audit policy or another flag.'),
    notFor: text('If etcd does not answer, fix etcd first: an API server cannot start without it.'),
    needs: text('Access to the master.'),
    options: [{ name: 'master', type: 'master', help: text('the master whose API server does not start') }],
    steps: [checkFlagRejected(), takeOutFlag(release)],
    afterwards: text(
      'Correct the Secret `audit-policy` in `kube-system` or the ModuleConfig `control-plane-manager` right away. Otherwise Deckhouse writes the same flag again.',
    ),
    cases: mastersWithApi.map((name) => ({ binding: { $master: [name] }, lost: [] })),
  };
}

function checkFlagRejected(): Step {
  return {
    ...BASH.step('flag_refused', { refused, shorten_errors: prelude('shorten_errors') }),
    id: 'reason',
    title: text('The API server rejects one of its flags'),
    hosts: MASTER,
    expect: text(
      'The log has a line with `audit policy` or `flag`. If it shows another error, this runbook will not help.',
    ),
    look: 'tail -n 3 /var/log/pods/*_kube-apiserver-*/kube-apiserver/*.log',
    // An API server that has just started takes a moment to fail.
    seconds: 120,
    back: text('check the end of the API server log. Also check etcd: an API server cannot start without it'),
    effects: [],
  };
}

/** Starts the API server without the flag. The operator then corrects the objects with kubectl. */
function takeOutFlag(release: string): Step {
  const restoreManifest = releaseHas(release, 'controlPlaneNodes')
    ? 'Restore the newest copy from /etc/kubernetes/deckhouse/backup on $host'
    : 'Move it out of /etc/kubernetes/manifests, then delete the Pod of control-plane-manager on $host: it recreates the missing manifest';
  return {
    ...BASH.step('take_out_flag', { refused, restore_manifest: restoreManifest }),
    id: 'flag',
    title: text('The API server on the master responds'),
    hosts: MASTER,
    expect: text('`ok`. The previous manifest is in /var/lib/kvorum/before-repair.'),
    look: 'kubectl --server="https://$address:6443" --request-timeout=5s get --raw /readyz',
    seconds: 1800,
    back: text('move the manifest back from /var/lib/kvorum/before-repair'),
    effects: [],
  };
}
