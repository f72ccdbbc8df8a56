/** Pod traffic crosses bridges, whose packets iptables must see, and requires hosts to forward packets. */
export const POD_TRAFFIC_PARAMETERS = { 'net.ipv4.ip_forward': 1, 'net.bridge.bridge-nf-call-iptables': 1 } as const;

/**
 * Kernel parameters whose defaults do not suit the kubelet. It sets them on startup, or requires them with
 * `protectKernelDefaults`.
 */
export const CHANGED_BY_KUBELET = { 'vm.overcommit_memory': 1, 'kernel.panic': 10, 'kernel.panic_on_oops': 1 } as const;

/** All parameters that the kubelet requires. The others match the kernel defaults. */
export const KUBELET_PARAMETERS = {
  ...CHANGED_BY_KUBELET,
  'vm.panic_on_oom': 0,
  'kernel.keys.root_maxkeys': 1_000_000,
  'kernel.keys.root_maxbytes': 25_000_000,
} as const;
