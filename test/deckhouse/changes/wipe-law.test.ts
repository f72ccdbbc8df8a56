// With a lock in the project, no edit makes the output wipe a host that the program still has, or remove a master
// without its runbook. A model of Deckhouse reads the manifests; the plan is not trusted.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { App } from 'cdk8s';
import { loadAll } from 'js-yaml';

import { ClusterApp, Findings, KvorumError } from 'kvorum';

import { freshFolder } from '../../support/folders';
import type { Manifest } from '../../support/manifests';
import { cases, randomNumbers } from '../../support/seed';
import { silentStderr } from '../../support/stderr';
import type { Draft } from './edited-programs';
import { allHosts, build, copyOf, EDITS, FIRST_DRAFTS } from './edited-programs';

const folder = freshFolder();
const project = (): string => join(folder(), 'project');
silentStderr();

interface Output {
  readonly manifests: readonly Manifest[];
  /** The lock after the change has been accepted. */
  readonly record?: string;
  /** The scripts of the plan's runbooks. Null if a person has to do it. */
  readonly runbooks: readonly (string | null)[];
}

/** Runs the program as `node project/main.js` would. Undefined if it is rejected. */
function run(draft: Draft): Output | undefined {
  const [start, argv, test] = [process.cwd(), process.argv, globalThis.it];
  mkdirSync(join(project(), 'src'), { recursive: true });
  process.chdir(join(project(), draft.folder));
  process.argv = ['node', join(project(), 'main.js')];
  // The library recognizes a test runner by this function.
  Reflect.deleteProperty(globalThis, 'it');
  try {
    return draft.isPlainApp ? runPlainApp(draft) : runClusterApp(draft);
  } catch (e) {
    if (KvorumError.isKvorumError(e) || /KV\d{4}/.test(String(e))) return undefined;
    throw e;
  } finally {
    Object.assign(globalThis, { it: test });
    process.argv = argv;
    process.chdir(start);
  }
}

function runPlainApp(draft: Draft): Output {
  const app = new App();
  Findings.of(app).acknowledge('KV2508', 'manifests only');
  build(app, draft);
  return { manifests: loadAll(app.synthYaml()) as Manifest[], runbooks: [] };
}

function runClusterApp(draft: Draft): Output {
  const app = new ClusterApp({ lock: draft.lock });
  build(app, draft);
  const files = app.render();
  const textOf = (name: string) => files.find(({ path }) => path.endsWith(`/${name}`))?.text;
  return {
    manifests: files.filter(({ kind }) => kind === 'manifest').flatMap(({ text }) => loadAll(text) as Manifest[]),
    record: textOf('shape.json'),
    runbooks: Object.values(JSON.parse(textOf('plan.json') ?? '{"runbooks":{}}').runbooks),
  };
}

function accept({ record }: Output): void {
  const lock = JSON.parse(record!);
  for (const entry of Object.values<any>(lock.clusters)) delete entry.moved;
  writeFileSync(join(project(), 'kvorum.lock.json'), JSON.stringify(lock));
}

const ofKind = (manifests: readonly Manifest[], kind: string) => manifests.filter((one) => one?.kind === kind);

/** The machines that a group has set up, as `NAME ADDRESS`. */
function machinesOf(manifests: readonly Manifest[], group: Manifest | undefined): readonly string[] {
  const wanted = Object.entries(group?.spec.staticInstances?.labelSelector?.matchLabels ?? { none: '' });
  return ofKind(manifests, 'StaticInstance')
    .filter(({ metadata }) => wanted.every(([key, value]) => metadata.labels?.[key] === value))
    .map(({ metadata, spec }) => `${metadata.name} ${spec.address}`);
}

/**
 * What Deckhouse does to the machines that must stay. It wipes one whose StaticInstance is gone or leaves its group, and
 * any that it chooses when a count falls.
 *
 * @param removed The addresses that a runbook has removed.
 */
function findDamage(
  live: readonly Manifest[],
  sent: readonly Manifest[],
  draft: Draft,
  removed: ReadonlySet<string>,
): string[] {
  const inProgram = new Set(allHosts(draft).map(({ address }) => address));
  const addressOf = (machine: string): string => machine.split(' ')[1]!;
  return ofKind(live, 'NodeGroup').flatMap((group) => {
    const { name } = group.metadata;
    const next = ofKind(sent, 'NodeGroup').find(({ metadata }) => metadata.name === name);
    const all = machinesOf(live, group);
    const machines = all.filter((one) => !removed.has(addressOf(one)));
    const kept = machines.filter((one) => ['master', 'arbiter'].includes(name) || inProgram.has(addressOf(one)));
    const needed = Math.min(group.spec.staticInstances?.count ?? 0, all.length) - (all.length - machines.length);
    const count = next?.spec.staticInstances?.count ?? 0;
    const inCloud = (one?: Manifest): number => one?.spec.cloudInstances?.minPerZone ?? 0;
    return [
      ...kept.filter((one) => !machinesOf(sent, next).includes(one)).map((one) => `${one} leaves the group ${name}`),
      ...(kept.length > 0 && count < needed ? [`the count of ${name} falls from ${needed} to ${count}`] : []),
      ...(removed.size === 0 && inCloud(next) < inCloud(group) ? [`${name} loses machines in the cloud`] : []),
    ];
  });
}

