import { printable } from '../../core/errors/printable';
import type { ClusterPlan } from '../cluster-plan';
import { API_SERVER_PORT, apiUrl } from '../cluster-plan';
import { CA_FILE, DISCOVERY_FILE, FOLDER, JOIN_FILE, KUBEADM_FILE, MEMBER_MARK, PATCHES, SEEDS, STATE } from './paths';

/** Input of the scripts. Every text but the name of the cluster is a name, an address or a path of plain characters. */
export interface ScriptInput {
  readonly plan: ClusterPlan;
  readonly host: string;
  readonly isMaster: boolean;
  /** The URL of the API server that must be ready before the host joins. */
  readonly waitsFor: string;
}

const MANIFESTS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'];

/**
 * Things that kubeadm would stumble over in another try: its own files, and components that still run. It uses them again
 * when it is told to. Not among these is what a first try must not find.
 */
function knownFrom({ isMaster }: ScriptInput): readonly string[] {
  const ports = isMaster ? [API_SERVER_PORT, 10257, 10259, 2379, 2380, 10250] : [10250];
  return [
    ...ports.map((port) => `Port-${port}`),
    ...(isMaster ? MANIFESTS.map((name) => `FileAvailable--etc-kubernetes-manifests-${name}.yaml`) : []),
    ...(isMaster ? ['DirAvailable--var-lib-etcd'] : []),
  ];
}

/** The preflight checks that every try ignores. */
function ignoredChecks({ plan }: ScriptInput): readonly string[] {
  // kubeadm 1.31 requires conntrack, which Fedora CoreOS lacks. Only kube-proxy calls it, and its image has one.
  const conntrack = plan.props.kubernetesVersion.isAtLeast(32) ? [] : ['FileExisting-conntrack'];
  return ['FileAvailable--etc-kubernetes-pki-ca.crt', ...conntrack];
}

/** Exists once a host has begun to join, or the first master to make the cluster. */
const BEGUN = { init: `${STATE}/begun-init`, join: `${STATE}/begun-join` } as const;

/** The script that makes a host a member of the cluster. It can be cut off at any moment, and is then run again. */
export function joinScript(input: ScriptInput): string {
  const { plan, host, waitsFor } = input;
  const isFirst = plan.firstMaster.name === host && plan.props.phase === 'bootstrap';
  return text([
    ...header(input, `Makes the host ${host} a member of the cluster ${printable(plan.name)}.`),
    `ready ${waitsFor} || echo 'waiting for ${waitsFor}'`,
    `until ready ${waitsFor}; do sleep 2; done`,
    ...(input.isMaster ? farewell(host) : []),
    ...preparation(input, 'join'),
    `run_kubeadm join ${isFirst ? JOIN_FILE : KUBEADM_FILE}`,
  ]);
}

/**
 * Waits until the cluster has forgotten the machine that was this master before. kubeadm would ask that one's etcd for minutes, and give up.
 * When the question itself fails, kubeadm says why.
 */
function farewell(host: string): readonly string[] {
  const labels = `kubectl --kubeconfig=${DISCOVERY_FILE} --request-timeout=10s get node ${host} --ignore-not-found --output=jsonpath='{.metadata.labels}'`;
  return [
    '',
    '# has_earlier_node: whether the cluster still counts an earlier machine of this name among its masters.',
    'has_earlier_node() {',
    `  [ ! -e ${BEGUN.join} ] || return 1`,
    `  ${labels} | grep -q node-role.kubernetes.io/control-plane`,
    '}',
    '',
    `! has_earlier_node || echo 'waiting until the cluster has no node ${host} any more: replace-master removes that of the machine before'`,
    'while has_earlier_node; do sleep 5; done',
  ];
}

