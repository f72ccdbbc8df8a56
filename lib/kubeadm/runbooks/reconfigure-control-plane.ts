import { quoteBashWord } from '../../core/output/bash-word';
import { PLAIN_PATH_PATTERN } from '../../core/schema/patterns';
import { flag, object, optional, required, text as textField } from '../../core/schema/schema';
import { BashFile } from '../../runbooks/bash-file';
import type { RunbookHost } from '../../runbooks/host';
import type { Procedure } from '../../runbooks/procedure';
import { ONLY_ACCESS, requireNoAlerts } from '../../runbooks/procedure';
import type { Step } from '../../runbooks/step';
import { backUp, findTools } from '../../runbooks/steps/backup';
import { handOver } from '../../runbooks/steps/leader';
import { checkMembers } from '../../runbooks/steps/members';
import { checkKubectlTarget } from '../../runbooks/steps/nodes';
import { restartFunctions, SET_MANIFEST } from '../../runbooks/steps/static-pods';
import { checkMasterHealth } from '../../runbooks/steps/works';
import { extractBashMessages, text } from '../../runbooks/text';
import { PATCHES } from '../facts/paths';
import type { KubeadmRunbookCluster } from './cluster';
import { CLUSTER_CONFIGURATION } from './cluster';
import source from './reconfigure-control-plane.sh';
import { configureAddons } from './settings/addons';
import { applyEtcdSettings, rollBackInterruptedEtcd } from './settings/etcd-flags';
import { KEEP_PATCHES } from './settings/metrics';
import { keepAcceptedEdits } from './settings/origins';
import { finishSettings, MARK_UNFINISHED, UNMARK_THIS_RUN, withMark } from './settings/unfinished';
import {
  ROLLBACK_CHECKS,
  ROLLBACK_SECONDS,
  rollbackLines,
  rollBackInterrupted,
  WITHOUT_ROLLBACK,
} from './steps/api-server-rollback';
import { defineComparison, FIND_WANTED, printInitConfiguration } from './steps/manifest-settings';
import { confirmEditsBeforeSettings } from './steps/manual-edits';
import type { NewFile } from './steps/new-files';
import { copyNewFiles, WAITING_FILES, waitingPath } from './steps/new-files';

const BASH = new BashFile(source);

/** An audit policy on the masters. */
export interface PolicyOnMasters {
  /** Its path, as the flag `--audit-policy-file` has it. */
  readonly path: string;
  /** Its text. */
  readonly content: string;
}

/** Props of `KubeadmRunbooks.reconfigureControlPlane`. */
export interface ReconfigureControlPlaneProps {
  /** The new kubeadm `ClusterConfiguration`, as YAML. The cluster keeps its current Kubernetes version. */
  readonly configuration: string;
  /**
   * The new audit policy.
   *
   * @default - the masters keep the one that they have
   */
  readonly auditPolicy?: PolicyOnMasters;
  /**
   * The folder on the masters with patches for the files that kubeadm writes.
   *
   * @default - there are none
   */
  readonly patches?: string;
  /**
   * Whether each API server gets a new certificate, with the `certSANs` of the configuration. The masters need openssl
   * and the key of the CA.
   *
   * @default false
   */
  readonly newCertificates?: boolean;
  /**
   * Whether the etcd members on the masters get the flags of the configuration too, before the other components.
   *
   * @default false
   */
  readonly includesEtcd?: boolean;
}

/** The schema of `ReconfigureControlPlaneProps`. */
export const RECONFIGURE = object<ReconfigureControlPlaneProps>({
  configuration: required(CLUSTER_CONFIGURATION),
  auditPolicy: optional(
    object<PolicyOnMasters>({ path: required(textField(PLAIN_PATH_PATTERN)), content: required(textField()) }),
  ),
  patches: optional(textField(PLAIN_PATH_PATTERN)),
  newCertificates: optional(flag()),
  includesEtcd: optional(flag()),
});

/** The parts of a reconfiguration, between which other runbooks put their own steps. */
export interface Reconfiguration {
  readonly opening: string;
  readonly variables: readonly string[];
  /** The checks and the backup. */
  readonly checks: readonly Step[];
  /** The step that stores the settings in the cluster. */
  readonly store: Step;
  /** The steps that apply them, one master at a time. On a cluster that the library installs, the last one ends the change. */
  readonly restarts: readonly Step[];
}

