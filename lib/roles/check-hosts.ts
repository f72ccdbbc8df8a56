import type { IConstruct } from 'constructs';

import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import type { FindingDetails } from '../core/errors/error';
import { joinErrors, KvorumError, raise } from '../core/errors/error';
import type { FindingType } from '../core/errors/finding-type';
import { show } from '../core/errors/format';
import { ANY_TARGET, checkSchema } from '../core/schema/check-schema';
import { isPlain } from '../core/schema/type-guards';
import { DnsName } from '../core/values/dns-name';
import { notOfHosts } from '../core/values/ip';
import { LABEL_KEY_FORM, LABEL_VALUE_FORM } from '../core/values/labels';
import { TOPOLOGY } from '../topology/codes';
import type { Host } from '../topology/host';
import { NODE_OPTIONS } from '../topology/node-options';
import type { HostTaint } from '../topology/taints';
import { TAINTS } from '../topology/taints';
import type { ClusterContext } from './cluster-context';

/** Collects the problems of a cluster's hosts and plans, to report them all at once. */
export class HostProblems {
  private readonly errors: KvorumError[] = [];

  public constructor(private readonly scope: IConstruct) {}

  public add(type: FindingType, details: FindingDetails): void {
    this.errors.push(new KvorumError(type, this.scope, details));
  }

  public throwAll(): void {
    if (this.errors.length > 0) raise(joinErrors(this.errors));
  }
}

/** The fields that every host description has, in addition to the address. */
export interface HostFields {
  readonly name?: unknown;
  readonly zone?: unknown;
  readonly group?: unknown;
  readonly labels?: unknown;
  readonly taints?: unknown;
  readonly kubelet?: unknown;
  readonly packages?: unknown;
  readonly containerd?: unknown;
  readonly bootstrapped?: unknown;
}

/**
 * Checks the fields that hosts have in every infrastructure.
 *
 * @param at The path of the host in the props or the plan.
 */
export function checkHostFields(fields: HostFields, at: string, problems: HostProblems): void {
  const report = (key: string, message: string, value: unknown, allowed: string): void =>
    problems.add(TOPOLOGY.badHost, { message, property: `${at}.${key}`, given: show(value), allowed });
  const { name, zone, group, labels, taints, kubelet, bootstrapped } = fields;
  if (!DnsName.isSubdomain(name)) {
    report('name', 'the host has no usable name', name, 'lower-case letters, digits, hyphens and dots (DNS-1123)');
  }
  // Not every distribution turns the zone into a label. Those that do check its format.
  if (zone !== undefined && (typeof zone !== 'string' || zone === '')) {
    report('zone', 'the zone is not a string', zone, 'a string such as rack-a');
  }
  if (group !== undefined && !isLabelValue(group)) {
    report('group', 'the value cannot be a label of a node', group, LABEL_VALUE_FORM.form ?? '');
  }
  if (bootstrapped !== undefined && typeof bootstrapped !== 'boolean') {
    report('bootstrapped', 'the value has the wrong type', bootstrapped, 'true or false');
  }
  if (labels !== undefined) checkLabels(labels, report);
  const ofSchemas = [
    ...(taints === undefined ? [] : validateTaints(taints, `${at}.taints`)),
    ...(['packages', 'containerd'] as const).flatMap((key) =>
      fields[key] === undefined ? [] : checkSchema(NODE_OPTIONS[key].shape, fields[key], `${at}.${key}`, ANY_TARGET),
    ),
  ];
  for (const { type, details } of ofSchemas) problems.add(type, details);
  if (kubelet !== undefined && !isPlain(kubelet)) {
    report('kubelet', 'the settings are not an object', kubelet, 'fields of a KubeletConfiguration');
  }
}

/** Reports invalid and repeated taints. */
export function validateTaints(taints: unknown, property: string): readonly Diagnostic[] {
  const wrong = checkSchema(TAINTS, taints, property, ANY_TARGET);
  if (wrong.length > 0 || !Array.isArray(taints)) return wrong;
  const names = (taints as readonly HostTaint[]).map(({ key, effect }) => `${key}:${effect}`);
  const given = names.find((name, i) => names.indexOf(name) < i);
  if (given === undefined) return [];
  return [problem(TOPOLOGY.badHost, property, 'two taints have the same key and effect', { given })];
}

/** Whether a value is a valid node label value. */
export function isLabelValue(value: unknown): boolean {
  const { pattern, maxLength = Infinity } = LABEL_VALUE_FORM;
  return typeof value === 'string' && value.length <= maxLength && pattern?.test(value) === true;
}

function checkLabels(
  labels: unknown,
  report: (key: string, message: string, value: unknown, allowed: string) => void,
): void {
  if (!isPlain(labels)) return report('labels', 'the labels are not an object', labels, 'an object with string values');
  for (const [key, value] of Object.entries(labels)) {
    const place = `labels.${show(key)}`;
    if (key.length > (LABEL_KEY_FORM.maxLength ?? 0) || LABEL_KEY_FORM.pattern?.test(key) !== true) {
      report(place, 'the key of the label is not valid in Kubernetes', key, LABEL_KEY_FORM.form ?? '');
    }
    if (!isLabelValue(value))
      report(place, 'the value of the label is not valid in Kubernetes', value, LABEL_VALUE_FORM.form ?? '');
  }
}

/** Reports an address that no host can have. */
export function checkAddress(address: string, property: string, problems: HostProblems): void {
  const what = notOfHosts(address);
  if (what === undefined) return;
  const details = { message: `the address is ${what}`, property, given: show(address) };
  problems.add(TOPOLOGY.badHost, { ...details, allowed: 'the address through which the other hosts reach it' });
}

/** Reports duplicate host names and addresses. */
export function checkUnique(hosts: readonly Host[], problems: HostProblems): void {
  const report = (message: string, given: string): void =>
    problems.add(TOPOLOGY.duplicateHost, { message, property: 'infrastructure', given });
  const byName = new Map<string, Host>();
  const byAddress = new Map<string, Host>();
  for (const host of hosts) {
    const { name, address } = host;
    const namesake = byName.get(name);
    // A name that is not a string has already been reported.
    if (namesake === undefined) byName.set(name, host);
    else if (typeof name === 'string') {
      report(`the hosts at ${namesake.address.toString()} and ${address.toString()} have the same name`, name);
    }
    // Tokens for different addresses may look the same before apply.
    const fixed = address.ifFixed;
    if (fixed === undefined) continue;
    const neighbour = byAddress.get(fixed);
    if (neighbour === undefined) byAddress.set(fixed, host);
    else report(`the hosts ${neighbour.name} and ${name} have the same address`, fixed);
  }
}

/** Reports a number of masters that differs from the replicas. */
export function checkMasterCount(context: ClusterContext, masters: number, problems: HostProblems): void {
  if (masters === context.masters) return;
  problems.add(TOPOLOGY.hostCount, {
    message: 'the number of master hosts does not match replicas',
    property: 'infrastructure.masters',
    given: `${count(masters)}, replicas ${context.replicas}`,
    allowed: count(context.masters),
    fix: `list ${count(context.masters)} in masters, or change replicas`,
  });
}

function count(hosts: number): string {
  return hosts === 1 ? '1 host' : `${hosts} hosts`;
}
