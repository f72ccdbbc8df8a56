import { Construct } from 'constructs';

import { KvorumError, raise } from '../core/errors/error';
import { propertyPath, show, typeName } from '../core/errors/format';
import type { TextPattern } from '../core/schema/patterns';
import { PLAIN_PATH_PATTERN, UNIT_NAME_PATTERN } from '../core/schema/patterns';
import { isPlain } from '../core/schema/type-guards';
import { SecretValue } from '../core/secrets/secret-value';
import { DnsName } from '../core/values/dns-name';
import { IMAGE_PATTERN } from '../core/values/image-name';
import { Ipv4 } from '../core/values/ip';
import { INTERFACE_PATTERN } from '../machine/entries/patterns';
import { TOPOLOGY } from '../topology/codes';
import type { Host, HostRole } from '../topology/host';
import { HostAddress } from '../topology/host-address';
import { checkAddress, checkHostFields, checkMasterCount, checkUnique, HostProblems } from './check-hosts';
import type { ClusterContext } from './cluster-context';
import { ROLES } from './codes';
import type { DistributionPlan, EndpointPlan, HostPlan, MachinePlan } from './plans';
import type { IDistribution } from './roles';

// A strategy may come from any package, so its plans are checked before they are used.

const HOST_ROLES: readonly HostRole[] = ['master', 'worker', 'arbiter'];

/**
 * Validates the hosts that an infrastructure returned.
 *
 * @throws KV2008 for a malformed plan, KV2002 if it names masters but not the required number, KV2003 for duplicate
 * names and addresses, KV2004 for hosts without a usable name or address, KV2210 for names that the distribution does
 * not accept, KV2211 for groups if the distribution has none.
 */
export function checkHostPlan(context: ClusterContext, given: unknown, distribution: IDistribution): HostPlan {
  const by = 'infrastructure.bindHosts';
  const plan = requireObject(context, by, given) as Partial<Record<keyof HostPlan, unknown>>;
  const hosts = requireList(context, `${by}.hosts`, plan.hosts);
  const problems = new HostProblems(context.chart);
  hosts.forEach((host, i) => checkHost(host, `${by}.hosts[${i}]`, problems));
  problems.throwAll();
  const found = hosts as readonly Host[];
  const masters = found.filter((h) => h.role === 'master').length;
  // A cloud that creates its own machines may name no masters.
  if (masters > 0) checkMasterCount(context, masters, problems);
  checkUnique(found, problems);
  if (distribution.hostNames !== 'subdomain') checkLabelNames(found, distribution.name, problems);
  const groups = optionalObject(context, `${by}.groups`, plan.groups);
  if (distribution.hostGroups !== true && Object.keys(groups).length > 0) {
    const message = `${distribution.name} has no node groups`;
    problems.add(ROLES.noGroups, { message, property: 'infrastructure.groups', given: Object.keys(groups).join(', ') });
  }
  problems.throwAll();
  for (const [name, group] of Object.entries(groups)) requireObject(context, propertyPath(`${by}.groups`, name), group);
  hosts.forEach((host, i) => optionalObject(context, `${by}.hosts[${i}].ssh`, (host as Partial<Host>).ssh));
  optionalObject(context, `${by}.ssh`, plan.ssh);
  optionalObject(context, `${by}.installerSsh`, plan.installerSsh);
  optionalList(context, `${by}.steps`, plan.steps);
  return given as HostPlan;
}

function checkHost(host: unknown, at: string, problems: HostProblems): void {
  const fields = isPlain(host) ? host : {};
  if (!HOST_ROLES.includes(fields.role as HostRole)) {
    const details = { message: 'the host has no valid role', property: `${at}.role`, given: show(fields.role) };
    problems.add(TOPOLOGY.badHost, { ...details, allowed: HOST_ROLES.join(', ') });
  }
  checkHostFields(fields, at, problems);
  if (!HostAddress.isHostAddress(fields.address)) {
    const details = { message: 'the address of the host is not a HostAddress', property: `${at}.address` };
    const allowed = "HostAddress.fixed('10.0.0.10'), HostAddress.afterApply(token), HostAddress.NONE";
    problems.add(TOPOLOGY.badHost, { ...details, given: show(fields.address), allowed });
  } else checkAddress(fields.address.ifFixed ?? '', `${at}.address`, problems);
}

function checkLabelNames(hosts: readonly Host[], distribution: string, problems: HostProblems): void {
  for (const { name } of hosts.filter((host) => host.name.includes('.') || host.name.length > 63)) {
    problems.add(ROLES.hostName, {
      message: `the host name is invalid: ${distribution} only accepts host names without dots, of at most 63 characters`,
      property: 'infrastructure',
      given: name,
      fix: `name the host ${name.split('.')[0]}`,
    });
  }
}

/**
 * Validates the plan that an endpoint returned.
 *
 * @throws KV2008 for a malformed plan.
 */
export function checkEndpointPlan(context: ClusterContext, given: unknown, { hosts }: HostPlan): EndpointPlan {
  const by = 'endpoint.bindEndpoint';
  const { host, port, certSans, address, virtualIp, parts, services, steps } = requireObject(context, by, given);
  if (typeof host !== 'string' || host === '')
    rejectStrategyResult(context, `${by}.host`, host, 'a name or an address');
  requirePort(context, `${by}.port`, port);
  requireList(context, `${by}.certSans`, certSans).forEach((san, i) => {
    if (typeof san !== 'string') rejectStrategyResult(context, `${by}.certSans[${i}]`, san, 'a name or an address');
  });
  if (address !== undefined) {
    if (!Ipv4.isValid(address)) rejectStrategyResult(context, `${by}.address`, address, 'an IPv4 address');
    if (!DnsName.isSubdomain(host))
      rejectStrategyResult(context, `${by}.host`, host, 'a DNS name: it has its own address');
  }
  checkHostParts(context, `${by}.parts`, parts);
  const names = new Set<unknown>(hosts.map(({ name }) => name));
  if (virtualIp !== undefined) checkVirtualIp(context, `${by}.virtualIp`, virtualIp, names);
  optionalList(context, `${by}.services`, services).forEach((service, i) => {
    checkService(context, `${by}.services[${i}]`, service, names);
  });
  optionalList(context, `${by}.steps`, steps);
  return given as EndpointPlan;
}

