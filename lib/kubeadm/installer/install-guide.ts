import { toPrintable } from '../../core/errors/printable';
import type { ClusterPlan } from '../props/cluster-plan';
import { applyScriptPath } from './apply-script';

/** The section of `BOOT.md` that comes before the steps by hand. */
export const APPLY_SECTION: readonly string[] = [
  '## With one command',
  '',
  'Run `npx kvorum apply` in the folder of the program. It runs the steps below, makes a first backup, and writes a kubeconfig and the lock.',
];

/**
 * Renders `BOOT.md` for hosts that an installer sets up.
 *
 * @param notes The infrastructure's lines about creating the machines.
 */
export function renderInstallGuide(plan: ClusterPlan, manifests: string, notes: readonly string[] = []): string {
  const { name, hosts, props, firstMaster } = plan;
  const script = applyScriptPath(plan);
  const command = props.phase === undefined ? `./${script} --create-cluster` : `./${script}`;
  const isNew = props.phase !== 'steady';
  const lines = [
    `# Install ${toPrintable(name).replace(/[[\]<>*_`\\]/g, '\\$&')}`,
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
    ...APPLY_SECTION,
    '',
    ...(notes.length === 0 ? [] : [...notes, '']),
    `## By hand: run ${script}`,
    '',
    '```sh',
    `${command} --check   # reports every problem, and changes nothing`,
    command,
    '```',
    '',
    isNew
      ? `${firstMaster.name} creates the cluster, but only if every master answers and has no etcd data.`
      : 'New workers join the running cluster, and changes reach the other hosts one at a time. A new master needs a runbook.',
    ...(props.phase === undefined
      ? ['Later, run it without `--create-cluster`: it joins new workers, and updates the other hosts.']
      : []),
    'You can interrupt the script and run it again. For another user or a jump host, set `login` of the cluster.',
    '',
    '## By hand: when all nodes are Ready',
    '',
    'In the folder of the program:',
    '',
    '- Get a kubeconfig: `npx kvorum kubeconfig`. Run the `export` command that it prints, then `kubectl get nodes`.',
    `- Apply the manifests, or no backups run: \`kubectl apply -f ${manifests}/\`.`,
    ...(props.phase === 'bootstrap' ? ["- Set `phase: 'steady'` in the program, and run the synth again."] : []),
    '- Record the cluster in the lock: `npx kvorum accept --adopt`.',
    '',
    '## If it fails',
    '',
    '| problem | where to look on the host |',
    '|---|---|',
    '| a package is not installed | `/var/log/kvorum-apt.log` |',
    '| a host does not join | `journalctl -u kvorum-init -u kvorum-join -u kubelet`. Usually an image cannot be pulled |',
    `| nodes stay NotReady, or CoreDNS does not start | ${props.phase === undefined ? '' : `\`journalctl -u kvorum-network\` on ${firstMaster.name}, and `}\`kubectl get pods -A\` |`,
  ];
  return `${lines.join('\n')}\n`;
}
