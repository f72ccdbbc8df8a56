import type { FindingDetails } from '../core/errors/error';
import { joinErrors, KvorumError, raise } from '../core/errors/error';
import { show, typeName } from '../core/errors/format';
import { isPlain } from '../core/schema/type-guards';
import { DnsName } from '../core/values/dns-name';
import type { ClusterContext } from '../roles/cluster-context';
import { ROLES } from '../roles/codes';
import type { HostPlan } from '../roles/plans';
import type { ClusterStep } from '../topology/cluster-step';

/**
 * Orders the steps of all plans, each with the steps that come before it.
 *
 * @param plans The steps of the plans, in the order in which the plans are run.
 * @throws KV2209 for invalid steps.
 */
export function orderSteps(
  context: ClusterContext,
  { hosts }: HostPlan,
  plans: readonly (readonly ClusterStep[] | undefined)[],
): readonly ClusterStep[] {
  const steps = plans.flatMap((plan) => plan ?? []);
  const errors: KvorumError[] = [];
  const report = (i: number, details: FindingDetails): void => {
    errors.push(new KvorumError(ROLES.badStep, context.chart, { property: `steps[${i}]`, ...details }));
  };
  const known = new Set<string>();
  const names = new Set(hosts.map(({ name }) => name));
  steps.forEach((step, i) => {
    if (!isPlain(step)) return report(i, { message: 'the step is not an object', given: typeName(step) });
    checkWords(step, i, report);
    const { id, hosts: on = [], after = [] } = step;
    if (!DnsName.isLabel(id)) report(i, { message: 'the step id is not a valid DNS label', given: show(id) });
    if (known.has(id)) report(i, { message: `two steps have the id ${id}`, given: id });
    for (const other of after.filter((other) => !known.has(other))) {
      report(i, { message: `step ${id} waits for ${show(other)}, which is not an earlier step`, given: show(other) });
    }
    for (const host of on.filter((host) => !names.has(host))) {
      report(i, { message: `step ${id} runs on ${show(host)}, which is not a host of the cluster`, given: show(host) });
    }
    known.add(id);
  });
  if (errors.length > 0) raise(joinErrors(errors));
  return steps.map((step, i): ClusterStep => ({
    ...step,
    after: step.after ?? steps.slice(i - 1, i).map((s) => s.id),
  }));
}

/** A line break in a command argument or a title would break the layout of reports and runbooks. */
function checkWords(step: ClusterStep, i: number, report: (i: number, details: FindingDetails) => void): void {
  const { title, where, run = [], check = [], needs = [], files = [], until } = step;
  const words = [
    ...run,
    ...check,
    ...(step.listChanges ?? []),
    ...(step.listMasters ?? []),
    ...needs,
    ...(until?.run ?? []),
  ];
  if (!isLine(title) || (until !== undefined && !isLine(until.title))) {
    report(i, { message: 'the step title is empty or is not a single line', given: show(title) });
  }
  if (where !== 'workstation' && where !== 'host') {
    report(i, { message: 'the step has an unknown value for where', given: show(where), allowed: 'workstation, host' });
  }
  for (const word of [...words, ...files]) {
    const text: unknown = isPlain(word) ? word.file : word;
    if (!isLine(text))
      report(i, { message: 'a command argument or file name is empty or is not a single line', given: show(text) });
  }
}

function isLine(text: unknown): boolean {
  return typeof text === 'string' && text.trim() !== '' && !/[\0\r\n]/.test(text);
}
