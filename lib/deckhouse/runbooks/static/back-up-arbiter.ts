import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookHost } from '../../../runbooks/host';
import type { Procedure } from '../../../runbooks/procedure';
import type { Refusal } from '../../../runbooks/refusal';
import type { Step } from '../../../runbooks/step';
import { findTools } from '../../../runbooks/steps/backup';
import { prepareStop, startEtcd, stopEtcd } from '../../../runbooks/steps/processes';
import { DATABASE, salvage, WARN_OF_LOSS } from '../../../runbooks/steps/salvage';
import { text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import { withoutArbiter } from '../steps/arbiter';
import source from './back-up-arbiter.sh';

const BASH = new BashFile(source);

/**
 * Saves the data of the etcd arbiter after both masters were lost. The arbiter has the only copy, but cannot run a
 * control plane.
 */
export function backUpArbiter(cluster: DeckhouseRunbookCluster): Procedure | Refusal {
  const arbiter = cluster.host(cluster.arbiter ?? '');
  if (arbiter === undefined) return withoutArbiter('back-up saves the data of the masters');
  return {
    name: 'back-up-arbiter',
    purpose: text('Saves the data of the arbiter on your machine, after both masters were lost permanently.'),
    notFor: text(
      'If a master can be powered on again: the cluster then recovers automatically. If etcd accepts writes, use `back-up`.',
    ),
    needs: text('Private storage for a snapshot that contains every Secret. Make sure that nobody else can read it.'),
    options: [DATABASE],
    opening: `identity=arbiter\n${WARN_OF_LOSS}`,
    variables: ['identity'],
    runsEtcd: true,
    steps: [
      // Without etcdctl, a member would appear to have no quorum.
      findTools([arbiter.name]),
      checkNoQuorum(arbiter),
      stopArbiter(cluster, arbiter),
      salvageArbiter(cluster, arbiter),
      keepSnapshot(arbiter),
      startArbiter(cluster, arbiter),
    ],
    cases: [{ binding: {}, lost: cluster.mastersWithApi }],
    isForLostMajority: true,
    afterwards: text(
      'Make a new cluster, and restore the snapshot there by running `restore-cluster` with `--foreign`.',
    ),
  };
}

/** Checks that etcd accepts no writes. If it does, an ordinary snapshot is better. */
function checkNoQuorum({ name }: RunbookHost): Step {
  return {
    ...BASH.step('no_majority'),
    id: 'majority',
    title: text('etcd has no quorum'),
    hosts: [name],
    expect: text('An error: etcd has no leader. Check the masters too. If one of them is healthy, use `back-up`.'),
    look: 'etcdctl endpoint health',
    seconds: 10,
    back: text('nothing has been done yet'),
    effects: [],
  };
}

function stopArbiter(cluster: DeckhouseRunbookCluster, { name }: RunbookHost): Step {
  return {
    ...stopEtcd(cluster, [name]),
    ...BASH.step('stop_arbiter', { prepare_stop: prepareStop(cluster.places) }),
    effects: [],
  };
}

function salvageArbiter(cluster: DeckhouseRunbookCluster, { name }: RunbookHost): Step {
  return {
    ...salvage(cluster),
    kind: 'salvage_arbiter',
    question: BASH.lines('is_salvage_arbiter'),
    title: text('The arbiter data is saved in a snapshot'),
    hosts: [name],
    effects: [],
  };
}

/** Saves the snapshot in a folder with a distinct name, because other snapshots may be older than the last writes. */
function keepSnapshot({ name }: RunbookHost): Step {
  return {
    ...BASH.step('keep_snapshot'),
    id: 'keep',
    title: text('The snapshot is on your machine'),
    hosts: [name],
    expect: text('A directory `arbiter-*` in `~/.kvorum/backups`. It contains every Secret in the cluster.'),
    look: 'ls -l "$backups"',
    seconds: 600,
    back: text('the data on the arbiter is unchanged'),
    effects: [],
  };
}

function startArbiter(cluster: DeckhouseRunbookCluster, { name }: RunbookHost): Step {
  return {
    ...startEtcd(cluster, [name]),
    kind: 'start_arbiter',
    question: BASH.lines('is_start_arbiter'),
    title: text('etcd on the arbiter is running again'),
    expect: text('An etcd process is running. It waits for a master to come back.'),
    look: 'pgrep -af etcd',
    back: text('find out why it does not start: its log is in /var/log/containers'),
    effects: [],
  };
}
