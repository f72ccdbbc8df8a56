import { ApiObject, Chart } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { overriddenManifests } from '../core/output/rendered';
import { constructsOf } from './cluster-mark';

/**
 * Where a step is run.
 * - `workstation`: where the output folders are: the machine of a person, or a CI job.
 * - `host`: on the hosts of the step.
 */
export type StepPlace = 'workstation' | 'host';

/** A file of the output as an argument of a command. The location of its folder depends on how the synth was called. */
export interface StepFile {
  /** The path, starting with the output folder: `files/prod/dhctl/config.yml`, `manifests/prod.k8s.yaml`. */
  readonly file: string;
}

/** An argument of a command, unquoted. */
export type StepWord = string | StepFile;

/** A condition, checked by a command: exit code 0 means that it is true. */
export interface StepCondition {
  /** A one-line description of the state to wait for, for example `master-0 is Ready`. */
  readonly title: string;
  /**
   * The program and its arguments.
   *
   * @default - a person checks it
   */
  readonly run?: readonly StepWord[];
}

/**
 * The changes that a step delivers to a running cluster.
 * - `stack`: machines and other resources of the infrastructure.
 * - `host update`: new hosts, and the software and settings of existing ones.
 * - `node`: labels and taints of Nodes. If the step has `hosts`, it also follows every change of machines. It runs whenever its
 *   `listChanges` prints `changed`. A line `unsent` needs the operator's consent, which it gets as `--overwrite HOST`.
 * - `manifest`: Kubernetes objects.
 * - `network`: the objects of the Pod network. Without a command, the step's `files` are applied on the server side.
 * - `interactive`: changes whose prompts the operator answers. Without a terminal, the step is left out.
 */
export type StepDelivery = 'stack' | 'host update' | 'node' | 'manifest' | 'network' | 'interactive';

/**
 * kubeadm hosts that stay, and from which the cluster is removed.
 *
 * @internal
 */
export interface HostsTeardown {
  readonly type: 'hosts';
  /** Whether an installer can set them up again. Otherwise they must boot from their Ignition configs again. */
  readonly hasInstaller: boolean;
  /** The folder with kubeadm and kubectl. */
  readonly binaries: string;
  readonly criSocket: string;
  /** The systemd units of the API endpoint, by the role of a host. */
  readonly endpointUnits: Readonly<Record<string, readonly string[]>>;
  /** The folders on the masters with the scheduled backups. */
  readonly backupFolders: readonly string[];
}

/**
 * How `kvorum destroy` reverts a step.
 * - `machines`: `list` prints a line for each machine, and `run` destroys them with their disks, except those marked `keep`.
 * - `manual`: a person runs the commands.
 *
 * @internal
 */
export type Teardown =
  | HostsTeardown
  | { readonly type: 'machines'; readonly list: readonly StepWord[]; readonly run: readonly StepWord[] }
  | { readonly type: 'manual'; readonly title: string; readonly commands: readonly (readonly TeardownWord[])[] };

/**
 * An argument. A file with an option is written as `OPTION=PATH`.
 *
 * @internal
 */
export type TeardownWord = string | (StepFile & { readonly option?: string });

/**
 * The commands for a cluster's resources in a cloud.
 *
 * @internal
 */
export interface CloudCommands {
  /** Updates the list of machines in the cluster's folder. */
  readonly refresh: readonly StepWord[];
  /** Applies only the security rules. */
  readonly openAccess: readonly StepWord[];
  /** Gives the master whose name follows a new machine, and keeps its etcd disk. */
  readonly replaceLost: readonly StepWord[];
  /** Prints a line for each machine and stack, with a tab before what goes with it. A resource that stays is marked `stay`. */
  readonly list: readonly StepWord[];
  /** Destroys what `list` prints. */
  readonly destroy: readonly StepWord[];
}

/**
 * Something to do with the output of a synth. Steps are data: arguments of commands, names of hosts and files. The
 * report contains them, and `kvorum apply` runs them.
 */
