import type { Choices } from './choices';

/** The commands to run before the first real synth. */
function needs({ distribution, infrastructure }: Choices): string {
  if (distribution === 'kubeadm') return 'npx kvorum secrets init secrets && npm run synth';
  return infrastructure === 'hosts'
    ? 'SSH_KEY="$(cat ~/.ssh/id_ed25519)" npm run synth'
    : 'YC_SERVICE_ACCOUNT_KEY="$(cat key.json)" npm run synth';
}

const ACCEPTED_BY: Readonly<Record<Choices['ci'], string>> = {
  github: ' The workflow `accept` does it for changes without a runbook: start it after each apply.',
  gitlab: ' The job `accept` does it for changes without a runbook: start it after each apply.',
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

This program generates the files from which the cluster is built. Use Node 22 or 24; Node 20.19 also works.
Run \`npm install\` first, and commit \`package-lock.json\`.

| command | what it does |
|---|---|
| \`npm run preview\` | writes all files to \`preview/\`, with placeholders for secrets |
| \`npm test\` | runs \`main.test.ts\` |
| \`${needs(choices)}\` | writes all files, including secrets |
| \`npx --yes cdk8s-cli synth\` | does the same with the cdk8s command |
| \`npx kvorum plan\` | shows what the program would change in the running cluster |

| file | contents |
|---|---|
| \`cluster.ts\` | the cluster: names, addresses, versions. Replace the example values with yours |
| \`main.ts\` | runs the synth |
| \`compile-cache.ts\` | makes it start faster on Node 22 and later |
${isVendored ? VENDOR_ROW : ''}| \`dist/\` | manifests, for kubectl or GitOps; \`*-secrets.k8s.yaml\` contain secrets |
| \`kvorum.out/\` | files of installers and machines, and \`report.json\` with the list of files and the warnings |

## Create the cluster

${choices.distribution === 'kubeadm' ? kubeadmSteps(choices) : deckhouseSteps(choices)}

## Once the cluster runs

${choices.distribution === 'kubeadm' ? "Set `phase: 'steady'` in `cluster.ts`. " : ''}Record the cluster, and commit the file. Until then changes are not checked,
and a program with fewer masters removes them at once:

\`\`\`sh
${choices.distribution === 'kubeadm' ? 'npm run synth\n' : ''}npx kvorum accept --adopt
git add kvorum.lock.json
\`\`\`

1. Before a merge, \`npx kvorum plan\` shows what the change does. Changes that could cost the masters their quorum are held back
   until their runbook is done.
2. Merge, run the program, and apply its output${choices.distribution === 'kubeadm' ? ` with the commands above` : ''}.
3. \`npx kvorum accept\` records the change.${ACCEPTED_BY[choices.ci]}

The on-call runbooks are in \`kvorum.out/prod/runbooks/\`.

\`npx kvorum explain CODE\` explains an error. The documentation is in \`node_modules/kvorum/docs/\`.
`;
}

const OUTPUT = 'kvorum.out/prod';
const USE_KUBECONFIG = 'export KUBECONFIG=~/.kvorum/prod.conf';
const BACK_UP = `${OUTPUT}/runbooks/back-up.sh`;

function commands(...lines: readonly string[]): string {
  return ['```sh', ...lines, '```'].join('\n');
}

function kubeadmSteps(choices: Choices): string {
  const server = '--server "https://$(terraform -chdir=cdktf.out/stacks/prod-network output -raw api_address):6443"';
  return [
    'You need bash 4.4 or later, ssh and kubectl. Put your values into `cluster.ts`, then create the keys and write all files:',
    commands('npx kvorum secrets init secrets', 'npm run synth'),
    'Back up `secrets/` outside the cluster and outside git. Without these keys, an etcd snapshot cannot restore the cluster.',
    ...installSteps(choices),
    'Get a kubeconfig, and apply the manifests, which schedule the backups:',
    commands(
      `npx kvorum kubeconfig${choices.infrastructure === 'yandex' ? ` ${server}` : ''}`,
      USE_KUBECONFIG,
      'kubectl get nodes',
      'kubectl apply -f dist/',
    ),
    'Run the first backup now. The last command also copies a verified snapshot to `~/.kvorum/backups/prod/`:',
    commands(
      'kubectl -n kube-system create job --from=cronjob/etcd-backup first-backup',
      'kubectl -n kube-system wait --for=condition=complete --timeout=10m job/first-backup',
      BACK_UP,
    ),
  ].join('\n\n');
}

