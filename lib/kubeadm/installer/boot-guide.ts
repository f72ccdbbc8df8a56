import { toPrintable } from '../../core/errors/printable';
import type { MachineOs } from '../../machine/config/machine-os';
import { ADMIN_CONFIG, MEMBER_MARK, NETWORK_MARK, STATE } from '../facts/paths';
import { balancerServices } from '../hosts/balancers';
import type { ImageNeed } from '../hosts/image-needs';
import { imageNeeds } from '../hosts/image-needs';
import type { ClusterPlan } from '../props/cluster-plan';
import { API_SERVER_PORT, apiUrl } from '../props/cluster-plan';
import { applyScriptPath } from './apply-script';
import { APPLY_SECTION } from './install-guide';

/**
 * Renders `BOOT.md`: what happens when the hosts boot, and where to look if it fails.
 *
 * @param notes The infrastructure's section.
 */
export function renderBootGuide(plan: ClusterPlan, manifests: string, notes?: readonly string[]): string {
  const sections = [
    renderIntro(plan),
    APPLY_SECTION,
    images(plan),
    ...(notes === undefined ? [] : [notes]),
    renderBootOrder(plan),
    renderTroubleshooting(plan),
    after(plan, manifests),
    ...(plan.props.phase === undefined ? [] : [byHand(plan)]),
  ];
  return `${sections.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}

function renderIntro({ name, hosts, props }: ClusterPlan): readonly string[] {
  return [
    `# The first boot of ${toPrintable(name).replace(/[[\]<>*_`\\]/g, '\\$&')}`,
    '',
    `Kubernetes ${props.kubernetesVersion.version} on ${hosts.length} hosts. Boot each one with its own Ignition config, in any order:`,
    '',
    '| host | role | config |',
    '|---|---|---|',
    ...hosts.map((host) => `| ${host.name} | ${host.role} | \`hosts/${host.name}/${host.name}.ign\` |`),
    '',
    'The configs contain keys of the cluster. Give each host only its own config, and do not commit them.',
    'If a first boot fails, Ignition prints the whole config: treat the console log and the journal of that boot as secrets.',
    `${props.phase === undefined ? 'Each host needs SSH access, and root or sudo without a password' : 'You do not have to log in'}. A host that loses power continues when it is back.`,
  ];
}

function images(plan: ClusterPlan): readonly string[] {
  const lists = [...imageNeeds(plan)].map(([os, needs]) =>
    ['', `${os.name}:`, '', ...[...needs.map(describeNeed), ...systemNeeds(os)].map((line) => `- ${line}`)].join('\n'),
  );
  return ['## What the image must contain', ...new Set(lists)];
}

function describeNeed({ item, name, version, directories = [] }: ImageNeed): string {
  if (item === 'kubernetes') {
    return `kubeadm, the kubelet and kubectl ${version} in /usr/bin, with \`kubelet.service\` and kubeadm's drop-in for it`;
  }
  if (item === 'cniPlugins') return `${name} in ${directories.join(' or ')}`;
  return item === 'podman' ? name : `${[name, version].join(' ').trim()}, with \`${item}.service\``;
}

/** What the host image must contain. Flatcar and Fedora CoreOS are known to have all of it. */
function systemNeeds(os: MachineOs): readonly string[] {
  const { hasCgroupV2, hasSerialConsole, userWithDefaultPassword: user } = os._traits;
  return [
    'bash, curl, tar, iptables, and the mkfs tools for the filesystems of the data disks',
    ...(hasCgroupV2 ? [] : ['cgroup v2, for Kubernetes 1.35 and later']),
    ...(hasSerialConsole
      ? []
      : ['`console=ttyS0` on the kernel command line, or a failed boot prints nothing on the serial console']),
    ...(user === undefined
      ? []
      : [
          `no default password for \`${user}\`: some builds have one, and it stays unless the program sets \`passwordHash\``,
        ]),
  ];
}

function hasDownloads(plan: ClusterPlan): boolean {
  const { programs, runtime } = plan.props;
  const { options } = runtime._source;
  return (
    programs._source !== 'image' ||
    'cniPlugins' in options ||
    'crictl' in options ||
    balancerServices(plan).some(({ source }) => source === 'bakery')
  );
}

function renderBootOrder(plan: ClusterPlan): readonly string[] {
  const { props, masters, firstMaster, endpoint } = plan;
  const isNew = props.phase === 'bootstrap';
  const [, ...others] = masters;
  const steps = [
    ...(hasDownloads(plan)
      ? ['Each host downloads and verifies its binaries once it has its address (`kvorum-download`).']
      : []),
    ...(isNew
      ? [
          `**${firstMaster.name}** creates the control plane (\`kvorum-init\`). If ${apiUrl(endpoint.host, endpoint.port)} already answers, it joins instead.`,
          ...others.map(
            ({ name }, i) =>
              `**${name}** joins as soon as the API server of ${masters[i]?.name} is ready (\`kvorum-join\`).`,
          ),
        ]
      : [
          `Every host joins the running cluster (\`kvorum-join\`) as soon as ${apiUrl(endpoint.host, endpoint.port)} is ready. No host creates a new cluster${props.phase === undefined ? ' at boot' : ''}.`,
        ]),
    ...(props.phase === undefined
      ? [
          `For a new cluster, run \`./${applyScriptPath(plan)} --create-cluster\`. If every master answers and has no etcd data, ` +
            `**${firstMaster.name}** creates the control plane. Then the other masters join one at a time, and then the workers.`,
        ]
      : []),
    ...(isNew ? ['The workers join as soon as the endpoint is ready (`kvorum-join`).'] : []),
    ...(isNew && (props.network.path ?? props.network.text) !== undefined
      ? [
          `${firstMaster.name} applies the manifest of the Pod network (\`kvorum-network\`). Then the nodes become Ready.`,
        ]
      : []),
  ];
  return [
    '## What happens',
    '',
    ...steps.map((step, i) => `${i + 1}. ${step}`),
    '',
    'Three masters and a worker take one to two minutes, plus the time to download images.',
  ];
}

