import { quoteBashWord } from '../../../core/output/bash-word';
import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookHost } from '../../../runbooks/host';
import type { Procedure } from '../../../runbooks/procedure';
import { requireNoAlerts } from '../../../runbooks/procedure';
import type { ScriptOption } from '../../../runbooks/script/option';
import { SINCE } from '../../../runbooks/script/option';
import type { Step } from '../../../runbooks/step';
import { backUpBeforeRepair, findTools } from '../../../runbooks/steps/backup';
import { checkMembers } from '../../../runbooks/steps/members';
import { checkKubectlTarget, drainForRestart, uncordon, waitForNode } from '../../../runbooks/steps/nodes';
import { reboot, rebootWorker } from '../../../runbooks/steps/processes';
import { checkMasterHealth } from '../../../runbooks/steps/works';
import type { RunbookText } from '../../../runbooks/text';
import { extractBashMessages, text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import { inBatches } from '../steps/batches';
import { controlsReboots, disableAutomaticReboots } from './automatic-reboots';
import type { HostUpdates } from './host-updates';
import { IMAGE_UPDATER } from './image-updates';
import { PACKAGE_UPDATER } from './package-updates';
import source from './update-hosts.sh';
import type { Updater } from './updater';

const BASH = new BashFile(source);
const UPDATERS = { packages: PACKAGE_UPDATER, image: IMAGE_UPDATER };

/**
 * Updates the operating system of all nodes, and reboots those that need it. The workers come first, so that a bad update
 * stops the run before it reaches the control plane.
 */
export function updateHosts(cluster: KubeadmRunbookCluster, updates: HostUpdates): Procedure {
  const { masters, masterNames, workers } = cluster;
  const updater = UPDATERS[updates.method];
  const workerNames = workers.map(({ name }) => name);
  const hosts = [...workerNames, ...masterNames];
  const groups = { masters: masterNames, workers: workerNames, ...updates.groups };
  const table = Object.entries(groups).map(([group, names]) => `[${group}]=${quoteBashWord(names.join(' '))}`);
  return {
    name: 'update-hosts',
    purpose: text('Updates the operating system of all nodes, and reboots those that need it.'),
    notFor: text('For another version of Kubernetes, or another release of Debian or Ubuntu.'),
    needs: requireNoAlerts(
      text(
        'Room for the Pods of the drained nodes. A drain deletes emptyDir data, and a single master takes the API down while it reboots.',
      ),
    ),
    options: [...selectionOptions(hosts, Object.keys(groups)), SINCE],
    variables: ['age'],
    opening: [
      BASH.lines('select_hosts', { groups: table.join(' '), hosts: hosts.join(' ') }),
      ...(masters.length === 1 ? [BASH.lines('warn_of_downtime')] : []),
      BASH.lines('warn_of_empty_dirs'),
    ].join('\n'),
    messages: extractBashMessages(source),
    steps: [
      // The previous run may have been interrupted while a host was booting.
      checkMembers(cluster, { seconds: 300 }),
      checkKubectlTarget(),
      { ...waitForNode(masters[0]!), id: 'nodes', hosts, seconds: 300 },
      ...(controlsReboots(cluster) ? [disableAutomaticReboots(hosts)] : []),
      findTools(['serving']),
      backUpBeforeRepair(cluster, 24),
      ...inBatches(workers, updates.maxUnavailable ?? 1, (host) => updateNode(updater, host, rebootWorker(host))),
      ...masters.flatMap((host) => updateNode(updater, host, reboot(cluster, host), checkMasterHealth(cluster, host))),
    ],
    afterwards: describePinned(updates.pinned ?? {}),
  };
}

function selectionOptions(hosts: readonly string[], groups: readonly string[]): readonly ScriptOption[] {
  const list = { type: 'names', otherwise: "''", hosts } as const;
  const groupHelp = text('only the hosts of these groups: {groups}', { groups: groups.join(', ') });
  return [
    { ...list, name: 'hosts', variable: 'only_hosts', help: text('only these hosts, separated by commas') },
    { ...list, name: 'group', variable: 'groups', hosts: groups, help: groupHelp },
    { ...list, name: 'skip-hosts', variable: 'skip_hosts', help: text('all hosts but these') },
  ];
}

/** @param checkMaster For a master, the check of its etcd member and its control plane. */
function updateNode(updater: Updater, host: RunbookHost, rebootStep: Step, checkMaster?: Step): readonly Step[] {
  const checks = checkMaster === undefined ? [] : [checkMaster];
  return [
    updater.fetch(host),
    drainForRestart(host, 'drain_for_update', BASH.lines('unless_current', { pending: updater.pending })),
    // A download and a drain take minutes.
    ...checks.map((check) => ({ ...check, id: `before-${host.name}` })),
    ...updater.activate(host, rebootStep).map(onlyIfCordoned),
    ...checks,
    waitForNode(host),
    uncordon(host),
    ...updater.verify(host),
  ];
}

function onlyIfCordoned(step: Step): Step {
  if (step.commands.length === 0) return step;
  return { ...step, commands: [...BASH.commandsOf('require_cordon'), ...step.commands] };
}

function describePinned(pinned: Readonly<Record<string, string>>): RunbookText {
  const edits = Object.entries(pinned).map(([binary, edit]) => `\n- ${binary}: ${edit}`);
  if (edits.length === 0) return text('Done.');
  return text('Done. The program pins these versions. To update one, edit it there, and run `kvorum apply`:{edits}', {
    edits: edits.join(''),
  });
}
