import { Chart } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { KvorumError } from '../../core';
import { reasonOf } from '../../core/errors/format';
import { APP } from '../codes';
import type { ConstructIndex } from './construct-index';

/** A declared dependency. */
interface Declared {
  readonly source: number;
  readonly target: number;
}

/**
 * The dependencies of a tree: those declared by `addDependency`, and those that follow from them.
 *
 * The rules are the same as in cdk8s. A chart comes after the charts directly inside it. A dependency between
 * constructs in two charts is also a dependency between the charts. Every object of one construct depends on every
 * object of the other. These object pairs are never expanded here, because two charts of a hundred objects would
 * produce ten thousand.
 */
export class Dependencies {
  /** For each construct in a chart, the constructs in charts that it depends on. */
  public readonly targets: readonly (readonly number[])[];
  /** Whether nothing in any chart depends on anything. */
  public readonly isEmpty: boolean;
  /** The charts that depend on another chart: cdk8s then numbers the files. */
  public readonly dependentCharts: ReadonlySet<IConstruct>;
  /** For each chart and stack, those that have to be applied before it. */
  public readonly units: ReadonlyMap<number, ReadonlySet<number>>;
  /** Invalid dependencies. */
  public readonly problems: readonly KvorumError[];

  private readonly origins = new Map<string, Declared>();

  public constructor(tree: ConstructIndex) {
    const problems: KvorumError[] = [];
    const targets: number[][] = [];
    const unitTargets = new Map<number, Set<number>>();
    const outside: Declared[] = [];

    for (let source = 0; source < tree.constructs.length; source++) {
      const inChart: number[] = [];
      for (const target of declaredTargets(tree, source, problems)) {
        if (chartNumberOf(tree, source) >= 0 && chartNumberOf(tree, target) >= 0) inChart.push(target);
        else outside.push({ source, target });
      }
      targets.push(inChart);
    }
    const addToChart = chartTargets(targets);
    for (let chart = 0; chart < targets.length; chart++) {
      if (!Chart.isChart(tree.at(chart))) continue;
      for (const child of tree.at(chart).node.children) {
        if (Chart.isChart(child)) addToChart(chart, tree.numberOf(child)!);
      }
    }

    const chartPairs: Declared[] = [];
    const noteUnits = (source: number, target: number, declared: Declared): void => {
      if (source === target) return;
      let known = unitTargets.get(source);
      if (known === undefined) unitTargets.set(source, (known = new Set()));
      known.add(target);
      if (!this.origins.has(`${source} ${target}`)) this.origins.set(`${source} ${target}`, declared);
      if (chartNumberOf(tree, source) === source && chartNumberOf(tree, target) === target)
        chartPairs.push({ source, target });
    };
    targets.forEach((list, source) => {
      for (const target of list)
        noteUnits(chartNumberOf(tree, source), chartNumberOf(tree, target), { source, target });
    });
    // cdk8s rejects a dependency unless both sides are in a chart. Here it becomes a dependency between charts and
    // stacks.
    for (const declared of outside) {
      for (const source of tree.unitsOf(declared.source)) {
        for (const target of tree.unitsOf(declared.target)) noteUnits(source, target, declared);
      }
    }
    tree.units.forEach((unit, source) => {
      if (unit !== source || Chart.isChart(tree.at(source))) return;
      for (const target of stackDependencies(tree, source)) noteUnits(source, target, { source, target });
    });
    for (const { source, target } of chartPairs) addToChart(source, target);

    this.targets = targets;
    this.isEmpty = targets.every((list) => list.length === 0);
    this.dependentCharts = new Set(chartPairs.map(({ source }) => tree.at(source)));
    this.units = unitTargets;
    this.problems = problems;
  }

  /** Describes the declared dependencies that cause a cycle of charts and stacks. */
  public explain(tree: ConstructIndex, cycle: readonly number[]): string {
    return cycle
      .map((source, i) => this.origins.get(`${source} ${cycle[(i + 1) % cycle.length]!}`))
      .filter((d) => d !== undefined)
      .map((d) => `${constructLabel(tree.at(d.source))} depends on ${constructLabel(tree.at(d.target))}`)
      .join(', ');
  }
}

/** The name of a construct in messages. The root needs one because its path is empty. */
export function constructLabel(construct: IConstruct): string {
  return construct.node.path === '' ? 'the app' : construct.node.path;
}

function chartNumberOf(tree: ConstructIndex, number: number): number {
  return tree.charts[number]!;
}

/** Returns a function that adds a dependency to a chart, unless the chart already has it. */
function chartTargets(targets: number[][]): (chart: number, target: number) => void {
  const known = new Map<number, Set<number>>();
  return (chart, target) => {
    const list = targets[chart]!;
    let set = known.get(chart);
    if (set === undefined) known.set(chart, (set = new Set(list)));
    if (set.has(target)) return;
    set.add(target);
    list.push(target);
  };
}

/** The stack dependencies that cdktf has recorded, including those from cross-stack references. */
function stackDependencies(tree: ConstructIndex, stack: number): number[] {
  const { dependencies } = tree.at(stack) as IConstruct & { readonly dependencies?: readonly IConstruct[] };
  return (dependencies ?? []).map((d) => tree.numberOf(d)).filter((n) => n !== undefined);
}

function declaredTargets(tree: ConstructIndex, source: number, problems: KvorumError[]): number[] {
  const scope = tree.at(source);
  let declared: readonly IConstruct[];
  try {
    declared = scope.node.dependencies;
  } catch (e) {
    const message = `addDependency was given something that is not a construct: ${reasonOf(e)}`;
    problems.push(new KvorumError(APP.badDependency, scope, { message }));
    return [];
  }
  const found: number[] = [];
  for (const construct of declared) {
    const target = tree.numberOf(construct);
    if (target === undefined) {
      const message = `it depends on ${constructLabel(construct)}, which belongs to another app`;
      problems.push(new KvorumError(APP.badDependency, scope, { message }));
    } else if (target === source) {
      problems.push(new KvorumError(APP.dependencyCycle, scope, { message: 'it depends on itself' }));
    } else {
      found.push(target);
    }
  }
  return found;
}