function renderTroubleshooting(plan: ClusterPlan): readonly string[] {
  const { firstMaster, masters, props } = plan;
  const isNew = props.phase === 'bootstrap';
  const rows = [
    ...(hasDownloads(plan)
      ? [['nothing starts on a host', '`journalctl -u kvorum-download` shows the download that it is retrying.']]
      : []),
    ['a host does not join', '`journalctl -u kvorum-join` on the host shows which API server it is waiting for.'],
    ...(isNew
      ? [
          [
            `${firstMaster.name} does not answer`,
            '`journalctl -u kvorum-init -u kubelet` on the host. Usually an image cannot be pulled.',
          ],
        ]
      : []),
    ['`x509` in a journal', 'The clock of the host is wrong, or it has the config of another cluster.'],
    [
      'nodes stay NotReady',
      `The Pod network is not running: ${props.phase === undefined ? '' : '`journalctl -u kvorum-network` on the first master, and '}\`kubectl get pods -A\`.`,
    ],
    [
      '`there is etcd data`',
      'The host was a master before, and its disk was kept. Check with `etcdctl member list` on another master whether it is still a member. If so, remove the member; then delete `/var/lib/etcd/member` on the host. Never do this on the last host that has the data.',
    ],
    [
      '`waiting until the cluster has no node`',
      'The master was rebuilt, and its old machine is still in the cluster. The runbook `replace-master` removes it; then the host continues automatically.',
    ],
    [
      'a host keeps trying to join',
      `\`ls ${STATE}\` on the host: \`begun-join\` means that it has tried, \`member\` that it has joined.`,
    ],
  ];
  return [
    '## Where to look',
    '',
    'Check each API server directly, because a load balancer hides which one has the problem:',
    '',
    '```sh',
    ...masters.map(
      ({ address }) => `curl --cacert /etc/kubernetes/pki/ca.crt https://${address}:${API_SERVER_PORT}/readyz`,
    ),
    '```',
    '',
    '| problem | what to do |',
    '|---|---|',
    ...rows.map(([seen, look]) => `| ${seen} | ${look} |`),
  ];
}

function after(plan: ClusterPlan, manifests: string): readonly string[] {
  const { firstMaster, props } = plan;
  const isNew = props.phase === 'bootstrap';
  return [
    '## When all nodes are Ready',
    '',
    '- Get a kubeconfig: `npx kvorum kubeconfig`, in the folder of the program. Run the `export` command that it prints.',
    `- If the program has written manifests, such as those of the etcd backup, apply them: \`kubectl apply -f ${manifests}/\`.`,
    `- On each master, \`kubectl\` works for root, with ${ADMIN_CONFIG}.`,
    ...(isNew
      ? [
          "- Set `phase: 'steady'` in the program, and keep the new configs for later rebuilds. With the current ones, " +
            `${firstMaster.name} would create a second cluster if it were rebuilt while the others cannot be reached.`,
        ]
      : []),
    `- ${describeLaterJoins(plan)}`,
    props.phase === undefined
      ? `- Do not remove \`${MEMBER_MARK}\`: without it, a host would repeat its set-up.`
      : `- Do not remove \`${MEMBER_MARK}\` and \`${NETWORK_MARK}\`: without them, a host would repeat its set-up.`,
  ];
}

function describeLaterJoins(plan: ClusterPlan): string {
  const { acceptJoins, phase } = plan.props;
  if (acceptJoins === true)
    return 'The masters keep the bootstrap token valid, so that new hosts can join at any time.';
  if (phase === undefined)
    return `To add a worker, boot it and run \`./${applyScriptPath(plan)}\`, which gives it a bootstrap token.`;
  return (
    'The bootstrap token expires within two days after the last planned host has joined. For a new or rebuilt host, ' +
    '`systemctl start kvorum-token` on any master makes it valid for another day.'
  );
}

function byHand({ hosts, masters }: ClusterPlan): readonly string[] {
  const rows = [
    ['create SSH keys on the masters, and copy them to all hosts', 'not needed: hosts do not log in to each other'],
    ['write the keys into the configs, and rebuild the configs', 'not needed'],
    ['start the unit that runs `kubeadm init`', '`kvorum-init` starts at boot'],
    [
      'read the join command from the journal',
      'not needed: each host has the token and the CA from the start, and neither is logged',
    ],
    [
      'copy the certificates to the other masters within two hours',
      `the ${masters.length} masters have the CAs from the start`,
    ],
    [
      'save images, and load them on each host over SSH',
      '`imageArchives` of `Kubeadm`, loaded by `kvorum-images`; `images.txt` lists them',
    ],
    ['run `kubeadm join` on each host', `\`kvorum-join\` starts at boot on ${hosts.length - 1} hosts`],
    ['create a new token for later hosts', '`kvorum-token`'],
    ['apply the manifest of the Pod network', '`kvorum-network`'],
    ['set up `kubectl`', 'done for root'],
  ];
  return [
    '## Compared with a manual kubeadm setup',
    '',
    '| by hand | here |',
    '|---|---|',
    ...rows.map(([hand, here]) => `| ${hand} | ${here} |`),
  ];
}
