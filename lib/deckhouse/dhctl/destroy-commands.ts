import type { StepFile, Teardown } from '../../topology/cluster-step';
import type { Host } from '../../topology/host';
import type { DeckhouseCluster } from '../deckhouse-cluster';
import { InstallerRegistry } from './installer-registry';

/** The command with which a person destroys a Deckhouse cluster. */
export function destroyWithScript(script: StepFile): Teardown {
  return {
    type: 'manual',
    title: 'Run dhctl destroy, on a terminal. If it is interrupted, run it again',
    commands: [[script, '--destroy']],
  };
}

/** The same for a cluster that has no `bootstrap.sh`. */
export function destroyByHand({ dhctl, release, _registry }: DeckhouseCluster, master: Host | undefined): Teardown {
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
  return {
    type: 'manual',
    title:
      'Run dhctl of the running release. Fill in the uppercase placeholders; without a jump host, leave out the last two flags',
    commands: [[...container, 'dhctl', 'destroy', '--cache-dir=/state', ...login]],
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
