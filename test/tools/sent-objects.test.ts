/** Which objects the commands of `kvorum apply` get. conformance/cli/apply-objects.test.ts runs them on an API server. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ApiObject, Chart, YamlOutputType } from 'cdk8s';
import { Construct } from 'constructs';
import * as fc from 'fast-check';
import { loadAll } from 'js-yaml';
import type { MultiMasterCluster } from 'kvorum';
import { ClusterApp, ExistingHosts, SecretValue } from 'kvorum';
import { ModuleConfig } from 'kvorum/deckhouse';
import { Manifests } from 'kvorum/existing';
import { ClusterNetwork, ClusterSecrets } from 'kvorum/kubeadm';
import type { ClusterRecord } from 'kvorum/operations';
import { Lock } from 'kvorum/operations';

import { keyOfObject } from '../../lib/changes/lock/object-keys';
import { isKubernetesObject } from '../../lib/changes/lock/tracked-fields';
import { startObjectRow } from '../../lib/changes/target';
import type { ApplyOptions } from '../../lib/tools/apply/apply-run';
import { ApplyRun, NO_CHOICES } from '../../lib/tools/apply/apply-run';
import type { ClusterOutput } from '../../lib/tools/apply/cluster-output';
import { readOutput } from '../../lib/tools/apply/cluster-output';
import { CreationRecord } from '../../lib/tools/apply/creation/creation-record';
import { reviewFirstDeliveries } from '../../lib/tools/apply/review/first-deliveries';
import { selectTasks } from '../../lib/tools/apply/tasks/select-tasks';
import type { Task } from '../../lib/tools/apply/tasks/tasks';
import { tasksOf } from '../../lib/tools/apply/tasks/tasks';
import { initSecrets } from '../../lib/tools/keygen/generate-secrets';
import { clustersBelow } from '../../lib/tools/project/deployed-clusters';
import type { Program } from '../cluster/changed-programs';
import { ofKubeadm, onHosts } from '../cluster/deployed-programs';
import { PEM } from '../deckhouse/keys';
import { newFolder, removeFolder } from '../support/folders';
import { cases, runs } from '../support/seed';
import { silentStderr } from '../support/stderr';

const folder = newFolder();
beforeAll(() => initSecrets(join(folder, 'secrets'), 'ECDSA-P256'));
afterAll(() => removeFolder(folder));
silentStderr();

const SELECTION = { skipsManifests: false, runsAll: false, unfinished: [] };
const ALL_STEPS = { ...SELECTION, runsAll: true };
const PARTS = ['chart', 'filter', 'construct', 'ConfigMap', 'Secret', 'Namespace', 'CustomResourceDefinition'] as const;
/** Each part names its scope: the cluster, the chart of its secrets, or an earlier part. */
type Tree = readonly (readonly [part: (typeof PARTS)[number], scope: number])[];

const kubeadm = (network = ClusterNetwork.flannel(), phase: 'bootstrap' | 'steady' = 'steady'): Program =>
  ofKubeadm(1, { network, phase, secrets: ClusterSecrets.fromDirectory(join(folder, 'secrets')) }, [], {
    runbooks: false,
  });
const deckhouse = (): Program => (app) => {
  const infrastructure = new ExistingHosts({ masters: [{ name: 'm0', address: '10.0.0.10', bootstrapped: true }] });
  onHosts({ masters: 1, cluster: { runbooks: false, infrastructure } })(app);
};

/** Drops its first object, renames its second, and adds one. */
class FilteringChart extends Chart {
  public override toJson(): unknown[] {
    const [, second, ...others] = super.toJson();
    const renamed = second && { ...second, metadata: { ...second.metadata, name: `${second.metadata.name}-renamed` } };
    const added = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: `${this.node.id}-added` } };
    return [renamed, added, ...others].filter(Boolean);
  }
}

