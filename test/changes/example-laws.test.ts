/** The laws of the plan, on every example with a cluster: each value of its source is changed once, or left out. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { RenderedFile } from 'kvorum';
import { ClusterApp } from 'kvorum';
import { Lock } from 'kvorum/operations';

import type { Change } from '../../lib/changes/change';
import { describeChange } from '../../lib/changes/change-report';
import type { ClusterRecord } from '../../lib/changes/lock/cluster-record';
import { recordedContents } from '../../lib/changes/lock/contents';
import { compareClusters } from '../../lib/plan/compare-clusters';
import type { Program } from '../cluster/changed-programs';
import { freshFolder } from '../support/folders';
import { AT_LENGTH, SEED } from '../support/seed';
import { silentStderr } from '../support/stderr';
import { changedExamples } from './changed-examples';
import { deliveryProblems } from './delivery-laws';
import { updateProblems } from './update-laws';

const scratch = freshFolder();
silentStderr();

const folder = join(__dirname, '../../examples');
const EXAMPLES = readdirSync(folder).filter((name) => {
  const source = readFileSync(join(folder, name, 'main.ts'), 'utf8');
  return source.includes('new MultiMasterCluster') && source.includes('export function program');
});

/** What follows the cluster, only creates it or says how to log in, and changes nothing in a running one. */
const ABOUT =
  /\/(?:runbooks|create)\/|(?:shape|plan|report)\.json$|topology\.svg$|BOOT\.md$|login\.txt$|\/dhctl\/[\w-]+\.sh$/;
/** The folder of secrets may move. Here that changes only placeholders: the plan compares what is in the folder. */
const MOVES_SECRETS = /^'~\/\.kvorum\//;
/** Without the deep tier, one of so many changes is tried. */
const STRIDE = AT_LENGTH ? 1 : 16;

interface Output {
  readonly name: string;
  readonly record: ClusterRecord;
  readonly files: Readonly<Record<string, string>>;
  readonly rendered: readonly RenderedFile[];
}

function outputOf(program: Program): Output {
  const app = ClusterApp.forTesting();
  program(app);
  const files = app.render();
  const lock = Lock.parse(files.find(({ path }) => path.endsWith('/shape.json'))!.text);
  const name = lock.clusters[0]!;
  const others = files.filter(({ path }) => !ABOUT.test(path)).map(({ path, text }) => [path, String(text)] as const);
  return { name, record: lock.cluster(name)!, files: Object.fromEntries(others), rendered: files };
}

/** Most changes by chance make no program, or one that is refused. */
function unlessRefused(program: Program): Output | undefined {
  try {
    return outputOf(program);
  } catch {
    return undefined;
  }
}

/** What is wrong with a row, by what the two records themselves have. */
function faultsOf(change: Change, from: ClusterRecord, to: ClusterRecord): readonly string[] {
  const { subject, property, before, after, effect } = change;
  const sentence = describeChange(change);
  const object = subject.replace(' ', '/');
  const [was, is] = [from, to].map((record) => recordedContents(record, object)?.[property ?? '']);
  const isWhole = property === undefined && (before === undefined) !== (after === undefined);
  const hasNodes = [from, to].some(({ fields }) =>
    ['staticInstances.count', 'cloudInstances.minPerZone'].some((field) => `${object} spec.${field}` in fields),
  );
  const faults = {
    'shows the same on both sides': / (\S.*) (?:->|\+) \1$/.test(sentence),
    'shows nothing on one side': / {2}->|->\s*$/.test(sentence),
    'calls a value absent': (before === undefined && was !== undefined) || (after === undefined && is !== undefined),
    'hides that nodes come or go': isWhole && hasNodes && effect === 'in place',
  };
  // Of long values and secrets, a row has neither side.
  if (before === undefined && after === undefined) return [];
  return Object.entries(faults).flatMap(([fault, isThere]) => (isThere ? [`${sentence}: ${fault}`] : []));
}

it('has examples for each platform', () => {
  expect(EXAMPLES).toEqual(expect.arrayContaining(['deckhouse-static', 'deckhouse-yandex', 'kubeadm-yandex']));
});

it.each(EXAMPLES)(
  `%s: no change without a row, no row that says nothing or that nothing delivers, and no rejected update (seed ${SEED})`,
  (example) => {
    const { original, changed } = changedExamples(example);
    const from = outputOf(original);
    expect(compareClusters(from.record, outputOf(original).record)).toEqual([]);
    const stride = Math.min(STRIDE, Math.ceil(changed.length / 10));
    let compared = 0;
    const faults = changed
      .filter((_, i) => (i + SEED) % stride === 0)
      .flatMap(({ name, program }) => {
        const to = unlessRefused(program);
        if (to?.name !== from.name) return [];
        compared += 1;
        const changes = compareClusters(from.record, to.record);
        const paths = Object.keys({ ...from.files, ...to.files }).filter((path) => from.files[path] !== to.files[path]);
        const found = changes.flatMap((change) => faultsOf(change, from.record, to.record));
        const needsRow = paths.length > 0 && !MOVES_SECRETS.test(name);
        const silent = needsRow && changes.length === 0 ? [`no row for ${paths.join(', ')}`] : [];
        const rejected = from.record.platform === 'Deckhouse' ? updateProblems(from, program, scratch()) : undefined;
        return [...silent, ...found, ...deliveryProblems(from, to), ...(rejected ?? [])].map(
          (fault) => `${name}: ${fault}`,
        );
      });
    expect(faults).toEqual([]);
    expect(compared).toBeGreaterThan(0);
  },
  30 * 60_000,
);
