import { dirname } from 'node:path/posix';

import { quoteBashWord } from '../../../core/output/bash-word';
import { BashFile } from '../../../runbooks/bash-file';
import type { Procedure } from '../../../runbooks/procedure';
import type { Step } from '../../../runbooks/step';
import { checkMasterHealth } from '../../../runbooks/steps/works';
import { text } from '../../../runbooks/text';
import { PATCHES, SIGNING_CA_FILE } from '../../facts/paths';
import type { RunbookCluster } from '../../../runbooks/cluster';
import { certificatesOf } from '../../../runbooks/cluster';
import source from './host-files.sh';

const BASH = new BashFile(source);

/** What a host gets. */
export interface HostSetup {
  /** A file with only a path is removed. */
  readonly files: readonly (
    { readonly path: string; readonly content: string; readonly mode: number } | { readonly path: string }
  )[];
  /** The units to enable and start. */
  readonly units: readonly string[];
}

/** What the hosts of a cluster get. */
export interface HostSetups {
  /** By the name of the master. */
  readonly masters: ReadonlyMap<string, HostSetup>;
  readonly workers: HostSetup;
}

/** What the hosts need before their control plane is reconfigured. */
export interface HostChanges extends HostSetups {
  /** Masters always need it. */
  readonly workersNeedSigningCa: boolean;
  readonly restartsKubelets: boolean;
}

/** The variables for `deliverFiles`. Each line begins with the hosts that it is for, so that a file that they share is listed once. */
export function setupVariables({ masters, workers }: HostSetups): Readonly<Record<string, string>> {
  const table = (linesOf: (setup: HostSetup) => readonly string[]): string => {
    const rows = [...masters, ['*', workers] as const].flatMap(([host, setup]) =>
      linesOf(setup).map((line) => ({ host, line })),
    );
    const groups = [...Map.groupBy(rows, ({ line }) => line)];
    return groups.map(([line, group]) => `${group.map(({ host }) => host).join()} ${line}`).join('\n');
  };
  return {
    all_files: table(({ files }) =>
      files.map((file) =>
        'content' in file
          ? `${file.path} ${file.mode.toString(8)} ${Buffer.from(file.content).toString('base64')}`
          : file.path,
      ),
    ),
    all_units: table(({ units }) => units),
  };
}

/** Writes the files of `setupVariables`, and starts their timers. */
export function deliverFiles(hosts: readonly string[]): Step {
  return {
    ...BASH.step('host_files', { of_host: BASH.lines('of_host') }),
    id: 'files',
    title: text('The host has the files and timers of the new settings'),
    hosts,
    expect: text('The timers of kvorum are listed on the masters.'),
    look: "systemctl list-timers 'kvorum-*'",
    seconds: 120,
    back: text('nothing was restarted yet'),
    changesHost: true,
    effects: [],
  };
}

/** Makes a reconfiguration prepare the hosts before it stores the new settings. */
export function withHostChanges(
  cluster: RunbookCluster,
  procedure: Procedure,
  changes: HostChanges | undefined,
): Procedure {
  if (changes === undefined) return procedure;
  const { masters, masterNames } = cluster;
  const workers = cluster.workers.map(({ name }) => name);
  const withFiles = [
    ...masterNames.filter((name) => changes.masters.get(name)?.files.length),
    ...(changes.workers.files.length > 0 ? workers : []),
  ];
  const variables = withFiles.length > 0 ? setupVariables(changes) : {};
  // Workers come before masters, so that a bad setting does not reach the control plane.
  const kubelets = [
    ...workers.map(restartKubelet),
    ...masters.flatMap((host) => [
      restartKubelet(host.name),
      { ...checkMasterHealth(cluster, host), id: `works-kubelet-${host.name}` },
    ]),
  ];
  const steps = [
    writeSigningCa(cluster, [...masterNames, ...(changes.workersNeedSigningCa ? workers : [])]),
    ...(withFiles.length > 0 ? [deliverFiles(withFiles)] : []),
    ...(changes.restartsKubelets ? kubelets : []),
  ];
  return {
    ...procedure,
    opening: [
      procedure.opening,
      ...Object.entries(variables).map(([name, value]) => `${name}=${quoteBashWord(value)}`),
    ].join('\n'),
    variables: [...(procedure.variables ?? []), ...Object.keys(variables)],
    steps: procedure.steps.flatMap((step) => (step.id === 'configuration' ? [...steps, step] : step)),
  };
}

function writeSigningCa(cluster: RunbookCluster, hosts: readonly string[]): Step {
  return {
    ...BASH.step('signing_ca', {
      pki: certificatesOf(cluster),
      file: SIGNING_CA_FILE,
      folder: dirname(SIGNING_CA_FILE),
    }),
    id: 'signing-ca',
    title: text("The host has the cluster's CA without its chain"),
    hosts,
    expect: text('The file has one certificate.'),
    look: `grep -c BEGIN ${SIGNING_CA_FILE}`,
    seconds: 60,
    back: text('nothing was restarted yet'),
    changesHost: true,
    effects: [],
  };
}

function restartKubelet(host: string): Step {
  return {
    ...BASH.step('restart_kubelet', { patches: PATCHES }),
    id: `kubelet-${host}`,
    title: text('The kubelet runs with the new settings'),
    hosts: [host],
    expect: text('The kubelet has restarted. Its Pods keep running.'),
    look: 'systemctl status kubelet',
    seconds: 120,
    back: text('remove the new patch from /etc/kvorum/patches and repeat the commands of this step'),
    changesHost: true,
    effects: [],
  };
}
