import { BashFile } from '../../runbooks/bash-file';
import type { Procedure } from '../../runbooks/procedure';
import { ONLY_ACCESS } from '../../runbooks/procedure';
import { endedCases, LOST_MASTER } from '../../runbooks/procedures/ended-certificates';
import { renewOwnKubelets } from '../../runbooks/procedures/renew-kubelets';
import { SINCE } from '../../runbooks/script/option';
import type { Machine, Step } from '../../runbooks/step';
import { stepId } from '../../runbooks/step';
import { backUpBeforeRepair, findTools } from '../../runbooks/steps/backup';
import { ensureOwnKubeconfig } from '../../runbooks/steps/kubeconfig';
import { handOver } from '../../runbooks/steps/leader';
import { checkMembers } from '../../runbooks/steps/members';
import { MOVE_COPIES } from '../../runbooks/steps/processes';
import { restartFunctions } from '../../runbooks/steps/static-pods';
import { checkMasterHealth } from '../../runbooks/steps/works';
import { text } from '../../runbooks/text';
import type { KubeadmRunbookCluster } from './cluster';
import { certificatesFlag } from './cluster';
import source from './renew-certificates.sh';
import { signKubelet } from './steps/renew-kubelets';

const BASH = new BashFile(source);
const UNPACK = text('unpack the archive in /var/lib/kvorum');

/** Renews the certificates of a kubeadm cluster. */
export function renewCertificates(cluster: KubeadmRunbookCluster): Procedure {
  return {
    name: 'renew-certificates',
    purpose: text('Renews the certificates of the control plane for another year.'),
    notFor: text(
      'For CA certificates, which are valid for ten years, or for kubelet certificates, which renew automatically.',
    ),
    needs: ONLY_ACCESS,
    options: [SINCE],
    variables: ['age'],
    steps: [
      // The steps before the member check need neither etcd nor an API server: both are unreachable once their
      // certificates expire.
      renewOwnKubelets(signKubelet(cluster), cluster.masterNames),
      renewExpired(cluster),
      // The next runbook, such as the one for a lost master, may need kubectl.
      ensureOwnKubeconfig(),
      // Members that have new certificates need a moment to find each other.
      checkMembers(cluster, { seconds: 120, back: LOST_MASTER }),
      findTools(['serving']),
      backUpBeforeRepair(cluster, 24),
      ...cluster.masters.flatMap((host) => [
        renewOnMaster(cluster, host),
        restartPods(cluster, host),
        checkMasterHealth(cluster, host),
      ]),
    ],
    afterwards: text(
      'If workers stay NotReady, their kubelet certificates have also expired after months offline: run `renew-kubelets`.',
    ),
    cases: endedCases(cluster),
  };
}

/**
 * Renews expired certificates on all masters at once: with an expired certificate, etcd members cannot connect and
 * nothing can be queried. etcd reloads its certificates automatically.
 */
export function renewExpired({ hasEtcd, masterNames, pki }: KubeadmRunbookCluster): Step {
  const files = hasEtcd
    ? `${pki}/*.crt ${pki}/etcd/*.crt`
    : `${pki}/apiserver.crt ${pki}/apiserver-kubelet-client.crt ${pki}/front-proxy-client.crt`;
  return {
    ...BASH.step('renew_expired', {
      files,
      cert_dir: certificatesFlag(pki),
      of_etcd_elsewhere: hasEtcd ? '' : BASH.lines('of_etcd_elsewhere', { pki }),
    }),
    id: 'ended',
    title: text('No certificate has expired'),
    hosts: masterNames,
    expect: text('No line shows `<invalid>`.'),
    look: `kubeadm certs check-expiration${certificatesFlag(pki)}`,
    seconds: 60,
    takes: '15 s',
    back: UNPACK,
    effects: [{ type: 'mend', ailment: 'ended certificate', hosts: masterNames }],
  };
}

/** Renews a master's certificates. The kubelet renews its own, and no CA is renewed here. */
function renewOnMaster({ hasEtcd, pki }: KubeadmRunbookCluster, machine: Machine): Step {
  // Certificates for an external etcd come from its own CA.
  const others = hasEtcd ? '' : ' | */apiserver-etcd-client.crt | */etcd/*.crt';
  return {
    ...BASH.step('renew_certificates', { others, pki, cert_dir: certificatesFlag(pki) }),
    id: stepId('renew', machine),
    title: text('The certificates on the host are renewed'),
    hosts: [machine.name],
    expect: hasEtcd
      ? text('Each certificate is valid for a year. The old ones are in /var/lib/kvorum.')
      : text(
          'Each is valid for a year, except the etcd client certificate of the API server, which the etcd CA signs.',
        ),
    look: `kubeadm certs check-expiration${certificatesFlag(pki)}`,
    seconds: 60,
    takes: '2 s',
    back: UNPACK,
    effects: [],
  };
}

/**
 * Restarts a master's static Pods. The API server and etcd reload certificates automatically, but the other components
 * read their client certificates only at startup.
 */
function restartPods(cluster: KubeadmRunbookCluster, machine: Machine): Step {
  const { hasEtcd } = cluster;
  const pods = `${hasEtcd ? 'etcd ' : ''}kube-apiserver kube-controller-manager kube-scheduler`;
  return {
    ...BASH.step('restart_pods', {
      pods,
      pki: cluster.pki,
      move_copies: MOVE_COPIES,
      stop_etcd: hasEtcd ? 'stop_for_restart etcd' : '',
      restart_functions: restartFunctions(cluster.places),
      hand_over: handOver(cluster),
    }),
    id: stepId('restart', machine),
    title: text('Everything on the host works with the new certificates'),
    hosts: [machine.name],
    expect: hasEtcd
      ? text('All four control plane components have restarted since the renewal.')
      : text('All three control plane components have restarted since the renewal.'),
    look: 'ps -o lstart=,args= -p "$(pgrep -d, -f \'^(etcd|kube-[a-z-]+) \')"',
    seconds: 300,
    takes: '40 s',
    back: text('move what is in /etc/kubernetes/stopped back to /etc/kubernetes/manifests'),
    effects: [
      { type: 'hand over', host: machine.name },
      { type: 'restart', host: machine.name },
    ],
  };
}
