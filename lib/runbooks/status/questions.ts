/** The code that `status.sh` runs on hosts. Each line that it prints is a word and its value. */
import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import { certificatesOf } from '../cluster';
import { COPIES } from '../steps/processes';
import clientQuestions from './client-questions.sh';
import hostQuestions from './host-questions.sh';
import sharedState from './shared-state.sh';

const HOST = new BashFile(hostQuestions);
const CLIENT = new BashFile(clientQuestions);
const SHARED_STATE = new BashFile(sharedState);

/** Where the kubelet, the container runtime and the components write. */
const KUBERNETES_PLACES =
  '/var/lib/ /var/lib/kubelet /var/lib/containerd /var/log/ /var/log/pods /etc/kubernetes /run/';
const KUBERNETES_PORTS = [6443, 10250];

/** Functions that query the cluster's DNS. */
export const DNS_QUESTIONS = CLIENT.lines('dns');

/** The questions about the objects of the cluster, for one master. */
export const CLUSTER_QUESTIONS = [
  HOST.lines('opening'),
  CLIENT.lines('requests'),
  CLIENT.lines('cluster'),
  'finish',
].join('\n');

/** The folder with the etcd certificates. */
export function etcdPki({ places }: RunbookCluster): string {
  return places.ca.slice(0, places.ca.lastIndexOf('/'));
}

/** The TLS options of etcdctl and curl. */
export function etcdCredentials({ places: { ca, certificate, key } }: RunbookCluster): string {
  return `--cacert ${ca} --cert ${certificate} --key ${key}`;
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
    HOST.lines('programs', { unit }),
    HOST.lines('connections', { ports, credentials }),
    hasEtcd ? HOST.lines('etcd', { credentials, port: clientPort }) : HOST.lines('servers'),
    HOST.lines('disks', {
      places: `${hasEtcd ? `${dataDir} ` : ''}${hasKubernetes ? KUBERNETES_PLACES : '/var/lib/ /var/log/'}`,
      data_dir: dataDir,
      filled_by: hasEtcd ? HOST.lines('filled_by', { data_dir: dataDir }) : '',
    }),
    HOST.lines('certificates', { files: folders.map((folder) => `${folder}/*.crt`).join(' ') }),
    ...(hasKubernetes ? [HOST.lines('copies', { copies: COPIES })] : []),
    ...(hasEtcd ? [HOST.lines('pace'), HOST.lines('backups')] : []),
    ...(hasEtcd && hasKubernetes ? [HOST.lines('bootstrap_flag')] : []),
    parts.status.questions,
    ...(hasKubernetes ? clientQuestionsFor(cluster) : []),
    'finish',
  ].join('\n');
}

function clientQuestionsFor(cluster: RunbookCluster): readonly string[] {
  const { publicUrl: url } = cluster.parts.status;
  return [
    SHARED_STATE.lines('questions', { pki: certificatesOf(cluster) }),
    DNS_QUESTIONS,
    CLIENT.lines('dns_service'),
    CLIENT.lines('requests'),
    CLIENT.lines('clients', { public_endpoint: url === undefined ? '' : CLIENT.lines('public_endpoint', { url }) }),
  ];
}

/** The shell function that asks a worker. */
export function askWorker({ places, parts }: RunbookCluster): string {
  const questions = [
    HOST.lines('opening'),
    HOST.lines('identity'),
    HOST.lines('programs', { unit: '' }),
    DNS_QUESTIONS,
    CLIENT.lines('dns_service'),
    HOST.lines('disks', { places: KUBERNETES_PLACES, data_dir: places.dataDir, filled_by: '' }),
    HOST.lines('certificates', { files: '' }),
    HOST.lines('worker'),
    parts.status.workerQuestions ?? '',
    'finish',
  ];
  return `ask_worker() {\n  ask_host "$1" << 'HOST'\n${questions.join('\n')}\nHOST\n}`;
}
