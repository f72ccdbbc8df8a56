import { CORE } from '../../core/errors/codes';
import type { FindingDetails } from '../../core/errors/error';
import { KvorumError, raise } from '../../core/errors/error';
import type { Finding } from '../../core/errors/finding';
import type { FindingType } from '../../core/errors/finding-type';
import type { ObjectView } from './engine/object-view';
import { isReadOnly } from './engine/rendered-object';
import type { RenderedTree } from './engine/rendered-tree';
import type { Report, ReportAt } from './engine/rule';
import { findingFor } from './engine/rule';
import { OBJECT_RULES, TREE_RULES } from './index';

/** Runs the rules that compare objects on one cluster, and returns their findings. */
export function applyTreeRules(tree: RenderedTree): readonly Finding[] {
  const findings: Finding[] = [];
  const byScope = new Map(tree.all.map((o) => [o.scope, o]));
  for (const rule of TREE_RULES) {
    const report: ReportAt = (scope, property, details, instead) => {
      const object = byScope.get(scope);
      if (object !== undefined && isReadOnly(object)) {
        if (instead !== undefined) report(instead.scope, instead.property, details);
        return;
      }
      const type = object === undefined ? rule.finding : findingFor(rule, tree.releaseOf(object));
      findings.push({ type, scope, details: withProperty(property, details) });
    };
    const crash = crashOf(() => rule.check(tree, report), rule.finding);
    if (crash !== undefined) findings.push({ type: CORE.checkFailed, scope: tree.root, details: crash });
  }
  return findings;
}

// A failing rule must not hide the findings of the others.
function crashOf(action: () => void, { code }: FindingType): FindingDetails | undefined {
  try {
    action();
    return undefined;
  } catch (e) {
    if (KvorumError.isKvorumError(e)) raise(e);
    return { message: `the rule ${code} could not be checked: ${e instanceof Error ? e.message : String(e)}` };
  }
}

/** Runs the single-object rules on an object whose fields match its schema. */
export function evaluateObject(view: ObjectView<unknown>): readonly [FindingType, FindingDetails][] {
  const found: [FindingType, FindingDetails][] = [];
  for (const rule of OBJECT_RULES) {
    if (!rule.kinds.includes(view.kind)) continue;
    const type = findingFor(rule, view.release);
    const report: Report = (property, details) => found.push([type, withProperty(property, details)]);
    const crash = crashOf(() => rule.check(view, report), type);
    if (crash !== undefined) found.push([CORE.checkFailed, crash]);
  }
  return found;
}

function withProperty(property: string, details: Omit<FindingDetails, 'property'>): FindingDetails {
  return property === '' ? details : { ...details, property };
}
