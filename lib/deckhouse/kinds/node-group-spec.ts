import { ANY_LABEL_PATTERN } from '../../core/schema/patterns';
import type { FieldsOf } from '../../core/schema/schema';
import { either, flag, integer, list, object, oneOf, optional, required, text } from '../../core/schema/schema';
import type { PlatformKind } from './kind';
import type { NodeGroupGpu } from './node-group-gpu';
import { GPU } from './node-group-gpu';
import type { NodeGroupCloudInstances, NodeGroupStaticInstances, NodeTemplate } from './node-group-instances';
import { CLOUD_INSTANCES, NODE_TEMPLATE, STATIC_INSTANCES } from './node-group-instances';
import type { NodeGroupCri, NodeGroupKubelet } from './node-group-node';
import { CRI, KUBELET } from './node-group-node';

/** Where the machines of a group come from. */
export type NodeType = 'CloudEphemeral' | 'CloudPermanent' | 'CloudStatic' | 'Static';

/** A day of the week. */
export type WeekDay = 'Mon' | 'Tue' | 'Wed' | 'Thu' | 'Fri' | 'Sat' | 'Sun';

/** A daily time window in which nodes can be disrupted. */
export interface DisruptionWindow {
  /** Start, `HH:MM` in UTC. */
  readonly from: string;
  /** End, `HH:MM` in UTC. Later than `from`. */
  readonly to: string;
  /**
   * Days of the week.
   *
   * @default - every day
   */
  readonly days?: readonly WeekDay[];
}

/** Options of disruptive updates without an approval. */
export interface AutomaticDisruptions {
  /**
   * Drain the node before the disruption.
   *
   * @default true
   */
  readonly drainBeforeApproval?: boolean;
  /**
   * When disruptions are allowed.
   *
   * @default - always
   */
  readonly windows?: readonly DisruptionWindow[];
}

/** Options of disruptive updates that replace the machine. */
export interface RollingUpdateDisruptions {
  /**
   * When disruptions are allowed.
   *
   * @default - always
   */
  readonly windows?: readonly DisruptionWindow[];
}

/** How updates that disrupt the workload of a node are approved. */
export interface NodeGroupDisruptions {
  /**
   * `Manual`: an operator approves each node. `Automatic`: no approval is needed. `RollingUpdate`: the node is replaced
   * (CloudEphemeral only). Required if `disruptions` is set.
   */
  readonly approvalMode: 'Manual' | 'Automatic' | 'RollingUpdate';
  /**
   * Options of `Automatic`.
   *
   * @default - drain first, at any time
   */
  readonly automatic?: AutomaticDisruptions;
  /**
   * Options of `RollingUpdate`.
   *
   * @default - at any time
   */
  readonly rollingUpdate?: RollingUpdateDisruptions;
}

/** How many nodes are updated at the same time. */
export interface NodeGroupUpdate {
  /**
   * A number of nodes, or a percentage of the group, for example `20%`.
   *
   * @default 1
   */
  readonly maxConcurrent?: number | string;
}

/** A resilience test of the workload: nodes are removed at random. */
export interface NodeGroupChaos {
  /**
   * `DrainAndDelete` drains and deletes a random node in each period.
   *
   * @default 'Disabled'
   */
  readonly mode?: 'Disabled' | 'DrainAndDelete';
  /**
   * The period in hours and minutes, for example `6h`, `1h30m`, `45m`.
   *
   * @default '6h'
   */
  readonly period?: string;
}

/** Options of the watchdog. */
export interface FencingWatchdog {
  /**
   * Time without contact to the cluster after which the kernel of the node panics: a number with one of `s`, `m`, `h`.
   *
   * @default '60s'
   */
  readonly timeout?: string;
}

