/** Guards of the backup scripts that need no etcd. The conformance tests run whole Pods. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import type { BackupStep } from '../../lib/etcd/backup/backup-script';
import { backupScript } from '../../lib/etcd/backup/backup-script';
import { must, run } from '../judges/run';
import { skipWithout } from '../judges/shared';
import { assertNoUnknownCommands, stubShellEnv } from '../runbooks/stub-shell';
import { entriesOf, freshFolder } from '../support/folders';

skipWithout({ linux: true });

const folder = freshFolder();
const at = (path: string): string => join(folder(), path);
function put(path: string, text: string): void {
  mkdirSync(dirname(at(path)), { recursive: true });
  writeFileSync(at(path), text);
}

async function runStep(step: BackupStep, more: Readonly<Record<string, string>> = {}) {
  const env = {
    PATH: `${join(__dirname, 'stubs')}:${process.env.PATH ?? ''}`,
    WORK: folder(),
    PKI: folder(),
    BACKUPS: at('backups'),
    ENCRYPTED: 'no',
    MAX_AGE: '86400',
    RESTORED: 'https://1',
    ...stubShellEnv(folder()),
    ...more,
  };
  const { code, stderr } = await run('bash', ['-c', backupScript(step)], { env });
  assertNoUnknownCommands(folder());
  return { code, stderr };
}

const SUCCESS = { code: 0, stderr: '' };
const failure = (reason: string) => ({ code: 1, stderr: expect.stringContaining(reason) as string });

describe('an encrypted backup', () => {
  beforeEach(() => {
    put('snapshot.db', 'plain');
    put('stamp', '20260301T100000Z');
    put('out/manifest.json', '{}');
    mkdirSync(at('backups'));
  });

  it('is stored without the plain snapshot', async () => {
    put('out/snapshot.db.age', 'encrypted');
    expect(await runStep('store', { ENCRYPTED: 'yes' })).toEqual(SUCCESS);
    expect(entriesOf(at('backups/etcd-20260301T100000Z'))).toEqual(['SHA256SUMS', 'manifest.json', 'snapshot.db.age']);
  });

  it('is not stored if the encryption has left no file', async () => {
    expect(await runStep('store', { ENCRYPTED: 'yes' })).toEqual(failure('the encrypted snapshot is missing'));
    expect(entriesOf(at('backups'))).toEqual([]);
  });
});

describe('the restore drill', () => {
  const seconds = Math.floor(Date.now() / 1000);

  async function check(manifest: object) {
    put('in/backup/snapshot.db', 'data');
    put('in/backup/manifest.json', JSON.stringify(manifest));
    await must('bash', ['-c', 'sha256sum manifest.json snapshot.db > SHA256SUMS'], { cwd: at('in/backup') });
    return runStep('check');
  }

  function count(restored: object) {
    put('out/manifest.json', JSON.stringify({ revision: '40', keys: '30' }));
    put('status-1', '{}');
    put('range', JSON.stringify(restored));
    return runStep('count');
  }

  it('accepts a backup in the current format', async () => {
    expect(await check({ version: 1, seconds })).toEqual(SUCCESS);
    expect(existsSync(at('snapshot.db'))).toBe(true);
  });

  it.each([
    ['has no manifest', {}],
    ['is of a newer version', { version: 2, seconds }],
  ])('rejects a backup that %s', async (reason, manifest) => {
    expect(await check(manifest)).toEqual(failure(reason));
  });

  it('passes if the restored data match the manifest', async () => {
    expect(await count({ revision: '40', count: '30' })).toEqual(SUCCESS);
  });

  it.each([
    ['a key is missing', { revision: '40', count: '29' }, 'the manifest says 40/30'],
    ['the revision differs', { revision: '39', count: '30' }, 'the manifest says 40/30'],
    ['there are no keys', { revision: '40' }, 'the restored store is empty'],
  ])('fails if %s', async (_, restored, reason) => {
    expect(await count(restored)).toEqual(failure(reason));
  });
});
