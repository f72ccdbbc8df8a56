import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import type { Machine, Step } from '../step';
import { text } from '../text';
import { BUT_HALFWAY } from './members';
import source from './works.sh';

const BASH = new BashFile(source);
const CHECKS = { check_components: BASH.lines('check_components'), check_leases: BASH.lines('check_leases') };

/**
 * Checks that a host is a healthy master, before the next master is touched.
 *
 * @param mayBeHalfway Whether another master may be half-joined when a run resumes.
 */
export function checkMasterHealth(cluster: RunbookCluster, machine: Machine, mayBeHalfway = false): Step {
  const { name } = machine;
  const step: Step = {
    ...BASH.step('master_works', { but_halfway: mayBeHalfway ? BUT_HALFWAY : '', ...CHECKS }),
    id: name.startsWith('$') ? 'works' : `works-${name}`,
    title: text('The master works: etcd, API server, controllers, node'),
    hosts: [name],
    expect: text(
      'Every etcd endpoint is healthy, and {master} returns `ok`. Ready alone proves nothing: a node stays Ready for 40 seconds after it fails.',
      { master: name.startsWith('$') ? text('the master') : name },
    ),
    look: 'etcdctl endpoint health --cluster && kubectl get --raw /readyz && kubectl get node "$host"',
    seconds: 300,
    takes: '20 s',
    back: text(
      'investigate this master before you touch another one: `journalctl -u kubelet`, `ls /var/log/containers`',
    ),
    effects: [{ type: 'check', host: name }],
  };
  return cluster.hasEtcd ? step : withoutMember(step);
}

/** Adapts the health check to a master that runs no etcd member. */
function withoutMember(step: Step): Step {
  return {
    ...step,
    title: text('The master works: API server, controllers, node'),
    question: BASH.lines('is_master_without_member_works', CHECKS),
    expect: text('The master returns `ok`, so it can reach etcd. Its node is Ready.'),
    look: 'curl --insecure "https://$address:6443/readyz" && kubectl get node "$host"',
  };
}

/** Checks that a member of an external etcd is healthy. */
export function checkMemberHealth(cluster: RunbookCluster, machine: Machine, mayBeHalfway = false): Step {
  return {
    ...checkMasterHealth(cluster, machine),
    question: BASH.lines('is_member_works', { but_halfway: mayBeHalfway ? BUT_HALFWAY : '' }),
    title: text('This etcd member and all others are healthy'),
    expect: text('Every endpoint is healthy.'),
    look: 'etcdctl endpoint health --cluster',
  };
}