/** The script that makes the cluster on its first master. */
export function initScript(input: ScriptInput): string {
  const { plan, host } = input;
  const others = plan.masters.filter(({ name }) => name !== host).map(({ address }) => apiUrl(address));
  const join = `exec /bin/sh ${FOLDER}/join.sh`;
  return text([
    ...header(input, `Makes the cluster ${printable(plan.name)} on its first master, ${host}.`),
    '# Where another API server answers, the cluster is there, and this host was rebuilt: it joins.',
    `[ ! -e ${BEGUN.join} ] || ${join}`,
    `if [ ! -e ${BEGUN.init} ]; then`,
    '  for round in 1 2 3; do',
    `    for server in ${[apiUrl(plan.endpoint.host, plan.endpoint.port), ...others].join(' ')}; do`,
    '      if ready "$server"; then',
    '        echo "$server answers: this host joins the cluster"',
    `        ${join}`,
    '      fi',
    '    done',
    '    [ "$round" = 3 ] || sleep 2',
    '  done',
    'fi',
    ...preparation(input, 'init'),
    `run_kubeadm init ${KUBEADM_FILE} --skip-token-print --skip-certificate-key-print`,
  ]);
}

function header({ plan: { props } }: ScriptInput, purpose: string): readonly string[] {
  return [
    '#!/bin/sh',
    `# ${purpose}`,
    '#',
    '# A unit of systemd runs it until it succeeds, and never again after that. Data of etcd are never removed here: this may be the',
    '# last host that has them.',
    'set -eu',
    'umask 022',
    `PATH=${props.programs.directory}:$PATH`,
    'export PATH',
    '',
    '# ready URL: whether the API server there is ready, and one of this cluster.',
    'ready() {',
    `  curl --silent --fail --output /dev/null --max-time 5 --cacert ${CA_FILE} "$1/readyz"`,
    '}',
    '',
    '# run_kubeadm COMMAND CONFIG [OPTION...]',
    'run_kubeadm() {',
    '  command=$1',
    '  config=$2',
    '  shift 2',
    '  kubeadm "$command" --config="$config" --ignore-preflight-errors="$known" "$@"',
    `  touch ${MEMBER_MARK}`,
    '  sync',
    '  # It contains the bootstrap token. A runbook that joins this host again brings a new one.',
    `  rm -f ${DISCOVERY_FILE}`,
    '}',
    '',
  ];
}

/** The lines before each try of kubeadm. */
function preparation(input: ScriptInput, command: keyof typeof BEGUN): readonly string[] {
  const { isMaster } = input;
  return [
    '',
    `mkdir -p ${STATE}`,
    `known=${ignoredChecks(input).join(',')}`,
    `if [ -e ${BEGUN[command]} ]; then`,
    "  echo 'an earlier try was not finished: this one goes on with what it left'",
    '  systemctl stop kubelet.service',
    "  # A power cut may have left any of them empty. kubeadm makes them anew, from the cluster's CAs.",
    "  find /etc/kubernetes -maxdepth 1 -name '*.conf' -delete",
    `  find /etc/kubernetes/pki -type f ! -path ${CA_FILE} -delete`,
    '  rm -rf /var/lib/kubelet/pki',
    `  known=$known,${knownFrom(input).join(',')}`,
    ...(isMaster
      ? [
          'elif [ -e /var/lib/etcd/member ]; then',
          "  echo 'there are data of etcd in /var/lib/etcd, from an earlier life of this host. BOOT.md says what to do with them' >&2",
          '  exit 1',
        ]
      : []),
    'fi',
    `cp -R ${SEEDS}/. /etc/kubernetes/pki/`,
    '# The kubelet refuses to start on a host with swap, unless it is told that it is meant.',
    `rm -f ${PATCHES}/kubeletconfiguration+merge.yaml`,
    'for unit in /etc/systemd/system/*.swap; do',
    `  [ ! -e "$unit" ] || echo 'failSwapOn: false' > ${PATCHES}/kubeletconfiguration+merge.yaml`,
    'done',
    '# Swap in zram or from /etc/fstab has no unit there.',
    `! grep -qs '^/' /proc/swaps || echo 'failSwapOn: false' > ${PATCHES}/kubeletconfiguration+merge.yaml`,
    `touch ${BEGUN[command]}`,
    'sync',
    '',
  ];
}

function text(lines: readonly string[]): string {
  return `${lines.join('\n')}\n`;
}
