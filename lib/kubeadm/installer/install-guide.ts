import { printable } from '../../core/printable';
import type { ClusterPlan } from '../cluster-plan';
import { ADMIN_CONFIG } from '../hosts/paths';

/** Renders `BOOT.md` for hosts that an installer sets up. */
export function renderInstallGuide({ name, hosts, props, firstMaster, endpoint }: ClusterPlan): string {
  const isNew = props.phase === 'bootstrap';
  const kubectl = `ssh ${firstMaster.address} sudo kubectl --kubeconfig=${ADMIN_CONFIG}`;
  const lines = [
    `# Install ${printable(name).replace(/[[\]<>*_`\\]/g, '\\$&')}`,
    '',
    `Kubernetes ${props.kubernetesVersion.version} on these hosts. Each needs SSH access, and root or sudo without a password.`,
    '',
    '| host | role | address | system |',
    '|---|---|---|---|',
    ...hosts.map(
      (host) => `| ${host.name} | ${host.role} | ${host.address.ifFixed} | ${host.machine?.os?.toString()} |`,
    ),
    '',
    'The installers in `hosts/` contain keys of the cluster. Do not commit them.',
    '',
    '## Run apply.sh',
    '',
    '```sh',
    './apply.sh --check   # reports every problem, and changes nothing',
    './apply.sh',
    '```',
    '',
    isNew
      ? `${firstMaster.name} creates the cluster, but only if every master answers and has no etcd data.`
      : 'New workers join the running cluster. A new master needs a runbook, and no host creates a cluster.',
    "You can interrupt the script and run it again. For another user or a jump host, set `KVORUM_SSH='ssh -l ops -J JUMP_HOST'`.",
    '',
    '## When all nodes are Ready',
    '',
    `- Check them: \`${kubectl} get nodes\`.`,
    `- Apply the manifests in \`dist/\`, or no backups run: \`${kubectl} apply -f - < FILE\` for each file.`,
    `- To use kubectl from another machine, copy ${ADMIN_CONFIG} from a master. That machine must reach ${endpoint.host}:${endpoint.port}.`,
    ...(isNew
      ? ["- Set `phase: 'steady'` in the program. Until then the masters keep the bootstrap token valid."]
      : []),
    '- Record the cluster in the lock: `npx kvorum accept --adopt`.',
    '',
    '## If it fails',
    '',
    '| problem | where to look on the host |',
    '|---|---|',
    '| a package is not installed | `/var/log/kvorum-apt.log` |',
    '| a host does not join | `journalctl -u kvorum-init -u kvorum-join -u kubelet`. Usually an image cannot be pulled |',
    `| nodes stay NotReady, or CoreDNS does not start | \`journalctl -u kvorum-network\` on ${firstMaster.name}, and \`kubectl get pods -A\` |`,
  ];
  return `${lines.join('\n')}\n`;
}
