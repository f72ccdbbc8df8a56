import { Construct } from 'constructs';

import { Findings } from '../core/errors/findings';
import { propertyPath } from '../core/errors/format';
import { OutputFile } from '../core/output/output-file';
import type { ClusterContext } from '../roles/cluster-context';
import { ROLES } from '../roles/codes';
import type { HostPlan } from '../roles/plans';
import type { IDistribution } from '../roles/roles';
import type { ClusterLogin } from '../topology/login';
import { LOGIN_FILE, renderLogin } from '../topology/login';

const loginFiles = new WeakSet<OutputFile>();

/** Whether a file has the operator's login. A program without `login` may write its own file to that path. */
export function isLoginFile(file: OutputFile): boolean {
  return loginFiles.has(file);
}

/** Writes the operator's login. The runbooks get their own copy, so that their folder works on any machine. */
export function writeLogin(context: ClusterContext, { hosts }: HostPlan, login: ClusterLogin): void {
  const { chart, folder, deployed } = context;
  const known = [
    ...hosts.map(({ name, address }) => ({ name, address: address.ifFixed })),
    ...Object.entries(deployed?.hosts ?? {}).map(([name, { address }]) => ({ name, address })),
  ];
  const names = new Set(known.map(({ name }) => name));
  // A cloud may name its masters itself.
  const hasAllNames = hosts.some(({ role }) => role === 'master');
  for (const name of Object.keys(login.hosts ?? {}).filter((one) => hasAllNames && !names.has(one))) {
    Findings.of(chart).report(ROLES.unknownLoginHost, {
      message: `the cluster has no host ${name}`,
      property: propertyPath('login.hosts', name),
      given: name,
      allowed: [...names].join(', '),
    });
  }
  const content = renderLogin(login, (host) =>
    known.flatMap(({ name, address }) => (name === host ? (address ?? []) : [])),
  );
  const scope = new Construct(chart, 'ssh-login');
  loginFiles.add(new OutputFile(scope, 'cluster', { path: `${folder}/${LOGIN_FILE}`, content }));
  if (context._hasRunbooks !== false)
    new OutputFile(scope, 'runbooks', { path: `${folder}/runbooks/${LOGIN_FILE}`, content });
}

/** Warns about SSH props that the distribution does not read. Deckhouse reads them, and a third-party one may. */
export function reportUnusedSsh({ chart }: ClusterContext, plan: HostPlan, distribution: IDistribution): void {
  const report = (property: string, message: string): void => {
    Findings.of(chart).report(ROLES.unusedSsh, { message, property });
  };
  if (distribution.name !== 'kubeadm') return;
  for (const prop of ['ssh', 'installerSsh'] as const) {
    if (plan[prop] !== undefined) report(`infrastructure.${prop}`, `a kubeadm cluster does not use \`${prop}\``);
  }
  const names = plan.hosts.filter(({ ssh }) => ssh !== undefined).map(({ name }) => name);
  if (names.length > 0) report('infrastructure', `a kubeadm cluster does not use \`ssh\` of ${names.join(', ')}`);
}
