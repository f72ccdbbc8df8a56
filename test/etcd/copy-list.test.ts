/** Which off-cluster copy is chosen. The conformance tests use the listings of the real programs. */
import { execFileSync } from 'node:child_process';

import { copyFunctions } from '../../lib/etcd/backup/copy-functions';

const FUNCTIONS = copyFunctions('parse_rclone_files', 'newest_copies', 'fitting_copies');
const [A, B] = ['a', 'b'].map((digit) => `${digit.repeat(8)}-0000-4000-8000-000000000000`) as [string, string];

function call(lines: readonly string[], ...command: string[]): readonly string[] {
  const options = { input: lines.join('\n'), encoding: 'utf8' } as const;
  return execFileSync('sh', ['-euc', `${FUNCTIONS}\n"$@"`, 'sh', ...command], options)
    .split('\n')
    .filter(Boolean);
}

describe("rclone's files", () => {
  const BACKUP = ['SHA256SUMS', 'manifest.json', 'snapshot.db'];
  const OWNER = `owner_${A}_20260102T030405Z_10.0.0.1`;
  const list = (folders: Record<string, readonly string[]>, state = 'complete') => {
    const paths = Object.entries(folders).flatMap(([folder, files]) => files.map((file) => `${folder}/${file}`));
    return call(paths, 'parse_rclone_files', state);
  };

  it('are a complete copy only with data and the last file', () => {
    const folders = {
      'clusters/prod/whole': [OWNER, ...BACKUP, 'complete'],
      'clusters/prod/unfinished': [OWNER, ...BACKUP],
      'clusters/prod/expired': [OWNER, 'complete'],
    };
    const lineOf = (name: string) => `20260102T030405Z prod/${A} 10.0.0.1 clusters/prod/${name}`;
    expect(list(folders)).toEqual([lineOf('whole')]);
    expect(list(folders, 'incomplete')).toEqual(['expired', 'unfinished'].map(lineOf));
  });

  it("of an earlier release have the time in their Pod's name", () => {
    const times = ['2024-02-29T23:59', '2024-03-01T00:00', '2025-12-31T23:59', '2026-01-01T00:00', '2026-08-31T12:07'];
    const folders = times.map((time) => [`b-${Date.parse(`${time}Z`) / 60_000}-abcde`, BACKUP]);
    expect(list(Object.fromEntries(folders)).map((line) => line.split(' ')[0])).toEqual(
      times.map((time) => `${time.replace(/[-:]/g, '')}00Z`),
    );
  });

  it('include latest, which is the newest only if no complete copy has a time', () => {
    const folders = { latest: BACKUP, 'by-hand-20260101-abcde': BACKUP, 'b-29454121-abcde': ['snapshot.db'] };
    expect(list(folders)).toEqual(['- unknown - by-hand-20260101-abcde', '- unknown - latest']);
    expect(call(list(folders), 'newest_copies')).toEqual(['- unknown - latest']);
    const copies = list({ latest: BACKUP, 'b-29454120-abcde': ['etcd-backup.tar.gz.age'] });
    expect(copies).toEqual(['- unknown - latest', '20260101T060000Z unknown - b-29454120-abcde']);
    expect(call(copies, 'newest_copies')).toEqual(copies.slice(1));
  });

  it('are ignored if somebody else has named them', () => {
    const files = [OWNER, ...BACKUP, 'complete'];
    expect(list({ 'clusters/prod/whole (copy)': files, 'clusters/prod/*': files, notes: ['a.txt'] })).toEqual([]);
  });
});

describe('the cluster prod at 10.0.0.1', () => {
  const [OWN, FORMER, NEIGHBOR, UNKNOWN] = [
    `prod/${A} 10.0.0.1`,
    `prod/${B} 10.0.0.1`,
    `prod/${B} 10.0.0.11`,
    'unknown -',
  ];

  // The copies are listed oldest first. The last two columns are the positions of those that fit, with and without its identity.
  it.each([
    ['two copies', [OWN, OWN], [1], [1]],
    ['a neighbor with its name', [OWN, NEIGHBOR], [0], [0]],
    ['only a neighbor', [NEIGHBOR], [], []],
    ['a neighbor with its address', [OWN, `staging/${B} 10.0.0.1`], [0], [0]],
    ['a destroyed predecessor', [FORMER, OWN], [1], [0, 1]],
    ['a copy of a replaced master', [OWN, `prod/${A} 10.0.0.9`], [1], [1]],
    ['a former name', [`old/${A} 10.0.0.1`], [0], []],
    ['a later name', [OWN, `main/${A} 10.0.0.1`], [0, 1], [0, 1]],
    ['a copy from another address, and a newer one without an owner', [NEIGHBOR, UNKNOWN], [1], []],
    ['a clone with another name', [OWN, `test/${A} 10.0.0.2`], [0], [0]],
    ['an etcd without the namespace', ['prod/etcd-1 10.0.0.1', 'prod/etcd-2 10.0.0.2'], [0], [0]],
    ['only copies without an owner', [UNKNOWN, UNKNOWN], [1], [1]],
    ['an older copy without an owner', [UNKNOWN, OWN], [1], [1]],
    ['a newer copy without an owner', [OWN, UNKNOWN], [0, 1], [0, 1]],
    ['a copy without an owner, and a newer one from another address', [UNKNOWN, NEIGHBOR], [0], []],
  ])('with %s', (_title, copies, withIdentity, without) => {
    const lines = copies.map((copy, i) => `2026010${i + 1}T000000Z ${copy} copy-${i}`);
    const fitting = (identity: string) =>
      call(lines, 'fitting_copies', '', 'prod', identity, '10.0.0.1').map((line) => lines.indexOf(line));
    expect([fitting(A), fitting('')]).toEqual([withIdentity, without]);
  });
});
