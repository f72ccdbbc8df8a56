import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import { dataDirPattern } from '../cluster';
import { IS_KNOWN } from './beginning';
import source from './host-functions.sh';

const BASH = new BashFile(source);
const IS_STRANGE = BASH.lines('is_strange');

/**
 * The first lines of a shell on a host, in documents and scripts. They set where binaries are, and how to reach the
 * local etcd member.
 */
export function environment({ places, parts, hasKubernetes, hasEtcd }: RunbookCluster): string {
  const path = 'export PATH=/var/lib/kvorum/bin:/opt/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
  const kubeconfig = 'export KUBECONFIG=/etc/kubernetes/admin.conf';
  if (!hasEtcd) return `${path}\n${kubeconfig}`;
  return [
    path,
    '# A host may have the etcd binaries only inside the etcd container.',
    'export PATH=$PATH:/proc/$(pgrep -o -x etcd)/root/usr/local/bin',
    ...(parts.programs === undefined ? [] : [`export PATH=$PATH:${parts.programs}`]),
    ...(parts.curl === undefined ? [] : [BASH.lines('use_own_curl', { curl: parts.curl })]),
    `export ETCDCTL_ENDPOINTS=https://$address:${places.clientPort} ETCDCTL_COMMAND_TIMEOUT=5s ETCDCTL_DIAL_TIMEOUT=2s`,
    `export ETCDCTL_CACERT=${places.ca}`,
    `export ETCDCTL_CERT=${places.certificate}`,
    `export ETCDCTL_KEY=${places.key}`,
    ...(hasKubernetes ? [kubeconfig] : []),
  ].join('\n');
}

/** The helper functions for checks on a host. They are kept in a variable and sent along with each check. */
export function hostFunctions(cluster: RunbookCluster): string {
  const { places, unit, hasEtcd } = cluster;
  const values = {
    peer_port: places.peerPort,
    client_port: places.clientPort,
    data_dir: unit === undefined ? dataDirPattern(places.dataDir) : places.dataDir,
  };
  const name = BASH.lines(unit === undefined ? 'name_of_pod' : 'name_of_process');
  return [
    "IFS= read -r -d '' host_functions << 'FUNCTIONS' || true",
    BASH.lines('opening', { environment: environment(cluster), is_known: IS_KNOWN }),
    ...(hasEtcd
      ? [BASH.lines('etcd', values), BASH.lines('stranger_in_etcd', { ...values, name, is_strange: IS_STRANGE })]
      : [BASH.lines('masters', { is_strange: IS_STRANGE })]),
    'FUNCTIONS',
  ].join('\n');
}
