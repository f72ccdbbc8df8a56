/** How `kvorum apply` delivers secrets whose values have changed, with a real API server. */
import { gunzipSync } from 'node:zlib';

import { apiServerJudges } from '../../judges/kubernetes/apiserver';
import { describeConformance } from '../../judges/shared';
import { killedAt, LOCK, ToyCluster } from './toy-cluster';
import type { ToyProject } from './toy-project';

const FIRST = 'hunter-2-hunter';
const SECOND = 'second-word-of-the-team';
const THIRD = 'third-word-of-the-team';

describeConformance('changed secrets', { judges: [...apiServerJudges, 'sops'] }, () => {
  let cluster: ToyCluster;
  let toy: ToyProject;
  const valueOf = async (secret: string, key = 'word'): Promise<string> =>
    atob(await cluster.admin(`get secret ${secret} -o jsonpath={.data.${key}}`));
  const editByHand = (word: string) => cluster.admin(`patch secret word -p {"stringData":{"word":"${word}"}}`);
  const forgetHistory = () =>
    cluster.admin('-n kube-system patch secret kvorum-applied -p {"data":{"secret-history.json.gz":null}}');

  beforeAll(async () => void (cluster = await ToyCluster.start()));
  afterAll(() => cluster.stop());
  beforeEach(async () => {
    toy = cluster.checkout();
    toy.edit({ secret: {}, secretMap: true });
    await toy.create();
  });
  afterEach(() => cluster.reset());

  it('delivers a new value without a row in the plan, shows only its name, and leaves the lock alone', async () => {
    const lock = toy.read(LOCK);
    expect(await toy.kvorum('apply', { WORD: SECOND })).toMatchObject({ code: 1 });
    expect(await valueOf('word')).toBe(FIRST);

    const { code, out, err } = await toy.kvorum('apply --yes', { WORD: SECOND });
    expect([code, await valueOf('word'), (await cluster.maps()).greeting]).toEqual([0, SECOND, SECOND]);
    expect(out).toContain('  ~ Secret default/word  data.word\n  ~ ConfigMap default/greeting  data.value\n');
    expect(toy.read(LOCK)).toBe(lock);
    const { data } = JSON.parse(await cluster.admin('-n kube-system get secret kvorum-applied -o json'));
    const history = gunzipSync(Buffer.from(data['secret-history.json.gz'], 'base64')).toString();
    const texts = out + err + history + toy.read('kvorum.out/toy/apply.log');
    for (const word of [FIRST, SECOND, btoa(FIRST), btoa(SECOND)]) expect(texts).not.toContain(word);
    expect((await toy.kvorum('apply', { WORD: SECOND })).out).toContain('nothing changes');
  });

  it("does not let a colleague's stale value undo a rotation, and delivers the colleague's other changes", async () => {
    const colleague = cluster.checkout();
    await toy.kvorum('apply --yes', { WORD: SECOND });
    await toy.kvorum('apply --yes', { WORD: THIRD });
    colleague.edit({ maps: { one: 'b' } });
    const { code, out } = await colleague.kvorum('apply --yes --all-steps');
    expect([code, await valueOf('word'), await cluster.maps()]).toEqual([2, THIRD, { one: 'b', greeting: THIRD }]);
    expect(out).toContain('was rotated, and the program has an earlier value');

    expect(await colleague.kvorum('apply --yes --overwrite-edits')).toMatchObject({ code: 0 });
    expect(await valueOf('word')).toBe(FIRST);
  });

  it('knows the former value after a first rotation that was killed', async () => {
    await forgetHistory();
    const env = { WORD: SECOND, ...killedAt(toy, 'after apply --filename') };
    expect(await toy.kvorum('apply --yes', env)).toMatchObject({ code: null });
    expect(await cluster.checkout().kvorum('apply --yes')).toMatchObject({ code: 2 });
    expect(await valueOf('word')).toBe(SECOND);
  });

  it.each(['with', 'without'])('keeps a value that was changed in the cluster, %s a history', async (history) => {
    if (history === 'without') await forgetHistory();
    await editByHand(SECOND);
    const { code, out } = await toy.kvorum('apply --yes', { WORD: THIRD });
    expect([code, await valueOf('word')]).toEqual([2, SECOND]);
    expect(out).toContain('was changed in the cluster');
    expect(await toy.kvorum('apply --yes', { WORD: SECOND })).toMatchObject({ code: 0 });
  });

  it('sends a new SSH key of the nodes only with its own consent', async () => {
    const openAPIV3Schema = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
    await cluster.admin('create -f -', {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: 'sshcredentials.example.com' },
      spec: {
        group: 'example.com',
        scope: 'Cluster',
        names: { kind: 'SSHCredentials', plural: 'sshcredentials' },
        versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema } }],
      },
    });
    const key = () => cluster.admin('get sshcredentials nodes -o jsonpath={.spec.privateSSHKey}');
    toy.edit({ nodeKey: true });
    expect(await toy.kvorum('apply --yes', { KEY: FIRST })).toMatchObject({ code: 0 });
    expect([(await toy.kvorum('apply --yes', { KEY: SECOND })).code, await key()]).toEqual([2, FIRST]);
    expect([(await toy.kvorum('apply --yes --replace-credentials', { KEY: SECOND })).code, await key()]).toEqual([
      0,
      SECOND,
    ]);
  });

  it('sends a new password of a backup repository only with its own consent', async () => {
    toy.edit({ backup: true });
    expect(await toy.kvorum('apply --yes', { RESTIC: FIRST })).toMatchObject({ code: 0 });
    const { code, out } = await toy.kvorum('apply --yes --overwrite-edits --all-steps', { RESTIC: SECOND });
    expect([code, await valueOf('backup', 'RESTIC_PASSWORD')]).toEqual([2, FIRST]);
    expect(out).toContain('run apply with --replace-credentials');
    expect(await toy.kvorum('apply --yes --replace-credentials', { RESTIC: SECOND })).toMatchObject({ code: 0 });
    expect(await valueOf('backup', 'RESTIC_PASSWORD')).toBe(SECOND);
  });
});
