import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem, throwIfProblems } from '../../core/errors/diagnostic';
import { KvorumError, raise } from '../../core/errors/error';
import { Findings } from '../../core/errors/findings';
import { propertyPath, show } from '../../core/errors/format';
import { ANY_TARGET, checkSchema, isPlain } from '../../core/schema/check-schema';
import { fieldHint } from '../../core/schema/field-hints';
import { withoutAbsent } from '../../core/schema/fields-at';
import { copyProps } from '../../core/schema/props';
import type { ObjectSchema, Schema } from '../../core/schema/schema';
import { flag, object, optional, text } from '../../core/schema/schema';
import { placeSecrets } from '../../core/schema/snapshot';
import { findTokens } from '../../core/schema/token-in-output';
import type { SecretValue } from '../../core/secrets/secret-value';
import type { ClusterContext } from '../../roles/cluster-context';
import type { HostPlan, MachinePlan } from '../../roles/plans';
import type { SettingsSource } from '../../roles/settings';
import { readSettings } from '../../roles/settings';
import { claimName, cloudFolderClaim } from '../../topology/cluster-name';
import type { YandexZone } from '../../yandex/facts/zones';
import { DECKHOUSE } from '../codes';
import type {
  YandexDhcpOptions,
  YandexNatInstance,
  YandexPermanentNodeGroup,
} from '../kinds/dhctl/yandex-cluster-configuration';
import type {
  YandexMasterInstanceClass,
  YandexPermanentInstanceClass,
} from '../kinds/dhctl/yandex-cluster-instance-class';
import { YANDEX_MASTER_INSTANCE_CLASS } from '../kinds/dhctl/yandex-cluster-instance-class';
import { ARBITER, ARBITER_TRAITS } from '../nodes/arbiter';
import { DeckhouseRelease } from '../release';
import { firstReleaseWith } from '../release-features';
import type { DhctlYandexCloudSettings } from './cloud-settings';
import { dhctlYandexSettings } from './cloud-settings';
import { bindZones } from './default-zones';
import type { DhctlProviderPlan, IDhctlInfrastructure } from './dhctl-infrastructure';
import { nodeGroupsOfProvider, rejectDistribution } from './dhctl-infrastructure';

/** The masters of a cluster in Yandex Cloud. */
export interface YandexMasters {
  /**
   * The machines of the masters. `diskType`, `diskSizeGB` and `etcdDiskSizeGb` are always written, because Deckhouse's
   * documentation and its schemas disagree about the defaults.
   */
  readonly instanceClass: YandexMasterInstanceClass;
  /**
   * Zones of the masters. Machines are distributed over them in alphabetical order.
   *
   * @default - the cluster's zones
   */
  readonly zones?: readonly YandexZone[];
}

/** The machine of the etcd arbiter. */
export interface YandexArbiter {
  /** The machine: at least 2 cores and 4096 MB. */
  readonly instanceClass: YandexPermanentInstanceClass;
  /**
   * Zone of the machine: one without a master.
   *
   * @default - the first of the cluster's zones
   */
  readonly zones?: readonly YandexZone[];
}

