/** What status.sh checks only on Deckhouse: its queue, its StaticInstances and its curl. */
import { ARBITER, arbiterShape, deckhouseShape } from '../../shapes';
import type { Finding } from './status-hosts';
import { StoredHosts } from './stored-hosts';

const ONE = deckhouseShape(1);
const WORKER = { name: 'worker-1', address: '10.0.0.21' };
const WITH_WORKER = deckhouseShape(1, { workers: [WORKER] });
let world: StoredHosts;
afterEach(() => world.end());

describe('the queue', () => {
  const HOOK = 'ModuleHookRun:/modules/monitoring:schedule:metrics';
  const MODULE = 'ModuleRun:main:upmeter';
  const STAYS: Finding = ['Deckhouse has tasks in its queue', 'deckhouse-controller queue list'];
  const EMPTY = "Summary:\n- 'main' queue: empty.\n- no tasks to handle.\n";
  const queue = (...tasks: readonly string[]): string =>
    [
      `Queue 'main': length ${tasks.length}, status: 'run first task'\n`,
      ...tasks.map((task, i) => ` ${i + 1}. ${task}`),
      `\nSummary:\n- total ${tasks.length} tasks to handle.\n`,
    ].join('\n');

  test.each<readonly [name: string, lists: readonly string[], findings: readonly Finding[]]>([
    ['has a task that finishes', [queue(HOOK), queue(HOOK), EMPTY], []],
    ['always has a task, but not the same one', [queue(HOOK), queue(MODULE), queue(HOOK)], []],
    ['has a task that succeeds after a failure', [queue(`${MODULE}:failures 1:conflict`), EMPTY], []],
    ['has a task that stays', [queue(HOOK, MODULE), queue(MODULE), queue(MODULE, HOOK)], [STAYS]],
    [
      'has a task that keeps failing',
      [1, 2, 3].map((count) => queue(`${MODULE}:failures ${count}:helm upgrade failed`, HOOK)),
      [[`the Deckhouse task ${MODULE} keeps failing`, 'deckhouse-controller queue list']],
    ],
    ['has tasks in an unknown format', ['3 tasks\n', '3 tasks\n', '2 tasks\n'], [STAYS]],
  ])('%s', async (_, lists, findings) => {
    world = new StoredHosts(ONE);
    lists.forEach((list, i) => world.keep(`queue-${i + 1}`, list));
    await world.expectVerdict(findings.length === 0 ? 0 : 4, findings);
  });
});

describe('a planned worker without a Node', () => {
  const DESCRIBE = 'kubectl describe staticinstance worker-1';
  const NO_INSTANCE = 'worker-1: it is not a node, and has no StaticInstance';
  const showWorker = (name: string): void => world.showNodes([{ name: 'master-1' }, { name, isMaster: false }]);
  const showWorkerAt = (address: string): void => {
    showWorker('srv7');
    world.keep('list-addresses', `node-address ${address}\n`);
  };

  test.each<readonly [name: string, change: () => void, findings: readonly Finding[]]>([
    [
      'is reported with the phase of its StaticInstance',
      () => world.keep('list-instances', 'instance worker-10 Running|\ninstance worker-1 Bootstrapping|\n'),
      [['worker-1: it is not a node, and its StaticInstance is in the phase Bootstrapping', DESCRIBE]],
    ],
    ['may have none', () => showWorker('worker-10'), [[NO_INSTANCE, "'journalctl -u bashible -u kubelet -n 20'"]]],
    ['may join by script', () => world.keep('add-nodes.sh', ''), [[NO_INSTANCE, './add-nodes.sh --node worker-1']]],
    [
      'may have one that cannot be read',
      () => world.keep('fails-instances', ''),
      [['worker-1: it is not a node, and its StaticInstance could not be read', DESCRIBE]],
    ],
    ['is not missing if a Node has its name with a domain', () => showWorker('worker-1.example.org'), []],
    ['is not missing if a Node has its address', () => showWorkerAt(WORKER.address), []],
    ['is missing if a Node has a longer address', () => showWorkerAt(`${WORKER.address}0`), [[NO_INSTANCE, "-n 20'"]]],
    [
      'is not missing if its StaticInstance names a Node',
      () => {
        showWorker('srv7');
        world.keep('list-instances', 'instance worker-1 Running|srv7\n');
      },
      [],
    ],
  ])('%s', async (_, change, findings) => {
    world = new StoredHosts(WITH_WORKER);
    change();
    await world.expectVerdict(findings.length === 0 ? 0 : 4, findings);
  });

  test('is not reported if the host names are known to differ', async () => {
    world = new StoredHosts(WITH_WORKER);
    expect((await world.look([], { KVORUM_NAMES: 'differ' })).code).toBe(0);
  });
});

test('an arbiter that Deckhouse is still setting up is reported before any advice to replace it', async () => {
  const shape = arbiterShape();
  const masters = shape.masters.filter(({ name }) => name !== ARBITER.name);
  world = new StoredHosts(shape);
  world.knowMembers(masters);
  world.showNodes(masters);
  world.power(ARBITER.address, false);
  world.keep('list-instances', `instance ${ARBITER.name} Bootstrapping|\n`);
  expect((await world.look()).stdout.match(/^! .*/gm)).toEqual([
    expect.stringContaining('arbiter-1: it is not a node, and its StaticInstance is in the phase Bootstrapping'),
    expect.stringContaining('./replace-arbiter.sh'),
  ]);
});

test.each<readonly [name: string, hasOwnCurl: boolean, code: number, findings: readonly Finding[]]>([
  ['is replaced by d8-curl', true, 0, []],
  ['is reported without d8-curl', false, 5, [['master-1: the requests of clients could not be', "'curl --version'"]]],
])('a curl that is too old %s', async (_, hasOwnCurl, code, findings) => {
  world = new StoredHosts(ONE);
  const curl = world.find('programs/curl')!;
  if (hasOwnCurl) world.keep('programs/d8-curl', curl, 0o755);
  // Before 7.63, --write-out has no %{stderr}.
  const rejection = `case $* in *'%{stderr}'*) echo "curl: unknown --write-out variable: 'stderr'" >&2 && exit ;; esac`;
  world.keep(
    'programs/curl',
    curl.replace('\n', () => `\n${rejection}\n`),
    0o755,
  );
  await world.expectVerdict(code, findings);
});