/** Changes the control plane settings of a kubeadm cluster, one master at a time. */
export function reconfigureControlPlane(
  cluster: KubeadmRunbookCluster,
  props: ReconfigureControlPlaneProps,
  files: readonly NewFile[],
): Procedure {
  const { controlPlane } = cluster;
  // A reverted change may have reached any component, and only the masters know which.
  const includesEtcd = cluster.hasEtcd && (props.includesEtcd ?? controlPlane !== undefined);
  const { opening, variables, checks, store, restarts } = reconfigurationOf(cluster, { ...props, includesEtcd }, files);
  const copies = copyNewFiles(cluster, files);
  const members = includesEtcd ? applyEtcdSettings(cluster, props.patches, abandonChange(cluster)) : [];
  const addons = controlPlane && configureAddons(cluster, controlPlane.wantedAddons, controlPlane.accepted.addons);
  return {
    name: 'reconfigure-control-plane',
    purpose: text('Applies new settings to the control plane, one master at a time.'),
    notFor: text('To change the version, use `upgrade-kubernetes`. If a master is lost, use `replace-master`.'),
    needs: requireNoAlerts(ONLY_ACCESS),
    options: copies.options,
    opening: `${opening}\n${copies.opening}`.trimEnd(),
    variables,
    takesOver: cluster.controlPlane !== undefined,
    steps: [
      ...checks,
      ...copies.steps,
      ...members,
      store,
      ...(addons ? restarts.toSpliced(-1, 0, ...addons) : restarts),
    ],
  };
}

/** The parts of `reconfigureControlPlane`. */
export function reconfigurationOf(
  cluster: KubeadmRunbookCluster,
  { configuration, auditPolicy, patches, newCertificates = false, includesEtcd = false }: ReconfigureControlPlaneProps,
  files: readonly NewFile[] = [],
): Reconfiguration {
  const accepted = cluster.controlPlane?.accepted;
  const values = Object.entries({
    configuration,
    ...(accepted && { accepted_configuration: accepted.configuration }),
    ...(auditPolicy && { policy: auditPolicy.content }),
  });
  return {
    opening: [
      BASH.lines('opening'),
      ...values.map(([name, value]) => `${name}=${quoteBashWord(value.trimEnd())}`),
    ].join('\n'),
    variables: [...values.map(([name]) => name), 'replaced', 'run_id', 'plan'],
    checks: [
      // The other checks need all members, and an API server.
      ...(includesEtcd ? [rollBackInterruptedEtcd(cluster)] : []),
      ...(cluster.masters.length === 1 ? [rollBackInterrupted(cluster)] : []),
      checkMembers(cluster),
      findTools(['serving']),
      backUp(cluster),
      checkKubectlTarget(),
      ...confirmEditsBeforeSettings(cluster, { patches, hasEtcd: includesEtcd }, accepted),
    ],
    store: accepted === undefined ? keepConfiguration() : withMark(keepConfiguration()),
    restarts: [
      ...cluster.masters.flatMap((host) => [
        checkMembers(cluster, { id: `members-${host.name}`, seconds: 60 }),
        applySettingsOrRollBack(cluster, host, { auditPolicy, patches }, files),
        ...(newCertificates || accepted !== undefined ? [certificateNames(cluster, host, newCertificates)] : []),
        checkMasterHealth(cluster, host),
      ]),
      ...(accepted === undefined ? [] : [finishSettings(cluster.masterNames, WAITING_FILES)]),
    ],
  };
}

/** Stores the new settings in the cluster. They have no effect until manifests are generated from them. */
export function keepConfiguration(): Step {
  return {
    ...BASH.step('keep_configuration', { find_wanted: FIND_WANTED }),
    id: 'configuration',
    title: text('The cluster has the new kubeadm settings'),
    hosts: ['workstation'],
    expect: text(
      'The ConfigMap has the settings of the program, with the version of Kubernetes that the cluster has now.',
    ),
    look: "kubectl -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}'",
    seconds: 60,
    takes: '1 s',
    back: text(
      'the old settings are in `~/.kvorum`: write them into the ConfigMap kubeadm-config again; nothing was restarted yet',
    ),
    effects: [],
  };
}

/** What a master's new manifests are made from. */
export interface ManifestSources {
  /** The folder with kubeadm patches. */
  readonly patches: string | undefined;
  /** Code for a master that sets `settings` to the `ClusterConfiguration`. By default it reads the ConfigMap. */
  readonly findSettings?: string;
}

