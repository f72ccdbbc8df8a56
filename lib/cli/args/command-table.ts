import { KEY_ALGORITHMS } from '../../tools/keygen/key-algorithms';
import { CHOICES, NEW_PROGRAM } from '../../tools/scaffold/choices';
import { BUTANE_FLAGS } from './butane-flags';
import type { Command } from './command';

const json = { type: 'boolean', description: 'print the result as JSON' } as const;
const app = {
  type: 'string',
  short: 'a',
  value: 'COMMAND',
  description: 'the command that runs the program (default: the `app` in cdk8s.yaml)',
} as const;

const downgrade = {
  'allow-downgrade': {
    type: 'boolean',
    description: 'go on although a newer kvorum has written the lock or changed the cluster; this may undo its work',
  },
} as const;

/** The options of the commands that run steps. */
const runOptions = {
  app,
  context: {
    type: 'string',
    value: 'NAME',
    description: 'the kubectl context (default: that of KUBECONFIG, or ~/.kvorum/CLUSTER.conf)',
  },
  server: {
    type: 'string',
    value: 'URL',
    description: 'the address of the API for a new kubeconfig, such as a public one or an SSH tunnel',
  },
  'accept-host-keys': {
    type: 'boolean',
    description: 'trust the SSH keys of hosts that you have not connected to before',
  },
  wait: {
    type: 'string',
    value: 'SECONDS',
    description: 'how long to wait for a host or a condition (default: up to 3600); some limits can only be raised',
  },
  timeout: { type: 'string', value: 'SECONDS', description: 'the time that the program may take (default 600)' },
  ...downgrade,
} as const;

const POLICY = 'FILE is an audit policy in YAML or JSON; - reads standard input.';
const IGNITION = 'FILE is an Ignition config, spec 3.0.0 to 3.7.0-experimental; - reads standard input.';
const SECRETS = 'DIR is the folder with the secrets of one kubeadm cluster, for ClusterSecrets.fromDirectory.';

const clusterFiles = {
  app,
  lock: {
    type: 'string',
    value: 'FILE',
    description: 'the lock file (default: that of the program, or kvorum.lock.json)',
  },
  output: {
    type: 'string',
    value: 'DIR',
    description: 'the output folder (default: that of the program, or kvorum.out)',
  },
} as const;
const CLUSTERS =
  'CLUSTER is the name of a cluster in the program; the default is all. Run the program first: this command uses its last output, which it finds as plan does.';

/** The options of the commands that start a script of the output. */
const scriptOptions = { app, output: clusterFiles.output } as const;
const scriptLanguage = {
  type: 'string',
  value: 'LANGUAGE',
  choices: ['en', 'ru'],
  description: 'the language of messages (default: that of the locale)',
} as const;
const CURRENT_OUTPUT =
  'It synthesizes first if the output does not match the program and the lock. If that fails, it uses the last output.';
const RUNBOOK_CODES =
  "The exit code is the script's: 4 the finding of `--fixes` remains, 5 it could not be checked, 10 nothing was changed, 20 a step failed or timed out, 30 canceled.";

const kubernetes = {
  type: 'string',
  value: 'VERSION',
  description: 'the version of the API server (default 1.34, or the version in the Deckhouse release)',
} as const;
const versions = {
  deckhouse: {
    type: 'string',
    value: 'RELEASE',
    description: 'the Deckhouse release (default: inferred from the input)',
  },
  kubernetes: {
    type: 'string',
    value: 'VERSION',
    description: 'the Kubernetes version (default: inferred from the input)',
  },
} as const;
const exclude = {
  type: 'string',
  value: 'PATTERN',
  multiple: true,
  description: 'leave out files and folders, in the syntax of .gitignore; .kvorumignore files do the same',
} as const;
const rawErrors = {
  type: 'boolean',
  description: 'print one line per error or warning, without the surrounding lines',
} as const;

