import type { Choices } from './choices';

/** The secret that a Deckhouse program reads from the environment. */
function deckhouseSecret(choices: Choices): string {
  return choices.infrastructure === 'hosts'
    ? `SSH_KEY="$(cat ${keyFile(choices)})"`
    : 'YC_SERVICE_ACCOUNT_KEY="$(cat key.json)"';
}

function keyFile({ cluster }: Choices): string {
  return `~/.ssh/kvorum-${cluster}`;
}

/** The commands of the first real synth. */
function needs(choices: Choices): string {
  return `${choices.distribution === 'kubeadm' ? 'npx kvorum secrets init secrets &&' : deckhouseSecret(choices)} npm run synth`;
}

const ACCEPTED_BY: Readonly<Record<Choices['ci'], string>> = {
  github: '\nIf you apply the output in another way, the workflow `accept` records the changes that need no runbook.\n',
  gitlab: '\nIf you apply the output in another way, the job `accept` records the changes that need no runbook.\n',
  none: '',
};

const VENDOR_ROW = '| `vendor/` | the kvorum package, which `npm install` reads. Commit it |\n';

/**
 * The README of a new program.
 *
 * @param isVendored Whether the kvorum package is in `vendor/`.
 */
export function renderReadme(choices: Choices, isVendored: boolean): string {
  return `# ${choices.name}

This program generates the files from which the cluster is built. Use Node 26 or later.
Run \`npm install\` first, and commit \`package-lock.json\`.

| command | what it does |
|---|---|
| \`npm run preview\` | writes all files to \`preview/\`, with placeholders for secrets |
| \`npm test\` | runs \`main.test.ts\` |
| \`${needs(choices)}\` | writes all files, including secrets |
| \`npx --yes cdk8s-cli synth\` | does the same with the cdk8s command |
| \`npx kvorum plan\` | shows what the program would change in the running cluster |
| \`npx kvorum apply\` | creates the cluster, or makes these changes |

| file | contents |
|---|---|
| \`cluster.ts\` | the cluster: names, addresses, versions. Replace the example values with yours |
| \`main.ts\` | runs the synth |
| \`compile-cache.ts\` | makes it start faster |
${isVendored ? VENDOR_ROW : ''}| \`dist/\` | manifests, for kubectl or GitOps; \`*-secrets.k8s.yaml\` contain secrets |
| \`kvorum.out/\` | files of installers and machines, and \`report.json\` with the list of files and the warnings |

## Create the cluster

${choices.distribution === 'kubeadm' ? kubeadmSteps(choices) : deckhouseSteps(choices)}

\`kvorum apply\` shows its steps, and asks before it runs them. You can interrupt it and run it again. It ends with a verified
snapshot in \`~/.kvorum/backups/${choices.cluster}/\`, a kubeconfig, and the lock. Commit the lock: without it, changes are not checked.
If another cluster on this machine has the name \`${choices.cluster}\`, these paths get a suffix: use the line that \`apply\` prints.

${commands(`export KUBECONFIG=~/.kvorum/${choices.cluster}.conf`, 'kubectl get nodes')}

${commands('git add kvorum.lock.json')}

## Change the cluster

1. Edit \`cluster.ts\`. Before a merge, \`npx kvorum plan\` shows what the change does.
2. Merge, and run \`npx kvorum apply\`. Changes that could cost the masters their quorum go through their runbook.
3. Commit \`kvorum.lock.json\`, which records what was done.
${ACCEPTED_BY[choices.ci]}
On call, start with \`npx kvorum status\`: it names the repair. \`npx kvorum run\` lists the runbooks, whose pages are in \`kvorum.out/${choices.cluster}/runbooks/\`.

\`npx kvorum explain CODE\` explains an error. The documentation is in \`node_modules/kvorum/docs/\`.
`;
}

const APPLY = 'npx kvorum apply';

function commands(...lines: readonly string[]): string {
  return ['```sh', ...lines, '```'].join('\n');
}

function kubeadmSteps(choices: Choices): string {
  return [
    'You need bash 4.4 or later, ssh and kubectl. Put your values into `cluster.ts`, then create the keys:',
    commands('npx kvorum secrets init secrets'),
    'Back up `secrets/` outside the cluster and outside git. Without these keys, an etcd snapshot cannot restore the cluster.',
    ...installSteps(choices),
  ].join('\n\n');
}

function installSteps({ cluster, infrastructure, os }: Choices): readonly string[] {
  const apply = commands(APPLY);
  switch (infrastructure) {
    case 'hosts':
      return [
        os === 'flatcar'
          ? `The next command waits while you install each host with its own file from \`kvorum.out/${cluster}/hosts/\`:\n` +
            '`flatcar-install -d DISK -V 4757.2.6 -i HOST.ign`.'
          : 'In `login`, replace `ops` with a user who may use sudo without a password; for a jump host, add `jumpHost`. Then:',
        apply,
      ];
    case 'libvirt':
      return [
        'Prepare each hypervisor:',
        commands(
          'npm run synth',
          `ssh root@10.0.0.2 bash -s -- kvm-1 < kvorum.out/${cluster}/libvirt/prepare-hypervisor.sh   # for each hypervisor`,
        ),
        `Create the machines and the cluster. That also needs ${os === 'flatcar' ? 'virsh and curl' : 'virsh, curl and xorriso'} here:`,
        apply,
      ];
    case 'yandex':
      return [
        'Terraform creates the machines. The state bucket needs the static key of a service account:',
        commands('export YC_TOKEN=$(yc iam create-token) AWS_ACCESS_KEY_ID=KEY_ID AWS_SECRET_ACCESS_KEY=SECRET_KEY'),
        'Create the machines and the cluster. Commit `.terraform.lock.hcl` afterwards, too:',
        apply,
      ];
  }
}

function deckhouseSteps(choices: Choices): string {
  const jumpHost =
    'The machines get no public addresses. Create a network with a jump host first, and log in to that host once. Put them into\n' +
    '`existingNetworkID` and `login.jumpHost`.';
  const newKey = [
    'The cluster stores an SSH key for its hosts, in etcd and in backups. Create one that opens nothing else:',
    commands(
      `ssh-keygen -t ed25519 -N '' -f ${keyFile(choices)}`,
      `ssh-copy-id -i ${keyFile(choices)} ubuntu@10.0.0.10   # for each host`,
    ),
  ];
  return [
    ...(choices.infrastructure === 'hosts' ? newKey : [jumpHost]),
    'You need Docker or Podman, ssh and kubectl. Put your values into `cluster.ts`, then:',
    commands(`export ${deckhouseSecret(choices)}`, APPLY),
    '`node_modules/kvorum/docs/start/deckhouse.md` has the details.',
  ].join('\n\n');
}
