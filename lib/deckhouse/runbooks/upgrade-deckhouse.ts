import { BashFile } from '../../runbooks/bash-file';
import type { Procedure } from '../../runbooks/procedure';
import { requireNoAlerts } from '../../runbooks/procedure';
import type { Refusal } from '../../runbooks/refusal';
import type { Step } from '../../runbooks/step';
import { backUp, backUpResult, findTools } from '../../runbooks/steps/backup';
import { checkMembers } from '../../runbooks/steps/members';
import { checkKubectlTarget } from '../../runbooks/steps/nodes';
import { checkUpgradeVersions } from '../../runbooks/steps/upgrade';
import { extractBashMessages, text } from '../../runbooks/text';
import type { DeckhouseRunbookCluster } from './cluster';
import { noticeFor } from './cluster';
import { checkHostHealth, waitForEmptyQueue } from './steps/checks';
import source from './upgrade-deckhouse.sh';

const BASH = new BashFile(source);

/** The maximum number of minor releases in one upgrade on the LTS channel. */
const MOST_ON_LTS = 10;

/**
 * Lets Deckhouse install its next release once the checks pass, and checks the masters afterwards.
 *
 * @param to The target release, such as `1.77`.
 * @param oldestKubernetes The oldest Kubernetes version that it supports. If undefined, only Deckhouse itself checks
 * the node versions.
 * @param channel The release channel. On LTS, Deckhouse skips releases.
 * @param kubernetes The Kubernetes version that the new release brings. Undefined if the version stays the same.
 */
export function upgradeDeckhouse(
  cluster: DeckhouseRunbookCluster,
  to: string,
  oldestKubernetes?: string,
  channel?: 'LTS',
  kubernetes?: string,
): Procedure | Refusal {
  const { release: from } = cluster;
  const refused = checkUpgradeVersions('Deckhouse', from, to, channel === 'LTS' ? MOST_ON_LTS : 1);
  if (refused !== undefined) return refused;
  return {
    name: 'upgrade-deckhouse',
    notice: noticeFor(to),
    purpose: text('Upgrades Deckhouse from {from} to {to}.', { from, to }),
    notFor: text('If a master is lost, or a node does not receive configuration changes, fix that first.'),
    needs: requireNoAlerts(
      text(
        'A release channel that offers {to}. If objects other than ModuleConfigs use new fields, apply them after the upgrade: Deckhouse {from} may not support them.',
        { to, from },
      ),
    ),
    opening: BASH.lines('require_channel', { release: to }),
    steps: [
      checkMembers(cluster),
      findTools(['serving']),
      backUp(cluster),
      checkKubectlTarget(),
      waitForEmptyQueue(),
      ...(oldestKubernetes === undefined ? [] : [checkKubernetesSupported(to, oldestKubernetes)]),
      approveRelease(to),
      { ...waitForEmptyQueue('queue-after'), seconds: 3600 },
      ...(kubernetes === undefined ? [] : [waitForKubernetesUpgrade(kubernetes)]),
      // Masters get new control plane manifests one at a time.
      checkMembers(cluster, { id: 'members-after', seconds: 600 }),
      ...cluster.masters.map((host) => checkHostHealth(cluster, host, to)),
      backUpResult(cluster),
    ],
    afterwards: text('Run `kvorum accept`, and apply the manifests of the next synth.'),
    afterApply: text('Done.'),
  };
}

/** Checks that every node runs a Kubernetes version that the new Deckhouse release supports. */
function checkKubernetesSupported(release: string, oldest: string): Step {
  return {
    ...BASH.step('known_kubernetes', { oldest: oldest.split('.')[1]! }),
    id: 'kubernetes',
    title: text('Every node has Kubernetes {oldest} or later', { oldest }),
    hosts: ['workstation'],
    expect: text(
      'No node has an older version. Deckhouse {release} does not run with older versions: raise `kubernetesVersion` first.',
      {
        release,
      },
    ),
    look: 'kubectl get nodes -o \'jsonpath={range .items[*]}{.status.nodeInfo.kubeletVersion}{"\\n"}{end}\'',
    seconds: 10,
    back: text('nothing was changed yet'),
    effects: [],
  };
}

/** Waits until Deckhouse has upgraded every node to the new release's default version. */
function waitForKubernetesUpgrade(version: string): Step {
  return {
    ...checkKubernetesSupported('', version),
    kind: 'upgraded_kubernetes',
    id: 'kubernetes-after',
    expect: text(
      'No node has an older version. Deckhouse upgrades the control plane first, then the nodes. A group with `approvalMode: Manual` may wait for your approval.',
    ),
    seconds: 14_400,
    back: text('not possible: Deckhouse does not go back to an older minor version'),
  };
}

/** Approves a release that is waiting for approval. In other update modes Deckhouse waits for its window and needs no approval. */
function approveRelease(release: string): Step {
  return {
    ...BASH.step('approve_release', { release }),
    id: 'release',
    title: text('Deckhouse {release} is installed', { release }),
    hosts: ['workstation'],
    expect: text(
      'The release shows `Deployed`. If it shows `Pending`, the message next to it gives the reason: an update window, or a requirement that the cluster does not meet.',
    ),
    look: 'kubectl get deckhousereleases',
    seconds: 7200,
    back: text('not possible: Deckhouse does not go back to an older minor version'),
    confirm: `v${release}`,
    messages: extractBashMessages(BASH.lines('require_channel', { release })),
    effects: [],
  };
}
