import { BashFile } from '../../runbooks/bash-file';
import { OPERATIONS } from '../../runbooks/codes';
import type { RunbookHost } from '../../runbooks/host';
import type { Procedure } from '../../runbooks/procedure';
import type { Refusal } from '../../runbooks/refusal';
import { createRejection } from '../../runbooks/refusal';
import type { Step } from '../../runbooks/step';
import { checkMembers } from '../../runbooks/steps/members';
import { checkMasterHealth } from '../../runbooks/steps/works';
import { text } from '../../runbooks/text';
import type { KubeadmRunbookCluster } from './cluster';
import source from './change-etcd-servers.sh';

const BASH = new BashFile(source);

/**
 * Changes the API servers' list of external etcd members, one API server at a time. If members are both added and
 * removed, every API server gets the combined list before any of them drops a member.
 *
 * @param to The URLs of the final members.
 */
export function changeEtcdServers(cluster: KubeadmRunbookCluster, to: readonly string[]): Procedure | Refusal {
  const { masters, etcdServers } = cluster;
  if (etcdServers === undefined) {
    const instead = 'change the masters: scale-masters';
    return createRejection(OPERATIONS.notServed, 'each API server uses its local etcd member', instead);
  }
  const coming = to.filter((server) => !etcdServers.includes(server));
  const leaving = etcdServers.filter((server) => !to.includes(server));
  if (coming.length === 0 && leaving.length === 0) {
    return createRejection(OPERATIONS.nothingToDo, 'the API servers have this list already', 'name other members');
  }
  const all = [...etcdServers, ...coming];
  const isExchange = coming.length > 0 && leaving.length > 0;
  return {
    name: 'change-etcd-servers',
    purpose: text('Updates the etcd member list on the API servers, one at a time.'),
    notFor: text(
      'To add, remove or replace etcd members, run `scale-masters` or `replace-master` of the etcd cluster.',
    ),
    needs: text('Both the new etcd members and the old ones must be running.'),
    steps: [
      checkMembers(cluster),
      checkServersReachable(cluster, to),
      recordServers(to),
      ...(isExchange
        ? masters.flatMap((host): readonly Step[] => [
            addNewServers(host, all, coming),
            { ...checkMasterHealth(cluster, host), id: `ready-${host.name}` },
          ])
        : []),
      ...masters.flatMap((host) => [useServers(host, to), checkMasterHealth(cluster, host)]),
    ],
    afterwards: text(
      'You can now remove members that are not in the list. If the etcd `scale-masters` runbook is waiting, it continues automatically.',
    ),
  };
}

/**
 * Checks that every master can reach the members of the new list with its API server's certificate, and that they
 * belong to the etcd in use. With a different etcd, the cluster would lose all its objects.
 */
function checkServersReachable({ masterNames }: KubeadmRunbookCluster, servers: readonly string[]): Step {
  return {
    ...BASH.step('reach_servers', { servers: servers.join(' ') }),
    id: 'reach',
    title: text('Every master can reach the members in the new list, and they belong to the same etcd cluster'),
    hosts: masterNames,
    expect: text(
      'Add the new members first, and keep the old ones. `scale-masters` of the etcd cluster does this, then waits for this runbook.',
    ),
    isByHand: true,
    seconds: 7200,
    back: text('nothing was changed yet'),
    effects: [{ type: 'reach', servers }],
  };
}

/** Records the list in kubeadm's configuration, which upgrades and masters that join later read. */
function recordServers(servers: readonly string[]): Step {
  return {
    ...BASH.step('record_servers', { servers: servers.join(' ') }),
    id: 'config',
    title: text('The kubeadm configuration has the new list'),
    hosts: ['serving'],
    expect: text('The new list in `etcd.external.endpoints`.'),
    look: 'kubectl -n kube-system get configmap kubeadm-config -o yaml',
    seconds: 60,
    takes: '1 s',
    back: text('put the old list back in the kubeadm configuration'),
    effects: [],
  };
}

/** Gives the API server the new members in addition to the old ones. */
function addNewServers({ name }: RunbookHost, all: readonly string[], coming: readonly string[]): Step {
  return {
    ...listWritten(name, all),
    ...BASH.step('learn_servers', { coming: coming.join(' '), list: all.join() }),
    id: `learn-${name}`,
    title: text('The API server lists both the old and the new members'),
  };
}

/** Gives the API server only the members of the new list. */
function useServers({ name }: RunbookHost, servers: readonly string[]): Step {
  return {
    ...listWritten(name, servers),
    ...BASH.step('use_servers', { list: servers.join() }),
    id: `use-${name}`,
    title: text('The API server has the new list of members'),
  };
}

/** Checks the flags of the running process, because the old process can run for up to a minute after its manifest changes. */
function listWritten(
  name: string,
  servers: readonly string[],
): Omit<Step, 'id' | 'kind' | 'title' | 'question' | 'commands'> {
  return {
    hosts: [name],
    expect: text('The flags of the running process list these members. The API server restarts within a minute.'),
    look: "pgrep -af '^kube-apiserver ' | grep -o 'etcd-servers=[^ ]*'",
    seconds: 300,
    back: text(
      'write the old list into /etc/kubernetes/manifests/kube-apiserver.yaml: the old members are still running',
    ),
    changesHost: true,
    effects: [{ type: 'use members', host: name, servers }],
  };
}
