/**
 * An update of the library changes nothing about a running cluster. Each released program that has a cluster is run with the lock
 * that its own release wrote (`test/released/COMMIT/locks`), in a git repository, and then planned and accepted.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { Change, ClusterRecord } from 'kvorum/operations';
import { Lock } from 'kvorum/operations';

import { LIBRARY_VERSION } from '../../lib/core/version';
import type { Ended } from '../cli/kvorum';
import { must } from '../judges/run';
import { differencesOf } from '../released/differences';
import {
  folderOf,
  newProgramFolder,
  programsOf,
  releasedPath,
  releasesWith,
  resultsOf,
  writtenByRelease,
} from '../released/releases';
import { filesOf, unpack } from '../released/store';
import { listedOptions, trackedOptions, unsetOptions } from '../released/tracked-options';
import type { Outcome } from '../released/written';
import { writtenOf } from '../released/written';
import { removeFolder } from '../support/folders';

/** What scripts/run-with-locks.cjs records of a program. */
interface Update {
  readonly outcome: Outcome;
  /** Whether the program reads the environment or files. The plan then cannot tell who made a change. */
  readonly hasOtherInput: boolean;
  readonly apps: readonly {
    readonly lock: string;
    readonly json: Ended;
    readonly plan: Ended;
    readonly accept: Ended;
    readonly accepted: string;
  }[];
}

function recordsIn(text: string): readonly ClusterRecord[] {
  const lock = Lock.parse(text);
  return lock.clusters.map((name) => lock.cluster(name)!);
}

const releasedRecords = (release: string) => Object.values(filesOf(release, 'locks')).flatMap(recordsIn);

/** Whether the output of a row's object, machine or file really differs from that of the release. */
function isInOutput({ subject }: Change, differences: readonly string[]): boolean {
  const [kind = '', name = kind] = subject.split(' ');
  const place = kind === 'machine' ? `/${name}` : name === kind ? subject : `${kind}/${name.split('/').at(-1)}`;
  return differences.some((difference) => difference.includes(place) && !difference.endsWith(': new'));
}

/** The stored values that no plan compares. They must not be reworded either. */
function uncomparedValues({ route, fields }: ClusterRecord): object {
  const obstacles = Object.entries(fields).filter(([, { obstacle }]) => obstacle !== undefined);
  return { ...(route && { route }), fields: Object.fromEntries(obstacles) };
}

const folder = newProgramFolder();
beforeAll(async () => {
  const releases = releasesWith('locks');
  for (const release of releases) {
    for (const name of ['programs', 'locks']) unpack(filesOf(release, name), join(folder, release, name));
  }
  const script = join(__dirname, '../../scripts/run-with-locks.cjs');
  await must(process.execPath, [script, 'update', ...releases], {
    cwd: folder,
    env: process.env as Record<string, string>,
  });
});
afterAll(() => removeFolder(folder));

it('every release since the first has locks', () => {
  expect(releasesWith('locks')).toEqual(releasesWith('programs').filter((release) => release !== '1cc8e5d'));
});

describe.each(releasesWith('locks'))('the locks of %s', (release) => {
  const locksOf = (program: string) => filesOf(release, `locks/${folderOf(program)}`);
  const programs = [...programsOf(release).keys()];
  const withCluster = programs.filter((program) =>
    [...writtenByRelease(release, program).keys()].some((path) => path.endsWith('/shape.json')),
  );
  const withLock = programs.filter((program) => Object.keys(locksOf(program)).length > 0);
  let updates: Readonly<Record<string, Update>>;

  beforeAll(() => void (updates = JSON.parse(readFileSync(join(folder, release, 'updates.json'), 'utf8'))));

  it('exist for every program that has a cluster', () => {
    expect(withCluster.length).toBeGreaterThan(20);
    expect(withLock).toEqual(expect.arrayContaining(withCluster));
  });

  it('record another library version, so that the plan can detect an update', () => {
    expect(releasedRecords(release).map(({ library }) => library)).not.toContain(LIBRARY_VERSION);
  });

  it('have every option that the release tracked', () => {
    const records = releasedRecords(release);
    expect(unsetOptions(listedOptions(records), records)).toEqual([]);
  });

  it.each(withLock)('%s: synth, plan and accept succeed, and only the update changes something', (program) => {
    const { outcome, hasOtherInput, apps } = updates[program]!;
    const written = writtenByRelease(release, program);
    expect(outcome.error).toBe(written.get('error')?.trim() ?? '');
    expect(apps.map(({ lock }) => lock)).toEqual(Object.keys(locksOf(program)));
    const differences = differencesOf(written, writtenOf(outcome));
    // The output of a program that writes to a temporary folder is not recorded.
    const isReal = (row: Change) =>
      withCluster.includes(program) ? isInOutput(row, differences) : /^machine |\/apply\.sh$/.test(row.subject);

    for (const { lock, json, plan, accept, accepted } of apps) {
      const all = (JSON.parse(json.out) as { changes: Change[] }[]).flatMap(({ changes }) => changes);
      const rows = all.filter(({ effect }) => !(hasOtherInput && effect === 'not compared'));
      expect(rows.filter((row) => !isReal(row))).toEqual([]);
      // Nobody has to confirm a virtual IP that the lock has.
      if (locksOf(program)[lock].includes('"virtualIp"')) expect(plan.out).not.toContain('endpointNames');
      // Only the messages of a balancer's script were reworded.
      expect(rows.filter(({ subject }) => subject.endsWith('/install.sh'))).toEqual([]);
      if (!hasOtherInput) expect(rows.filter(({ madeBy }) => madeBy === undefined)).toEqual([]);
      else if (all.length > 0) expect(plan.out).toContain('may come from the update');
      expect(plan).toMatchObject({ code: all.length === 0 ? 0 : 2, err: '' });
      expect(accept).toMatchObject({ code: 0, err: '' });

      const before = recordsIn(locksOf(program)[lock]);
      recordsIn(accepted).forEach((after, i) => expect(after).toMatchObject(uncomparedValues(before[i]!)));
    }
  });
});

describe('the programs in test/released/options, which the next release records', () => {
  let records: readonly ClusterRecord[];

  beforeAll(async () => {
    const outcomes = Object.values(await resultsOf<Outcome>('scripts/run-programs.cjs', releasedPath('options')));
    expect(outcomes.map(({ error }) => error).join('')).toBe('');
    const shapes = outcomes.flatMap(({ files }) => files.filter(([path]) => path.endsWith('/shape.json')));
    records = shapes.flatMap(([, , text]) => recordsIn(text));
  });

  it('set every option that the library tracks', () => {
    expect(unsetOptions(trackedOptions(records), records)).toEqual([]);
  });

  it('miss options if the kubeadm clusters are left out', () => {
    const others = records.filter(({ platform }) => platform !== 'kubeadm');
    expect(unsetOptions(trackedOptions(records), others)).toEqual(
      expect.arrayContaining(['kubeadm files.*.path', 'libvirt pool']),
    );
  });
});
