/** The code that `status.sh` runs on hosts. Each line that it prints is a key and its value. */
import { prelude } from '../../../core/output/prelude';
import { BashFile } from '../../bash-file';
import type { RunbookCluster } from '../../cluster';
import { certificatesOf } from '../../cluster';
import jobFailure from '../../scheduled-backup/job-failure.sh';
import { UNUSED_SPACE } from '../../script/unused-space';
import { KEPT_DATA } from '../../steps/etcd-disk';
import { FIND_COPIES } from '../../steps/processes';
import { FIND_PROXY_FAILURE, READ_FAILING_REQUESTS } from './api-contact';
import backupSource from './backup.sh';
import clientQuestions from './client.sh';
import clusterSource from './cluster.sh';
import firewallSource from './firewall.sh';
import hostSource from './host.sh';
import networkQuestions from './network.sh';
import sharedState from '../shared-state.sh';

const HOST = new BashFile(hostSource);
const BACKUPS = new BashFile(backupSource);
const CLIENT = new BashFile(clientQuestions);
const CLUSTER = new BashFile(clusterSource);
const FIREWALL = new BashFile(firewallSource);
const NETWORK = new BashFile(networkQuestions);
const SHARED_STATE = new BashFile(sharedState);

/** Where the kubelet, the container runtime and the components write. */
const KUBERNETES_PLACES =
  '/var/lib/ /var/lib/kubelet /var/lib/containerd /var/log/ /var/log/pods /etc/kubernetes /run/';
const KUBERNETES_PORTS = [6443, 10250];

/** Functions that query the cluster's DNS. */
export const DNS_QUESTIONS = NETWORK.lines('dns');

/** Defines `list_stale_addresses` on a host, which checks flannel's bridge. */
export const LIST_STALE_ADDRESSES = NETWORK.definition('list_stale_addresses');

/** Defines `find_drop_policies` on a host, which checks its firewall. */
export const FIND_DROP_POLICIES = ['drops_pods', 'find_drop_policies']
  .map((name) => FIREWALL.definition(name))
  .join('\n');

/** The question for the objects that were changed last, for one master. */
export const RECENT_CHANGES = CLUSTER.lines('recent_changes');

/** The functions that several kinds of questions share. */
export function questionFunctions({ hasEtcd, hasKubernetes, places }: RunbookCluster): string {
  return [
    HOST.lines('opening'),
    prelude('shorten_errors'),
    ...(hasEtcd ? [HOST.lines('hash_members', { port: places.clientPort })] : []),
    ...(hasKubernetes ? [CLUSTER.lines('requests'), SHARED_STATE.lines('digests'), DNS_QUESTIONS] : []),
  ].join('\n');
}

/** The questions about the objects of the cluster, for one master. */
export function clusterQuestions({ parts, hasEtcd, places }: RunbookCluster): string {
  return [
    CLUSTER.lines('cluster', { system_pods: CLUSTER.lines('system_pods') }),
    ...(hasEtcd ? [backupQuestions(places.dataDir)] : []),
    ...(parts.status.clusterQuestions === undefined ? [] : [parts.status.clusterQuestions]),
    'finish',
  ].join('\n');
}

/** The questions about the scheduled backups. */
export function backupQuestions(dataDir: string): string {
  return [
    jobFailure.trimEnd(),
    BACKUPS.lines('schedule'),
    BACKUPS.lines('scheduled_backups', { data_dir: dataDir }),
  ].join('\n');
}

/** The folder with the etcd certificates. */
export function etcdPki({ places }: RunbookCluster): string {
  return places.ca.slice(0, places.ca.lastIndexOf('/'));
}

/** The TLS options of etcdctl and curl. */
export function etcdCredentials({ places: { ca, certificate, key } }: RunbookCluster): string {
  return `--cacert ${ca} --cert ${certificate} --key ${key}`;
}

/** Defines `answer_as_master`, which also serves the hosts of an external etcd, and `answer_as_worker`. */
export function hostQuestions(cluster: RunbookCluster): string {
  const { hasKubernetes, hasEtcd, places, parts, unit = '' } = cluster;
  const data_dir = places.dataDir;
  const nodeQuestions = [
    NETWORK.lines('services'),
    LIST_STALE_ADDRESSES,
    NETWORK.lines('new_pods'),
    FIND_DROP_POLICIES,
    'in_background find_drop_policies',
    READ_FAILING_REQUESTS,
    FIND_PROXY_FAILURE,
    CLIENT.lines('failing_requests'),
    parts.status.workerQuestions ?? '',
  ];
  return [
    HOST.lines('identity'),
    HOST.lines('programs', { unit }),
    HOST.lines('disks', { data_dir, filled_by: hasEtcd ? HOST.lines('filled_by', { data_dir }) : '' }),
    HOST.lines('certificates'),
    HOST.lines('master', { questions: masterQuestions(cluster) }),
    ...(hasKubernetes ? [HOST.lines('node', { questions: nodeQuestions.join('\n'), places: KUBERNETES_PLACES })] : []),
  ].join('\n');
}

function masterQuestions(cluster: RunbookCluster): string {
  const { hasKubernetes, hasEtcd, places, parts } = cluster;
  const { clientPort, peerPort, dataDir } = places;
  const credentials = etcdCredentials(cluster);
  const ports = [...(hasEtcd ? [clientPort, peerPort] : []), ...(hasKubernetes ? KUBERNETES_PORTS : [])].join(' ');
  const folders = [...(hasKubernetes ? [certificatesOf(cluster)] : []), etcdPki(cluster)];
  return [
    ...(hasKubernetes ? [CLUSTER.lines('early')] : []),
    HOST.lines('connections', { ports, credentials }),
    hasEtcd ? HOST.lines('etcd', { credentials, port: clientPort, unused_space: UNUSED_SPACE }) : HOST.lines('servers'),
    ...(hasEtcd && hasKubernetes ? [HOST.lines('early_hashes')] : []),
    `check_disks ${hasEtcd ? `${dataDir} ` : ''}${hasKubernetes ? KUBERNETES_PLACES : '/var/lib/ /var/log/'}`,
    `in_background check_expiry ${folders.map((folder) => `${folder}/*.crt`).join(' ')}`,
    ...(hasKubernetes ? [HOST.lines('copies', { copies: FIND_COPIES })] : []),
    ...(hasEtcd ? [HOST.lines('write_speed'), HOST.lines('backups')] : []),
    ...(hasEtcd && hasKubernetes
      ? [HOST.lines('blank', { data_dir: dataDir, ca: places.ca }), HOST.lines('bootstrap_flag')]
      : []),
    ...(parts.machineScript === undefined ? [] : [HOST.lines('kept_data', { functions: KEPT_DATA })]),
    parts.status.questions,
    ...(hasKubernetes
      ? [
          SHARED_STATE.lines('questions', { pki: certificatesOf(cluster) }),
          'answer_as_node',
          CLIENT.lines('clients', { public_url: parts.status.publicUrl ?? '' }),
        ]
      : []),
  ].join('\n');
}
