import { throwIfProblems } from '../core/errors/diagnostic';
import type { FindingDetails } from '../core/errors/error';
import { KvorumError, raise } from '../core/errors/error';
import { show } from '../core/errors/format';
import { rememberProps } from '../core/errors/given-props';
import { hasMark } from '../core/mark';
import { ANY_TARGET, checkSchema } from '../core/schema/check-schema';
import { ANYTHING, copyProps, LIST, OBJECT, TEXT } from '../core/schema/props';
import { object, optional, text } from '../core/schema/schema';
import { placeSecrets } from '../core/schema/snapshot';
import { findTokens } from '../core/schema/token-in-output';
import { LABEL_KEY_FORM } from '../core/values/labels';
import { setClusterEtcd } from '../etcd/cluster-etcd';
import { newestImageTag } from '../etcd/of-kubernetes';
import { setEtcdQuota } from '../etcd/quota';
import type { ClusterContext } from '../roles/cluster-context';
import type { ClusterDescription } from '../roles/cluster-description';
import type { ClusterOption } from '../roles/cluster-options';
import type { DistributionPlan } from '../roles/plans';
import type { ClusterChoice, DistributionInput, IDistribution } from '../roles/roles';
import type { SettingsSource } from '../roles/settings';
import { readSettings } from '../roles/settings';
import type { RunbookFile } from '../runbooks/file';
import type { Plan } from '../runbooks/plan';
import type { Refusal } from '../runbooks/refusal';
import { archiveSettingsOf } from './archive-settings';
import { describeCluster } from './changes/describe-cluster';
import { hasImportedId } from './changes/imported-ids';
import { withMachineStep } from './changes/machine-change';
import type * as Runbooks from './cluster-runbooks';
import { DECKHOUSE } from './codes';
import { DeckhouseCluster } from './deckhouse-cluster';
import type { DeckhouseProps } from './deckhouse-props';
import type { DeckhouseClusterSettings } from './deckhouse-settings';
import { deckhouseSettings } from './deckhouse-settings';
import { installSteps } from './dhctl/install-steps';
import { GIVEN_PROPS } from './given-props';
import { OBJECT_NAME } from './kinds/kind';
import type * as Backup from './off-cluster-backup';
import { DeckhouseRelease, targetOf } from './release';

const PROPS = object<DeckhouseProps>({
  release: ANYTHING,
  cni: ANYTHING,
  deckhouse: OBJECT,
  global: OBJECT,
  controlPlaneManager: OBJECT,
  audit: ANYTHING,
  nodeManager: OBJECT,
  userAuthn: OBJECT,
  certManager: OBJECT,
  masters: OBJECT,
  install: OBJECT,
  init: OBJECT,
  selectorLabel: TEXT,
  credentialsName: TEXT,
  existingCredentials: TEXT,
  internalNetworkCIDRs: LIST,
});

const NAMES = object<Pick<DeckhouseProps, 'selectorLabel' | 'credentialsName' | 'existingCredentials'>>({
  selectorLabel: optional(text(LABEL_KEY_FORM)),
  credentialsName: optional(text(OBJECT_NAME)),
  existingCredentials: optional(text(OBJECT_NAME)),
});

const DISTRIBUTION = Symbol.for('kvorum/Deckhouse');

/** The Deckhouse Kubernetes Platform. */
export class Deckhouse implements IDistribution {
  /** Whether `x` is this distribution, also when it comes from another copy of the library. */
  public static isDeckhouse(x: unknown): x is Deckhouse {
    return hasMark(x, DISTRIBUTION);
  }

  /** `Deckhouse`. */
  public readonly name = 'Deckhouse';
  /** All options except an external etcd: Deckhouse runs its etcd on the masters. */
  public readonly serves: readonly ClusterOption[] = ['audit', 'endpoint', 'etcd.backup', 'scheduler'];
  /** Names of nodes and StaticInstances can contain dots. */
  public readonly hostNames = 'subdomain' as const;
  /** Nodes get the labels, taints and settings of their groups. */
  public readonly hostGroups = true;
  private readonly props: DeckhouseProps;
  private bound: DeckhouseCluster | undefined;
  private settingsSource: SettingsSource<DeckhouseClusterSettings>;

  /**
   * @throws KV3001 if the release is not a DeckhouseRelease, KV1201 and KV1203 for props that are unknown or of the
   * wrong type, KV1206 for a label or name that is invalid in Kubernetes.
   */
  public constructor(props: DeckhouseProps = {}) {
    this.props = copyProps('', props, PROPS);
    const { release, selectorLabel, credentialsName, existingCredentials } = this.props;
    throwIfProblems('', checkSchema(NAMES, { selectorLabel, credentialsName, existingCredentials }, '', ANY_TARGET));
    if (release !== undefined && !DeckhouseRelease.isDeckhouseRelease(release)) {
      raise(
        new KvorumError(DECKHOUSE.unknownRelease, undefined, {
          message: 'the release is not a DeckhouseRelease',
          property: 'release',
          given: show(release),
          allowed: "DeckhouseRelease.V1_76, or DeckhouseRelease.of('1.76')",
        }),
      );
    }
    Object.defineProperty(this, DISTRIBUTION, { value: true });
  }

