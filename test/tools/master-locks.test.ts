/** The order in which a run logs in to the masters and locks them, with a mock of ssh. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { MasterLocks } from '../../lib/tools/apply/access/master-locks';
import { RunLog } from '../../lib/tools/apply/run-log';
import { skipWithout } from '../judges/shared';
import { freshFolder } from '../support/folders';

skipWithout({ linux: true });

const folder = freshFolder();
const MASTERS = ['10.77.0.10', '10.77.0.11', '10.77.0.12'];

/** @param script Stands for ssh, and runs in the test's folder. */
async function hold(script: string) {
  const mock = join(folder(), 'ssh');
  writeFileSync(mock, `#!/bin/bash\ncd '${folder()}'\n${script}\n`, { mode: 0o755 });
  const environment = jest.replaceProperty(process, 'env', { ...process.env, KVORUM_SSH: mock });
  const log = new RunLog(join(folder(), 'log'), process.stdout, []);
  const locks = new MasterLocks(log, (address) => ({ folder: folder(), address }));
  try {
    return await locks.hold(MASTERS, false);
  } finally {
    await locks.release();
    environment.restore();
  }
}

it('waits for all dead masters at the same time', async () => {
  const states = await hold(`echo "$1" >> calls
until [ "$(wc -l < calls)" = 3 ]; do sleep 0.1; done
echo 'Connection timed out' >&2 && exit 255`);
  expect([...states.values()]).toMatchObject(
    MASTERS.map(() => ({ type: 'unreachable', reason: 'Connection timed out' })),
  );
});

it('locks no other master if another run has the first one', async () => {
  const busy = `while read -r line; do
  if [[ $line = 'hold_master '* ]]; then echo "$1" >> locked && echo 'kvorum busy 7 laptop' && exit; fi
done`;
  await expect(hold(busy)).rejects.toThrow('process 7 on laptop has locked 10.77.0.10');
  expect(readFileSync(join(folder(), 'locked'), 'utf8')).toBe('10.77.0.10\n');
});
