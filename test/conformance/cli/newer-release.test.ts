/** No release undoes the work of a newer one. The last release is the real one, and a later one is named in the records. */
import { LIBRARY_VERSION } from '../../../lib/core/version';
import { apiServerJudges } from '../../judges/kubernetes/apiserver';
import { describeConformance } from '../../judges/shared';
import { buildLastRelease } from '../../lab/last-release';
import { checkout } from '../../package/built';
import { LOCK, pull, ToyCluster } from './toy-cluster';
import type { ToyProject } from './toy-project';

const SECRET = '-n kube-system secret/kvorum-applied';
const SUCCESS = { code: 0, err: '' };
const STOPPED = {
  code: 1,
  err: expect.stringMatching(new RegExp(`kvorum 10\\.0\\.0.*kvorum ${LIBRARY_VERSION}[^]*npm install`)),
};

describeConformance('a checkout with another release', { judges: apiServerJudges }, () => {
  let cluster: ToyCluster;
  let toy: ToyProject;
  let lastRelease: string;
  const stored = async () => JSON.parse(await cluster.admin(`get ${SECRET} -o json`)).data;
  const state = async (project: ToyProject) => [project.read(LOCK), await stored(), await cluster.maps()];

  /** Runs commands for a changed program. They must fail, and change nothing. */
  async function expectStopped(project: ToyProject, lines: readonly string[], ending: object): Promise<void> {
    const before = await state(project);
    project.edit({ maps: { one: 'changed' } });
    for (const line of lines) expect({ line, ...(await project.kvorum(line)) }).toMatchObject(ending);
    expect([project.ran(), await state(project)]).toEqual([[], before]);
  }

  beforeAll(async () => {
    [cluster, lastRelease] = await Promise.all([ToyCluster.start(), buildLastRelease()]);
  }, 600_000);
  afterAll(() => cluster.stop());
  beforeEach(() => {
    toy = cluster.checkout();
    toy.edit({ maps: { one: 'a' } });
  });
  afterEach(() => cluster.reset());

  describe('the last release', () => {
    let colleague: ToyProject;
    const REFUSED = { code: 1, err: expect.stringContaining('KV8502') };
    const STALE = { code: 1, err: expect.stringContaining('is stale') };

    beforeEach(async () => {
      toy.useLibrary(lastRelease);
      await toy.create();
      colleague = cluster.checkout();
      colleague.useLibrary(lastRelease);
      toy.useLibrary(checkout);
    });

    it('stops before its first change after an update with an empty plan, whether it has pulled or not', async () => {
      expect(await toy.kvorum('apply --yes')).toMatchObject({
        ...SUCCESS,
        out: expect.stringContaining('now manages'),
      });
      expect(JSON.parse(toy.read(LOCK))).toMatchObject({ version: 3, clusters: { toy: { library: LIBRARY_VERSION } } });
      const updated = await state(toy);
      expect(await toy.kvorum('apply --yes')).toMatchObject(SUCCESS);
      expect([toy.ran(), await state(toy)]).toEqual([['status', 'status'], updated]);

      await expectStopped(colleague, ['apply --yes'], STALE);
      pull(colleague, toy);
      await expectStopped(colleague, ['apply --yes', 'accept', 'accept --ordinary'], REFUSED);
    });

    it('stops after an update that has failed at its first step', async () => {
      toy.edit({ maps: { one: 'b' } });
      toy.write(
        'failing-kubectl',
        '#!/bin/sh\ncase "$*" in *dry-run*) ;; *apply\\ *) exit 1 ;; esac\nexec kubectl "$@"\n',
      );
      const env = { KVORUM_KUBECTL: toy.at('failing-kubectl'), KUBECONFIG: toy.at('home/.kvorum/toy.conf') };
      expect(await toy.kvorum('apply --yes', env)).toMatchObject({ code: 1 });
      expect(await cluster.maps()).toEqual({ one: 'a' });

      await expectStopped(colleague, ['apply --yes'], STALE);
      pull(colleague, toy);
      await expectStopped(colleague, ['apply --yes'], REFUSED);
    });

    it('can go on if the operator has declined the update', async () => {
      await expectStopped(toy, ['apply'], { code: 1, err: expect.stringContaining('nothing was changed') });
      expect(await colleague.kvorum('apply --yes')).toMatchObject(SUCCESS);
    });
  });

  describe('this release', () => {
    const storeRelease = (release: string) =>
      cluster.admin(`patch ${SECRET} -p {"data":{"release":"${btoa(release)}"}}`);
    const setInLock = (key: string, release: string) =>
      toy.write(LOCK, toy.read(LOCK).replace(`"${key}": "${LIBRARY_VERSION}"`, `"${key}": "${release}"`));

    beforeEach(() => toy.create());

    it.each(['writer', 'library'])('stops at a lock with a newer %s', async (key) => {
      setInLock(key, '10.0.0');
      const accepting = ['accept', 'accept --ordinary', 'accept --from-cluster', 'accept --forget toy'];
      await expectStopped(toy, ['apply --yes', 'apply --dry-run', ...accepting, 'restore wish.json'], STOPPED);
    });

    it("stops at a cluster's newer record, although the lock is its own", async () => {
      await storeRelease('10.0.0');
      await expectStopped(toy, ['apply --yes', 'accept --from-cluster', 'restore wish.json'], STOPPED);
      toy.write(LOCK, '{"version": 3, "clusters": {}}');
      await expectStopped(toy, ['apply --yes --adopt'], STOPPED);
    });

    it('goes back with --allow-downgrade, and needs the flag only once', async () => {
      for (const key of ['writer', 'library']) setInLock(key, '10.0.0');
      await storeRelease('10.0.0');
      toy.edit({ maps: { one: 'b' } });
      expect(await toy.kvorum('apply --yes --allow-downgrade')).toMatchObject(SUCCESS);
      expect([await cluster.maps(), atob((await stored()).release)]).toEqual([{ one: 'b' }, LIBRARY_VERSION]);
      expect(await toy.kvorum('apply --yes')).toMatchObject(SUCCESS);
    });
  });
});