/** The hosts that have left the program, and the etcd members that have left the control plane. */
function removedByRunbook(before: Draft, after: Draft): ReadonlySet<string> {
  const addresses = (hosts: readonly ({ address: string } | undefined)[]) => hosts.flatMap((one) => one?.address ?? []);
  const missing = (from: readonly string[], to: readonly string[]) => from.filter((one) => !to.includes(one));
  return new Set([
    ...missing(addresses(before.workers), addresses(allHosts(after))),
    ...missing(addresses(before.masters), addresses(after.masters)),
    ...missing(addresses([before.arbiter]), addresses([after.arbiter])),
  ]);
}

const seen = { rejected: 0, ordinary: 0, runbook: 0 };

/** Makes each group of edits, and delivers it if `kvorum apply` could. Returns the damage. */
function walk(first: string, history: readonly (readonly string[])[], random: (limit: number) => number): string[] {
  const pick = <T>(list: readonly T[]): T => list[random(list.length)]!;
  let deployed = FIRST_DRAFTS[first]!();
  writeFileSync(join(folder(), 'package.json'), '{}');
  mkdirSync(project(), { recursive: true });
  writeFileSync(join(project(), 'kvorum.lock.json'), '{"version":3,"clusters":{}}');
  let live = run(deployed)!;
  accept(live);
  for (const edits of history) {
    const draft = copyOf(deployed);
    for (const edit of edits) if (draft.masters.length > 0) EDITS[edit]!(draft, pick);
    // Without a host or a prefix in common, a cluster with another name is another cluster.
    if (draft.id !== deployed.id && 'infrastructure' in draft.cluster) continue;
    const output = run(draft);
    seen[output === undefined ? 'rejected' : output.runbooks.length === 0 ? 'ordinary' : 'runbook']++;
    if (output === undefined) continue;
    const damage = findDamage(live.manifests, output.manifests, draft, new Set());
    if (damage.length > 0) return damage.map((one) => `${edits.join(' + ')}: ${one}`);
    if (output.record === undefined || output.runbooks.length > 1 || output.runbooks.includes(null)) continue;
    accept(output);
    delete draft.cluster.moved;
    const next = run(draft)!;
    const later = findDamage(live.manifests, next.manifests, draft, removedByRunbook(deployed, draft));
    if (later.length > 0) return later.map((one) => `${edits.join(' + ')}, once accepted: ${one}`);
    [deployed, live] = [draft, next];
  }
  return [];
}

describe.each(Object.keys(FIRST_DRAFTS))('%s', (first) => {
  const names = Object.keys(EDITS);
  const random = randomNumbers(first.length);

  it('survives each edit, alone and together with fewer masters', () => {
    const bypasses = names.filter((name) => /^(?:(?:id|folder|app|lock|moved|runbooks):|name: of)/.test(name));
    const groups = [...names.map((name) => [name]), ...bypasses.map((name) => [name, 'replicas: one'])];
    expect(groups.flatMap((edits) => walk(first, [edits], random))).toEqual([]);
  });

  it('survives random histories', () => {
    const draw = () => Array.from({ length: 1 + random(3) }, () => names[random(names.length)]!);
    const histories = Array.from({ length: cases(40) }, () => Array.from({ length: 6 }, draw));
    expect(histories.flatMap((history) => walk(first, history, random))).toEqual([]);
  });
});

it('has met rejected edits, ordinary ones, and those that need a runbook', () => {
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(20);
});

it('edits every prop that a Deckhouse cluster accepts', () => {
  const files = ['cluster/cluster-props', 'deckhouse/deckhouse-props'];
  const source = files.map((file) => readFileSync(join(__dirname, '../../../lib', `${file}.ts`), 'utf8')).join('');
  const props = [...source.matchAll(/^ {2}readonly (\w+)\??:/gm)].map(([, prop]) => prop!);
  const edited = Object.keys(EDITS).map((name) => name.split(':')[0]);
  // An endpoint has no effect on nodes.
  expect(props.filter((prop) => !edited.includes(prop))).toEqual(['endpoint']);
});
