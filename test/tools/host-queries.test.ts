/** What `kvorum apply` makes of the commands `listChanges` and `listMasters` of a step. */
import type { ClusterStep } from 'kvorum';

import type { ClusterOutput } from '../../lib/tools/apply/cluster-output';
import { findUnexplainedMasters } from '../../lib/tools/apply/creation/existing-masters';
import { findHostChanges } from '../../lib/tools/apply/review/host-changes';
import { Journal } from '../../lib/tools/apply/journal';
import type { MasterStates } from '../../lib/tools/apply/access/master-locks';
import { tasksOf } from '../../lib/tools/apply/tasks/tasks';
import { freshFolder } from '../support/folders';

const folder = freshFolder();
const FAILING = ['sh', '-c', 'echo no access >&2; exit 1'];

function clusterWith(commands: Partial<ClusterStep>): ClusterOutput {
  const step = { path: 'prod:step', where: 'workstation', hosts: [], files: [], run: ['true'], ...commands };
  const wanted = { hosts: { m1: { address: '10.0.0.1' } }, machines: { '/own.conf': '0' }, fields: {} };
  return { steps: [step], wanted, folder: folder(), lockPath: 'kvorum.lock.json' } as unknown as ClusterOutput;
}

describe('the changes of hosts', () => {
  function find(listChanges: readonly string[]) {
    const cluster = clusterWith({ listChanges });
    return findHostChanges({ cluster }, tasksOf(cluster));
  }

  it('are named after their entries, once each', async () => {
    const items = ['/etc/passwd\tuser a', '/etc/group\tuser a', '/own.conf\ta.service', '/old'];
    expect(await find(['printf', '%s\n', ...items.map((item) => `changed\tm1\t${item}`), 'unseen\tw1\tdown'])).toEqual({
      changed: ['user a', '/own.conf', '/old'].map((name) => ({ host: 'm1', name })),
      unseen: [{ host: 'w1', reason: 'down' }],
      problems: [],
    });
  });

  it('have each problem once, with its hosts', async () => {
    expect((await find(['printf', 'problem\t%s\tno sudo\n', 'm1', 'w1'])).problems).toEqual(['m1, w1: no sudo']);
  });

  it('are unseen if the command fails', async () => {
    expect((await find(FAILING)).unseen).toEqual([{ host: 'm1', reason: expect.stringMatching(/: no access$/) }]);
  });
});

describe('a master that the infrastructure has', () => {
  function find(listMasters: readonly string[], state: object = { type: 'unreachable' }) {
    const cluster = clusterWith({ listMasters });
    const run = { cluster, journal: new Journal(cluster) };
    return findUnexplainedMasters(run, new Map([['10.0.0.1', state]]) as unknown as MasterStates);
  }

  it('may run a cluster, unless it answers without data or the journal has its step', async () => {
    expect(await find(['true'])).toEqual([]);
    expect(await find(['echo', 'm1'])).toEqual(['m1']);
    expect(await find(['echo', 'm1'], { type: 'held', hasData: false })).toEqual([]);
    new Journal(clusterWith({})).set('todo', 'step');
    expect(await find(['echo', 'm1'])).toEqual([]);
  });

  it('is not ruled out by a state that cannot be read', async () => {
    await expect(find(FAILING)).rejects.toThrow('cannot tell whether the cluster exists');
  });
});