/** Props of `DhctlYandexCloud`. */
export interface DhctlYandexCloudProps {
  /** The ID of the cloud. It cannot be changed later. */
  readonly cloudID: string;
  /** The ID of the folder. It cannot be changed later. */
  readonly folderID: string;
  /** The key of the service account, as JSON text. */
  readonly serviceAccountJSON: SecretValue;
  /** Public SSH key for the machines, as a line of an authorized_keys file. */
  readonly sshPublicKey: string;
  /**
   * How machines reach the Internet. `Standard`: the cloud's NAT. `WithNATInstance`: a separate NAT machine.
   * `WithoutNAT`: a public address for each machine, from its `externalIPAddresses`.
   */
  readonly layout: 'Standard' | 'WithoutNAT' | 'WithNATInstance';
  /** The network of the machines. It is split into four equal parts, one per zone. It cannot be changed later. */
  readonly nodeNetworkCIDR: string;
  /** The masters. */
  readonly masters: YandexMasters;
  /**
   * The etcd arbiter, with `replicas: '2+arbiter'`.
   *
   * @default - none
   */
  readonly arbiter?: YandexArbiter;
  /**
   * Prefix of the names of machines and disks. It cannot be changed later.
   *
   * @default - the cluster's name
   */
  readonly prefix?: string;
  /**
   * The zones of the cluster. With `all`, the configuration lists none, and dhctl uses every zone that it knows.
   *
   * @default - ru-central1-a, -d and, if the release supports it, -e; or those of `existingZoneToSubnetIDMap`. A cluster
   * in the lock keeps its zones
   */
  readonly zones?: readonly YandexZone[] | 'all';
  /**
   * Groups of machines, other than the masters, that dhctl creates and maintains. Their NodeGroups are written as well.
   *
   * @default - none
   */
  readonly nodeGroups?: readonly YandexPermanentNodeGroup[];
  /**
   * The NAT machine, with layout WithNATInstance.
   *
   * @default - none
   */
  readonly withNATInstance?: YandexNatInstance;
  /**
   * The ID of an existing network.
   *
   * @default - a new one
   */
  readonly existingNetworkID?: string;
  /**
   * The IDs of existing subnets, by zone.
   *
   * @default - new ones
   */
  readonly existingZoneToSubnetIDMap?: Readonly<Record<string, string>>;
  /**
   * Labels of every resource in the cloud.
   *
   * @default - none
   */
  readonly labels?: Readonly<Record<string, string>>;
  /**
   * Domain name and DNS servers that machines get through DHCP.
   *
   * @default - the cloud's
   */
  readonly dhcpOptions?: YandexDhcpOptions;
  /**
   * Whether the running cluster has had the migration that Deckhouse 1.78 requires. The NodeGroups of the masters and
   * of `nodeGroups` then keep the number, zones and class of their machines. Without it, applying them erases these.
   * A new cluster is not migrated.
   *
   * @default - false before 1.78; from 1.78 on, the synth fails with KV3021 until you set it
   */
  readonly migrated?: boolean;
  /**
   * With `migrated`: the names of the groups' YandexInstanceClasses, such as `{ master: 'large' }`.
   *
   * @default - the names that the migration gives them
   */
  readonly instanceClassNames?: Readonly<Record<string, string>>;
}

/**
 * Machines in Yandex Cloud that dhctl creates with its own Terraform. For Deckhouse only. It writes a
 * YandexClusterConfiguration to `kvorum.out/<cluster>/dhctl/config.yml`, and the NodeGroups of these machines.
 */
export class DhctlYandexCloud implements IDhctlInfrastructure {
  /** `Yandex Cloud by dhctl`. */
  public readonly name = 'Yandex Cloud by dhctl';
  private settingsSource: SettingsSource<DhctlYandexCloudSettings>;
  private readonly props: DhctlYandexCloudProps;

  /**
   * @throws KV1203 when the props are not an object.
   */
  public constructor(props: DhctlYandexCloudProps) {
    this.props = copyProps('', props);
  }

  /**
   * The settings with their defaults, for policies and tests: a frozen copy without secrets.
   *
   * @throws KV2215 if no cluster uses it yet.
   */
  public get settings(): DhctlYandexCloudSettings {
    return readSettings(this, this.settingsSource);
  }

  /** No hosts: dhctl names the machines, and their addresses are only known afterwards. */
  public bindHosts(): HostPlan {
    return { hosts: [] };
  }