/** Fencing of a node that has lost contact with the cluster. */
export interface NodeGroupFencing {
  /**
   * How soon the node stops. It stays down until it is restarted by hand. `Watchdog` is the only mode before 1.78, and then means
   * `Slow`. A node survives a pause of the API of 7 s with `Critical`, 21 s with `Normal`, and 45 s with `Slow`.
   */
  readonly mode: 'Watchdog' | 'Disabled' | 'Critical' | 'Normal' | 'Slow';
  /**
   * Options of the watchdog. They are ignored from 1.78 on.
   *
   * Since 1.76.
   *
   * @default - a timeout of 60 s
   */
  readonly watchdog?: FencingWatchdog;
}

/** Changes that Deckhouse can make in the operating system. */
export interface NodeGroupOperatingSystem {
  /**
   * Deprecated: whether Deckhouse keeps the kernel up to date.
   *
   * @default true
   */
  readonly manageKernel?: boolean;
}

/** The container runtime, the kubelet, and how nodes are updated and removed. */
export interface CommonNodeGroupSpec {
  /**
   * How disruptive updates are approved.
   *
   * @default - Automatic
   */
  readonly disruptions?: NodeGroupDisruptions;
  /**
   * The container runtime.
   *
   * @default - the cluster's `defaultCRI`
   */
  readonly cri?: NodeGroupCri;
  /**
   * Options of the kubelet.
   *
   * @default - the Deckhouse default
   */
  readonly kubelet?: NodeGroupKubelet;
  /**
   * How many nodes are updated at the same time.
   *
   * @default - one
   */
  readonly update?: NodeGroupUpdate;
  /**
   * A resilience test that removes nodes at random.
   *
   * @default - off
   */
  readonly chaos?: NodeGroupChaos;
  /**
   * What happens with a node that has lost contact with the cluster.
   *
   * @default - nothing
   */
  readonly fencing?: NodeGroupFencing;
  /**
   * Time limit for draining a node, in seconds: 30 to 7200 from 1.78 on. Since 1.69.
   *
   * @default - the Deckhouse default: eviction is attempted for 5 minutes, then Pods are deleted
   */
  readonly nodeDrainTimeoutSecond?: number;
  /**
   * Sharing of GPUs.
   *
   * Since 1.71.
   *
   * @default - none
   */
  readonly gpu?: NodeGroupGpu;
}

/** Options of the nodes that all types of groups have. */
export interface NodeGroupTraits extends NodeTemplate, CommonNodeGroupSpec {}

/**
 * The fields of a NodeGroup.
 *
 * @see https://deckhouse.io/modules/node-manager/cr.html#nodegroup
 */
export interface NodeGroupSpec extends CommonNodeGroupSpec {
  /** Where the machines come from. It cannot be changed later. */
  readonly nodeType: NodeType;
  /**
   * `Immutable` nodes have neither SSH nor a shell, so runbooks cannot log in to them. It cannot be changed later. Since 1.78.
   *
   * @default 'Mutable'
   */
  readonly systemType?: 'Mutable' | 'Immutable';
  /**
   * The cluster's provider, such as `yandex`, or `None` for static nodes. Since 1.78.
   *
   * @default - none
   */
  readonly providerType?: string;
  /**
   * Machines that the cluster sets up over SSH. For Static and CloudStatic.
   *
   * @default - nodes are added by a script that an operator runs on them
   */
  readonly staticInstances?: NodeGroupStaticInstances;
  /**
   * Machines that the cluster creates in the cloud. Required for CloudEphemeral. From 1.78, a CloudPermanent group of a migrated
   * provider has it too, and `minPerZone` is its total size.
   *
   * @default - none
   */
  readonly cloudInstances?: NodeGroupCloudInstances;
  /**
   * Labels, annotations and taints of the nodes.
   *
   * @default - none
   */
  readonly nodeTemplate?: NodeTemplate;
  /**
   * Deprecated options of the operating system.
   *
   * @default - none
   */
  readonly operatingSystem?: NodeGroupOperatingSystem;
}

const SINCE_1_78 = { since: '1.78' };
const TIME = { pattern: /^(?:\d|[01]\d|2[0-3]):[0-5]\d$/, form: 'HH:MM from 0:00 to 23:59, UTC' };

