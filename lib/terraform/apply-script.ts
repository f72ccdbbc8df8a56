import { withValues } from '../core/output/bash-source';
import { singleQuote } from '../core/output/bash-word';
import { defineFail, prelude } from '../core/output/prelude';
import type { MachineSetup } from '../machine/config/machine-os';
import source from './apply.sh';
import type { ClusterStack } from './cluster-stacks';
import eraseConfigs from './erase-configs.sh';

/** Describes a provider's resources for machines. */
export interface MachineResource {
  /** Their type, for example `yandex_compute_instance`. */
  readonly type: string;
  /** The type of a master's disk, which is called `HOST_etcd` in the state. */
  readonly disk: string;
  /** awk patterns for the values in a plan that cannot change while a machine runs. Each occurs in every plan. */
  readonly stops: readonly string[];
  /** Matches an optional value that can be added or removed only while the machine is stopped. */
  readonly stopsToSwitch?: string;
  /** How they are set up. */
  readonly setup: MachineSetup;
  /** Whether a new master gets its API server automatically. If not, it has none until another script has run. */
  readonly joinsAtBoot: boolean;
  /** The arguments of an override that removes the user data from a machine, and changes nothing else. */
  readonly withoutConfig: object;
}

/**
 * Renders the script that applies the stacks of a cluster, one at a time.
 *
 * @param folder The folder of the cluster in the output.
 * @param stacks The stacks, in order.
 * @param leaving The addresses of masters that no longer have a stack but are still etcd members.
 */
export function applyScript(
  machine: MachineResource,
  folder: string,
  stacks: readonly ClusterStack[],
  leaving: readonly string[] = [],
): string {
  const { type, disk, setup, joinsAtBoot, stops, stopsToSwitch } = machine;
  const row = ({ id, hosts, master = '-', formerly, destroys = '-' }: ClusterStack): string =>
    `  ${singleQuote([id, formerly === undefined ? master : `${formerly},${master}`, destroys, ...hosts].join(' '))}`;
  return withValues(source, {
    prelude: [
      defineFail({ prefix: 'apply.sh: ' }),
      prelude('ask_to_type', 'take_lock', 'with_progress', 'print_progress', 'show_path'),
    ].join('\n'),
    stacks: stacks.map(row).join('\n'),
    leaving: leaving.join(' '),
    setup,
    joins_at_boot: joinsAtBoot ? 'yes' : 'no',
    type,
    disk,
    without_config: singleQuote(JSON.stringify(machine.withoutConfig)),
    root: '../'.repeat(folder.split('/').length + 1),
    switched: stopsToSwitch === undefined ? '0' : `gsub(/${stopsToSwitch}/, "") % 2`,
    stops: stops.join('|'),
    stop_count: stops.length,
    erase_configs: eraseConfigs,
  });
}
