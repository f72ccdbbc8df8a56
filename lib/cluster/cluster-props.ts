import type { ChartProps } from 'cdk8s';

import type { AuditPolicy } from '../audit/policy';
import { auditPolicyProblem } from '../audit/policy';
import { CORE } from '../core/errors/codes';
import type { Diagnostic } from '../core/errors/diagnostic';
import { throwIfProblems } from '../core/errors/diagnostic';
import { KvorumError } from '../core/errors/error';
import { ErrorCollector } from '../core/errors/error-collector';
import { show } from '../core/errors/format';
import { ANY_TARGET, checkSchema } from '../core/schema/check-schema';
import { ANYTHING, copyProps, FLAG, LIST, OBJECT, TEXT } from '../core/schema/props';
import { instance, map, object, optional, text } from '../core/schema/schema';
import { isPlain, passes } from '../core/schema/type-guards';
import { BACKUP_FIELDS } from '../etcd/backup/backup-props';
import { ETCD_CONNECTION } from '../etcd/connection';
import type { ClusterOptions, EtcdBackupOptions, EtcdOptions } from '../roles/cluster-options';
import type { IApiEndpoint, IDistribution, IInfrastructure } from '../roles/roles';
import type { SchedulerExtender } from '../roles/scheduler-extender';
import { TOPOLOGY } from '../topology/codes';
import type { ClusterLogin } from '../topology/login';
import { LOGIN } from '../topology/login';
import type { Replicas } from '../topology/quorum';
import { REPLICAS } from '../topology/quorum';
import { CLUSTER } from './codes';

/** Props of `MultiMasterCluster`. */
export interface MultiMasterClusterProps extends ChartProps {
  /**
   * Number of masters. An even number does not compile, because it tolerates no more losses than the next lower odd
   * one.
   */
  // Not a type alias, because compiler errors would show its name instead of the values.
  readonly replicas: 1 | 3 | 5 | 7 | '2+arbiter';
  /**
   * The cluster's name in commands, in the lock, in file names, in backups and in the cloud: up to 40 lowercase letters,
   * digits and hyphens. Set it in a construct that wraps the cluster. A cluster that is in the lock keeps the name that
   * it has (KV2511).
   *
   * @default - the id of the construct. Commands, the lock and folders use its whole path
   */
  readonly name?: string;
  /**
   * The folder of the cluster's manifests, below the app's `outdir`; `.` is `outdir` itself. If GitOps delivers the
   * manifests, change its path in the same commit.
   *
   * @default - the folder that the lock has. For a new cluster, its name if the app has several clusters, and otherwise `.`
   */
  readonly manifestsFolder?: string;
  /**
   * The Kubernetes distribution.
   *
   * @default - Deckhouse of the default release, with a warning
   */
  readonly distribution?: IDistribution;
  /**
   * Where the machines come from.
   *
   * @default - static hosts that are managed elsewhere, with a warning: no machines and no addresses are written
   */
  readonly infrastructure?: IInfrastructure;
  /**
   * The address of the API, and the load balancer behind it.
   *
   * @default - depends on the distribution
   */
  readonly endpoint?: IApiEndpoint;
  /**
   * How scripts and commands log in to the hosts: user, port, key file and jump host. `KVORUM_SSH` replaces it. Changing
   * it does not change the cluster.
   *
   * @default - `ssh ADDRESS`, with your SSH configuration
   */
  readonly login?: ClusterLogin;
  /**
   * The audit policy of the API server. `false` turns the audit log off on kubeadm.
   *
   * @default - `AuditPolicy.recommended()`, on Deckhouse next to its built-in rules; none with `ExistingKubeadm`
   */
  readonly audit?: AuditPolicy | false;
  /**
   * The etcd backup, or an external etcd.
   *
   * @default - etcd runs on the masters, with the distribution's backup
   */
  readonly etcd?: EtcdOptions;
  /**
   * Scheduler extenders, called in this order.
   *
   * @default - none
   */
  readonly scheduler?: readonly SchedulerExtender[];
  /**
   * Name of the master on which the control plane starts. The others join it.
   *
   * @default - the first master of the infrastructure
   */
  readonly firstMaster?: string;
  /**
   * Whether runbooks are written, if the distribution has any: documents and scripts for work on the running cluster.
   *
   * @default true
   */
  readonly runbooks?: boolean;
  /**
   * New names of the cluster and its hosts, by their names in the lock: `{ production: 'prod' }`. Without it, a rename
   * counts as a removal and an addition.
   *
   * @default - nothing was renamed
   */
  readonly moved?: Readonly<Record<string, string>>;
}

const MOVED = map(text());

const PROPS = object<Partial<MultiMasterClusterProps>>({
  replicas: ANYTHING,
  name: optional(
    text({
      pattern: /^[a-z](?:[a-z\d-]{0,38}[a-z\d])?$/,
      form: 'up to 40 lowercase letters, digits and hyphens, starting with a letter',
    }),
  ),
  manifestsFolder: optional(
    text({ pattern: /^(?:\.|\w[\w.-]*(?:\/\w[\w.-]*)*)$/, form: 'a path below outdir, such as prod, or a dot' }),
  ),
  distribution: ANYTHING,
  infrastructure: ANYTHING,
  endpoint: ANYTHING,
  login: optional(LOGIN),
  audit: ANYTHING,
  etcd: OBJECT,
  scheduler: LIST,
  firstMaster: TEXT,
  runbooks: FLAG,
  moved: OBJECT,
  namespace: TEXT,
  labels: OBJECT,
  disableResourceNameHashes: FLAG,
});

