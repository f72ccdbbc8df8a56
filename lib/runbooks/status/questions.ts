/** The code that `status.sh` runs on hosts. Each line that it prints is a word and its value. */
import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import { certificatesOf } from '../cluster';
import jobFailure from '../scheduled-backup/job-failure.sh';
import { UNUSED_SPACE } from '../script/unused-space';
import { COPIES } from '../steps/processes';
import backupSource from './backup-questions.sh';
import clientQuestions from './client-questions.sh';
import clusterSource from './cluster-questions.sh';
import hostQuestions from './host-questions.sh';
import networkQuestions from './network-questions.sh';
import sharedState from './shared-state.sh';

const HOST = new BashFile(hostQuestions);
const BACKUPS = new BashFile(backupSource);
const CLIENT = new BashFile(clientQuestions);
const CLUSTER = new BashFile(clusterSource);
const NETWORK = new BashFile(networkQuestions);
const SHARED_STATE = new BashFile(sharedState);

/** Where the kubelet, the container runtime and the components write. */
const KUBERNETES_PLACES =
  '/var/lib/ /var/lib/kubelet /var/lib/containerd /var/log/ /var/log/pods /etc/kubernetes /run/';
const KUBERNETES_PORTS = [6443, 10250];

/** Functions that query the cluster's DNS. */
export const DNS_QUESTIONS = NETWORK.lines('dns');

/** What every node is asked about its Pods. */
const NODE_QUESTIONS = [
  DNS_QUESTIONS,
  NETWORK.lines('services'),
  NETWORK.lines('new_pods'),
  CLIENT.lines('failing_requests'),
];

/** The question for the objects that were changed last, for one master. */
export const RECENT_CHANGES = [HOST.lines('opening'), CLUSTER.lines('requests'), CLUSTER.lines('recent_changes')].join(
  '\n',
);

/** The questions about the objects of the cluster, for one master. */
export function clusterQuestions({ parts, hasEtcd, places }: RunbookCluster): string {
  return [
    HOST.lines('opening'),
    CLUSTER.lines('requests'),
    CLUSTER.lines('cluster', { system_pods: CLUSTER.lines('system_pods') }),
    ...(hasEtcd ? [backupQuestions(places.dataDir)] : []),
    ...(parts.status.clusterQuestions === undefined
      ? []
      : [SHARED_STATE.lines('digests'), parts.status.clusterQuestions]),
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

/** The function that asks all etcd members for a hash of their data. */
export function hashQuestions({ places }: RunbookCluster): string {
  return HOST.lines('hash_members', { port: places.clientPort });
}

/** The questions for a master, or for a host of an external etcd. */
export function masterQuestions(cluster: RunbookCluster): string {
  const { hasKubernetes, hasEtcd, places, parts, unit = '' } = cluster;
  const { clientPort, peerPort, dataDir } = places;
  const credentials = etcdCredentials(cluster);
  const ports = [...(hasEtcd ? [clientPort, peerPort] : []), ...(hasKubernetes ? KUBERNETES_PORTS : [])].join(' ');
  const folders = [...(hasKubernetes ? [certificatesOf(cluster)] : []), etcdPki(cluster)];
  return [
    HOST.lines('opening'),
    HOST.lines('identity'),
    ...(hasKubernetes ? [CLUSTER.lines('early')] : []),
    HOST.lines('programs', { unit }),
    HOST.lines('connections', { ports, credentials }),
    hasEtcd ? HOST.lines('etcd', { credentials, port: clientPort, unused_space: UNUSED_SPACE }) : HOST.lines('servers'),
    ...(hasEtcd && hasKubernetes ? [hashQuestions(cluster), HOST.lines('early_hashes')] : []),
    HOST.lines('disks', {
      places: `${hasEtcd ? `${dataDir} ` : ''}${hasKubernetes ? KUBERNETES_PLACES : '/var/lib/ /var/log/'}`,
      data_dir: dataDir,
      filled_by: hasEtcd ? HOST.lines('filled_by', { data_dir: dataDir }) : '',
    }),
    HOST.lines('certificates', { files: folders.map((folder) => `${folder}/*.crt`).join(' ') }),
    ...(hasKubernetes ? [HOST.lines('copies', { copies: COPIES })] : []),
    ...(hasEtcd ? [HOST.lines('pace'), HOST.lines('backups')] : []),
    ...(hasEtcd && hasKubernetes
      ? [HOST.lines('blank', { data_dir: dataDir, ca: places.ca }), HOST.lines('bootstrap_flag')]
      : []),
    parts.status.questions,
    ...(hasKubernetes ? clientQuestionsFor(cluster) : []),
    'finish',
  ].join('\n');
}

function clientQuestionsFor(cluster: RunbookCluster): readonly string[] {
  return [
    SHARED_STATE.lines('digests'),
    SHARED_STATE.lines('questions', { pki: certificatesOf(cluster) }),
    ...NODE_QUESTIONS,
    CLIENT.lines('clients', { public_url: cluster.parts.status.publicUrl ?? '' }),
  ];
}

/** The shell function that asks a worker. */
export function askWorker({ places, parts }: RunbookCluster): string {
  const questions = [
    HOST.lines('opening'),
    HOST.lines('identity'),
    HOST.lines('programs', { unit: '' }),
    ...NODE_QUESTIONS,
    HOST.lines('disks', { places: KUBERNETES_PLACES, data_dir: places.dataDir, filled_by: '' }),
    HOST.lines('certificates', { files: '' }),
    HOST.lines('worker'),
    parts.status.workerQuestions ?? '',
    'finish',
  ];
  return `ask_worker() {\n  ask_host "$1" << 'HOST'\n${questions.join('\n')}\nHOST\n}`;
}