/** Every `kvorum` command, by its one- or two-word name. Parsers, help, completion and docs are generated from this. */
export const COMMANDS = {
  init: {
    positionals: '[DIR]',
    completes: 'folders',
    summary: 'create a program for a new cluster, with a test and a CI pipeline',
    details:
      'DIR is created, or must be empty; the default is the working folder. On a terminal, the command asks for missing options. ' +
      'It installs nothing, but prints the commands for that.',
    options: {
      name: { type: 'string', value: 'NAME', description: 'the name of the cluster (default prod)' },
      distribution: {
        type: 'string',
        value: 'NAME',
        choices: CHOICES.distribution,
        description: 'which Kubernetes distribution (default deckhouse)',
      },
      release: {
        type: 'string',
        value: 'VERSION',
        description: `which Deckhouse release or Kubernetes version (default ${NEW_PROGRAM.deckhouse}, or ${NEW_PROGRAM.kubeadm})`,
      },
      masters: {
        type: 'string',
        value: 'COUNT',
        choices: ['1', '3', '5', '7'],
        description: 'how many masters (default 3)',
      },
      infrastructure: {
        type: 'string',
        value: 'NAME',
        choices: CHOICES.infrastructure,
        description: 'which machines: existing hosts, or new ones on libvirt or in Yandex Cloud (default hosts)',
      },
      os: {
        type: 'string',
        value: 'NAME',
        choices: CHOICES.os,
        description: 'which operating system (for kubeadm; default debian)',
      },
      'ssh-key': {
        type: 'string',
        value: 'FILE',
        description: 'your public SSH key, for machines whose users the program creates (default: a placeholder)',
      },
      ci: {
        type: 'string',
        value: 'NAME',
        choices: CHOICES.ci,
        description: 'which CI system, for a pipeline that shows changes of the manifests (default github)',
      },
      esm: { type: 'boolean', description: 'use ES modules instead of CommonJS' },
      yes: { type: 'boolean', short: 'y', description: 'ask nothing, and use the defaults' },
    },
  },
  check: {
    positionals: '[FILE | DIR | -]...',
    completes: 'files',
    summary: 'find problems in a running cluster or its files, without a program',
    details:
      'It reads manifests, dhctl files, audit policies, and kubeadm, haproxy, keepalived, Butane and Ignition configs. ' +
      'All files together are one cluster. Without --context, the default is the working folder; - reads standard input.',
    options: {
      context: {
        type: 'string',
        value: 'NAME',
        description: 'check the cluster of this context, which is only read, with kubectl get',
      },
      ...versions,
      exclude,
      exists: {
        type: 'string',
        value: 'KIND/NAME',
        multiple: true,
        description: 'an object that is in the cluster, but not in the files',
      },
      acknowledge: {
        type: 'string',
        value: 'CODE=REASON',
        multiple: true,
        description: 'accept a warning or advice; CODE:NAME accepts an unknown field',
      },
      level: {
        type: 'string',
        value: 'LEVEL',
        choices: ['error', 'warning'],
        description: 'fail on findings of this level or above (default error)',
      },
      verbose: { type: 'boolean', description: 'list every repeated warning, and everything that was not checked' },
      json,
      sarif: { type: 'boolean', description: 'print the result as SARIF 2.1.0, for code scanning' },
    },
  },
  import: {
    positionals: '[FILE | DIR | -]...',
    completes: 'files',
    summary: 'create a program from the files of a running cluster, or from the cluster',
    details:
      'It reads what `kvorum check` reads, synthesizes the program, and prints a summary. ' +
      'import-report.txt in the project says what is equal, what differs, and why. ' +
      'Workloads that Kustomize, Helm, Flux or Argo CD render are left out. ' +
      'Secrets become environment variables. The cluster and the files are not changed.',
    options: {
      into: {
        type: 'string',
        value: 'DIR',
        description: 'a new or empty folder, whose name the cluster gets (default cluster)',
      },
      context: {
        type: 'string',
        value: 'NAME',
        description: 'also read the cluster of this context, with kubectl get',
      },
      master: {
        type: 'string',
        value: 'NAME=ADDRESS',
        multiple: true,
        description: 'a master (default: from the Nodes, or from haproxy.cfg)',
      },
      worker: {
        type: 'string',
        value: 'NAME=ADDRESS',
        multiple: true,
        description: 'a worker that has joined, in addition to those from Nodes and StaticInstances',
      },
      ...versions,
      exclude,
      ci: {
        type: 'string',
        value: 'NAME',
        choices: CHOICES.ci,
        description: 'which CI system, for a pipeline that shows the plan (default github)',
      },
      json,
    },
  },
  'import-modules': {
    positionals: '[FILE | DIR | -]...',
    completes: 'files',
    summary: 'generate typed constructs for Deckhouse modules, from their schemas or from a cluster',
    details:
      "FILE is a module's openapi/config-values.yaml, a copy named MODULE.config-values.yaml, or has ModuleSettingsDefinitions. " +
      'DIR is searched for such schemas; - reads standard input. Each module gets one TypeScript file, which you commit. ' +
      'The command replaces only files that it has written.',
    options: {
      context: {
        type: 'string',
        value: 'NAME',
        description: 'read the modules of the cluster of this context, with kubectl get',
      },
      module: {
        type: 'string',
        short: 'm',
        value: 'NAME',
        multiple: true,
        description: 'only this module; can be repeated (default: all)',
      },
      output: { type: 'string', short: 'o', value: 'DIR', description: 'the folder to write to (default imports)' },
    },
  },
  explain: {
    positionals: '[CODE...]',
    summary: 'explain a code such as KV3101, and how to fix it; without a code, list all',
    details:
      '2001 is short for KV2001. KVORUM_LANG=ru also adds Russian to the errors of a synth; KVORUM_LANG=auto follows the locale.',
    options: {
      lang: {
        type: 'string',
        value: 'LANGUAGE',
        choices: ['en', 'ru'],
        description: 'the language of titles and fixes (default: KVORUM_LANG, or en)',
      },
      json,
    },
  },
  plan: {
    positionals: '[CLUSTER...]',
    summary: 'show what the program would change in the running clusters',
    details:
      'CLUSTER is the name of a cluster in the program; the default is all. The command compiles and runs the program named in ' +
      'cdk8s.yaml: nothing is written, and no secret is read. Without cdk8s.yaml, or with --output, it reads the last output.',
    options: {
      since: {
        type: 'string',
        value: 'REF',
        description:
          'first show what has changed since the program diverged from this branch or commit, or since another output folder',
      },
      timeout: { type: 'string', value: 'SECONDS', description: 'the time that the program may take (default 600)' },
      markdown: { type: 'boolean', description: 'print a table, for a merge request' },
      json,
      ...clusterFiles,
    },
  },
  apply: {
    positionals: '[CLUSTER]',
    summary: 'make a cluster match the program, and record that in the lock',
    details:
      'It runs the program, shows the plan and the commands, checks the tools, hosts and kube context, and asks. Then it runs the steps and ' +
      'runbooks in order, and ends with `kvorum status`. It deletes no object, except for the earlier Job of a Helm hook. If it is interrupted, run it again.',
    options: {
      yes: {
        type: 'boolean',
        short: 'y',
        description: "do not ask before starting; a runbook's own questions are still asked",
      },
      'dry-run': { type: 'boolean', description: 'print the plan and the commands, and contact nothing' },
      'skip-manifests': { type: 'boolean', description: 'leave the manifests to GitOps; their rows stay in the plan' },
      'skip-server-check': {
        type: 'boolean',
        description: 'do not try the changed objects in a server-side dry run first',
      },
      'overwrite-edits': {
        type: 'boolean',
        description:
          'without asking, overwrite objects that apply has never sent and secrets that were changed in the cluster, and create imported objects',
      },
      'replace-credentials': {
        type: 'boolean',
        description: 'without asking, send a new password of a backup repository or a new SSH key of the nodes',
      },
      'all-steps': {
        type: 'boolean',
        description: 'also run the steps for which the plan has no row, which undoes manual edits',
      },
      adopt: { type: 'boolean', description: 'record a running cluster that is not in the lock, without asking' },
      done: { type: 'string', multiple: true, value: 'STEP', description: 'a step that a person has done' },
      ...runOptions,
    },
  },
  status: {
    positionals: '[CLUSTER...]',
    summary: 'check the health of the running clusters, and say how to repair them',
    details: `It starts runbooks/status.sh, which contacts the hosts but changes nothing. The default is all clusters. ${CURRENT_OUTPUT}`,
    options: {
      json,
      report: {
        type: 'boolean',
        description: "also write an archive of the findings and the hosts' logs, without secrets",
      },
      lang: scriptLanguage,
      ...scriptOptions,
    },
  },
  backup: {
    positionals: '[CLUSTER]',
    summary: 'take an etcd snapshot, verify it, and copy it to ~/.kvorum/backups',
    details: `It starts runbooks/back-up.sh. ${CURRENT_OUTPUT} ${RUNBOOK_CODES}`,
    options: { 'accept-host-keys': runOptions['accept-host-keys'], lang: scriptLanguage, ...scriptOptions },
  },
  run: {
    positionals: '[RUNBOOK [ARGUMENT...]]',
    summary: 'start a runbook; without a name, list them',
    details:
      'The options below come before RUNBOOK. Everything after it goes to the script: `kvorum run RUNBOOK --help` shows what it takes. ' +
      `${CURRENT_OUTPUT} ${RUNBOOK_CODES}`,
    forwardsArguments: true,
    options: {
      cluster: { type: 'string', value: 'NAME', description: 'the cluster, if the program has several' },
      ...scriptOptions,
      ...downgrade,
    },
  },
  restore: {
    positionals: 'SNAPSHOT [CLUSTER]',
    completes: 'files',
    summary: 'restore a cluster from an etcd snapshot, also if all masters are lost',
    details:
      "It verifies the snapshot and the keys, and asks for the cluster's name. If all masters of a kubeadm cluster are empty, it installs them. " +
      'In Yandex Cloud it offers new machines for masters that do not answer, and stops if their etcd disks still have data. ' +
      'Then it runs restore-cluster.sh, writes the kubeconfig, and ends with `kvorum status`. If it is interrupted, run it again.',
    options: {
      foreign: { type: 'boolean', description: 'accept a snapshot of another cluster' },
      'from-disk': {
        type: 'boolean',
        description: 'in a cloud, restore the newest data on the etcd disks, and name no SNAPSHOT',
      },
      'set-data-aside': {
        type: 'boolean',
        description: 'restore the snapshot even if the etcd disks have data, which is kept',
      },
      'replace-machines': {
        type: 'boolean',
        description: 'delete the machines of masters that do not answer, without asking',
      },
      round: {
        type: 'string',
        value: 'NUMBER',
        description: 'a new number, to restore the same snapshot again (default 1)',
      },
      ...runOptions,
    },
  },
  destroy: {
    positionals: '[CLUSTER]',
    summary: 'delete a kubeadm cluster that kvorum has installed, or what a failed creation has left',
    details:
      "It checks each host's identity, lists what goes, asks for the cluster's name, and takes a last backup. Then it removes the cluster " +
      'from existing hosts, or its machines from libvirt, and its entry from the lock. Backups and secrets stay, and so do persistent volumes ' +
      'on existing hosts. If it is interrupted, run it again. For dhctl, and for Terraform without --delete-resources, it only prints the commands.',
    options: {
      confirm: { type: 'string', value: 'NAME', description: "the cluster's name, instead of typing it" },
      'delete-resources': {
        type: 'boolean',
        description: "destroy the cluster's machines, disks and network with Terraform",
      },
      'without-backup': { type: 'boolean', description: 'go on without asking if the last backup fails' },
      'skip-host': {
        type: 'string',
        multiple: true,
        value: 'NAME',
        description: 'leave the host with this name or address as it is, for example if it is lost',
      },
      'dry-run': { type: 'boolean', description: 'check the hosts and list what would go, and change nothing' },
      yes: { type: 'boolean', short: 'y', description: 'has no effect: use --confirm' },
      'accept-host-keys': runOptions['accept-host-keys'],
      timeout: runOptions.timeout,
      app,
      ...downgrade,
    },
  },
  diff: {
    positionals: '[CLUSTER]',
    summary: 'show what an apply of the manifests would change, by reading the running cluster',
    details:
      'The command runs the program as plan does, and reads its objects with kubectl. It changes nothing, and needs neither a ' +
      'lock nor secrets. Fields that servers and controllers fill in are left out. CLUSTER is required if the program has several.',
    options: {
      app,
      context: { type: 'string', value: 'NAME', description: 'the context of kubectl (default: the current one)' },
      server: {
        type: 'boolean',
        description: 'let the API server try the apply as a dry run; requires the right to write',
      },
      'request-timeout': {
        type: 'string',
        value: 'SECONDS',
        description: 'the time that one call of kubectl may take (default 60)',
      },
      timeout: { type: 'string', value: 'SECONDS', description: 'the time that the program may take (default 600)' },
      json,
    },
  },
  accept: {
    positionals: '[CLUSTER...]',
    summary: 'record in the lock that the clusters match the program',
    details: `${CLUSTERS} A change that needs a runbook also needs the journal of its run.`,
    options: {
      ordinary: {
        type: 'boolean',
        description:
          'after an apply: accept the changes that need no runbook, host update or person, and list the others; runs the program, as plan does',
      },
      adopt: { type: 'boolean', description: 'add running clusters that are not in the lock yet' },
      'from-cluster': {
        type: 'boolean',
        description: 'take the record of the last apply from the cluster, if its lock is lost or was never committed',
      },
      context: {
        type: 'string',
        value: 'NAME',
        description:
          'with --adopt or --from-cluster: use kubectl with this context to read values from the cluster, such as its networks',
      },
      correct: {
        type: 'string',
        value: 'FIELD=VALUE',
        multiple: true,
        description: 'correct a value that was recorded wrongly in the lock: podSubnetCIDR=10.244.0.0/16',
      },
      journal: {
        type: 'string',
        value: 'FILE',
        description: 'the journal of the runbook (default: next to its script)',
      },
      ...downgrade,
      'by-hand': {
        type: 'string',
        value: 'REASON',
        description: 'accept a change that was made without the script; the lock keeps the reason',
      },
      only: {
        type: 'string',
        value: 'CHANGE',
        multiple: true,
        description: 'with --by-hand: the setting or the runbook that is done, if the plan has several: extraArgs.etcd',
      },
      forget: { type: 'boolean', description: 'remove clusters that no longer exist from the lock' },
      ...clusterFiles,
    },
  },
  verify: {
    positionals: '[CLUSTER...]',
    summary: 'check whether the running clusters match the program',
    details: `It starts runbooks/status.sh, which contacts the masters but changes nothing. The default is all clusters. ${CURRENT_OUTPUT}`,
    options: scriptOptions,
  },
  kubeconfig: {
    positionals: '[CLUSTER]',
    summary: "write an administrator's kubeconfig that works from this machine",
    details:
      'The command finds the output as status does, and reads admin.conf from a master over SSH, with the command in KVORUM_SSH if that is set. ' +
      'It takes the first address at which kubectl can log in: the virtual IP, the endpoint, or a master. The file has mode 0600.',
    options: {
      file: { type: 'string', value: 'FILE', description: 'the file to write (default ~/.kvorum/CLUSTER.conf)' },
      force: { type: 'boolean', description: 'replace an existing file without asking' },
      server: {
        type: 'string',
        value: 'URL',
        description: 'the address of the API, such as a public one or an SSH tunnel',
      },
      host: {
        type: 'string',
        value: 'ADDRESS',
        description: 'the master to log in to, also as USER@ADDRESS (default: those of the program)',
      },
      app,
      output: clusterFiles.output,
    },
  },
  graph: {
    positionals: '[CLUSTER...]',
    summary: 'show what a cluster survives: the loss of each host, zone and balancer',
    details: 'The command runs the program, as plan does. Each synth also writes the picture, as CLUSTER/topology.svg.',
    options: {
      svg: { type: 'boolean', description: 'print the picture of one cluster' },
      json,
      timeout: { type: 'string', value: 'SECONDS', description: 'the time that the program may take (default 600)' },
      app,
      output: clusterFiles.output,
    },
  },
  'audit check': {
    positionals: 'FILE',
    completes: 'files',
    summary: 'check an audit policy for Kubernetes or Deckhouse',
    details: POLICY,
    options: {
      kubernetes,
      deckhouse: { type: 'string', value: 'RELEASE', description: 'check it for this release of Deckhouse' },
      'as-server': {
        type: 'boolean',
        description: 'report only what the API server rejects: exit code 0 if it would start with the policy',
      },
      'no-built-in-rules': { type: 'boolean', description: 'without the built-in rules of Deckhouse' },
      acknowledge: {
        type: 'string',
        value: 'CODE=REASON',
        multiple: true,
        description: 'accept findings with this code; can be repeated',
      },
      level: {
        type: 'string',
        value: 'LEVEL',
        choices: ['error', 'warning'],
        description: 'the lowest level at which the command fails (default error)',
      },
      json,
    },
  },
  'audit explain': {
    positionals: 'FILE',
    completes: 'files',
    summary: 'show how an audit policy logs a request, and which rule decides',
    details: `${POLICY} --verb is required, and one of --resource and --url.`,
    options: {
      verb: {
        type: 'string',
        value: 'VERB',
        description: 'get, list, watch, create, update, patch, delete, deletecollection; for --url the HTTP method',
      },
      resource: { type: 'string', value: 'RESOURCE', description: 'the resource, for example pods or pods/exec' },
      url: { type: 'string', value: 'PATH', description: 'a path that is not a resource, for example /healthz' },
      user: { type: 'string', value: 'NAME', description: 'name of the user' },
      group: {
        type: 'string',
        value: 'GROUP',
        multiple: true,
        description: 'a group of the user; can be repeated',
      },
      subresource: { type: 'string', value: 'NAME', description: 'the subresource, for example exec' },
      'api-group': {
        type: 'string',
        value: 'GROUP',
        description: 'the API group, for example apps (default: the core group)',
      },
      namespace: { type: 'string', value: 'NAME', description: 'namespace of the object' },
      name: { type: 'string', value: 'NAME', description: 'name of the object' },
      kubernetes,
      json,
    },
  },
  butane: {
    positionals: '[FILE...]',
    completes: 'files',
    summary: 'convert Butane configs to Ignition, with the flags of butane',
    options: BUTANE_FLAGS,
  },
  'ignition validate': {
    positionals: 'FILE',
    completes: 'files',
    summary: 'check an Ignition config, with the messages of ignition-validate',
    details: IGNITION,
    options: { 'raw-errors': rawErrors, json },
  },
  'ignition merge': {
    positionals: 'PARENT CHILD...',
    completes: 'files',
    summary: 'merge Ignition configs: each one overrides those before it',
    details: IGNITION,
    options: {
      pretty: { type: 'boolean', short: 'p', description: 'indent the JSON' },
      output: { type: 'string', short: 'o', value: 'FILE', description: 'write to a file instead of standard output' },
      'raw-errors': rawErrors,
    },
  },
  'secrets init': {
    positionals: 'DIR',
    completes: 'folders',
    summary: 'create the missing secrets of a kubeadm cluster in a folder',
    details:
      `${SECRETS} The secrets are the CAs of Kubernetes, the front proxy and etcd, the keys of service accounts, the ` +
      'bootstrap token, and the key that encrypts Secrets. Existing files are not changed.',
    options: {
      algorithm: {
        type: 'string',
        value: 'NAME',
        choices: KEY_ALGORITHMS,
        description: `the key algorithm (default ${KEY_ALGORITHMS[0]})`,
      },
      'encryption-key': {
        type: 'string',
        value: 'NUMBER',
        description: 'also create this key for Secrets, to rotate to it: 2, then 3',
      },
    },
  },
  'secrets check': {
    positionals: 'DIR',
    completes: 'folders',
    summary: 'check that the secrets of a kubeadm cluster are complete and match, and show when they expire',
    details: `${SECRETS} A CA that expires in less than 90 days is an error.`,
    options: { json },
  },
  completion: {
    positionals: 'SHELL',
    completes: ['bash', 'zsh', 'fish'],
    summary: 'print the completion script for a shell',
    details:
      'bash: `source <(kvorum completion bash)` in ~/.bashrc. zsh: `source <(kvorum completion zsh)` in ~/.zshrc, after ' +
      'compinit. fish: `kvorum completion fish > ~/.config/fish/completions/kvorum.fish`.',
    options: {},
  },
  help: {
    positionals: '[COMMAND]',
    summary: 'show the help of a command',
    options: {},
  },
} as const satisfies Readonly<Record<string, Command>>;

/** The name of a command. */
export type CommandName = keyof typeof COMMANDS;

/** Every command as a list, for help and completion. */
export const ALL: readonly (readonly [CommandName, Command])[] = Object.entries(COMMANDS) as never;

/** The options of `kvorum` itself. */
export const GLOBAL_OPTIONS = {
  help: { type: 'boolean', short: 'h', description: 'show this help, or the help of a command' },
  version: { type: 'boolean', short: 'V', description: 'show the version' },
} as const satisfies Command['options'];

/** The words that can follow `kvorum`: commands and groups of commands. */
export function firstWords(): readonly string[] {
  return [...new Set(ALL.map(([name]) => name.split(' ')[0]!))];
}

/** The subcommands of a group. */
export function secondWords(first: string): readonly string[] {
  return ALL.flatMap(([name]) => (name.startsWith(`${first} `) ? [name.slice(first.length + 1)] : []));
}
