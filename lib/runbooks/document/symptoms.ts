import type { RunbookText } from '../text';
import { text } from '../text';

/** A symptom that an operator sees, and its remedy. */
export interface Symptom {
  readonly sees: RunbookText;
  /** The check that confirms the cause. */
  readonly question: RunbookText;
  /** The runbook that fixes it. Undefined if none is needed. */
  readonly runbook?: string;
  /** What to do, including the runbook and its options if there is one. */
  readonly way: RunbookText;
}

/** The host names used in examples. */
export interface ExampleHosts {
  readonly master: string;
}

/** The symptoms, in the order in which they must be ruled out. Failures that recover automatically come first. */
export function symptoms({ master }: ExampleHosts): readonly Symptom[] {
  const run = (runbook: string, options = ''): Pick<Symptom, 'runbook' | 'way'> => {
    const command = `\`./${runbook}.sh${options === '' ? '' : ` ${options}`}\``;
    return { runbook, way: { en: command, ru: command } };
  };
  return [
    {
      sees: text('a master does not answer'),
      question: text('Is the machine powered off?'),
      way: text('Power it on: it recovers automatically'),
    },
    {
      sees: text('`no space left on device`'),
      question: text('Is the disk of a master full?'),
      way: text('Remove what `./status.sh` lists: etcd recovers automatically'),
    },
    {
      sees: text('`certificate has expired`, or `Unauthorized`'),
      question: text('Does `./status.sh` name a certificate that has expired?'),
      ...run('renew-certificates'),
    },
    {
      sees: text('a worker stays `NotReady`'),
      question: text('Was it off for months?'),
      ...run('renew-kubelets'),
    },
    {
      sees: text('haproxy, keepalived or a control plane component does not start'),
      question: text('Was its config or manifest edited by hand?'),
      ...run('repair-host', `--node ${master}`),
    },
    {
      sees: text('`Forbidden` for the administrator, also on the masters'),
      question: text('Was admin.conf or the binding `kubeadm:cluster-admins` changed?'),
      ...run('restore-admin-access'),
    },
    {
      sees: text('Pods cannot resolve names, or Services do not answer'),
      question: text('Were CoreDNS, kube-proxy or the Pod network changed or deleted?'),
      ...run('restore-addon', '--addon coredns'),
    },
    {
      sees: text('a master stays down, or its etcd does not start'),
      question: text('Is the machine, its disk or its data lost permanently, and do most masters work?'),
      ...run('replace-master', `--dead ${master}`),
    },
    {
      sees: text('most masters are lost, and `kubectl` gets no answer'),
      question: text('Are all of those machines lost permanently?'),
      ...run('recover-quorum'),
    },
    {
      sees: text('most masters are lost, and the etcd log on the remaining one shows `crc mismatch`'),
      question: text('Can you accept losing the last writes?'),
      ...run('recover-quorum', `--survivor ${master}`),
    },
    {
      sees: text('all masters and their disks are lost'),
      question: text('Do you have an etcd snapshot outside the cluster?'),
      runbook: 'restore-cluster',
      way: text('Make a new cluster from the same program, then `./restore-cluster.sh --snapshot FILE`'),
    },
    {
      sees: text('the etcd arbiter is lost permanently'),
      question: text('Do both masters work?'),
      ...run('replace-arbiter'),
    },
    {
      sees: text('both masters are lost permanently, and the arbiter works'),
      question: text('Is the data on the arbiter newer than your last backup?'),
      ...run('back-up-arbiter'),
    },
    {
      sees: text('`database space exceeded`: etcd rejects writes'),
      question: text('Has the source of the excess writes been stopped?'),
      ...run('free-space'),
    },
    {
      sees: text('`too many learner members`, or etcd has a member that is not in the plan'),
      question: text('Is it left over from a join that you do not want to finish?'),
      ...run('remove-etcd-member', '--id ID'),
    },
    {
      sees: text('an API server does not start after a change of its audit policy'),
      question: text('Does its log say `audit policy`?'),
      ...run('repair-api-server', `--master ${master}`),
    },
    {
      sees: text('objects were deleted by mistake'),
      question: text('Do you have a snapshot from before the deletion?'),
      ...run('restore-objects', '--snapshot FILE --kind secrets --namespace shop'),
    },
    {
      sees: text('a namespace was deleted by mistake'),
      question: text('Do you have a snapshot from before the deletion?'),
      ...run('restore-objects', '--snapshot FILE --kind all --namespace shop'),
    },
    {
      sees: text('the whole cluster must be rolled back to a snapshot'),
      question: text('Can you accept losing everything written since the snapshot?'),
      ...run('restore-cluster', '--snapshot FILE'),
    },
  ];
}

/** Alerts from `kvorum/etcd` that share a remedy. */
export interface AlertWay {
  readonly alerts: readonly string[];
  readonly way: RunbookText;
}

/** The remedy for each alert that the library writes. */
export function alertWays(): readonly AlertWay[] {
  return [
    {
      alerts: ['EtcdQuorumAtRisk', 'EtcdMemberMissing'],
      way: text(
        '`./status.sh` names the master and shows whether it will recover automatically. Do not restart other masters meanwhile',
      ),
    },
    {
      alerts: ['EtcdDatabaseNearQuota'],
      way: text('Stop the source of the excess writes, then run `./free-space.sh`'),
    },
    {
      alerts: ['EtcdDiskSlow'],
      way: text(
        '`./status.sh` names the slow master. There is no runbook for this: find what else uses its disk, or give etcd a faster disk',
      ),
    },
    {
      alerts: ['EtcdCronJobFailed', 'EtcdCronJobNotStarted', 'EtcdCronJobSuspended'],
      way: text(
        'The alert includes the command that shows the cause. Until the CronJob works again, run `./back-up.sh` for a backup, or `./free-space.sh` for defragmentation',
      ),
    },
  ];
}