/** Like `applySettings`, with new files. An API server that does not become ready is rolled back, and the script stops. */
function applySettingsOrRollBack(
  cluster: KubeadmRunbookCluster,
  host: RunbookHost,
  { auditPolicy, patches }: Pick<ReconfigureControlPlaneProps, 'auditPolicy' | 'patches'>,
  files: readonly NewFile[],
): Step {
  const policy = auditPolicy && { path: auditPolicy.path, mode: 0o600, source: 'audit-policy' };
  const ofPolicy = policy && { path: policy.path, copy: waitingPath(policy), folder: WAITING_FILES };
  const accepted = cluster.controlPlane?.accepted;
  const step = applySettings(
    cluster,
    host,
    { patches },
    {
      ...rollbackLines(policy === undefined ? files : [...files, policy]),
      ...(accepted && {
        mark_unfinished: MARK_UNFINISHED,
        keep_accepted_edits: keepAcceptedEdits(accepted, defineComparison(cluster, { patches, hasEtcd: false })),
      }),
      write_policy: ofPolicy === undefined ? '' : BASH.lines('write_policy', ofPolicy),
      unless_policy: ofPolicy === undefined ? '' : BASH.lines('unless_policy', ofPolicy),
    },
  );
  return {
    ...step,
    seconds: step.seconds + ROLLBACK_SECONDS,
    ...abandonChange(cluster),
    back: text(
      'an API server that does not become ready is rolled back automatically; the old manifests are also in /var/lib/kvorum/manifests-before',
    ),
  };
}

/** How the script ends after a master has rolled back a component. */
function abandonChange({ controlPlane }: KubeadmRunbookCluster): Pick<Step, 'fallback' | 'messages'> {
  const unmark = controlPlane === undefined ? '' : UNMARK_THIS_RUN;
  const fallback = BASH.lines('abandon_change', { ...ROLLBACK_CHECKS, unmark });
  return { fallback, messages: extractBashMessages(fallback) };
}

const ONLY_MANIFESTS = {
  ...WITHOUT_ROLLBACK,
  write_policy: '',
  unless_policy: '',
  mark_unfinished: '',
  keep_accepted_edits: '',
};

/**
 * Restarts a master's components with the new settings, one at a time. Its etcd is not touched.
 *
 * @param more The lines that deliver files, keep edits and roll back.
 */
export function applySettings(
  cluster: KubeadmRunbookCluster,
  { name }: RunbookHost,
  { patches, findSettings = BASH.lines('find_stored_settings') }: ManifestSources,
  more: Partial<typeof ONLY_MANIFESTS> = {},
): Step {
  const lines = { ...ONLY_MANIFESTS, ...more };
  return {
    ...BASH.step('apply_settings', {
      ...lines,
      new_manifests: BASH.lines('new_manifests', {
        ...lines,
        this_host: printInitConfiguration(cluster, patches),
        find_settings: findSettings,
      }),
      ...(patches === PATCHES ? KEEP_PATCHES : { unless_patches_stored: '', store_patches: '' }),
      hand_over: handOver(cluster),
      restart_functions: restartFunctions(cluster.places),
      set_manifest: SET_MANIFEST,
    }),
    id: `settings-${name}`,
    title: text('The control plane of the host has the new settings'),
    hosts: [name],
    expect: text('All three control plane components have restarted with the flags from the new manifests.'),
    look: 'ps -o lstart=,args= -p "$(pgrep -d, -f \'^kube-(apiserver|scheduler|controller-manager) \')"',
    seconds: 300,
    back: text(
      'move the old manifests from /var/lib/kvorum/manifests-before back to /etc/kubernetes/manifests; the other masters work meanwhile',
    ),
    changesHost: true,
    effects: [
      { type: 'hand over', host: name },
      { type: 'restart', host: name },
    ],
  };
}

/** The API server reads a new certificate without a restart. */
function certificateNames(cluster: KubeadmRunbookCluster, { name }: RunbookHost, hasNewNames: boolean): Step {
  const { pki } = cluster;
  return {
    ...BASH.step('certificate_names', {
      pki,
      unless_issued_here: hasNewNames ? '' : BASH.lines('unless_issued_here', { pki }),
      new_certificate: BASH.lines('new_certificate', { pki, this_host: printInitConfiguration(cluster) }),
    }),
    id: `certificate-${name}`,
    title: text('The API server presents a certificate with the new names'),
    hosts: [name],
    expect: text('All names and addresses of `certSANs`.'),
    look: 'openssl s_client -connect "$address:6443" < /dev/null | openssl x509 -noout -ext subjectAltName',
    seconds: 180,
    back: text('unpack the archive in /var/lib/kvorum'),
    effects: [],
  };
}