function addTree(cluster: MultiMasterCluster, tree: Tree): void {
  const scopes: Construct[] = [cluster, cluster.secretsChart()];
  for (const [i, [kind, index]] of tree.entries()) {
    const scope = scopes[index % scopes.length]!;
    const name = `part-${i}`;
    const apiVersion = kind === 'CustomResourceDefinition' ? 'apiextensions.k8s.io/v1' : 'v1';
    const data = kind === 'Secret' ? { stringData: { word: SecretValue.unsafePlainText('hunter-2') } } : {};
    if (kind === 'chart') scopes.push(new Chart(scope, name, { namespace: name }));
    else if (kind === 'filter') scopes.push(new FilteringChart(scope, name));
    else if (kind === 'construct') scopes.push(new Construct(scope, name));
    else new ApiObject(scope, name, { apiVersion, kind, metadata: { name }, ...data });
  }
}

function synth(
  program: Program,
  tree: Tree = [],
  deployed?: ClusterRecord,
  yamlOutputType?: YamlOutputType,
): ClusterOutput {
  const project = mkdtempSync(join(folder, 'project-'));
  const lock = join(project, 'kvorum.lock.json');
  const output = join(project, 'out');
  const folders = { manifests: join(project, 'dist'), terraform: join(project, 'stacks') };
  if (deployed)
    writeFileSync(lock, Lock.EMPTY.with(deployed.platform === 'kubeadm' ? 'lab' : 'prod', deployed).toString());
  const app = new ClusterApp({ outdir: folders.manifests, kvorumOutdir: output, lock, yamlOutputType });
  program(app);
  addTree(app.node.children.find((child) => Chart.isChart(child)) as MultiMasterCluster, tree);
  app.synth();
  return readOutput(clustersBelow(output)[0]!, { folder: output, lock, output, folders, errors: [] });
}

/** The keys of the objects that `kubectl apply` reads, in the order in which it first gets them. */
function sentBy(tasks: readonly Task[]): readonly string[] {
  const commands = tasks.flatMap((task) => task.commands).filter(({ words }) => words[1] === 'apply');
  const texts = commands.flatMap(
    ({ words, input }) => input?.text().trim().split('\n') ?? readFileSync(words.at(-1)!, 'utf8'),
  );
  return [...new Set(texts.flatMap((text) => loadAll(text)).map(keyOfObject))];
}

const asReleased = ({ wanted }: ClusterOutput): ClusterRecord => ({
  ...wanted,
  network: undefined,
  unsent: undefined,
  unknown: ['unsent'],
});