function checkVirtualIp(context: ClusterContext, at: string, given: unknown, names: ReadonlySet<unknown>): void {
  const { address, port, hosts, interface: name } = requireObject(context, at, given);
  if (!Ipv4.isValid(address)) rejectStrategyResult(context, `${at}.address`, address, 'an IPv4 address');
  requirePort(context, `${at}.port`, port);
  requireList(context, `${at}.hosts`, hosts).forEach((host, i) => {
    requireHost(context, `${at}.hosts[${i}]`, host, names);
  });
  if (name !== undefined) requireText(context, `${at}.interface`, name, INTERFACE_PATTERN);
}

function checkService(context: ClusterContext, at: string, given: unknown, names: ReadonlySet<unknown>): void {
  const { host, unit, files, holdsVirtualIp = false, caFiles = [], image } = requireObject(context, at, given);
  requireHost(context, `${at}.host`, host, names);
  if (unit !== undefined) requireText(context, `${at}.unit`, unit, UNIT_NAME_PATTERN);
  for (const [field, paths] of Object.entries({ files, caFiles })) {
    requireList(context, `${at}.${field}`, paths).forEach((path, i) => {
      requireText(context, `${at}.${field}[${i}]`, path, PLAIN_PATH_PATTERN);
    });
  }
  if (typeof holdsVirtualIp !== 'boolean')
    rejectStrategyResult(context, `${at}.holdsVirtualIp`, holdsVirtualIp, 'true or false');
  if (image !== undefined) requireText(context, `${at}.image`, image, IMAGE_PATTERN);
}

function requirePort(context: ClusterContext, property: string, given: unknown): void {
  if (typeof given !== 'number' || !Number.isInteger(given) || given < 1 || given > 65535)
    rejectStrategyResult(context, property, given, 'a TCP port, 1 to 65535');
}

function requireHost(context: ClusterContext, property: string, given: unknown, names: ReadonlySet<unknown>): void {
  if (!names.has(given)) rejectStrategyResult(context, property, given, 'the name of a host of the cluster');
}

function requireText(context: ClusterContext, property: string, given: unknown, { pattern, form }: TextPattern): void {
  if (typeof given !== 'string' || !pattern.test(given)) rejectStrategyResult(context, property, given, form);
}

/**
 * Validates the plan that a distribution returned.
 *
 * @throws KV2008 for a malformed plan.
 */
export function checkDistributionPlan(context: ClusterContext, given: unknown): DistributionPlan {
  const by = 'distribution.bindDistribution';
  const { machines, ca, defaultChild, steps } = requireObject(context, by, given);
  checkHostParts(context, `${by}.machines`, machines);
  if (ca !== undefined && !SecretValue.isSecretValue(ca))
    rejectStrategyResult(context, `${by}.ca`, ca, 'a SecretValue');
  if (defaultChild !== undefined && !Construct.isConstruct(defaultChild))
    rejectStrategyResult(context, `${by}.defaultChild`, defaultChild, 'a construct, or undefined');
  optionalList(context, `${by}.steps`, steps);
  return given as DistributionPlan;
}

/**
 * Validates the machine plan that an infrastructure returned.
 *
 * @throws KV2008 for a malformed plan.
 */
export function checkMachinePlan(context: ClusterContext, given: unknown): MachinePlan {
  const by = 'infrastructure.bindMachines';
  const { steps, lastSteps } = requireObject(context, by, given);
  optionalList(context, `${by}.steps`, steps);
  optionalList(context, `${by}.lastSteps`, lastSteps);
  return given as MachinePlan;
}

function checkHostParts(context: ClusterContext, at: string, given: unknown): void {
  optionalList(context, at, given).forEach((item, i) => {
    const { host, parts } = requireObject(context, `${at}[${i}]`, item);
    if (typeof host !== 'string') rejectStrategyResult(context, `${at}[${i}].host`, host, 'the name of a host');
    requireList(context, `${at}[${i}].parts`, parts);
  });
}

function requireObject(context: ClusterContext, property: string, given: unknown): Readonly<Record<string, unknown>> {
  if (typeof given !== 'object' || given === null || Array.isArray(given))
    rejectStrategyResult(context, property, given, 'an object');
  return given as Readonly<Record<string, unknown>>;
}

function optionalObject(context: ClusterContext, property: string, given: unknown): Readonly<Record<string, unknown>> {
  return given === undefined || given === null ? {} : requireObject(context, property, given);
}

function optionalList(context: ClusterContext, property: string, given: unknown): readonly unknown[] {
  return given === undefined ? [] : requireList(context, property, given);
}

function requireList(context: ClusterContext, property: string, given: unknown): readonly unknown[] {
  if (!Array.isArray(given)) rejectStrategyResult(context, property, given, 'a list');
  return given as readonly unknown[];
}

function rejectStrategyResult({ chart }: ClusterContext, property: string, given: unknown, allowed: string): never {
  const message = 'a strategy has returned an invalid plan';
  return raise(new KvorumError(TOPOLOGY.badPlan, chart, { message, property, given: typeName(given), allowed }));
}
