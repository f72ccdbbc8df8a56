import type { RunbookText } from '../text';
import { text } from '../text';

/** Command variables that no option sets. Each document explains the ones that it uses. */
export const VARIABLES: Readonly<Record<string, RunbookText>> = {
  its_name: text('the name of the host that the step is about'),
  its_address: text('the address of the host that the step is about'),
  addresses: text('the addresses of all masters, separated by spaces'),
  dead_address: text('the address that the lost master had'),
  identity: text('a name that no earlier restore has used, for example `restore-7`'),
  restored: text('the directory `replaced-$identity` in the etcd data directory'),
  members_after: text('`NAME=PEER_URL` of each member of the new cluster, comma-separated'),
  manifests: text('the directory `scale-masters` next to this document'),
  managed: text('all masters, including new ones, as `managed=(master-1 master-2 master-3)`'),
  gone: text('the other masters'),
  survivor: text('the master whose data is kept'),
  configuration: text('the new `ClusterConfiguration`; copy it from the script'),
  policy: text('the new audit policy; copy it from the script'),
  key: text('the new key, as written in its file'),
  node_group: text('the node group of the host'),
  old_archive: text('the `kubernetes.tar` with the keys, next to the snapshot, or `/dev/null` if there is none'),
  dhctl_state: text('a file for the dhctl state'),
  planned: text('the directory `hosts/$node` next to the directory of this document'),
  apply: text('the path to `libvirt/apply.sh` in the cluster directory'),
  installer: text('the path of the `apply.sh` that installs the hosts (see `BOOT.md`)'),
  found: text('a file for the objects'),
  work: text('an empty folder'),
};