it.each([
  ['kubeadm', kubeadm, () => kubeadm(ClusterNetwork.flannel({ backend: 'host-gw' }))],
  ['Deckhouse', deckhouse, deckhouse],
])('%s sends every recorded object of a random tree, Namespaces and CRDs first', async (_, program, edited) => {
  const trees = fc.array(fc.tuple(fc.constantFrom(...PARTS), fc.nat()), { maxLength: 25, size: 'max' });
  const layouts = fc.constantFrom(...Object.values(YamlOutputType).filter((type) => typeof type === 'number'));
  const property = fc.property(trees, trees, layouts, (tree, added, layout) => {
    const created = synth(program(), tree, undefined, layout);
    const sent = sentBy(tasksOf(created));
    const recorded = Object.keys(created.wanted.objects).filter((key) => isKubernetesObject(created.wanted, key));
    expect([...sent].sort()).toEqual(recorded.sort());
    const ranks = sent.map((key) => (/^(?:Namespace|CustomResourceDefinition)\//.test(key) ? 0 : 1));
    expect(ranks).toEqual([...ranks].sort());

    const changed = synth(edited(), [...tree, ...added], created.wanted, layout);
    // A filtering chart may now rename another object. The row of the one that has gone sends nothing.
    const rows = changed.rows.map(({ target }) => target.name).filter((key) => key in changed.wanted.objects);
    expect(sentBy(selectTasks(changed, SELECTION))).toEqual(expect.arrayContaining(rows));
  });
  await fc.assert(property, runs(cases(40)));
});

it.each([
  ['filter', ['ConfigMap/part-0-added']],
  ['chart', undefined],
] as const)('a kubeadm cluster whose only part is a %s applies %j', (part, expected) => {
  const task = tasksOf(synth(kubeadm(), [[part, 0]])).find(({ id }) => id === 'apply');
  expect(task && sentBy([task])).toEqual(expected);
});

it("--all-steps sends the objects of a chart's own toJson that the lock already has", () => {
  const tree: Tree = [['filter', 0]];
  const recorded = synth(kubeadm(), tree, synth(kubeadm(), tree).wanted);
  expect(sentBy(selectTasks(recorded, SELECTION))).toEqual([]);
  expect(sentBy(selectTasks(recorded, ALL_STEPS))).toContain('ConfigMap/part-0-added');
});

describe('a new Deckhouse worker', () => {
  const workers = [0, 1].map((i) => ({ name: `worker-${i}`, address: `10.0.0.2${i}` }));
  const ssh = { user: 'ubuntu', privateKey: SecretValue.unsafePlainText(PEM) };
  const masters = [{ name: 'm0', address: '10.0.0.10' }];
  function withWorkers(count: number): Program {
    const infrastructure = new ExistingHosts({ masters, workers: workers.slice(0, count), ssh });
    return onHosts({ masters: 1, group: false, cluster: { runbooks: false, infrastructure } });
  }
  const steps = (cluster: ClusterOutput, selection: object = {}): readonly string[] =>
    selectTasks(cluster, { ...SELECTION, ...selection }).map(({ id }) => id);

  it('is waited for, unless GitOps sends its objects', () => {
    const added = synth(withWorkers(2), [], synth(withWorkers(1)).wanted);
    expect([steps(added), steps(added, { skipsManifests: true })]).toEqual([['apply', 'nodes'], []]);
  });

  it('once recorded, is waited for only if that step is unfinished', () => {
    const recorded = synth(withWorkers(2), [['ConfigMap', 0]], synth(withWorkers(2)).wanted);
    expect([steps(recorded), steps(recorded, { unfinished: ['nodes'] })]).toEqual([['apply'], ['apply', 'nodes']]);
  });
});

it('--all-steps sends the Pod network, unless it replaces another one', () => {
  const none = synth(kubeadm(ClusterNetwork.none({ podSubnet: '10.244.0.0/16' }))).wanted;
  const replaced = synth(kubeadm(), [], none);
  expect(sentBy(selectTasks(replaced, ALL_STEPS))).toEqual([]);
  expect(sentBy(selectTasks(synth(kubeadm(), [], replaced.wanted), ALL_STEPS))).toContain(
    'DaemonSet/kube-flannel/flannel',
  );
});

it('a creation is continued with other settings of its Pod network, but not with another network', async () => {
  const output = (network: ClusterNetwork): ClusterOutput => synth(kubeadm(network, 'bootstrap'));
  const began = output(ClusterNetwork.flannel());
  const run = new ApplyRun(
    began,
    { ...NO_CHOICES, synthesize: () => Promise.resolve(began) },
    { write: () => undefined },
  );
  const creation = new CreationRecord(run);
  creation.save();
  run.journal.set('done', 'boot');
  run.cluster = output(ClusterNetwork.flannel({ backend: 'host-gw' }));
  await creation.load(new Map());
  expect(creation.result(tasksOf(run.cluster)).network).toEqual(began.wanted.network);
  run.cluster = output(ClusterNetwork.manifest('/usr/share/calico.yml', { podSubnet: '10.244.0.0/16' }));
  await expect(creation.load(new Map())).rejects.toThrow('Pod network kube-flannel/flannel ->');
});

describe('first deliveries', () => {
  const tree: Tree = [
    ['ConfigMap', 0],
    ['chart', 0],
    ['ConfigMap', 2],
  ];
  const NESTED = 'ConfigMap/part-1/part-2';
  const withReleasedLock = (program: Program): ClusterOutput => synth(program, tree, asReleased(synth(program, tree)));

  it('are those that a released lock has without a step, and get no rows', () => {
    expect(withReleasedLock(deckhouse())).toMatchObject({ rows: [], wanted: { unsent: [NESTED] } });
    const unsent = expect.arrayContaining(['ConfigMap/part-0', NESTED, 'DaemonSet/kube-flannel/flannel']);
    expect(withReleasedLock(kubeadm())).toMatchObject({ rows: [], wanted: { unsent } });
    expect(synth(kubeadm(), tree, synth(kubeadm(), tree).wanted).wanted.unsent).toEqual([]);
  });

  it.each<[string, Partial<ApplyOptions>, boolean]>([
    ['the answer yes', { ask: () => 'yes' }, true],
    ['the answer no', { ask: () => 'no' }, false],
    ['--yes on a terminal', { yes: true, ask: () => 'yes' }, false],
  ])('of an object that cannot be read, after %s', (_, choices, isSent) => {
    const cluster = withReleasedLock(deckhouse());
    const run = new ApplyRun(
      cluster,
      { ...NO_CHOICES, ...choices, synthesize: () => Promise.resolve(cluster) },
      { write: () => undefined },
    );
    const unseen = [{ ...startObjectRow(NESTED), reason: 'forbidden' }];
    const firstDeliveries = reviewFirstDeliveries(run, { changes: [], unseen, secret: new Set(), encrypted: [] });
    expect(sentBy(selectTasks(cluster, { ...SELECTION, firstDeliveries }))).toEqual(isSent ? [NESTED] : []);
    const all = sentBy(selectTasks(cluster, { ...ALL_STEPS, firstDeliveries }));
    expect([all.includes(NESTED), all.includes('ConfigMap/part-0')]).toEqual([isSent, true]);
  });
});

describe('the objects of an imported Deckhouse cluster', () => {
  const [WEB, MODULE] = ['ConfigMap/web', 'ModuleConfig/upmeter'];
  const imported =
    (idPrefix = '', value = 'a'): Program =>
    (app) => {
      deckhouse()(app);
      const cluster = app.node.findChild('prod');
      const yaml = `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: web }\ndata: { value: ${value} }`;
      Manifests.fromYaml(cluster, `${idPrefix}Manifests`, yaml);
      new ModuleConfig(cluster, `${idPrefix}ModuleConfig-upmeter`, {
        metadata: { name: 'upmeter' },
        spec: { enabled: false },
      });
    };
  const earlierLock = (program = imported()): ClusterRecord => ({
    ...synth(program).wanted,
    imported: undefined,
    unknown: ['imported'],
  });

  it.each<[string, Program, () => ClusterRecord, readonly string[]]>([
    [
      'a lock of 0.3.0',
      imported(),
      () => ({ ...earlierLock(), unsent: undefined, unknown: ['imported', 'unsent'] }),
      [],
    ],
    ['a lock that was rewritten since', imported(), earlierLock, []],
    ['a new import', imported(), () => synth(imported()).wanted, [MODULE]],
    ['consent', imported(), () => ({ ...earlierLock(), imported: [], unknown: [] }), [WEB, MODULE]],
    ['a lock from before they were added', imported(), () => earlierLock(deckhouse()), [WEB, MODULE]],
    ['handwritten IDs', imported('own-'), () => earlierLock(imported('own-')), [WEB, MODULE]],
  ])('that are sent with another object, given %s', (_, program, lock, expected) => {
    const sent = sentBy(selectTasks(synth(program, [['ConfigMap', 0]], lock()), SELECTION));
    expect(sent).toContain('ConfigMap/part-0');
    expect([WEB, MODULE].filter((key) => sent.includes(key))).toEqual(expected);
  });

  it('get separate consent if the plan changes them', () => {
    const cluster = synth(imported('', 'b'), [], earlierLock());
    const ask = (question: string): string => (question.includes('that the plan changes') ? 'yes' : 'no');
    const options = { ...NO_CHOICES, ask, synthesize: () => Promise.resolve(cluster) };
    const run = new ApplyRun(cluster, options, { write: () => undefined });
    const unseen = [WEB, MODULE].map((key) => ({ ...startObjectRow(key), reason: 'forbidden' }));
    const decided = reviewFirstDeliveries(run, { changes: [], unseen, secret: new Set(), encrypted: [] });
    expect(decided).toMatchObject({ approved: new Set([WEB]), withheld: new Set([MODULE]) });
  });
});
