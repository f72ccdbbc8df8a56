/** The guards of the defragmentation script, against a stub of curl. A member does not answer while it is defragmented. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { DEFRAGMENTATION_SCRIPT } from '../../lib/etcd/jobs/defragmentation';
import { run } from '../judges/run';
import { skipWithout } from '../judges/shared';
import { assertNoUnknownCommands, stubShellEnv } from '../runbooks/stub-shell';
import { freshFolder } from '../support/folders';

skipWithout({ linux: true });

const IDS = ['1', '2', '3'];
const folder = freshFolder();
const put = (name: string, text = ''): void => writeFileSync(join(folder(), name), text);

function setStatus(id: string, changes: object = {}): void {
  const status = { leader: '1', raftIndex: '5000', raftAppliedIndex: '5000', dbSize: '1000', dbSizeInUse: '100' };
  put(`status-${id}`, JSON.stringify({ header: { member_id: id }, ...status, ...changes }));
}

function setMembers(learner?: string): void {
  const members = IDS.map((ID) => ({ ID, clientURLs: [`https://${ID}`], ...(ID === learner && { isLearner: true }) }));
  put('member-list', JSON.stringify({ members }));
}

beforeEach(() => {
  put('defragmented');
  setMembers();
  for (const id of IDS) setStatus(id);
});

async function defragment() {
  const env = {
    PATH: `${join(__dirname, 'stubs')}:${process.env.PATH ?? ''}`,
    WORK: folder(),
    PKI: folder(),
    ENDPOINT: 'https://1',
    MINIMUM_UNUSED: '30',
    ...stubShellEnv(folder()),
  };
  const { code, stderr } = await run('bash', ['-c', DEFRAGMENTATION_SCRIPT], { env });
  assertNoUnknownCommands(folder());
  return { code, stderr, members: readFileSync(join(folder(), 'defragmented'), 'utf8').split('\n').filter(Boolean) };
}

const stopped = (reason: string, members: readonly string[]) => ({
  code: 1,
  stderr: expect.stringContaining(reason) as string,
  members,
});

it('defragments a healthy cluster, the leader last', async () => {
  setStatus('3', { raftAppliedIndex: '4000' });
  expect(await defragment()).toEqual({ code: 0, stderr: '', members: ['2', '3', '1'] });
});

it.each([
  ['has the alarm CORRUPT', () => setStatus('3', { errors: ['memberID:3 alarm:CORRUPT'] })],
  ['does not follow the leader', () => setStatus('3', { leader: '3' })],
  ['is 1001 changes behind', () => setStatus('3', { raftAppliedIndex: '3999' })],
  ['has not joined yet', () => setMembers('3')],
])('does nothing if a member %s', async (reason, prepare) => {
  prepare();
  expect(await defragment()).toEqual(stopped(reason, []));
});

it('stops after a member that does not come back', async () => {
  put('after-2', 'rm status-2 status-1');
  expect(await defragment()).toEqual(stopped('https://2 was the last', ['2']));
});

it('stops after a member that reports an error', async () => {
  put('after-2', `echo '{"message":"no space left"}' > "$output"`);
  expect(await defragment()).toEqual(stopped('stopped at https://2', ['2']));
});

it('does not defragment a leader that keeps its leadership', async () => {
  put('keeps-leadership');
  expect(await defragment()).toEqual(stopped('does not hand over the lead', ['2', '3']));
});

it('fails if the NOSPACE alarm is still active at the end', async () => {
  for (const id of IDS) setStatus(id, { errors: ['memberID:1 alarm:NOSPACE'] });
  expect(await defragment()).toEqual(stopped('the alarm NOSPACE is still on', ['2', '3', '1']));
});
