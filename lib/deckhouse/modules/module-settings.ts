import { Lazy } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { Construct } from 'constructs';

import type { AuditPolicy } from '../../audit/policy';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { recordedContents } from '../../changes/lock/contents';
import { kindOf, nameOf } from '../../changes/lock/object-keys';
import { pathOf } from '../../core/construct-path';
import { throwIfProblems } from '../../core/errors/diagnostic';
import { orRollback } from '../../core/errors/rollback';
import { markManifestReader } from '../../core/output/rendered';
import { itemsAt } from '../../core/schema/fields-at';
import { ANYTHING, copyProps, FLAG, OBJECT } from '../../core/schema/props';
import { object } from '../../core/schema/schema';
import { addAuditLogReader } from '../audit/audit-log-reader';
import type { AuditLogOptions } from '../audit/audit-options';
import { normalizeAuditOptions, withAudit } from '../audit/audit-options';
import { AuditPolicySecret } from '../audit/audit-policy-secret';
import { constructsBeside } from '../cluster-scope';
import { CLOUD_KINDS } from '../kinds/dhctl/cloud-configuration';
import type { ModuleConfigSpec } from '../kinds/module-config';
import type { DeckhouseRelease, TypedModule } from '../release';
import { targetOf } from '../release';
import { ModuleConfig } from '../resources/cluster-objects';
import { renderedObjectOf } from '../rules/engine/object-of-construct';
import { nodeGroupsOf } from '../rules/engine/rendered-tree';
import type { TaintedGroup } from '../rules/nodes/node-group-tree';
import { customTaintKeys } from '../rules/nodes/node-group-tree';
import type { ControlPlaneManagerSettings } from '../settings/control-plane-manager';
import type { GlobalModuleSettings } from '../settings/global';
import type { NodeManagerSettings } from '../settings/node-manager';
import { toRelease } from '../settings/to-release';
import { withoutAcknowledged } from '../unknown-fields';

/** Options of all module settings constructs. */
export interface ModuleSettingsOptions {
  /**
   * The release for which the settings are written. It determines their version and format.
   *
   * @default - the release of the nearest scope that has one
   */
  readonly release?: DeckhouseRelease;
  /**
   * Whether the module is enabled. Every cluster needs the modules of this library: `false` is for tests.
   *
   * @default true
   */
  readonly enabled?: boolean;
  /**
   * Write version 3 of the settings of `global` and `user-authn` for 1.78. Deckhouse converts version 2, but raises an alert.
   *
   * @default - false; in a `MultiMasterCluster`, true if `controlPlaneManager.network` is set
   */
  readonly newestVersion?: boolean;
}

/** Props of `ControlPlaneManager`. */
export interface ControlPlaneManagerProps extends ModuleSettingsOptions {
  /**
   * The settings, with the fields of the newest release.
   *
   * @default - none: Deckhouse's defaults
   */
  readonly settings?: ControlPlaneManagerSettings;
  /**
   * The audit policy, alone or with the destination of the log. It sets `auditPolicyEnabled`, `basicAuditPolicyEnabled`
   * and `auditLog`, and creates the Secret of the policy.
   *
   * @default - as in the settings
   */
  readonly audit?: AuditPolicy | AuditLogOptions;
}

/** Props of `GlobalSettings`. */
export interface GlobalSettingsProps {
  /**
   * The release for which the settings are written. It determines their version and format.
   *
   * @default - the release of the nearest scope that has one
   */
  readonly release?: DeckhouseRelease;
  /**
   * The settings, with the fields of the newest release.
   *
   * @default - none: Deckhouse's defaults
   */
  readonly settings?: GlobalModuleSettings;
  /**
   * Add the taint keys of all node groups of the cluster to `modules.placement.customTolerationKeys`. If a key is
   * missing there, the nodes of its group never become ready.
   *
   * @default true
   */
  readonly collectTaintKeys?: boolean;
  /**
   * Write version 3 of the settings for 1.78. Deckhouse converts version 2, but raises an alert.
   *
   * @default - false; in a `MultiMasterCluster`, true if `controlPlaneManager.network` is set
   */
  readonly newestVersion?: boolean;
}

/** Props of `NodeManager`. */
export interface NodeManagerProps extends ModuleSettingsOptions {
  /**
   * The settings, with the fields of the newest release.
   *
   * @default - none: Deckhouse's defaults
   */
  readonly settings?: NodeManagerSettings;
}

type Settings = Readonly<Record<string, unknown>>;

/** Base class of module settings: a ModuleConfig as the child `Resource`. */
export abstract class ModuleSettings extends Construct {
  /** The ModuleConfig, for patches. */
  public readonly resource: ModuleConfig;

  /** @internal */
  protected constructor(
    scope: Construct,
    id: string,
    module: TypedModule,
    settings: object,
    options: ModuleSettingsOptions,
    late?: (settings: Settings, construct: IConstruct, release: DeckhouseRelease) => Settings,
  ) {
    const path = pathOf(scope, id);
    const release = targetOf(scope, options.release);
    const converted = toRelease(module, settings, release, options.newestVersion);
    throwIfProblems(path, withoutAcknowledged(converted.problems, scope));
    super(scope, id);
    const isEmpty = (s: Settings): boolean => Object.keys(s).length === 0;
    // Settings and version are written together: Deckhouse rejects settings without a version, and warns about a
    // version without settings.
    const produce = (): ModuleConfigSpec => {
      const written = late?.(converted.settings, this, release) ?? converted.settings;
      return {
        ...(module === 'global' ? {} : { enabled: options.enabled ?? true }),
        ...(isEmpty(written) ? {} : { version: converted.version, settings: written }),
      };
    };
    const spec = Lazy.any({ produce }) as ModuleConfigSpec;
    const make = (): ModuleConfig => new ModuleConfig(this, 'Resource', { metadata: { name: module }, release, spec });
    this.resource = orRollback(this, make);
    if (late !== undefined) markManifestReader(this.resource);
  }
}

