import { BashFile } from '../../runbooks/bash-file';
import type { Procedure } from '../../runbooks/procedure';
import { ONLY_ACCESS } from '../../runbooks/procedure';
import { endedCases, LOST_MASTER } from '../../runbooks/procedures/ended-certificates';
import { renewKubelet, renewKubelets as renewBy, renewOwnKubelets } from '../../runbooks/procedures/renew-kubelets';
import type { Step } from '../../runbooks/step';
import { archiveTo } from '../../runbooks/steps/backup';
import { ownKubeconfig } from '../../runbooks/steps/kubeconfig';
import { membersAnswer } from '../../runbooks/steps/members';
import { text } from '../../runbooks/text';
import type { DeckhouseRunbookCluster } from './cluster';
import source from './renew-certificates.sh';
import { hostWorks } from './steps/checks';

const BASH = new BashFile(source);
const SIGN_KUBELET = BASH.lines('sign_kubelet');

/** Lines for a master that define `sign_again FILE`. They need `certificate_in FILE`. */
export const SIGN_AGAIN = BASH.lines('sign_again');
/** Lines that define it. */
export const CERTIFICATE_IN = BASH.lines('certificate_in');

/**
 * Renews certificates that have expired. Deckhouse renews all others, in a Pod that needs a kubelet and an API server: after months
 * without power it has neither.
 */
export function renewCertificates(cluster: DeckhouseRunbookCluster): Procedure {
  const { arbiter, mastersWithApi, masters } = cluster;
  return {
    name: 'renew-certificates',
    purpose: text('Renews certificates that have expired: of masters that were off for months.'),
    notFor: text('While they are valid: Deckhouse renews them by itself, 30 days before they end.'),
    needs: ONLY_ACCESS,
    steps: [
      renewOwnKubelets(SIGN_KUBELET, mastersWithApi),
      signEnded(cluster),
      // It has no CA for kubelets. Two masters are a majority without it.
      ...(arbiter === undefined ? [] : [{ ...renewKubelet(SIGN_KUBELET), id: 'kubelet-arbiter', hosts: [arbiter] }]),
      // Other runbooks need kubectl, such as that for a lost master, which would be the next one.
      ownKubeconfig(),
      membersAnswer(cluster, { seconds: 300, back: LOST_MASTER }),
      ...masters.map((host) => hostWorks(cluster, host)),
    ],
    afterwards: text(
      'Workers that stay NotReady were off for months, too: `renew-kubelets` renews the certificates of their kubelets.',
    ),
    cases: endedCases(cluster),
  };
}

/** Gives kubelets of static hosts new certificates that were off when they had to renew their own. */
export function renewKubelets(cluster: DeckhouseRunbookCluster): Procedure {
  return renewBy(cluster, SIGN_KUBELET);
}

/** No certificate has expired. etcd members do not hear each other with one that has: so all masters get new ones at once. */
function signEnded({ masterNames }: DeckhouseRunbookCluster): Step {
  const find_ended = BASH.lines('find_ended', { certificate_in: CERTIFICATE_IN });
  return {
    ...BASH.step('sign_ended', {
      archive: archiveTo('"/var/lib/kvorum/kubernetes-$(date +%s).tar"'),
      find_ended,
      sign_again: SIGN_AGAIN,
    }),
    id: 'ended',
    title: text('No certificate has expired'),
    hosts: masterNames,
    expect: text('A date in the future for each of them.'),
    look: 'for file in /etc/kubernetes/pki/*.crt /etc/kubernetes/pki/etcd/*.crt; do openssl x509 -noout -enddate -in "$file"; done',
    seconds: 120,
    back: text('unpack the archive in /var/lib/kvorum'),
    effects: [{ type: 'repair', ailment: 'ended certificate', hosts: masterNames }],
  };
}
