import { CORE } from '../../core/errors/codes';
import { problem, throwIfProblems } from '../../core/errors/diagnostic';
import { show } from '../../core/errors/format';
import { ANY_TARGET, checkSchema } from '../../core/schema/check-schema';
import { fieldsAt, itemsAt } from '../../core/schema/fields-at';
import { copyProps, OBJECT, TEXT } from '../../core/schema/props';
import { object, oneOf } from '../../core/schema/schema';
import { placeSecrets } from '../../core/schema/snapshot';
import { findTokens } from '../../core/schema/token-in-output';
import { isPlain } from '../../core/schema/type-guards';
import type { ClusterContext } from '../../roles/cluster-context';
import type { HostPlan, MachinePlan } from '../../roles/plans';
import type { SettingsSource } from '../../roles/settings';
import { readSettings } from '../../roles/settings';
import { DECKHOUSE } from '../codes';
import { CLOUD_KINDS, cloudOfKind } from '../kinds/dhctl/cloud-configuration';
import { ARBITER, ARBITER_TRAITS } from '../nodes/arbiter';
import { mergeTemplate } from '../nodes/node-group-options';
import type { CloudConfigurationFields } from '../resources/dhctl-documents';
import type { DhctlCloudSettings } from './cloud-settings';
import { dhctlCloudSettings } from './cloud-settings';
import type { DhctlProviderPlan, IDhctlInfrastructure } from './dhctl-infrastructure';
import { nodeGroupsOfProvider, rejectDistribution } from './dhctl-infrastructure';

/** Props of `DhctlCloud`. */
export interface DhctlCloudProps {
  /**
   * The provider's `*ClusterConfiguration`, as Deckhouse documents it. You can leave out `masterNodeGroup.replicas`, which is
   * the cluster's number of masters. With `replicas: '2+arbiter'`, `nodeGroups` needs a group named `arbiter`.
   */
  readonly configuration: CloudConfigurationFields;
  /**
   * Prefix of the names of machines and disks. It cannot be changed later.
   *
   * @default - the cluster's name
   */
  readonly prefix?: string;
}

const PROPS = object<Partial<DhctlCloudProps>>({ configuration: OBJECT, prefix: TEXT });

/**
 * Machines that dhctl creates in any of its clouds. For Deckhouse only. The library manages what all clouds have in
 * common: the number of masters, their zones, the node network and the credentials. It passes the other fields on
 * unchecked, and the plan shows changes to them with an unknown effect.
 */
export class DhctlCloud implements IDhctlInfrastructure {
  /** `a cloud by dhctl`. */
  public readonly name = 'a cloud by dhctl';
  private readonly props: DhctlCloudProps;
  private settingsSource: SettingsSource<DhctlCloudSettings>;

  /**
   * @throws KV1201 and KV1203 for props that are unknown or of the wrong type, KV1204 for a kind that is not a cloud
   * configuration.
   */
  public constructor(props: DhctlCloudProps) {
    this.props = copyProps('', props, PROPS);
    const { kind } = fieldsAt(this.props.configuration);
    throwIfProblems('', checkSchema(oneOf(CLOUD_KINDS), kind, 'configuration.kind', ANY_TARGET));
  }

  /**
   * The settings with their defaults, for policies and tests: a frozen copy without secrets.
   *
   * @throws KV2215 if no cluster uses it yet.
   */
  public get settings(): DhctlCloudSettings {
    return readSettings(this, this.settingsSource);
  }

  /** No hosts: dhctl names the machines, and their addresses are only known afterwards. */
  public bindHosts(): HostPlan {
    return { hosts: [] };
  }

  /**
   * The configuration of the machines for dhctl.
   *
   * @throws KV1204 if the configuration and the cluster have different numbers of masters, KV3008 if only one of them
   * has an arbiter, KV1510 for a value from Terraform.
   */
  public bindDhctl(context: ClusterContext): DhctlProviderPlan {
    placeSecrets(this.props, context.chart.node.path, 'infrastructure');
    const { configuration, prefix = context.name } = this.props;
    throwIfProblems(context.chart, findTokens(this.props, 'infrastructure'));
    checkMembers(context, configuration);
    const { masterNodeGroup, nodeGroups } = configuration;
    const groups = Array.isArray(nodeGroups) ? nodeGroups.map(withArbiterTraits) : nodeGroups;
    const plan: DhctlProviderPlan = {
      provider: cloudOfKind(configuration.kind)!.provider,
      prefix,
      nodeGroups: nodeGroupsOfProvider(groups),
      cloud: {
        ...configuration,
        masterNodeGroup: isPlain(masterNodeGroup) ? { ...masterNodeGroup, replicas: context.masters } : masterNodeGroup,
        nodeGroups: groups,
      },
    };
    this.settingsSource = () => dhctlCloudSettings(plan);
    return plan;
  }

  /**
   * Does nothing: dhctl creates the machines.
   *
   * @throws KV3007 when the distribution does not use dhctl.
   */
  public bindMachines(context: ClusterContext): MachinePlan {
    return this.settingsSource === undefined ? rejectDistribution(context) : {};
  }
}

function isArbiter(group: unknown): group is Readonly<Record<string, unknown>> {
  return isPlain(group) && group.name === ARBITER;
}

function checkMembers(context: ClusterContext, configuration: CloudConfigurationFields): void {
  const at = 'infrastructure.configuration';
  const { replicas = context.masters } = fieldsAt(configuration, 'masterNodeGroup');
  const hasArbiter = itemsAt(configuration, 'nodeGroups').some(isArbiter);
  const otherCount = problem(
    CORE.notInSet,
    `${at}.masterNodeGroup.replicas`,
    'the number of masters differs from replicas of the cluster',
    {
      given: show(replicas),
      allowed: String(context.masters),
      fix: 'remove it, and set only `replicas` of the cluster',
    },
  );
  const otherArbiter = problem(
    DECKHOUSE.arbiterMachine,
    `${at}.nodeGroups`,
    hasArbiter ? 'there is a group named arbiter, but the cluster has no arbiter' : 'the arbiter has no machine',
    {
      given: `replicas ${context.replicas}`,
      fix: hasArbiter ? "remove the group, or set replicas: '2+arbiter'" : 'add a group named arbiter with one replica',
    },
  );
  throwIfProblems(context.chart, [
    ...(replicas === context.masters ? [] : [otherCount]),
    ...(hasArbiter === context.arbiter ? [] : [otherArbiter]),
  ]);
}

/** Adds the arbiter label and taint to the arbiter's group if they are missing. */
function withArbiterTraits(group: unknown): unknown {
  if (!isArbiter(group)) return group;
  const template = fieldsAt(group, 'nodeTemplate');
  const isMarked = Object.keys(ARBITER_TRAITS.labels ?? {}).every((label) => label in fieldsAt(template, 'labels'));
  return isMarked ? group : { ...group, nodeTemplate: { ...template, ...mergeTemplate(ARBITER_TRAITS, template) } };
}