/** The schema of daily time windows. */
export const WINDOWS = list(
  object<DisruptionWindow>({
    from: required(text(TIME)),
    to: required(text(TIME)),
    days: optional(list(oneOf<WeekDay>(['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun']), { unique: true })),
  }),
);

export const COMMON_FIELDS: FieldsOf<CommonNodeGroupSpec> = {
  disruptions: optional(
    object<NodeGroupDisruptions>({
      approvalMode: required(oneOf(['Manual', 'Automatic', 'RollingUpdate'])),
      automatic: optional(
        object<AutomaticDisruptions>({
          drainBeforeApproval: optional(flag(), { platformDefault: 'true' }),
          windows: optional(WINDOWS),
        }),
      ),
      rollingUpdate: optional(object<RollingUpdateDisruptions>({ windows: optional(WINDOWS) })),
    }),
  ),
  cri: optional(CRI),
  kubelet: optional(KUBELET, { change: 'restarts kubelet' }),
  update: optional(
    object<NodeGroupUpdate>({
      maxConcurrent: optional(
        either(
          integer({ min: 1 }),
          text({ pattern: /^([1-9]\d*|[1-9]\d?%|100%)$/, form: 'a number from 1, or 1% to 100%' }),
        ),
        { platformDefault: '1' },
      ),
    }),
  ),
  chaos: optional(
    object<NodeGroupChaos>({
      mode: optional(oneOf(['Disabled', 'DrainAndDelete']), { platformDefault: 'Disabled' }),
      period: optional(
        text({ pattern: /^(\d+h(\d+m)?|\d+m)$/, form: 'hours and minutes, for example 6h, 1h30m, 45m' }),
        {
          platformDefault: '6h',
        },
      ),
    }),
  ),
  fencing: optional(
    object<NodeGroupFencing>({
      mode: required(
        oneOf(['Watchdog', 'Disabled', 'Critical', 'Normal', 'Slow'], {
          Disabled: SINCE_1_78,
          Critical: SINCE_1_78,
          Normal: SINCE_1_78,
          Slow: SINCE_1_78,
        }),
      ),
      watchdog: optional(
        object<FencingWatchdog>({
          timeout: optional(text({ pattern: /^\d+[smh]$/, form: 'one number and one of s, m, h' }), {
            platformDefault: '60s',
          }),
        }),
        { since: '1.76', instead: 'leave it out: the timeout is 60 s before that release' },
      ),
    }),
  ),
  gpu: optional(GPU, { since: '1.71', change: 'unknown' }),
  nodeDrainTimeoutSecond: optional(integer({ min: 0, unit: 's' }), { since: '1.69' }),
};

export const NODE_GROUP_SPEC = object<NodeGroupSpec>({
  nodeType: required(oneOf<NodeType>(['CloudEphemeral', 'CloudPermanent', 'CloudStatic', 'Static']), {
    change: 'refused',
  }),
  systemType: optional(oneOf(['Mutable', 'Immutable']), {
    ...SINCE_1_78,
    platformDefault: 'Mutable',
    change: 'refused',
  }),
  providerType: optional(text(), SINCE_1_78),
  staticInstances: optional(STATIC_INSTANCES),
  cloudInstances: optional(CLOUD_INSTANCES),
  nodeTemplate: optional(NODE_TEMPLATE),
  ...COMMON_FIELDS,
  operatingSystem: optional(
    object<NodeGroupOperatingSystem>({ manageKernel: optional(flag(), { platformDefault: 'true' }) }),
  ),
});

export const NODE_GROUP: PlatformKind = {
  kind: 'NodeGroup',
  apiVersions: [{ since: '1.66', apiVersion: 'deckhouse.io/v1' }],
  fields: { spec: required(NODE_GROUP_SPEC) },
  name: {
    type: 'string',
    ...ANY_LABEL_PATTERN,
    maxLength: 42,
  },
};