/** The props of a module that has only settings. */
export const MODULE = { settings: OBJECT, enabled: FLAG, newestVersion: FLAG, release: ANYTHING };
const CONTROL_PLANE = object<ControlPlaneManagerProps>({ ...MODULE, audit: ANYTHING });
const GLOBAL = object<GlobalSettingsProps>({
  settings: OBJECT,
  collectTaintKeys: FLAG,
  newestVersion: FLAG,
  release: ANYTHING,
});

/** Settings of the control plane: API server, etcd, node timeouts. */
export class ControlPlaneManager extends ModuleSettings {
  /** The Secret with the audit policy; undefined if there is no policy. */
  public readonly auditPolicy: AuditPolicySecret | undefined;

  /**
   * @throws KV12xx for settings that no release accepts, KV1207 and KV1208 for those that the target release does not
   * have, KV3905 when `audit` and the settings contradict each other.
   */
  public constructor(scope: Construct, id: string, props: ControlPlaneManagerProps = {}) {
    const path = pathOf(scope, id);
    const given = copyProps(path, props, CONTROL_PLANE);
    const audit = given.audit === undefined ? undefined : normalizeAuditOptions(path, given.audit);
    const settings = given.settings ?? {};
    const audited = audit === undefined ? undefined : withAudit(path, settings, audit);
    super(scope, id, 'control-plane-manager', audited?.settings ?? settings, given);
    const reader = audit?.reader;
    if (reader !== undefined)
      orRollback(this, () => addAuditLogReader(this, reader, audited?.settings.apiserver?.auditLog));
    if (audit?.policy === undefined || audited === undefined) return;
    const { policy } = audit;
    const { builtInRules } = audited;
    const { release } = this.resource;
    const make = (): AuditPolicySecret => new AuditPolicySecret(this, 'AuditPolicy', { policy, builtInRules, release });
    this.auditPolicy = orRollback(this, make);
  }
}

/** Settings that apply to all modules. */
export class GlobalSettings extends ModuleSettings {
  /**
   * @throws KV12xx for settings that no release accepts, KV1207 and KV1208 for those that the target release does not
   * have.
   */
  public constructor(scope: Construct, id: string, props: GlobalSettingsProps = {}) {
    const given = copyProps(pathOf(scope, id), props, GLOBAL);
    const late = given.collectTaintKeys === false ? undefined : withTaintKeys;
    super(scope, id, 'global', given.settings ?? {}, given, late);
  }
}

/** Settings of the module that manages the nodes. */
export class NodeManager extends ModuleSettings {
  /**
   * @throws KV12xx for settings that no release accepts, KV1207 and KV1208 for those that the target release does not
   * have.
   */
  public constructor(scope: Construct, id: string, props: NodeManagerProps = {}) {
    const given = copyProps(pathOf(scope, id), props, object<NodeManagerProps>(MODULE));
    super(scope, id, 'node-manager', given.settings ?? {}, given);
  }
}

interface Placed {
  readonly modules?: { readonly placement?: { readonly customTolerationKeys?: readonly string[] } };
}

// Only these kinds are inspected, to avoid rendering all other objects.
const HAVE_GROUPS: readonly unknown[] = ['NodeGroup', ...CLOUD_KINDS];

const deployedClusters = new WeakMap<IConstruct, ClusterRecord>();

/** Makes the settings tolerate the taints of a deployed group until it has been deleted, and has left the lock. */
export function tolerateDeployedGroups(settings: GlobalSettings, deployed: ClusterRecord): void {
  deployedClusters.set(settings, deployed);
}

function removedGroups(settings: IConstruct, groups: readonly { readonly name: string }[]): readonly TaintedGroup[] {
  const deployed = deployedClusters.get(settings);
  if (deployed === undefined) return [];
  const kept = new Set(groups.map(({ name }) => name));
  return Object.keys(deployed.objects)
    .filter((key) => kindOf(key) === 'NodeGroup' && !kept.has(nameOf(key)))
    .map((key) => {
      const taints = itemsAt(recordedContents(deployed, key), 'spec.nodeTemplate.taints') as readonly { key: string }[];
      return { fields: { spec: { nodeTemplate: { taints } } } };
    });
}

function withTaintKeys(settings: Settings, construct: IConstruct, release: DeckhouseRelease): Settings {
  const groups = constructsBeside(construct)
    .filter((c) => HAVE_GROUPS.includes((c as { kind?: unknown }).kind))
    .flatMap((c) => renderedObjectOf(c) ?? [])
    .flatMap(nodeGroupsOf);
  const { modules } = settings as Placed;
  const own = modules?.placement?.customTolerationKeys ?? [];
  const collected = customTaintKeys([...groups, ...removedGroups(construct, groups)], release).filter(
    (key) => !own.includes(key),
  );
  if (collected.length === 0) return settings;
  const placement = { ...modules?.placement, customTolerationKeys: [...own, ...collected] };
  return { ...settings, modules: { ...modules, placement } };
}
