import { chooseNewest } from '../../lib/tools/restore/kept-data';

type Disk = readonly [writtenAt: number, appliedIndex: number] | undefined;

test.each<readonly [what: string, disks: readonly Disk[], chosen: string | undefined]>([
  [
    'the highest index among members that failed together',
    [
      [1000, 7],
      [990, 9],
      [1010, 8],
    ],
    'm1',
  ],
  [
    'a later disk, although an older one has a higher index from before a restore',
    [
      [1000, 900],
      [5000, 8],
    ],
    'm1',
  ],
  ['the only database that can be read', [undefined, [1000, 1], undefined], 'm1'],
  ['nothing if none can be read', [undefined], undefined],
])('of the etcd disks of lost masters, a restore takes %s', (_, disks, chosen) => {
  const kept = disks.map((disk, i) => ({
    host: { name: `m${i}`, role: 'master' as const, address: `192.0.2.${i}` },
    database: disk && { writtenAt: disk[0], appliedIndex: BigInt(disk[1]) },
  }));
  expect(chooseNewest(kept)?.host.name).toBe(chosen);
});
