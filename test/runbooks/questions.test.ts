/** What runbooks ask and do, in bash, with a cluster that answers what a test wants. */
import { mkdirSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { ClusterShape, Plan } from 'kvorum/operations';
import { Operation } from 'kvorum/operations';

import { must } from '../judges/run';
import { skipWithout } from '../judges/shared';
import { freshFolder } from '../support/folders';
import { arbiterShape, deckhouseShape, hosts } from './shapes';
import { assertNoUnknownCommands, stubShellEnv } from './stub-shell';

skipWithout({ linux: true });

const folder = freshFolder();

/** The output of a function of a runbook. The world is bash, too: it has the functions that reach the cluster. */
async function said(operation: Operation, shape: ClusterShape, world: string, call: string): Promise<string> {
  const script = (operation.plan(shape) as Plan).script();
  const [, steps = ''] = /\n# --- checks and actions\n([^]*)\n# --- options\n/.exec(script)!;
  const lines = [
    'set -euo pipefail',
    'shopt -s inherit_errexit',
    'about() { its_name=$1 its_address=10.0.0.9; }',
    'find_masters() { :; }',
    'answer() { if "$@"; then echo yes; else echo no; fi; }',
    world,
    steps,
    call,
  ];
  const output = await must('bash', ['-c', lines.join('\n')], { env: stubShellEnv(folder()) });
  assertNoUnknownCommands(folder());
  return output.trim();
}

describe('the count of a group that adopts a node', () => {
  // One more machine runs. The phase of the adopted one is that of the test.
  const world = (count: number, phase: string): string => `kube() {
  case "$*" in
    *'get staticinstances'*) printf 'other Running\\nworker-2 ${phase}\\n' ;;
    *'get staticinstance '*) echo ${phase} ;;
    *'spec.staticInstances.count'*) echo ${count} ;;
    *matchLabels*) echo '{"node-group":"worker"}' ;;
    *'get node '*) echo worker ;;
    patch*) echo "$*" ;;
    *) unknown_command "$@" ;;
  esac
}`;
  const asks = (count: number, phase: string, call: string): Promise<string> =>
    said(Operation.adoptNodes(), deckhouseShape(3), world(count, phase), call);

  test.each([
    [1, 'Pending', 'no'],
    [2, 'Pending', 'yes'],
    // A run that goes on finds Deckhouse at work: there is room already.
    [2, 'Bootstrapping', 'yes'],
  ])('is %i while the node is %s: %s', async (count, phase, answer) => {
    expect(await asks(count, phase, 'is_make_room worker-2')).toBe(answer);
    expect(await asks(count, phase, 'do_make_room worker-2')).toContain('"count":2');
  });
});

test('a former master keeps no etcd backup', () => {
  const shape = deckhouseShape(3, { bootstrapped: hosts(3).map(({ name }) => name) });
  const plan = Operation.scaleMasters({ to: hosts(1), former: 'workers' }).plan(shape) as Plan;
  expect(plan.script()).toContain('\nrm -rf /var/lib/etcd/*\nrm -rf /var/lib/etcd-old\n');
});

describe("a group's count after a worker is removed", () => {
  test.each([
    ['is noted', '', 'Running', 'no'],
    ['is kept by a run that goes on', 'worker 2', 'Running', 'yes'],
    ['is noted again when the group has changed since', 'worker 4', 'Running', 'no'],
    ['stays while the machine leaves', 'worker 4', 'Cleaning', 'yes'],
  ])('%s', async (_, noted, phase, answer) => {
    const world = `kube() {
  case "$*" in
    *kvorum/group-after*) echo '${noted}' ;;
    *currentStatus*) echo ${phase} ;;
    *'get nodegroup'*) echo 3 ;;
    *'get staticinstance worker-2 '*) echo worker-2 ;;
    *) unknown_command "$@" ;;
  esac
}`;
    const shape = deckhouseShape(3, { workers: [{ name: 'worker-2', address: '10.0.0.9' }] });
    expect(await said(Operation.removeNodes(), shape, world, 'is_note_group worker-2')).toBe(answer);
  });
});

describe('a host with etcd data', () => {
  test.each([
    ['is emptied when it is no member', 'absent', 'Pending', 'no: data are there'],
    ['is left alone while Deckhouse makes a master of it', 'absent', 'Bootstrapping', 'yes'],
    ['is left alone while it is a master that somebody has set up', 'voter', '', 'yes'],
  ])('%s', async (_, state, phase, answer) => {
    const world = `kube() { echo '${phase}'; }\non() { if [ "$1" = serving ]; then echo ${state}; else echo data are there; fi; }`;
    expect(await said(Operation.replaceMaster(), deckhouseShape(3), world, 'is_empty_host master-1')).toBe(answer);
  });
});

describe("the check of the arbiter's data", () => {
  test.each([
    ['when no master serves', 'return 1', 'yes'],
    ['but not when it is only cut off from them', 'echo master-1', 'no: etcd accepts writes, so use back-up.sh'],
  ])('%s', async (_, serving, answer) => {
    const world = `serving() { ${serving}; }\non() { echo yes; }`;
    expect(await said(Operation.backUpArbiter(), arbiterShape(), world, 'is_no_majority arbiter-1')).toBe(answer);
  });
});

describe('the dhctl state, saved before a restore', () => {
  test.each([
    ['a minute ago', 1, 'yes', 'yes'],
    ['days ago, while the API answers', 5000, 'yes', 'no: it is older than an hour'],
    ['days ago, and nobody knows better', 5000, '', 'yes'],
  ])('%s', async (_, minutes, api, answer) => {
    const file = join(folder(), 'state.yaml');
    mkdirSync(join(file, '..'), { recursive: true });
    writeFileSync(file, '');
    const then = Date.now() / 1000 - minutes * 60;
    utimesSync(file, then, then);
    const world = `on() { echo no; }\nwhich_state=new survivor=master-1 api='${api}' dhctl_state='${file}'`;
    const shape = deckhouseShape(3, { machines: 'cloud' });
    expect(await said(Operation.restoreCluster(), shape, world, 'is_keep_dhctl_state workstation')).toBe(answer);
  });
});

test.each([
  ['old', 'yes'],
  ['new', 'no'],
])('a dhctl state left by an earlier run, with --state %s: the step is done: %s', async (which, answer) => {
  const file = join(folder(), 'dhctl.yaml');
  writeFileSync(file, '');
  const world = `which_state=${which} dhctl_state=${file}`;
  const shape = deckhouseShape(3, { machines: 'cloud' });
  expect(await said(Operation.restoreCluster(), shape, world, 'is_put_dhctl_state_back workstation')).toBe(answer);
});
