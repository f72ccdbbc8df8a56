import { downgradeConsent } from '../../tools/accept/newer-release';
import { ApplyRun, NO_CHOICES } from '../../tools/apply/apply-run';
import type { ClusterOutput } from '../../tools/apply/cluster-output';
import { synthesizeAgain, synthesizeCluster } from '../../tools/apply/cluster-output';
import { rejectNewerCluster } from '../../tools/apply/review/newer-cluster';
import { isInCloud } from '../../tools/apply/tasks/cloud-commands';
import { destroyCluster } from '../../tools/destroy/destroy-cluster';
import { findHost, rejectOtherMasters } from '../../tools/destroy/hosts';
import { describeManualTeardown, destructionOf } from '../../tools/destroy/teardowns';
import { parseTimeout } from '../../tools/project/planned-apps';
import { requireProgram } from '../../tools/project/program';
import { UsageError } from '../../tools/system/errors';
import { invocationOf } from '../../tools/system/invocation';
import { terminalQuestion } from '../../tools/system/question';
import { ACCEPT_HOST_KEYS } from '../../tools/system/ssh';
import type { TextSink } from '../../tools/system/text-sink';
import { printableSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';

/** Destroys a kubeadm cluster that kvorum has installed. For dhctl, and by default for Terraform, it prints the commands. */
export async function destroy({ positionals, values }: Args<'destroy'>, out: TextSink, err: TextSink): Promise<number> {
  const [name, another] = positionals;
  if (another !== undefined) throw new UsageError('destroy removes one cluster at a time');
  const seconds = parseTimeout(values.timeout);
  const program = requireProgram(values.app);
  const cluster = await synthesizeCluster(program, seconds, name, err);
  if (values.confirm !== undefined && values.confirm !== cluster.name) {
    throw new UsageError(`--confirm is ${JSON.stringify(values.confirm)}, but the cluster is ${cluster.name}`);
  }
  rejectOtherMasters(cluster);
  const deletesResources = values['delete-resources'] === true;
  if (deletesResources && !isInCloud(cluster))
    throw new UsageError(`--delete-resources is for clusters that Terraform creates, and ${cluster.name} is not one`);
  const commands = deletesResources ? undefined : describeManualTeardown(cluster);
  if (commands !== undefined) {
    printableSink(out).write(commands);
    return EXIT.differences;
  }
  const destruction = destructionOf(cluster);
  const choices = {
    isConfirmed: values.confirm !== undefined,
    allowsNoBackup: values['without-backup'] === true,
    isDryRun: values['dry-run'] === true,
    skippedHosts: (values['skip-host'] ?? []).map((host) => findHost(cluster, host)),
  };
  if (destruction.machines !== undefined && choices.skippedHosts.length > 0) {
    throw new UsageError(`--skip-host is for existing hosts: all machines of ${cluster.name} are destroyed`);
  }
  if (values['accept-host-keys'] === true) process.env[ACCEPT_HOST_KEYS] = '1';
  const options = {
    ...NO_CHOICES,
    ...downgradeConsent(values),
    yes: values.yes === true,
    ask: terminalQuestion(),
    invocation: invocationOf(['destroy', ...positionals], values, name),
    synthesize: (): Promise<ClusterOutput> => synthesizeAgain(program, seconds, cluster.name, err),
  };
  const run = new ApplyRun(cluster, options, out, 'destroy');
  return run.perform(async () => {
    rejectNewerCluster(run);
    await destroyCluster(run, destruction, choices);
    return EXIT.ok;
  });
}
