import { PLAIN_PATH_PATTERN, SUBDOMAIN_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { flag, integer, list, map, object, oneOf, optional, required, text } from '../../core/schema/schema';
import { IPV4_FORM } from '../../core/values/ip';
import { NEWEST_KUBERNETES } from '../../etcd/of-kubernetes';
import type { EtcdVersion } from '../../etcd/version';
import { VERSION } from '../../etcd/version';
import { BashFile } from '../../runbooks/bash-file';
import { CERTIFICATES, CERTIFICATES_FORM } from '../../runbooks/certificates-folder';
import type { ScriptParts } from '../../runbooks/cluster';
import { certificatesOf, newerReleaseNotice, RunbookCluster, staticPodPlaces } from '../../runbooks/cluster';
import type { RunbookHost } from '../../runbooks/host';
import { HOSTS, NAME, validateCount, validateHost } from '../../runbooks/host';
import { NODES } from '../../runbooks/status/nodes';
import { withCaCheck } from './authorities/status';
import { askForExtraFiles, CHECK_EXTRA_FILES } from './extra-files/status';
import type { PlannedMarks } from './host-state/node';
import { hostStatus } from './host-state/status';
import type { KubeadmNodeRegistrations } from './node-registration';
import { NODE_REGISTRATIONS } from './node-registration';
import type { InstalledControlPlane } from './settings/accepted';
import { withSettingsCheck } from './settings/status';
import source from './status/checks.sh';
import { withOpenChoices } from './status/choices';
import renewalSource from './status/renewal.sh';
import repairs from './status/repairs.sh';
import { withUpdateCheck } from './updates/automatic-reboots';
import type { HostUpdates } from './updates/host-updates';
import { HOST_UPDATES } from './updates/host-updates';

/** Props of `KubeadmRunbooks`. */
export interface KubeadmRunbooksProps {
  /**
   * The cluster's name, which is also the name of its backup folder.
   *
   * @default 'cluster'
   */
  readonly name?: string;
  /** The Kubernetes release, for example `1.34`. */
  readonly kubernetes: string;
  /** The etcd version. */
  readonly etcd: EtcdVersion;
  /** Host and port by which kubectl and the nodes reach the API, for example `api.example.org:8443`. */
  readonly endpoint: string;
  /** The masters. Each has an etcd member, unless there is `externalEtcd`. */
  readonly masters: readonly RunbookHost[];
  /**
   * The URLs of an etcd on separate machines, as `--etcd-servers` of the API servers has them. Any number of masters makes sense then.
   *
   * @default - etcd runs on the masters
   */
  readonly externalEtcd?: readonly string[];
  /**
   * The workers.
   *
   * @default - the runbooks list no workers
   */
  readonly workers?: readonly RunbookHost[];
  /**
   * The labels (`KEY=VALUE`) and taints (`KEY=VALUE:EFFECT`) that nodes must have, by node name. The value may be empty.
   * `status.sh` reports missing ones, and `repair-host` restores them. It also removes those given as `KEY-` or `KEY:EFFECT-`.
   *
   * @default - only the control plane label of the masters
   */
  readonly labelsAndTaints?: Readonly<Record<string, readonly string[]>>;
  /**
   * Whether `repair-host` removes the labels and taints that a kubelet registers with, unless they are in `labelsAndTaints`.
   *
   * @default false
   */
  readonly prunesLabelsAndTaints?: boolean;
  /**
   * With `installer`: whether the hosts load image archives before an upgrade.
   *
   * @default false
   */
  readonly hasImageArchives?: boolean;
  /**
   * How a new host becomes a member. `kubeadm`: the runbook runs `kubeadm join` on it. `boot`: it joins automatically
   * when it boots, as hosts of the class `Kubeadm` do.
   *
   * @default 'kubeadm'
   */
  readonly joins?: 'kubeadm' | 'boot';
  /**
   * With `joins: 'kubeadm'`: the kubelet flags, CRI socket and taints of hosts that join.
   *
   * @default - the default of kubeadm
   */
  readonly nodeRegistration?: KubeadmNodeRegistrations;
  /**
   * With `joins: 'kubeadm'`: the folder on the hosts with the kubeadm patches that upgrades, joins and repairs apply.
   *
   * @default - there are none
   */
  readonly patches?: string;
  /**
   * The `ClusterConfiguration` that the masters run, with their manual edits, as YAML. `save-settings` stores it in the cluster.
   *
   * @default - there is no such runbook
   */
  readonly configuration?: string;
  /**
   * With `joins: 'boot'`: the script that installs hosts over SSH, as a path in the folder that contains `runbooks/`.
   *
   * @default - hosts boot from Ignition configs
   */
  readonly installer?: string;
  /**
   * The script that replaces machines in a cloud, as a path in the folder that contains `runbooks/`.
   *
   * @internal
   */
  readonly _machineScript?: string;
  /**
   * Whether the cluster runs a scheduled backup, and `run-scheduled-backup.sh` is next to the runbooks.
   *
   * @internal
   */
  readonly _hasScheduledBackup?: boolean;
  /**
   * Whether the bootstrap token should expire. `status.sh` then reports masters that keep renewing it.
   *
   * @default false
   */
  readonly tokenExpires?: boolean;
  /**
   * The load balancers that run on every master. `status.sh` checks them.
   *
   * @default - none
   */
  readonly balancers?: readonly ('haproxy' | 'keepalived')[];
  /**
   * The address that moves between the masters. `status.sh` shows which master has it.
   *
   * @default - there is none
   */
  readonly virtualIp?: string;
  /**
   * The TCP port at which `virtualIp` serves the API. `status.sh` sends a request to it.
   *
   * @default - no request is sent
   */
  readonly virtualIpPort?: number;
  /**
   * The mode of kube-proxy, for `restore-addon`.
   *
   * @default - kubeadm's default
   */
  readonly kubeProxyMode?: 'iptables' | 'nftables';
  /**
   * The number of the key that encrypts Secrets, in a cluster of the class `Kubeadm`.
   *
   * @default 1
   */
  readonly encryptionKeyNumber?: number;
  /**
   * Whether the masters run Flatcar or Fedora CoreOS, and `update-masters` is among their runbooks.
   *
   * @default false
   */
  readonly updatesByRunbook?: boolean;
  /**
   * How `update-hosts` updates the operating system of the nodes.
   *
   * @default - there is no such runbook
   */
  readonly hostUpdates?: HostUpdates;
  /**
   * `certificatesDir` of the ClusterConfiguration. It must be below /etc/kubernetes.
   *
   * @default /etc/kubernetes/pki
   */
  readonly certificatesDir?: string;
  /**
   * The data folder of the etcd on the masters.
   *
   * @default /var/lib/etcd
   */
  readonly etcdDataDir?: string;
}

/** The URLs by which API servers reach an etcd on separate machines. */
export const ETCD_SERVERS = list(
  text({ pattern: /^https:\/\/[A-Za-z0-9.:[\]-]+:\d{1,5}$/, form: 'https, host and port: https://10.0.0.20:2379' }),
  { minItems: 1, unique: true },
);

/** The schema of a `ClusterConfiguration` as YAML. */
export const CLUSTER_CONFIGURATION = text({
  pattern: /^kubernetesVersion: ./m,
  form: 'a ClusterConfiguration as YAML',
});

const PROPS = object<KubeadmRunbooksProps>({
  name: optional(NAME),
  kubernetes: required(text({ pattern: /^1\.\d{2}(?:\.\d+)?$/, form: 'a release such as 1.34' })),
  etcd: required(VERSION),
  endpoint: required(
    text({ pattern: /^[a-z0-9][a-z0-9.-]*:\d{1,5}$/, form: 'host and port, for example api.example.org:8443' }),
  ),
  masters: required(HOSTS),
  externalEtcd: optional(ETCD_SERVERS),
  workers: optional(HOSTS),
  labelsAndTaints: optional(
    map(
      list(
        text({
          pattern: /^[\w./-]+(?:=[\w.-]*(?::[A-Za-z]+)?|(?::[A-Za-z]+)?-)$/,
          form: 'KEY=VALUE, KEY=VALUE:EFFECT, KEY- or KEY:EFFECT-',
        }),
      ),
      SUBDOMAIN_PATTERN,
    ),
  ),
  prunesLabelsAndTaints: optional(flag()),
  hasImageArchives: optional(flag()),
  joins: optional(oneOf(['kubeadm', 'boot'])),
  nodeRegistration: optional(NODE_REGISTRATIONS),
  patches: optional(text(PLAIN_PATH_PATTERN)),
  configuration: optional(CLUSTER_CONFIGURATION),
  installer: optional(text({ pattern: /^[\w-]+(?:\/[\w-]+)*\.sh$/, form: 'a relative path such as apply.sh' })),
  _machineScript: optional(text()),
  _hasScheduledBackup: optional(flag()),
  tokenExpires: optional(flag()),
  balancers: optional(list(oneOf(['haproxy', 'keepalived']), { unique: true })),
  virtualIp: optional(text(IPV4_FORM)),
  virtualIpPort: optional(integer({ min: 1, max: 65535 })),
  kubeProxyMode: optional(oneOf(['iptables', 'nftables'])),
  encryptionKeyNumber: optional(integer({ min: 1 })),
  updatesByRunbook: optional(flag()),
  hostUpdates: optional(HOST_UPDATES),
  certificatesDir: optional(text(CERTIFICATES_FORM)),
  etcdDataDir: optional(text(PLAIN_PATH_PATTERN)),
});

const BASH = new BashFile(source);
const REPAIRS = new BashFile(repairs);
const RENEWAL = new BashFile(renewalSource);

/** A kubeadm cluster, created by the library or by hand. Either every master has an etcd member, as a static Pod, or none does. */
export class KubeadmRunbookCluster extends RunbookCluster {
  /** Its Kubernetes release. */
  public readonly kubernetes: string;
  /** Host and port of its API. */
  public readonly endpoint: string;
  /** How a new host becomes a member. */
  public readonly joins: 'kubeadm' | 'boot';
  /** What `kubeadm join` registers a host with. */
  public readonly nodeRegistration: KubeadmNodeRegistrations;
  /** The owner's folder of kubeadm patches. Undefined if there is none. */
  public readonly patches: string | undefined;
  /** What `save-settings` stores. Undefined if there is no such runbook. */
  public readonly configuration: string | undefined;
  /** The script that installs hosts over SSH. Undefined if there is none. */
  public readonly installer: string | undefined;
  /** The mode of kube-proxy. Undefined for kubeadm's default. */
  public readonly kubeProxyMode: string | undefined;
  /** The number of the key that encrypts its Secrets. */
  public readonly encryptionKeyNumber: number;
  /** Whether a runbook updates the operating system of its masters. */
  public readonly updatesByRunbook: boolean;
  /** How its nodes are updated. Undefined if no runbook does that. */
  public readonly hostUpdates: HostUpdates | undefined;
  /** The labels and taints that its nodes must have. */
  public readonly marks: PlannedMarks;
  /** Whether a repair removes the other labels and taints of a host's join. */
  public readonly prunesMarks: boolean;
  /** Whether its installer loads image archives. */
  public readonly hasImageArchives: boolean;
  /** Whether `run-scheduled-backup.sh` can back it up. */
  public readonly hasScheduledBackup: boolean;
  /** Set for a cluster that the library installs. Other clusters keep the settings in their ConfigMap. */
  public readonly controlPlane: InstalledControlPlane | undefined;

  /** @throws KV12xx for invalid props, KV8001 for duplicate hosts, KV8002 for a number of masters that is invalid for etcd. */
  public constructor(props: KubeadmRunbooksProps, controlPlane?: InstalledControlPlane) {
    const given = checkProps('', PROPS, props, ({ masters, externalEtcd, workers = [] }) => [
      ...(externalEtcd === undefined || masters.length === 0 ? validateCount(masters, 'masters') : []),
      ...validateHost([...masters, ...workers]),
    ]);
    const { name = 'cluster', kubernetes, etcd, masters, workers = [], externalEtcd: etcdServers } = given;
    const { status, ...others } = buildScriptParts(given);
    const compared = controlPlane === undefined ? status : withOpenChoices(withCaCheck(status), controlPlane.choices);
    const scope = { kubernetes, hasEtcd: etcdServers === undefined };
    const parts = { ...others, status: withSettingsCheck(withUpdateCheck(compared, given), scope, controlPlane) };
    const { certificatesDir, etcdDataDir } = given;
    super({ name, etcd, masters, workers, places: staticPodPlaces(certificatesDir, etcdDataDir), etcdServers, parts });
    this.kubernetes = kubernetes;
    this.controlPlane = controlPlane;
    this.endpoint = given.endpoint;
    this.joins = given.joins ?? 'kubeadm';
    this.nodeRegistration = given.nodeRegistration ?? {};
    this.patches = given.patches;
    this.configuration = given.configuration;
    this.installer = given.installer;
    this.kubeProxyMode = given.kubeProxyMode;
    this.encryptionKeyNumber = given.encryptionKeyNumber ?? 1;
    this.updatesByRunbook = given.updatesByRunbook ?? false;
    this.hostUpdates = given.hostUpdates;
    this.marks = given.labelsAndTaints ?? {};
    this.prunesMarks = given.prunesLabelsAndTaints ?? false;
    this.hasScheduledBackup = given._hasScheduledBackup ?? false;
    this.hasImageArchives = given.hasImageArchives ?? false;
  }

  /** The folder of its certificates. */
  public get pki(): string {
    return certificatesOf(this);
  }

  protected override platform(): Readonly<Record<string, unknown>> {
    const { kubernetes, endpoint, joins } = this;
    return { kubernetes, endpoint, joins };
  }
}

/** The flag for the kubeadm commands that work without the cluster's configuration; empty for the default folder. */
export function certificatesFlag(pki = CERTIFICATES): string {
  return pki === CERTIFICATES ? '' : ` --cert-dir=${pki}`;
}

/** The script lines that report a missing node, by join method. */
const MISSING = { boot: 'joins_at_boot', kubeadm: 'joins_by_kubeadm' } as const;

function buildScriptParts(props: KubeadmRunbooksProps): ScriptParts {
  const { kubernetes: planned, workers = [], externalEtcd, joins = 'kubeadm', balancers = [], virtualIp } = props;
  const { virtualIpPort } = props;
  const address = virtualIp ?? '';
  const askForAddress = virtualIp === undefined ? [] : [BASH.lines('ask_for_address', { address })];
  const programs = ['kubelet', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler', ...balancers];
  const pki = props.certificatesDir ?? CERTIFICATES;
  const hosts = hostStatus({
    pki,
    endpoint: props.endpoint,
    hasEtcd: externalEtcd === undefined,
    hasInstaller: props.installer !== undefined,
    marks: props.labelsAndTaints ?? {},
  });
  return {
    notice: newerReleaseNotice('Kubernetes', props.kubernetes, NEWEST_KUBERNETES),
    programs: undefined,
    itself: undefined,
    machineScript: props._machineScript,
    status: {
      columns: ['api', 'kubelet'],
      installer: props.installer,
      questions: [
        ...(props.tokenExpires === true ? [BASH.lines('ask_for_token')] : []),
        REPAIRS.lines('questions'),
        joins === 'boot' ? RENEWAL.lines('ask_for_renewal') : askForExtraFiles({ pki, patches: props.patches }),
        BASH.lines('questions', {
          ask_for_nodes: NODES.lines('ask_for_nodes'),
          programs: [...(externalEtcd === undefined ? ['etcd'] : []), ...programs].join(' '),
        }),
        hosts.masterQuestions,
      ].join('\n'),
      verdict: [
        hosts.verdict,
        ...(externalEtcd === undefined
          ? []
          : [BASH.lines('check_servers', { planned: [...externalEtcd].sort().join(' ') })]),
      ].join('\n'),
      workerQuestions: [...askForAddress, hosts.workerQuestions].join('\n'),
      workerVerdict: hosts.verdict,
      afterwards: [
        BASH.lines('lost_worker'),
        NODES.lines('unready'),
        NODES.lines('check_nodes', {
          workers: workers.map(({ name }) => name).join(' '),
          of_each: BASH.lines('check_node_plan', { planned }),
        }),
        BASH.lines('check_missing', {
          workers: workers.map(({ name }) => name).join(' '),
          joins: BASH.lines(MISSING[joins]).trim(),
        }),
        BASH.lines('check_unlisted'),
        hosts.afterwards,
        REPAIRS.lines('check_kubeadm_objects'),
        ...(virtualIp === undefined ? [] : [BASH.lines('check_address', { address })]),
        ...(props.tokenExpires === true ? [BASH.lines('check_token')] : []),
        joins === 'boot' ? RENEWAL.lines('check_renewal') : CHECK_EXTRA_FILES,
      ].join('\n'),
      publicUrl:
        virtualIp === undefined || virtualIpPort === undefined ? undefined : `https://${virtualIp}:${virtualIpPort}`,
      renewal: [
        BASH.lines('renewal', { cert_dir: certificatesFlag(props.certificatesDir) }),
        REPAIRS.lines('repairs'),
      ].join('\n'),
    },
  };
}
