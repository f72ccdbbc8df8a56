import type { StepFile, Teardown, TeardownWord } from '../../topology/cluster-step';
import type { Host } from '../../topology/host';
import type { DeckhouseCluster } from '../deckhouse-cluster';
import { InstallerRegistry } from './installer-registry';

const CLEAN_HOST = [
  'sudo',
  'bash',
  '/var/lib/bashible/cleanup_static_node.sh',
  '--yes-i-am-sane-and-i-understand-what-i-am-doing',
];

/** The commands with which a person destroys a Deckhouse cluster. */
export function destroyWithScript(cluster: DeckhouseCluster, script: StepFile): Teardown {
  const title = 'Run dhctl destroy, on a terminal. If it is interrupted, run it again';
  return afterCleaningWorkers(cluster, title, [script, '--destroy']);
}

/** The same for a cluster that has no `bootstrap.sh`. */
export function destroyByHand(cluster: DeckhouseCluster, master: Host | undefined): Teardown {
  const { dhctl, release, _registry } = cluster;
  const registry = dhctl && new InstallerRegistry(dhctl, _registry);
  const repository = registry?.isDefault === false ? registry.repository : 'registry.deckhouse.io/deckhouse/EDITION';
  const mounts = ['-v', 'KEY_FILE:/tmp/key:ro', '-v', 'STATE_FOLDER:/state'];
  const container = ['docker', 'run', '-it', ...mounts, `${repository}/install:v${release.version}.PATCH`];
  const login = [
    '--ssh-agent-private-keys=/tmp/key',
    '--ssh-user=USER',
    `--ssh-host=${master?.address.ifFixed ?? 'MASTER_ADDRESS'}`,
    '--ssh-bastion-host=JUMP_HOST',
    '--ssh-bastion-user=JUMP_USER',
  ];
  return afterCleaningWorkers(
    cluster,
    'Run dhctl of the running release. Fill in the uppercase placeholders; without a jump host, leave out the last two flags',
    [...container, 'dhctl', 'destroy', '--cache-dir=/state', ...login],
  );
}

/** Deckhouse's guide cleans the hosts that dhctl does not know before it runs dhctl. */
function afterCleaningWorkers(
  { _unmanagedWorkers: workers }: DeckhouseCluster,
  title: string,
  command: readonly TeardownWord[],
): Teardown {
  return {
    type: 'manual',
    title: workers.length === 0 ? title : `Wipe the workers that dhctl does not clean. ${title}`,
    commands: [...workers.map((address) => ['ssh', '-t', address, ...CLEAN_HOST]), command],
  };
}

/** The command that deletes what an unfinished installation has created. */
export function abortInstallation(script: StepFile): Teardown {
  return {
    type: 'manual',
    title: 'If the installation never finished, run this instead',
    commands: [[script, '--abort']],
  };
}