  /**
   * The configuration of the machines for dhctl.
   *
   * @throws KV1201 for properties that masters or the arbiter do not have, KV3008 if the arbiter has no machine, or
   * there is an arbiter machine but the cluster has no arbiter, KV1207 for `migrated` before 1.78, KV1510 for a
   * value from Terraform.
   */
  public bindDhctl(context: ClusterContext): DhctlProviderPlan {
    placeSecrets(this.props, context.chart.node.path, 'infrastructure');
    const {
      cloudID,
      folderID,
      serviceAccountJSON,
      masters,
      arbiter,
      nodeGroups = [],
      prefix = context.name,
      migrated,
      instanceClassNames = {},
      ...rest
    } = this.props;
    const { path } = context.chart.node;
    throwIfProblems(path, [
      ...findTokens(this.props, 'infrastructure'),
      ...checkIdNames(rest),
      ...checkUnknownFields(masters, 'masters'),
      ...checkUnknownFields(arbiter, 'arbiter'),
      ...checkMigration(this.props, DeckhouseRelease.find(context.chart)),
    ]);
    claimName(context.chart, () => cloudFolderClaim(folderID, prefix));
    checkArbiter(context, arbiter);
    if (migrated === undefined) reportUnknownMigration(context);
    const ownGroups = arbiter === undefined ? [] : [arbiterGroup(arbiter)];
    // In plain JavaScript the groups can be any value. The YandexClusterConfiguration schema rejects invalid ones.
    const permanent = Array.isArray(nodeGroups)
      ? [...ownGroups, ...(nodeGroups as readonly YandexPermanentNodeGroup[])]
      : nodeGroups;
    const instanceClass = {
      diskType: 'network-ssd' as const,
      diskSizeGB: 50,
      etcdDiskSizeGb: 10,
      ...(masters as YandexMasters | undefined)?.instanceClass,
    } as YandexMasterInstanceClass;
    const plan: DhctlProviderPlan = {
      provider: 'Yandex',
      prefix,
      nodeGroups: nodeGroupsOfProvider(permanent),
      ...(migrated === true && { migratedClasses: instanceClassNames }),
      yandex: withoutAbsent({
        ...rest,
        zones: bindZones(context, this.props, [masters, permanent].flat()),
        provider: { cloudID, folderID, serviceAccountJSON },
        masterNodeGroup: withoutAbsent({ replicas: context.masters, zones: masters?.zones, instanceClass }),
        nodeGroups: permanent.length === 0 ? undefined : permanent,
      }),
    };
    this.settingsSource = () => dhctlYandexSettings(plan);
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

/** The document has these two fields in `provider`, so its schema could not suggest them. `YandexCloud` spells one `folderId`. */
function checkIdNames(others: object): readonly Diagnostic[] {
  return Object.keys(others).flatMap((key) => {
    const fix = fieldHint(key, ['cloudID', 'folderID']);
    if (fix === undefined) return [];
    return problem(CORE.unknownField, propertyPath('infrastructure', key), `the field ${show(key)} is unknown`, {
      fix,
    });
  });
}

const MACHINE = (YANDEX_MASTER_INSTANCE_CLASS as ObjectSchema).fields;

/** Reports unknown fields of the masters or the arbiter. In plain JavaScript, `instanceClass` fields can end up there. */
function checkUnknownFields(given: unknown, name: string): readonly Diagnostic[] {
  if (!isPlain(given)) return [];
  const { instanceClass: _instanceClass, zones: _zones, ...unknown } = given;
  return Object.keys(unknown).map((key) =>
    problem(CORE.unknownField, propertyPath(`infrastructure.${name}`, key), `the field ${show(key)} is unknown`, {
      allowed: 'instanceClass, zones',
      ...(Object.hasOwn(MACHINE, key) ? { fix: 'move it into instanceClass' } : {}),
    }),
  );
}

/** Neither the program nor the lock can tell, and a wrong guess erases the number and class of the machines. */
function reportUnknownMigration({ chart }: ClusterContext): void {
  const release = DeckhouseRelease.find(chart);
  if (release?.has('providerMigration') !== true) return;
  Findings.of(chart).report(DECKHOUSE.unknownMigration, {
    message: `the program does not say whether the cluster has had the migration that ${release.name} requires`,
    property: 'infrastructure.migrated',
  });
}

function checkMigration(
  { migrated, instanceClassNames, arbiter, nodeGroups }: DhctlYandexCloudProps,
  release: DeckhouseRelease | undefined,
): readonly Diagnostic[] {
  if (migrated === true && release?.has('providerMigration') === false) {
    const first = firstReleaseWith('providerMigration');
    return [
      problem(CORE.notYetKnown, 'infrastructure.migrated', `the migration of Yandex Cloud needs release ${first}`, {
        given: release.name,
        allowed: `${first} and later`,
        fix: 'set `release` to the one that the cluster runs, or remove `migrated`',
      }),
    ];
  }
  const groups = [
    'master',
    ...(arbiter === undefined ? [] : [ARBITER]),
    ...nodeGroupsOfProvider(nodeGroups).map(({ name }) => name),
  ];
  const names = Object.fromEntries(groups.map((name) => [name, optional(text({ minLength: 1 }))]));
  const schema = object<Pick<DhctlYandexCloudProps, 'migrated' | 'instanceClassNames'>>({
    migrated: optional(flag()),
    instanceClassNames: optional(object<Partial<Record<string, string>>>(names) as Schema<Record<string, string>>),
  });
  return checkSchema(schema, { migrated, instanceClassNames }, 'infrastructure', ANY_TARGET);
}

function checkArbiter(context: ClusterContext, arbiter: YandexArbiter | undefined): void {
  if (context.arbiter === (arbiter !== undefined)) return;
  raise(
    new KvorumError(DECKHOUSE.arbiterMachine, context.chart, {
      message: context.arbiter
        ? 'the arbiter has no machine'
        : 'the infrastructure has an arbiter machine, and the cluster has no arbiter',
      property: 'infrastructure.arbiter',
      given: `replicas ${context.replicas}`,
      fix: context.arbiter ? 'add infrastructure.arbiter' : "remove it, or set replicas: '2+arbiter'",
    }),
  );
}

function arbiterGroup({ instanceClass, zones }: YandexArbiter): YandexPermanentNodeGroup {
  return withoutAbsent({ name: ARBITER, replicas: 1, zones, instanceClass, nodeTemplate: ARBITER_TRAITS });
}