export interface ClusterStep {
  /** ID of the step, unique in the cluster: lower-case letters, digits and hyphens. */
  readonly id: string;
  /** A one-line description, in the imperative. */
  readonly title: string;
  /** Where the step is run. */
  readonly where: StepPlace;
  /**
   * Names of the hosts on which, or for which, it is run.
   *
   * @default - none: it is for the whole cluster
   */
  readonly hosts?: readonly string[];
  /**
   * The program and its arguments.
   *
   * @default - a person does it, with `files`
   */
  readonly run?: readonly StepWord[];
  /**
   * The files of the output that the step uses, if no command contains them.
   *
   * @default - the files in `run`
   */
  readonly files?: readonly StepFile[];
  /**
   * Paths of the charts and stacks that the step applies.
   *
   * @default - none
   */
  readonly applies?: readonly string[];
  /**
   * IDs of the steps that must be done first.
   *
   * @default - the previous step
   */
  readonly after?: readonly string[];
  /**
   * Whether it is done only once in the lifetime of the cluster, and not after each change.
   *
   * @default false
   */
  readonly once?: boolean;
  /**
   * Whether it creates the cluster. `kvorum apply` starts it only if every master answers and has no data of a cluster.
   * It must be able to continue after an interruption. A step without a command is exempt: its hosts do not run yet.
   *
   * @default false
   */
  readonly creates?: boolean;
  /**
   * The changes for which `kvorum apply` runs it on an existing cluster.
   *
   * @default - it runs with every change of stacks or hosts, unless it is done only once or by a person
   */
  readonly delivers?: StepDelivery;
  /**
   * The programs that its command calls. Alternatives are separated by `|`: `docker|podman`. With `kubectl`, the
   * cluster must exist, and `kvorum apply` provides a kubeconfig for it.
   *
   * @default - only the command itself
   */
  readonly needs?: readonly string[];
  /**
   * A command that changes nothing, and fails if the step cannot succeed. It runs before the first change.
   *
   * @default - none
   */
  readonly check?: readonly StepWord[];
  /**
   * A command that changes nothing, and lists what the step would write or delete on running hosts. `kvorum apply` shows
   * that before it asks. Each line has fields that are separated by tabs:
   * - `changed`, a host, the name of an item such as a file, and optionally the machine config entry that it belongs to.
   * - `edited` or `guarded`, with the same fields, after a `changed` line: somebody has edited the item on the host, or
   *   only a runbook may change it. `kvorum apply` then does not simply replace a secret in it.
   * - `unseen`, a host, and why it could not be compared. The exit code is still 0.
   * - `problem`, a host, and why the step must not run. `kvorum apply` then stops before its first step.
   *
   * @default - only the plan is shown
   */
  readonly listChanges?: readonly StepWord[];
  /**
   * A command that changes nothing, and prints the masters whose machines the step has already created, one name on each
   * line. `kvorum apply` does not create a cluster while one of them may have data.
   *
   * @default - only the masters that answer show that the cluster exists
   */
  readonly listMasters?: readonly StepWord[];
  /**
   * A condition that must be true before the next step.
   *
   * @default - the command has exited with 0
   */
  readonly until?: StepCondition;
  /**
   * Whether the step is left out if the cluster has no objects at the synth.
   *
   * @internal
   */
  readonly _needsObjects?: boolean;
  /** @internal */
  readonly _teardown?: Teardown;
  /** @internal */
  readonly _cloud?: CloudCommands;
}

const STEPS = Symbol.for('kvorum/ClusterSteps');

/** Stores the steps of a cluster for the report. */
export function recordSteps(cluster: IConstruct, steps: readonly ClusterStep[]): void {
  Object.defineProperty(cluster, STEPS, { value: steps, configurable: true });
}

/** The steps of a cluster, in order. Empty for other constructs. */
export function stepsOf(construct: IConstruct): readonly ClusterStep[] {
  const steps = (construct as { [STEPS]?: readonly ClusterStep[] })[STEPS] ?? [];
  const optional = steps.find((step) => step._needsObjects === true);
  if (optional === undefined || hasObjects(construct)) return steps;
  const bypass = (id: string): readonly string[] => (id === optional.id ? (optional.after ?? []) : [id]);
  return steps
    .filter((step) => step !== optional)
    .map((step) => ({ ...step, after: (step.after ?? []).flatMap(bypass) }));
}

/** A chart that overrides `toJson` may write objects that have no construct. */
function hasObjects(cluster: IConstruct): boolean {
  return constructsOf(cluster).some((one) =>
    Chart.isChart(one) ? (overriddenManifests(one) ?? []).length > 0 : ApiObject.isApiObject(one),
  );
}
