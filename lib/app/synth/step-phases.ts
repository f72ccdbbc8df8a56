import { Chart } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { constructsOf, markedClusters, membersOf } from '../../topology/cluster-mark';
import { nameOf } from '../../topology/cluster-name';
import type { CloudCommands, ClusterStep, StepWord, Teardown } from '../../topology/cluster-step';
import { stepsOf } from '../../topology/cluster-step';

/** A step of a cluster in the report. */
export interface StepPhase extends Pick<
  ClusterStep,
  'creates' | 'delivers' | 'needs' | 'check' | 'listChanges' | 'listMasters'
> {
  /** The name of the cluster and the id of the step. */
  readonly path: string;
  readonly kind: 'step';
  readonly title: string;
  readonly where: string;
  /** Names of the hosts that it concerns. */
  readonly hosts: readonly string[];
  readonly once: boolean;
  /** The command; undefined if a person does it. */
  readonly run: readonly StepWord[] | undefined;
  /** The output files that it uses, each prefixed with the output folder. */
  readonly files: readonly string[];
  /** Paths of the charts and stacks that it applies. */
  readonly applies: readonly string[];
  /** Paths of the steps that come first. */
  readonly dependsOn: readonly string[];
  /** The condition that must be true before the next step. */
  readonly until: ClusterStep['until'];
  /** @internal */
  readonly teardown?: Teardown | undefined;
  /** @internal */
  readonly cloud?: CloudCommands | undefined;
}

/** The steps of all clusters of an app, in their order. */
export function stepPhases(root: IConstruct): readonly StepPhase[] {
  return markedClusters(root).flatMap((cluster) => stepsOf(cluster).map((step) => phaseOf(cluster, step)));
}

function phaseOf(cluster: IConstruct, step: ClusterStep): StepPhase {
  const { id, title, where, hosts = [], once = false, run, files = [], applies = [], after = [], until } = step;
  const { creates, delivers, needs, check } = step;
  const pathOf = (step: string): string => `${nameOf(cluster)}:${step}`;
  return {
    path: pathOf(id),
    kind: 'step',
    title,
    where,
    hosts,
    once,
    creates,
    delivers,
    needs,
    check,
    listChanges: step.listChanges,
    listMasters: step.listMasters,
    run,
    files: [...(run ?? []), ...files].flatMap((word) => (typeof word === 'string' ? [] : [word.file])),
    applies: applies.flatMap((path) => chartsAppliedWith(cluster, path)),
    dependsOn: after.map(pathOf),
    until,
    teardown: step._teardown,
    cloud: step._cloud,
  };
}

/** Applying a cluster includes the charts inside it and next to it, such as the chart of its secrets. */
function chartsAppliedWith(cluster: IConstruct, path: string): readonly string[] {
  if (path !== cluster.node.path) return [path];
  const charts = constructsOf(cluster).filter((one) => Chart.isChart(one));
  return [...new Set([cluster, ...charts, ...membersOf(cluster)])].map(({ node }) => node.path);
}
