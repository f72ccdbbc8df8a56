/** Where Pod networks put their plugins. /usr is read-only on the hosts. */
export const PLUGINS = '/opt/cni/bin';
/** Where CRI-O also looks for plugins by default. */
export const CRIO_PLUGINS = '/usr/libexec/cni';
/** Where Pod networks put their configuration. */
export const NETWORKS = '/etc/cni/net.d';