  /**
   * The objects and files of the cluster.
   *
   * @throws KV3005 if no cluster uses this distribution yet.
   */
  public get cluster(): DeckhouseCluster {
    if (this.bound !== undefined) return this.bound;
    return raise(
      new KvorumError(DECKHOUSE.notBound, undefined, {
        message: 'this distribution has not been passed to a cluster yet',
      }),
    );
  }

  /**
   * The settings with their defaults, for policies and tests: a frozen copy without secrets. They are read from the
   * objects as they are at that moment, with their patches.
   *
   * @throws KV2215 if no cluster uses it yet.
   */
  public get settings(): DeckhouseClusterSettings {
    return readSettings(this, this.settingsSource);
  }

  /** Deckhouse makes its own backups, which have only a schedule and a folder. The other options are for their copies. */
  public conflicts({ etcd, turnedOff = [] }: ClusterChoice): readonly FindingDetails[] {
    const allowed = ['schedule', 'hostPath', 'offCluster', ...(etcd?.backup?.offCluster ? COPY_OPTIONS : [])];
    const unknown = Object.keys(etcd?.backup ?? {})
      .filter((option) => !allowed.includes(option))
      .map((option) => ({
        message: `the etcd backup of Deckhouse has no option ${option}`,
        property: `etcd.backup.${option}`,
        given: option,
        allowed: allowed.join(', '),
        fix: COPY_OPTIONS.includes(option) ? 'remove it, or set offCluster' : 'remove it',
      }));
    const switches = turnedOff.map((option) => ({
      message: 'Deckhouse turns this off in a module setting',
      property: option,
      given: 'false',
      fix: `remove it, and set \`controlPlaneManager: ${option === 'audit' ? NO_AUDIT : NO_BACKUP}\` on Deckhouse`,
    }));
    return [...unknown, ...switches];
  }

  /** Creates module settings, node groups, static nodes and the dhctl files. */
  public bindDistribution(context: ClusterContext, input: DistributionInput): DistributionPlan {
    placeSecrets(this.props, context.chart.node.path, 'distribution');
    rememberProps(context.chart, { distribution: this.props, etcd: input.etcd }, GIVEN_PROPS);
    const { install, init } = this.props;
    throwIfProblems(context.chart, findTokens({ install, init }, 'distribution'));
    const release = targetOf(context.chart, this.props.release);
    release.setFor(context.chart);
    this.bound = new DeckhouseCluster(context, input, this.props, release);
    this.settingsSource = () => deckhouseSettings(context, this.cluster, input);
    setEtcdQuota(context.chart, () => archiveSettingsOf(context.chart).etcdQuota);
    // Deckhouse's own image has a digest that only the cluster knows.
    const { etcdVersion: version } = release;
    setClusterEtcd(context.chart, () => ({ version, image: `registry.k8s.io/etcd:${newestImageTag(version)}` }));
    const backup = input.etcd?.backup;
    if (backup?.offCluster !== undefined) loadBackup().addOffClusterBackup(context.chart, backup.offCluster, backup);
    const steps = withMachineStep(installSteps(context, this.bound, input.hosts), context, this.bound.dhctl);
    const { masterNodeGroup, controlPlaneManager } = this.bound;
    return { defaultChild: masterNodeGroup, steps, _audit: controlPlaneManager.auditPolicy?.policy };
  }

  /** The runbooks of a cluster whose hosts the program defines, or whose machines dhctl creates. */
  public operations(context: ClusterContext, input: DistributionInput): readonly RunbookFile[] {
    const isKnown = context.deployed !== undefined || this.cluster.dhctl !== undefined || input.hosts.hosts.length > 0;
    return isKnown ? loadRunbooks().clusterRunbooks(context, input, this.cluster) : [];
  }

  /** The runbooks for a change of the masters, the workers or the release. */
  public changePlans(context: ClusterContext, input: DistributionInput): readonly (Plan | Refusal)[] {
    return loadRunbooks().changePlans(context, input, this.cluster);
  }

  /**
   * What the lock records: the release, settings that cannot change in a running cluster, and settings that only
   * runbooks can change.
   */
  public describe(context: ClusterContext, { hosts }: DistributionInput): ClusterDescription {
    const masters = hosts.hosts.filter(({ role }) => role !== 'worker').map(({ name }) => name);
    return { ...describeCluster(context, this.cluster.release, masters), _mayBeImported: hasImportedId };
  }
}

const NO_AUDIT = '{ apiserver: { auditPolicyEnabled: false, basicAuditPolicyEnabled: false } }';
const NO_BACKUP = '{ etcd: { backup: { enabled: false } } }';

/** The options of `etcd.backup` that are passed on to `DeckhouseArchiveCopy`. */
const COPY_OPTIONS = [
  ...['encryption', 'name', 'namespace', 'node', 'suspend'],
  ...['deadline', 'startingDeadline', 'workSize', 'memoryLimit'],
];

function loadBackup(): typeof Backup {
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- loaded for the first cluster with off-cluster copies
  return require('./off-cluster-backup') as typeof Backup;
}

/** Loads the Deckhouse runbooks on demand: many programs only check or preview a cluster. */
function loadRunbooks(): typeof Runbooks {
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- loaded for the first cluster that writes runbooks
  return require('./cluster-runbooks') as typeof Runbooks;
}