const ETCD = object<EtcdOptions>({
  backup: optional(instance('an object, or false', (value) => value === false || isPlain(value))),
  external: optional(ETCD_CONNECTION),
});
const {
  version: _version,
  image: _image,
  toolImage: _toolImage,
  external: _external,
  ...BACKUP_OPTIONS
} = BACKUP_FIELDS;
const BACKUP = object<EtcdBackupOptions>({ ...BACKUP_OPTIONS, schedule: TEXT, hostPath: TEXT });

/**
 * Reads the props of a cluster once and validates them.
 *
 * @param errors Receives KV2001 for a number of masters that is not one of `Replicas`, and KV1201 for unknown props.
 * Construction continues without those props, so that the same run also shows the problems of the strategies.
 * @throws KV1203 for props of the wrong type, KV2503 for strategies without the methods of their role, and the contents
 * of `errors`.
 */
export function checkClusterProps(
  path: string,
  props: MultiMasterClusterProps,
  errors: ErrorCollector,
): MultiMasterClusterProps {
  const given = copyProps(path, props);
  const problems = checkSchema(PROPS, given, '', ANY_TARGET);
  const isUnknown = ({ type }: Diagnostic): boolean => type === CORE.unknownField;
  errors.attempt(() => throwIfProblems(path, problems.filter(isUnknown)));
  checkReplicas(path, given, errors);
  errors.demand(() => {
    const grave = new ErrorCollector();
    grave.attempt(() =>
      throwIfProblems(
        path,
        problems.filter((problem) => !isUnknown(problem)),
      ),
    );
    checkRoles(path, given, grave);
    checkAudit(path, given.audit, grave);
    if (isPlain(given.etcd)) checkEtcd(path, given.etcd, grave);
    grave.attempt(() => throwIfProblems(path, checkSchema(MOVED, given.moved ?? {}, 'moved', ANY_TARGET)));
    grave.throwAll();
  });
  return REPLICAS.includes(given.replicas) ? given : { ...given, replicas: 3 };
}

/** The options for the distribution. */
export function optionsOf({ audit, etcd, scheduler }: MultiMasterClusterProps): ClusterOptions {
  const { backup, ...withoutBackup } = etcd ?? {};
  return {
    audit: audit === false ? undefined : audit,
    etcd: etcd && { ...withoutBackup, ...(backup && { backup }) },
    scheduler,
    turnedOff: [
      ...(audit === false ? (['audit'] as const) : []),
      ...(backup === false ? (['etcd.backup'] as const) : []),
    ],
  };
}

function checkAudit(path: string, audit: unknown, errors: ErrorCollector): void {
  const problem = audit === undefined || audit === false ? undefined : auditPolicyProblem(path, 'audit', audit);
  if (problem !== undefined) errors.add(problem);
}

function checkEtcd(path: string, etcd: EtcdOptions, errors: ErrorCollector): void {
  const { backup } = etcd;
  const ofBackup = isPlain(backup) ? checkSchema(BACKUP, backup, 'etcd.backup', ANY_TARGET) : [];
  errors.attempt(() => throwIfProblems(path, [...checkSchema(ETCD, etcd, 'etcd', ANY_TARGET), ...ofBackup]));
}

function checkReplicas(path: string, props: MultiMasterClusterProps, errors: ErrorCollector): void {
  const given: unknown = props.replicas;
  if (REPLICAS.includes(given as Replicas)) return;
  // The number of hosts cannot be compared with an invalid number.
  errors.overlook(TOPOLOGY.hostCount);
  errors.add(
    new KvorumError(TOPOLOGY.badReplicas, path, {
      message: 'a control plane cannot have this number of masters',
      property: 'replicas',
      given: show(given),
      allowed: "1, 3, 5, 7, '2+arbiter'",
      fix: given === 2 ? "set replicas: '2+arbiter' (Deckhouse 1.75 and later), or 3" : 'set replicas to 3',
    }),
  );
}

const ROLE_METHODS = [
  ['distribution', ['bindDistribution']],
  ['infrastructure', ['bindHosts', 'bindMachines']],
  ['endpoint', ['bindEndpoint']],
] as const;

function checkRoles(path: string, props: MultiMasterClusterProps, errors: ErrorCollector): void {
  for (const [property, methods] of ROLE_METHODS) {
    const strategy = props[property] as unknown as Readonly<Record<string, unknown>> | undefined;
    if (strategy === undefined) continue;
    const hasMethods = passes(() => methods.every((method) => typeof strategy[method] === 'function'));
    const servesList = property !== 'distribution' || passes(() => Array.isArray(strategy.serves));
    if (hasMethods && servesList) continue;
    const allowed = [...methods, ...(servesList ? [] : ['serves, a list of options'])].join(', ');
    const details = {
      message: 'this object does not implement the interface',
      property,
      given: show(strategy),
      allowed,
    };
    errors.add(new KvorumError(CLUSTER.badRole, path, details));
  }
}
