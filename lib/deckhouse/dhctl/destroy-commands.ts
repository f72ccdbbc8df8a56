import type { StepFile, Teardown } from '../../topology/cluster-step';
import type { Host } from '../../topology/host';
import type { DeckhouseCluster } from '../deckhouse-cluster';
import { InstallerRegistry } from './installer-registry';

/** The command with which a person destroys a Deckhouse cluster. */
export function destroyWithDhctl({ dhctl, release, _registry }: DeckhouseCluster, master: Host | undefined): Teardown {
  const registry = dhctl && new InstallerRegistry(dhctl, _registry);
  const repository = registry?.isDefault === false ? registry.repository : 'registry.deckhouse.io/deckhouse/EDITION';
  const container = [
    'docker',
    'run',
    '-it',
    '-v',
    'KEY_FILE:/tmp/key:ro',
    `${repository}/install:v${release.version}.PATCH`,
  ];
  const login = [
    '--ssh-agent-private-keys=/tmp/key',
    '--ssh-user=USER',
    `--ssh-host=${master?.address.ifFixed ?? 'MASTER_ADDRESS'}`,
  ];
  return {
    type: 'manual',
    title: 'Run dhctl of the running release. Fill in the uppercase placeholders',
    commands: [[...container, 'dhctl', 'destroy', ...login]],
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
