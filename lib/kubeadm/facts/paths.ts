// What kvorum puts on the hosts of a kubeadm cluster, in addition to Kubernetes' own files.

/** The folder for the files that a host gets once, from its machine config. */
export const FOLDER = '/etc/kvorum';
/** The folder for a host's state. */
export const STATE = '/var/lib/kvorum';
/** The API's CA, at the path where kubeadm and load balancers look for it. */
export const CA_FILE = '/etc/kubernetes/pki/ca.crt';
/** The original CAs and keys. kubeadm's own folder is rebuilt from them when a join is retried. */
export const SEEDS = `${FOLDER}/pki`;
/** The first certificate of `CA_FILE`, without its chain. */
export const SIGNING_CA_FILE = `${SEEDS}/signing/ca.crt`;
/** The kubeconfig that gives a joining host the API address and its CA. */
export const DISCOVERY_FILE = `${FOLDER}/discovery.conf`;
/** A host's patches to its kubelet configuration. */
export const PATCHES = `${FOLDER}/patches`;
/** The patch that lets the kubelet start on a host with swap. The patch with the program's settings sorts after it. */
export const SWAP_PATCH = `${PATCHES}/kubeletconfiguration-os+merge.json`;
/** The program's values of the labels that a starting kubelet restores on its Node. */
export const KUBELET_LABELS = `${FOLDER}/kubelet-labels`;
/** The program's flags for the kubelet, one a line. A host update copies them into kubeadm's file. */
export const KUBELET_FLAGS = `${FOLDER}/kubelet-flags`;
/** The host's kubeadm configuration, for creating or joining the cluster. */
export const KUBEADM_FILE = `${FOLDER}/kubeadm.yaml`;
/** The configuration with which the first master joins an existing cluster. */
export const JOIN_FILE = `${FOLDER}/join.yaml`;
/** The configuration with which `apply.sh --create-cluster` creates the cluster. It is removed afterwards. */
export const INIT_FILE = `${FOLDER}/init.yaml`;
/** The configuration that renews the bootstrap token. */
export const TOKEN_FILE = `${FOLDER}/token.yaml`;
/** The Pod network manifest, if the program provides its text. */
export const NETWORK_FILE = `${FOLDER}/network.yaml`;
/** The kubeconfig of the administrator on each master. */
export const ADMIN_CONFIG = '/etc/kubernetes/admin.conf';
/** The script that keeps `RECORD`. */
export const RECORD_SCRIPT = `${FOLDER}/record.sh`;
/** The folder with the record of what was delivered to a host. */
export const RECORD = `${STATE}/delivered`;
/** Exists once the host is a member of the cluster. */
export const MEMBER_MARK = `${STATE}/member`;
/** Exists once the Pod network has been applied. */
export const NETWORK_MARK = `${STATE}/network`;

/** The files of a machine config that a host reads only while it joins. */
export const JOIN_FILES: readonly string[] = [
  'kubeadm.yaml',
  'join.yaml',
  'discovery.conf',
  'network.yaml',
  'init.sh',
  'join.sh',
].map((name) => `${FOLDER}/${name}`);

/** The units of a machine config that run only while a host joins. */
export const JOIN_UNITS: readonly string[] = ['kvorum-init.service', 'kvorum-join.service', 'kvorum-network.service'];
