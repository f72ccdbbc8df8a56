import { BashFile } from '../../../runbooks/bash-file';
import type { Procedure } from '../../../runbooks/procedure';
import type { ScriptOption } from '../../../runbooks/script/option';
import type { Step } from '../../../runbooks/step';
import { checkKubectlTarget } from '../../../runbooks/steps/nodes';
import { text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import { restoreStaticCluster } from '../static/restore-static-cluster';
import { pauseConverger } from './converger';
import source from './restore-cloud-cluster.sh';

const BASH = new BashFile(source);

/** Lets a restore start while the API is down and dhctl's state therefore cannot be read. */
const WHICH_STATE: ScriptOption = {
  name: 'state',
  variable: 'which_state',
  type: 'word',
  help: text(
    'pass old if kubectl does not answer: dhctl then uses the machines recorded in the snapshot (default: new)',
  ),
  otherwise: 'new',
};

/**
 * Restores a Deckhouse cloud cluster from a snapshot, on one master. The machines are not restored, so dhctl keeps its
 * current state.
 */
export function restoreCloudCluster(cluster: DeckhouseRunbookCluster): Procedure {
  const isSingle = cluster.masters.length === 1;
  const putBack = [...(isSingle ? [checkKubectlTarget()] : []), pauseConverger(), restoreDhctlState()];
  const { options = [], opening, ...general } = restoreStaticCluster(cluster, { keep: keepDhctlState(), putBack });
  return {
    ...general,
    needs: isSingle
      ? text('The snapshot. Everything that was written after it is lost.')
      : text('The snapshot. Everything written after it is lost. One master is kept, and dhctl recreates the others.'),
    options: [...options, WHICH_STATE],
    opening: `${opening}\n${BASH.lines('find_state')}`,
  };
}

/**
 * Saves dhctl's list of machines, which is stored in Secrets. The list in a snapshot is outdated, and would make dhctl
 * replace the working master.
 */
function keepDhctlState(): Step {
  return {
    ...BASH.step('keep_dhctl_state'),
    id: 'state',
    title: text('The dhctl state is saved in a file on your machine'),
    hosts: ['workstation'],
    expect: text('The file exists. It contains the cloud credentials.'),
    look: 'ls -l "$dhctl_state"',
    seconds: 60,
    back: text('remove the file'),
    effects: [],
  };
}

/** Restores dhctl's current list of machines. */
function restoreDhctlState(): Step {
  return {
    ...BASH.step('put_dhctl_state_back'),
    id: 'state-back',
    title: text('The dhctl state lists the current machines'),
    hosts: ['workstation'],
    expect: text('The file has been renamed and now ends with `.done`.'),
    look: 'ls -l "$dhctl_state"*',
    seconds: 300,
    back: text('apply the file again, before the next `dhctl converge`'),
    effects: [],
  };
}
