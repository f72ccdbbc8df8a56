import { quoteBashWord } from '../../../core/output/bash-word';
import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookHost } from '../../../runbooks/host';
import { without } from '../../../runbooks/host';
import type { Procedure } from '../../../runbooks/procedure';
import { requireNoAlerts } from '../../../runbooks/procedure';
import type { ScriptOption } from '../../../runbooks/script/option';
import type { Step } from '../../../runbooks/step';
import { backUp, findTools } from '../../../runbooks/steps/backup';
import { checkMembers } from '../../../runbooks/steps/members';
import { drain, drainForRestart, uncordon } from '../../../runbooks/steps/nodes';
import type { RunbookText } from '../../../runbooks/text';
import { extractBashMessages, joinNames, text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import { checkHostHealth, checkRemainingMasters } from '../steps/checks';
import { Installer } from '../steps/installer';
import { PAUSE_FENCING, resumeFencing } from '../steps/node-fencing';
import source from './change-machines.sh';
import { checkConverged, moveLeadership } from './converge';
import type { ConvergeTask } from './converge-answers';
import { withAnswers } from './converge-answers';
import { pauseConverger, resumeConverger } from './converger';
import { defineGroupEdits, setGroups } from './edit-groups';
import type { GroupEdit, MachineChange } from './group-edit';
import { CHANGE_MACHINES } from './group-edit';
import { withProviderForm } from './provider-form';

const BASH = new BashFile(source);
const UNLESS_CONVERGED = BASH.lines('unless_converged');

const CHANGE: ScriptOption = {
  name: 'change',
  type: 'word',
  help: text('set by kvorum apply: stop unless the script was written for this change'),
  otherwise: "''",
};

/**
 * Adds, removes and resizes the permanent machines of a Deckhouse cloud cluster.
 *
 * A declined deletion ends a converge before it reaches the next group. So all deletions share one converge, which comes
 * before the other work. Only new groups are earlier, because dhctl creates them first.
 */
export function changeMachines(cluster: DeckhouseRunbookCluster, change: MachineChange): Procedure {
  const { founding, leaving, joining, resized } = listMachines(change);
  const masters = cluster.masters.filter(({ name }) => name !== cluster.arbiter);
  const resizedMasters = change.groups.some(({ name }) => name === 'master') ? [...masters].reverse() : [];
  const installer = new Installer(cluster, masters, [
    ...founding,
    ...leaving,
    ...joining,
    ...resizedMasters,
    ...resized,
  ]);
  const templates = change.groups.map(({ name }) => ` node-template/${name}`).join('');
  const work = [
    ...addWorkers('new-groups', founding),
    ...removeWorkers(leaving),
    ...addWorkers('workers', joining),
    ...resizedMasters.flatMap((host) => resizeMaster(cluster, host, without(masters, [host]))),
    ...resized.flatMap(resizeWorker),
  ];
  return withProviderForm(cluster, {
    name: CHANGE_MACHINES,
    purpose: text('Changes the number or the size of the machines in these groups: {groups}.', {
      groups: change.groups.map(({ name }) => name).join(', '),
    }),
    notFor: text('If a master is lost, bring it back first.'),
    needs: requireNoAlerts(
      text(
        'A terminal, docker or podman, cloud quota, and room for the Pods of the workers that are drained. For a new group or node template, apply the manifests first. While a single master is resized, the API is down.',
      ),
    ),
    options: [CHANGE],
    opening: [
      "avoid=''",
      BASH.lines('require_same_change', { digest: change.digest }),
      defineGroupEdits(cluster, change),
      installer.driver,
      BASH.lines('find_progress', { templates: quoteBashWord(templates) }),
    ].join('\n'),
    messages: extractBashMessages(source),
    steps: [
      // The previous run may have been interrupted while a master was booting.
      checkMembers(cluster, { seconds: 300 }),
      ...(resizedMasters.length === 0 ? [] : [findTools(['serving']), backUp(cluster)]),
      pauseConverger('change'),
      installer.edits(setGroups(cluster, change, namesOf([...resizedMasters, ...resized]))),
      ...work.map((step) => (step.isByHand === true ? installer.converges(step) : step)),
      installer.checks({
        ...checkConverged('create', []),
        interactive: BASH.lines('allow_no_differences'),
        expect: text('`dhctl terraform check` must find no changes.'),
      }),
      resumeConverger('change'),
    ],
    afterwards: text('Run `kvorum accept`.'),
    afterApply: text('Done.'),
  });
}

/** The workers of a change. `founding` are those of groups that have no machine yet. */
type Workers = Readonly<Record<'founding' | 'leaving' | 'joining' | 'resized', readonly RunbookHost[]>>;

function listMachines({ prefix, groups }: MachineChange): Workers {
  const select = (rangeOf: (group: GroupEdit) => readonly [start: number, end: number]): RunbookHost[] =>
    groups
      .filter(({ name }) => name !== 'master')
      .flatMap((group) => {
        const [start, end] = rangeOf(group);
        return Array.from({ length: end - start }, (_, i) => `${prefix}-${group.name}-${start + i}`);
      })
      .map((name) => ({ name, address: name }));
  const staying = ({ from = 0, to = 0 }: GroupEdit): number => Math.min(from, to);
  return {
    founding: select(({ from = 0, to = 0 }) => [0, from === 0 ? to : 0]),
    leaving: select(({ from = 0, to = 0 }) => [to, from]).reverse(),
    joining: select(({ from = 0, to = 0 }) => [from, from === 0 ? 0 : to]),
    resized: select((group) => [0, group.classPatch === undefined ? 0 : staying(group)]).reverse(),
  };
}

function namesOf(machines: readonly RunbookHost[]): readonly string[] {
  return machines.map(({ name }) => name);
}

/** One converge, in which the operator confirms the changes of these machines and declines all others. */
function converge(
  id: string,
  action: ConvergeTask['action'],
  machines: readonly RunbookHost[],
  task: RunbookText,
): Step {
  return {
    id,
    kind: 'converge_machine',
    title: text('dhctl has made the change'),
    hosts: namesOf(machines),
    question: `${UNLESS_CONVERGED}\necho no`,
    commands: [],
    interactive: BASH.lines('converge_undone'),
    expect: withAnswers(task, { action, now: joinNames(namesOf(machines)) }),
    isByHand: true,
    seconds: 60,
    back: text('finish this runbook, then revert the program and apply it. Until then, drained nodes stay cordoned'),
    ...(action !== 'create' && { outage: 'cutoff' }),
    effects: [],
  };
}

function waitForNodes(id: string, machines: readonly RunbookHost[]): Step {
  return {
    ...BASH.step('node_ready'),
    id: `ready-${id}`,
    title: text('The node is Ready'),
    hosts: namesOf(machines),
    expect: text('`kubectl get nodes` shows it as Ready.'),
    seconds: 1800,
    back: text('nothing was changed by this step'),
    effects: [],
  };
}

function addWorkers(id: string, machines: readonly RunbookHost[]): readonly Step[] {
  if (machines.length === 0) return [];
  const task = text('`dhctl converge` creates {names}.', { names: joinNames(namesOf(machines)) });
  return [converge(`add-${id}`, 'create', machines, task), waitForNodes(id, machines)];
}

function removeWorkers(machines: readonly RunbookHost[]): readonly Step[] {
  if (machines.length === 0) return [];
  const task = text('`dhctl converge` removes {name}.', { name: joinNames(namesOf(machines)) });
  return [...machines.map(drain), converge('remove-workers', 'delete workers', machines, task)];
}

function resize(host: RunbookHost): Step {
  const task = text(
    '`dhctl converge` restarts {name} with its new settings, or replaces a worker that needs another disk.',
    { name: host.name },
  );
  return converge(`resize-${host.name}`, 'replace', [host], task);
}

function resizeWorker(host: RunbookHost): readonly Step[] {
  return [
    drainForRestart(host, 'drain_for_resize', UNLESS_CONVERGED),
    resize(host),
    waitForNodes(host.name, [host]),
    uncordon(host),
  ];
}

function resizeMaster(
  cluster: DeckhouseRunbookCluster,
  host: RunbookHost,
  others: readonly RunbookHost[],
): readonly Step[] {
  const isAlone = others.length === 0;
  const restart: Step = {
    ...resize(host),
    kind: 'resize_master',
    interactive: BASH.lines('resize_master', {
      pause_fencing: isAlone ? BASH.lines('pause_fencing_on_master', { pause: PAUSE_FENCING }) : '',
      converge: BASH.lines('converge_undone'),
    }),
    effects: [{ type: 'restart', host: host.name }],
  };
  if (isAlone) return [restart, checkHostHealth(cluster, host), resumeFencing(host.name)];
  const handOver = moveLeadership(cluster, host);
  return [
    checkRemainingMasters(cluster, others, host),
    { ...handOver, question: `${UNLESS_CONVERGED}\n${handOver.question}` },
    restart,
    checkHostHealth(cluster, host),
  ];
}
