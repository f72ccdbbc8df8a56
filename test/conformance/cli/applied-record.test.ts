/** What `kvorum apply` keeps in the cluster, and what it looks at there before it asks. */
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { rmSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';

import { apiServerJudges } from '../../judges/kubernetes/apiserver';
import { describeConformance } from '../../judges/shared';
import { killedAt, LOCK, pull, ToyCluster } from './toy-cluster';
import type { ToyProject } from './toy-project';

const SUCCESS = { code: 0, err: '' };
const SECRET = '-n kube-system secret/kvorum-applied';
const saying = (text: string) => expect.stringContaining(text);
const entryOf = (project: ToyProject) => JSON.parse(project.read(LOCK)).clusters.toy;

describeConformance('the record of the last apply', { judges: apiServerJudges }, () => {
  let cluster: ToyCluster;
  let toy: ToyProject;
  const stored = async () => JSON.parse(await cluster.admin(`get ${SECRET} -o json`)).data;
  const storedRevision = async () => Number(atob((await stored()).revision));
  const setByHand = (name: string, value: string) =>
    cluster.admin(`patch configmap ${name} -p {"data":{"value":"${value}"}}`);
  const apply = async (project: ToyProject, change: object = {}): Promise<string> => {
    project.edit(change);
    const ended = await project.kvorum('apply --yes');
    expect(ended).toMatchObject(SUCCESS);
    return ended.out;
  };
  /** Deletes `two`, changes `one` and adds `three`. Then puts the objects and the record back, as a restore does. */
  const loseOneApply = async (): Promise<void> => {
    const { items: maps } = JSON.parse(await cluster.admin('get configmaps -o json'));
    const snapshot = [...maps, JSON.parse(await cluster.admin(`get ${SECRET} -o json`))];
    await cluster.admin('delete configmap two');
    await apply(toy, { maps: { one: 'b', three: 'c' } });
    await cluster.admin('delete configmap three');
    await cluster.admin('replace --force -f -', { apiVersion: 'v1', kind: 'List', items: snapshot });
  };

  beforeAll(async () => void (cluster = await ToyCluster.start()));
  afterAll(() => cluster.stop());
  beforeEach(async () => {
    toy = cluster.checkout();
    await apply(toy, { maps: { one: 'a', two: 'a' }, secret: {} });
  });
  afterEach(() => cluster.reset());

  it('has the entry of the lock, its revision, the time and the commit', async () => {
    const git = (line: string) => execFileSync('git', line.split(' '), { cwd: toy.folder, encoding: 'utf8' }).trim();
    git('init --quiet');
    toy.write('.gitignore', 'dist\n');
    git('-c user.name=reader -c user.email=reader@example.org commit --allow-empty -m Begin');
    await apply(toy, { maps: { one: 'b', two: 'a' } });
    const data = await stored();
    const lock = JSON.parse(gunzipSync(Buffer.from(data['lock.json.gz'], 'base64')).toString());
    expect(lock.clusters.cluster).toEqual(entryOf(toy));
    expect([data.revision, data.commit, data.time].map(atob)).toEqual([
      '2',
      git('rev-parse HEAD'),
      expect.stringMatching(/^20.*T.*Z$/),
    ]);
    expect(entryOf(toy).identity).toBe(await cluster.admin('get namespace kube-system -o jsonpath={.metadata.uid}'));
  });

  it('replaces a lock that was never committed, or is lost', async () => {
    const pipeline = cluster.checkout();
    await apply(pipeline, { maps: { one: 'b', two: 'a' } });
    expect(await toy.kvorum('apply --yes')).toMatchObject({ code: 1, err: saying('accept --from-cluster toy') });
    expect(await toy.kvorum('accept --from-cluster toy')).toMatchObject({ code: 0, out: saying('default/one') });
    expect(toy.read(LOCK)).toBe(pipeline.read(LOCK));
    await apply(toy);
    expect(await cluster.maps()).toEqual({ one: 'a', two: 'a' });

    rmSync(pipeline.at(LOCK));
    expect(await pipeline.kvorum('accept --from-cluster')).toMatchObject(SUCCESS);
    expect(pipeline.read(LOCK)).toBe(toy.read(LOCK));
  });

  it('replaces a lock with which the program fails, but not from another cluster', async () => {
    const older = entryOf(toy);
    await apply(toy, { maps: { one: 'b', two: 'a' } });
    const current = entryOf(toy);
    const lockOf = (record: object) => JSON.stringify({ version: 3, clusters: { toy: record, other: older } });
    const conflict = (record: object) => `<<<<<<< HEAD\n${lockOf(record)}\n=======\n${lockOf(current)}\n>>>>>>> main\n`;
    for (const text of [conflict(older), lockOf({ ...older, platform: 'cannot change' })]) {
      toy.write(LOCK, text);
      expect(await toy.kvorum('apply --dry-run')).toMatchObject({ code: 1 });
      expect(await toy.kvorum('accept --from-cluster')).toMatchObject(SUCCESS);
      expect(JSON.parse(toy.read(LOCK)).clusters).toEqual({ toy: current, other: older });
    }
    expect(toy.read(`${LOCK}.damaged`)).toBe(conflict(older));

    const foreign = conflict({ ...older, identity: 'another' });
    toy.write(LOCK, foreign);
    expect(await toy.kvorum('accept --from-cluster', { KUBECONFIG: cluster.server.kubeconfig })).toMatchObject({
      code: 1,
      err: saying('is not the cluster'),
    });
    expect(toy.read(LOCK)).toBe(foreign);
  });

  it('names the objects that the installer of a new cluster had created', async () => {
    expect(entryOf(toy).preexisting).toBeUndefined();
    await cluster.reset();
    await cluster.admin('create configmap coredns --field-manager=kubeadm');
    toy = cluster.checkout();
    expect(await apply(toy, { maps: { coredns: 'a', one: 'a' } })).toMatch(/default\/coredns: \S+\.json/);
    expect(entryOf(toy).preexisting).toEqual(['ConfigMap/default/coredns']);
  });

  it('follows a lock that is ahead after GitOps', async () => {
    toy.edit({ maps: { one: 'b', two: 'a' } });
    expect(await toy.kvorum('apply --yes --skip-manifests')).toMatchObject(SUCCESS);
    await cluster.admin(`apply -f ${toy.at('dist/toy.k8s.yaml')}`);
    await setByHand('two', 'by-hand');
    expect(await toy.kvorum('accept --ordinary')).toMatchObject(SUCCESS);
    const lock = toy.read(LOCK);
    expect(await toy.kvorum('accept --from-cluster')).toMatchObject({ code: 0, out: saying('stays as it is') });
    expect(await apply(toy)).toContain('nothing changes');
    expect([await storedRevision(), toy.read(LOCK), await cluster.maps()]).toEqual([
      2,
      lock,
      { one: 'b', two: 'by-hand' },
    ]);
  });

  it('shows what a restore has lost, until that is delivered again', async () => {
    await loseOneApply();
    const { code, out } = await toy.kvorum('apply');
    expect([code, out]).toEqual([1, expect.not.stringContaining('nothing changes')]);
    expect(out).toMatch(/as after a restore[^]*the deletion of ConfigMap default\/two/);
    expect(out).toMatch(/default\/one +data\.value +a -> b\n +\+ ConfigMap default\/three/);
    await apply(toy);
    expect([await cluster.maps(), await storedRevision()]).toEqual([{ one: 'b', two: 'a', three: 'c' }, 3]);
  });

  it('leaves what a restore has lost to GitOps with --skip-manifests, and sends it later with --all-steps', async () => {
    await loseOneApply();
    expect(await toy.kvorum('apply --yes --skip-manifests')).toMatchObject(SUCCESS);
    expect(await cluster.maps()).toEqual({ one: 'a', two: 'a' });
    expect(await toy.kvorum('apply --yes --all-steps')).toMatchObject(SUCCESS);
    expect(await cluster.maps()).toEqual({ one: 'b', two: 'a', three: 'c' });
  });

  it('is written by the next run after a kill between the lock and the Secret', async () => {
    toy.edit({ maps: { one: 'b', two: 'a' } });
    expect(await toy.kvorum('apply --yes', killedAt(toy, 'before replace'))).toMatchObject({ code: null });
    expect([entryOf(toy).revision.number, await storedRevision()]).toEqual([2, 1]);
    await apply(toy);
    expect(await storedRevision()).toBe(2);
  });

  it('keeps only its revision if it is too large, which still stops a stale lock', async () => {
    const stale = cluster.checkout();
    const padding = randomBytes(1_200_000).toString('base64');
    expect(await apply(toy, { size: padding, maps: { one: 'b', two: 'a' } })).toContain('the record is too large');
    const { code, err } = await stale.kvorum('apply --yes');
    expect([code, err]).toEqual([1, expect.stringMatching(/default\/one +data\.value +b -> a\n[^]*apply --adopt toy/)]);
    expect(await stale.kvorum('accept --from-cluster')).toMatchObject({ code: 1, err: saying('too large') });
    expect(await stale.kvorum('accept --forget toy')).toMatchObject(SUCCESS);
    expect(await stale.kvorum('apply --yes --adopt toy')).toMatchObject(SUCCESS);
    expect(await toy.kvorum('apply --yes')).toMatchObject({ code: 1, err: saying('is stale') });
  });

  it('is added to an older lock and its cluster, without undoing an edit by hand', async () => {
    const older = toy
      .read(LOCK)
      .replace(/ *"identity".*\n/, '')
      .replace(/ *"revision": \{[^}]*\},\n/, '');
    expect(older).not.toMatch(/identity|revision/);
    toy.write(LOCK, older);
    const other = cluster.checkout();
    await cluster.admin(`delete ${SECRET}`);
    await setByHand('two', 'by-hand');
    for (const project of [toy, other]) expect(await apply(project)).toContain('Recorded the identity');
    expect([other.read(LOCK), await storedRevision(), (await cluster.maps()).two]).toEqual([
      toy.read(LOCK),
      1,
      'by-hand',
    ]);

    await apply(toy, { size: 2 });
    other.write(LOCK, older);
    expect(await other.kvorum('apply --yes --adopt')).toMatchObject({ code: 1, err: saying('has no revision') });
    pull(other, toy);
    await apply(other);
  });

  it('is replaced if it is damaged', async () => {
    await cluster.admin(`patch ${SECRET} -p {"stringData":{"revision":"many"}}`);
    await apply(toy);
    expect(await storedRevision()).toBe(1);
  });

  it('is not needed to see the status of a cluster whose API is down', async () => {
    toy.on('status', 'echo no quorum; exit 4');
    const { code, out } = await toy.kvorum('apply --context nowhere');
    expect([code, out]).toEqual([4, expect.stringMatching(/secret values were not compared[^]*no quorum/)]);
  });

  it('is not read by plan and --dry-run', async () => {
    const env = killedAt(toy, 'before');
    toy.edit({ size: 2 });
    const codes = [];
    for (const line of ['plan', 'apply --dry-run', 'apply']) codes.push((await toy.kvorum(line, env)).code);
    expect(codes).toEqual([2, 0, null]);
  });
});
