import type { DraftRow } from '../../changes/target';

const IN_CONFIG_MAP = 'in the ConfigMap kubeadm-config';

/** How to change the props that no step delivers, by the beginning of their property. */
const ADVICE: Readonly<Record<string, string>> = {
  coreDns: `set dns.disabled ${IN_CONFIG_MAP}. Delete the Deployment coredns, or create it with \`kvorum run restore-addon --addon coredns\``,
  encryption: `change --encryption-provider-config and its file on one master at a time, and ${IN_CONFIG_MAP}. Every API server must read both forms until all Secrets are rewritten`,
  'extraArgs.etcd': `change the flag in /etc/kubernetes/manifests/etcd.yaml on one master at a time, and ${IN_CONFIG_MAP}`,
  'extraArgs.kubelet': 'change the flag in /var/lib/kubelet/kubeadm-flags.env on each host, and restart its kubelet',
  imageRepository: `change imageRepository ${IN_CONFIG_MAP}, the images of CoreDNS and kube-proxy, and those in /etc/kubernetes/manifests on one master at a time`,
  kubeProxy: `set mode in the ConfigMap kube-proxy, and restart its DaemonSet. To remove or add kube-proxy, set proxy.disabled ${IN_CONFIG_MAP}, and delete the DaemonSet or run \`kvorum run restore-addon --addon kube-proxy\``,
};

/** Adds to the row of a manual change how to make it. */
export function withManualAdvice(row: DraftRow): DraftRow {
  const prop = Object.keys(ADVICE).find((name) => `${row.property}.`.startsWith(`${name}.`));
  if (row.target.name !== 'kubeadm' || prop === undefined) return row;
  return { ...row, fix: `${ADVICE[prop]}. Then run \`kvorum accept --by-hand REASON\`` };
}