function installSteps({ infrastructure, os }: Choices): readonly string[] {
  const login = "export KVORUM_SSH='ssh -l ops'";
  const joinsAtBoot = `The hosts form the cluster within some minutes. \`${OUTPUT}/BOOT.md\` says where to look if they do not.`;
  switch (infrastructure) {
    case 'hosts':
      if (os === 'flatcar') {
        return [
          `Install each host with its own file from \`${OUTPUT}/hosts/\`: \`flatcar-install -d DISK -V 4593.2.5 -i HOST.ign\`.`,
          joinsAtBoot,
          commands(login),
        ];
      }
      return [
        'Install the hosts. Replace `ops` with a user who may use sudo without a password; for a jump host, add `-J JUMP_HOST`:',
        commands(login, `${OUTPUT}/apply.sh`),
      ];
    case 'libvirt':
      return [
        `Prepare each hypervisor, and create the machines. That also needs ${os === 'flatcar' ? 'virsh and curl' : 'virsh, curl and xorriso'} here:`,
        commands(
          `ssh root@10.0.0.2 bash -s -- kvm-1 < ${OUTPUT}/libvirt/prepare-hypervisor.sh   # for each hypervisor`,
          `${OUTPUT}/libvirt/apply.sh`,
          login,
          ...(os === 'flatcar' ? [] : [`${OUTPUT}/hosts/apply.sh`]),
        ),
        ...(os === 'flatcar' ? [joinsAtBoot] : []),
      ];
    case 'yandex':
      return [
        'Create the machines with Terraform. The state bucket needs the static key of a service account:',
        commands(
          'export YC_TOKEN=$(yc iam create-token) AWS_ACCESS_KEY_ID=KEY_ID AWS_SECRET_ACCESS_KEY=SECRET_KEY',
          `${OUTPUT}/apply.sh`,
        ),
        'It prints the `public_address` of each master. Install the hosts through one of them:',
        commands(
          'ssh ops@PUBLIC_ADDRESS true   # confirms the host key of the jump host',
          "export KVORUM_SSH='ssh -l ops -J ops@PUBLIC_ADDRESS'",
          `${OUTPUT}/hosts/apply.sh`,
        ),
      ];
  }
}

function deckhouseSteps(choices: Choices): string {
  const isStatic = choices.infrastructure === 'hosts';
  const access = isStatic
    ? '--connection-config /config/connection.yml'
    : '--ssh-user ubuntu --ssh-agent-private-keys /ssh/id_ed25519';
  return [
    `You need Docker, ssh and kubectl. Put your values into \`cluster.ts\`. If the channel \`stable\` has another release than ${choices.release},\n` +
      `use a tag such as \`install:v${choices.release}.0\`.`,
    commands(
      needs(choices),
      `docker run --pull=always -it --rm -v "$PWD/${OUTPUT}/dhctl:/config:ro"${isStatic ? '' : ' -v "$HOME/.ssh:/ssh:ro"'} \\`,
      '  registry.deckhouse.io/deckhouse/ce/install:stable \\',
      `  dhctl bootstrap --config /config/config.yml ${access}`,
    ),
    isStatic
      ? 'Get a kubeconfig, and apply the manifests. Deckhouse then sets up the other hosts:'
      : "dhctl prints a master's address. Get a kubeconfig through an SSH tunnel to it, and apply the manifests:",
    commands(
      "export KVORUM_SSH='ssh -l ubuntu'",
      ...(isStatic
        ? ['npx kvorum kubeconfig']
        : [
            'ssh -fN -L 6443:127.0.0.1:6445 ubuntu@MASTER_ADDRESS',
            'npx kvorum kubeconfig --host MASTER_ADDRESS --server https://127.0.0.1:6443',
          ]),
      USE_KUBECONFIG,
      'kubectl apply -f dist/',
      'kubectl get nodes',
    ),
    'When all nodes are Ready, copy a first verified snapshot to `~/.kvorum/backups/prod/`:',
    commands(...(isStatic ? [] : ["export KVORUM_SSH='ssh -l ubuntu -J ubuntu@MASTER_ADDRESS'"]), BACK_UP),
  ].join('\n\n');
}
