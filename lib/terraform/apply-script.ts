import type { TerraformResource } from 'cdktf';

import { withValues } from '../core/output/bash-source';
import { quoteBashWord, singleQuote } from '../core/output/bash-word';
import { defineFail, prelude } from '../core/output/prelude';
import type { MachineSetup } from '../machine/config/machine-os';
import { CORDON_FUNCTIONS } from '../runbooks/cordons';
import { APPLY_LOCK } from '../runbooks/script/apply-lock';
import { SSH_FUNCTIONS } from '../runbooks/script/ssh';
import { GROW_ETCD_DISK } from '../runbooks/steps/etcd-disk';
import { ASSUMED_ZONES_FILE } from '../topology/assumed-zones';
import { STACK_DIGEST_FILE, STACK_LIST_FILE } from '../topology/stack-list';
import type { ClusterStack } from './cluster-stacks';
import source from './scripts/apply.sh';
import destroy from './scripts/destroy.sh';
import eraseConfigs from './scripts/erase-configs.sh';
import masters from './scripts/masters.sh';
import recover from './scripts/recover.sh';
import routes from './scripts/routes.sh';
import stateLock from './scripts/state-lock.sh';
import state from './scripts/state.sh';
import targets from './scripts/targets.sh';
import terraform from './scripts/terraform.sh';
import workers from './scripts/workers.sh';
import type { Lookup, StackResources } from './stack-resources';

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

/** The targets of a load balancer in a cluster's first stack. */
export interface TargetGroup {
  /** The state address of the group. */
  readonly group: string;
  /** The state address of its load balancer. */
  readonly balancer: string;
  /** The private addresses of the machines. */
  readonly addresses: readonly string[];
}

/** What the scripts need to know about a cluster's place in its cloud. */
export interface CloudFacts {
  /** The ID of its folder. Undefined if only Terraform knows it. */
  readonly folderId: string | undefined;
  /** The types of resources that are named after the cluster. */
  readonly namedTypes: readonly string[];
  /** An extended regular expression, without spaces, for the names of those resources in a stack. */
  readonly namePattern: (stack: ClusterStack) => string;
  /** The type of security rules. */
  readonly ruleType: string;
  /** The state address of the API's load balancer. Undefined if there is none. */
  readonly apiBalancer: string | undefined;
  readonly targetGroups: readonly TargetGroup[];
  /** How to find one of the cluster's resources in the cloud. Undefined if that is not possible. */
  readonly findLookup: (resource: TerraformResource) => Lookup | undefined;
  /** The command that starts a machine, without its ID. */
  readonly startCommand: string;
  /** The zones that a cluster got by default up to 0.5.0, as they are written in a program. */
  readonly formerZones: string;
  /** Whether the masters accept SSH at public addresses. */
  readonly hasGateways: boolean;
}

/** What the script applies. */
export interface AppliedCluster extends Partial<StackResources> {
  readonly name: string;
  /** Its folder in the output. */
  readonly folder: string;
  /** Its stacks, in order. */
  readonly stacks: readonly ClusterStack[];
  /** The addresses of masters that no longer have a stack but are still etcd members. */
  readonly leaving?: readonly string[];
  /** The IDs of the program's other stacks that must be applied first, in order. */
  readonly requiredStacks?: readonly string[];
}

/** Renders the script that applies the stacks of a cluster, one at a time. */
export function applyScript(machine: MachineResource, cloud: CloudFacts, cluster: AppliedCluster): string {
  const { type, disk, setup, joinsAtBoot, stops, stopsToSwitch } = machine;
  const {
    name,
    folder,
    stacks,
    leaving = [],
    requiredStacks = [],
    ofUser = [],
    protectedOnes = [],
    lookups = [],
  } = cluster;
  const row = (stack: ClusterStack): string => {
    const { id, hosts, master = '-', formerly, destroys = '-' } = stack;
    const addresses = formerly === undefined ? master : `${formerly},${master}`;
    return `  ${singleQuote([id, addresses, destroys, cloud.namePattern(stack), ...hosts].join(' '))}`;
  };
  const values = {
    stacks: stacks.map(row).join('\n'),
    leaving: leaving.join(' '),
    required_stacks: requiredStacks.map(quoteBashWord).join(' '),
    user_resources: quoteBashWord(ofUser.join('\n')),
    protected_resources: quoteBashWord(protectedOnes.join('\n')),
    lookups: quoteBashWord(lookups.join('\n')),
    target_groups: quoteBashWord(
      cloud.targetGroups.map(({ group, balancer, addresses }) => [group, balancer, ...addresses].join(' ')).join('\n'),
    ),
    cluster: quoteBashWord(name),
    stack_list: STACK_LIST_FILE,
    stack_digest: STACK_DIGEST_FILE,
    assumed_zones: ASSUMED_ZONES_FILE,
    former_zones: cloud.formerZones,
    cloud_folder: quoteBashWord(cloud.folderId ?? ''),
    named_types: cloud.namedTypes.join('|'),
    rule: cloud.ruleType,
    api_balancer: cloud.apiBalancer ?? '-',
    start: cloud.startCommand,
    setup,
    joins_at_boot: joinsAtBoot ? 'yes' : 'no',
    type,
    disk,
    without_config: singleQuote(JSON.stringify(machine.withoutConfig)),
    root: '../'.repeat(folder.split('/').length + 1),
    switched: stopsToSwitch === undefined ? '0' : `gsub(/${stopsToSwitch}/, "") % 2`,
    stops: stops.join('|'),
    stop_count: stops.length,
    grow: GROW_ETCD_DISK,
    cordons: CORDON_FUNCTIONS,
  };
  const includes = [
    defineFail({ prefix: 'apply.sh: ' }),
    prelude('ask_to_type', 'take_lock', 'with_progress', 'print_progress', 'show_path', 'is_same_ca'),
    SSH_FUNCTIONS,
    APPLY_LOCK,
    ...[terraform, state, stateLock, recover, masters, workers, targets, eraseConfigs, destroy].map((part) =>
      withValues(part.trimEnd(), values),
    ),
  ];
  return withValues(source, { ...values, includes: includes.join('\n\n') });
}

/** Renders the functions through which all scripts reach the hosts from outside the network. */
export function routesScript({ startCommand }: CloudFacts): string {
  return withValues(routes, { start: startCommand });
}
