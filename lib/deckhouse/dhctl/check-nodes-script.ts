import type { Construct } from 'constructs';

import { withValues } from '../../core/output/bash-source';
import { bashArray } from '../../core/output/bash-word';
import { OutputFile } from '../../core/output/output-file';
import { BashFile } from '../../runbooks/bash-file';
import { HELP, KUBECTL, requirements } from '../../runbooks/script/beginning';
import type { Host } from '../../topology/host';
import type { DeckhouseRelease } from '../release';
import checks from '../runbooks/steps/checks.sh';
import source from './check-nodes.sh';

/** What a complete cluster has. */
export interface PlannedNodes {
  readonly release: DeckhouseRelease;
  /** The names of the masters' nodes. */
  readonly masters: readonly string[];
  readonly hosts: readonly Host[];
  /** The names of the hosts that have a StaticInstance. */
  readonly instances: ReadonlySet<string>;
  /** Whether dhctl creates the masters. */
  readonly isInCloud: boolean;
}

/** Writes `check-nodes.sh`, which tells whether the installation has reached every host. */
export function writeCheckNodesScript(scope: Construct, folder: string, planned: PlannedNodes): OutputFile {
  const { release, masters, hosts, instances, isInCloud } = planned;
  const lines = hosts.map(
    ({ name, address }) => `${name} ${address.ifFixed ?? name}${instances.has(name) ? ' instance' : ''}`,
  );
  const check = new BashFile(checks).lines(
    release.has('controlPlaneNodes') ? 'control_plane_is_done' : 'manager_is_ready',
  );
  const content = withValues(source, {
    beginning: [HELP, requirements(1), KUBECTL].join('\n'),
    cluster: [bashArray('masters', masters), bashArray('hosts', lines)].join('\n'),
    missing_master_advice: isInCloud
      ? 'In a cloud, "dhctl converge" creates a master that an interrupted installation has left out'
      : 'Check that the host has this name, and see: kubectl get nodes,staticinstances',
    control_plane_is_done: check.replace(/^/gm, '  '),
  });
  return new OutputFile(scope, 'CheckNodes', { path: `${folder}/dhctl/check-nodes.sh`, mode: 0o755, content });
}
