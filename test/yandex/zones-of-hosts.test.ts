import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { ClusterApp, Replicas } from 'kvorum';
import { Lock } from 'kvorum/operations';
import type { YandexCloudProps, YandexZone } from 'kvorum/yandex';

import { adopted, changed } from '../cluster/changed-programs';
import { findingsOf } from '../support/findings';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { backend, cluster, PROPS } from './cloud-cluster';

const folder = freshFolder();
silentStderr();

type Letter = 'a' | 'b' | 'd' | 'e' | 'f';
const zonesOf = (letters: string): readonly YandexZone[] =>
  [...letters].map((letter): YandexZone => `ru-central1-${letter as Letter}`);

interface Wish extends Partial<YandexCloudProps> {
  readonly replicas?: Replicas;
  readonly count?: number;
}

const program =
  ({ replicas, count = 5, ...change }: Wish) =>
  (app: ClusterApp): void =>
    void cluster(app, { backend, workers: { ...PROPS.workers!, count }, ...change }, replicas);

/** Runs a changed program, with what the lock has of the first one. */
function appAfter(before: Wish, after: Wish, change = (lock: Lock): Lock => lock): ClusterApp {
  const lock = adopted(program(before), folder());
  writeFileSync(lock, change(Lock.read(lock)!).toString());
  return changed(program(after), lock).app;
}

/** The zones in which the hosts are to be, a letter each: those of the masters, then those of the workers. */
function zonesIn({ kvorumOutdir }: ClusterApp): string {
  const { hosts } = Lock.read(join(kvorumOutdir, 'prod/shape.json'))!.cluster('prod')!;
  const lettersOf = (role: string): string =>
    Object.keys(hosts)
      .filter((name) => name.startsWith(role))
      .sort()
      .map((name) => hosts[name]!.zone!.slice(-1))
      .join('');
  return `${lettersOf('master')} ${lettersOf('worker')}`;
}

const zonesAfter = (before: Wish, after: Wish): string => zonesIn(appAfter(before, after));

it('are assigned round-robin in a new cluster', () => {
  expect(zonesAfter({ zones: zonesOf('ade') }, { zones: zonesOf('eda') })).toBe('ade adead');
});

it('change only for hosts whose zone is no longer in the list', () => {
  expect(zonesAfter({ zones: zonesOf('abd') }, { zones: zonesOf('ade') })).toBe('aed aedad');
  expect(zonesAfter({ zones: zonesOf('abd') }, { zones: zonesOf('abe') })).toBe('abe abeab');
});

it('stay the same when a zone is added, which then gets the next hosts', () => {
  expect(zonesAfter({ zones: zonesOf('abd') }, { zones: zonesOf('abde') })).toBe('abd abdab');
  const more = { zones: zonesOf('abde'), replicas: 5, count: 7 } as const;
  expect(zonesAfter({ zones: zonesOf('abd') }, more)).toBe('abdea abdabed');
});

it('stay the same if the program no longer lists any', () => {
  expect(zonesAfter({ zones: zonesOf('ade') }, {})).toBe('ade adead');
});

it('are reassigned for a lock that has none, with a warning if a host would move', () => {
  const withoutZones = (lock: Lock): Lock => {
    const record = lock.cluster('prod')!;
    const hosts = Object.entries(record.hosts).map(([name, { zone: _, ...host }]) => [name, host] as const);
    return lock.with('prod', { ...record, hosts: Object.fromEntries(hosts) });
  };
  const old = { zones: zonesOf('abd'), count: 0 };
  const moved = appAfter(old, { zones: zonesOf('ade'), count: 0 }, withoutZones);
  expect(zonesIn(moved)).toBe('ade ');
  const said = (app: ClusterApp): readonly string[] =>
    findingsOf(app).flatMap(({ code, message }) => (code === 'KV7117' ? [message] : []));
  expect(said(moved)).toEqual([expect.stringContaining('master-1, master-2 would move')]);
  expect(said(appAfter(old, old, withoutZones))).toEqual([]);
});
