import { BashFile } from '../../runbooks/bash-file';
import type { Procedure } from '../../runbooks/procedure';
import { ONLY_ACCESS } from '../../runbooks/procedure';
import { endedCases, LOST_MASTER } from '../../runbooks/procedures/ended-certificates';
import { renewKubelet, renewKubelets as renewBy, renewOwnKubelets } from '../../runbooks/procedures/renew-kubelets';
import type { Step } from '../../runbooks/step';
import { archiveTo } from '../../runbooks/steps/backup';
import { ensureOwnKubeconfig } from '../../runbooks/steps/kubeconfig';
import { checkMembers } from '../../runbooks/steps/members';
import { text } from '../../runbooks/text';
import type { DeckhouseRunbookCluster } from './cluster';
import source from './renew-certificates.sh';
import { checkHostHealth } from './steps/checks';

const BASH = new BashFile(source);
const SIGN_KUBELET = BASH.lines('sign_kubelet');

/** Script lines for a master that define `sign_again FILE`. They need `certificate_in FILE`. */
export const SIGN_AGAIN = BASH.lines('sign_again');
/** Script lines that define `certificate_in FILE`. */
export const CERTIFICATE_IN = BASH.lines('certificate_in');

/**
 * Renews expired certificates. Deckhouse renews certificates in a Pod, which needs a kubelet and an API server: after
 * months without power, neither works.
 */
export function renewCertificates(cluster: DeckhouseRunbookCluster): Procedure {
  const { arbiter, mastersWithApi, masters } = cluster;
  return {
    name: 'renew-certificates',
    purpose: text('Renews expired certificates on masters that were off for months.'),
    notFor: text(
      'If the certificates are still valid: Deckhouse renews them automatically 30 days before they expire.',
    ),
    needs: ONLY_ACCESS,
    steps: [
      renewOwnKubelets(SIGN_KUBELET, mastersWithApi),
      renewExpired(cluster),
      // The arbiter has no CA to sign kubelet certificates. The two masters have a quorum without it.
      ...(arbiter === undefined ? [] : [{ ...renewKubelet(SIGN_KUBELET), id: 'kubelet-arbiter', hosts: [arbiter] }]),
      // The next runbook, such as the one for a lost master, may need kubectl.
      ensureOwnKubeconfig(),
      checkMembers(cluster, { seconds: 300, back: LOST_MASTER }),
      ...masters.map((host) => checkHostHealth(cluster, host)),
    ],
    afterwards: text(
      'If workers stay NotReady, their kubelet certificates have also expired after months offline: run `renew-kubelets`.',
    ),
    cases: endedCases(cluster),
  };
}

/** Issues new certificates to the kubelets of static hosts that were off when their certificates were due for renewal. */
export function renewKubelets(cluster: DeckhouseRunbookCluster): Procedure {
  return renewBy(cluster, SIGN_KUBELET);
}

/** Renews expired certificates on all masters at once, because etcd members cannot connect with an expired certificate. */
function renewExpired({ masterNames }: DeckhouseRunbookCluster): Step {
  const find_expired = BASH.lines('find_expired', { certificate_in: CERTIFICATE_IN });
  return {
    ...BASH.step('sign_ended', {
      archive: archiveTo('"/var/lib/kvorum/kubernetes-$(date +%s).tar"'),
      find_expired,
      sign_again: SIGN_AGAIN,
    }),
    id: 'ended',
    title: text('No certificate has expired'),
    hosts: masterNames,
    expect: text('Every expiry date is in the future.'),
    look: 'for file in /etc/kubernetes/pki/*.crt /etc/kubernetes/pki/etcd/*.crt; do openssl x509 -noout -enddate -in "$file"; done',
    seconds: 120,
    back: text('unpack the archive in /var/lib/kvorum'),
    effects: [{ type: 'mend', ailment: 'ended certificate', hosts: masterNames }],
  };
}
