/** Two clusters with one name, the same addresses and the same CA, each with two checkouts whose operators act at random. */
import { apiServerJudges } from '../../judges/kubernetes/apiserver';
import { describeConformance } from '../../judges/shared';
import { cases, randomNumbers, SEED } from '../../support/seed';
import { killedAt, pull, ToyCluster } from './toy-cluster';
import type { ToyProject } from './toy-project';

const NAMES = ['one', 'two', 'three', 'four'];
const KILLS = ['before apply', 'after apply', 'before replace', 'after replace'];

interface Team {
  readonly cluster: ToyCluster;
  readonly checkouts: readonly ToyProject[];
  /** What was last pushed. */
  readonly origin: ToyProject;
  /** The checkouts that have missed a finished change. */
  readonly behind: Set<ToyProject>;
}

const wishedMaps = (project: ToyProject) => JSON.parse(project.read('wish.json')).maps;

jest.setTimeout(1_200_000);

describeConformance(`random edits, pulls, applies and kills (seed ${SEED})`, { judges: apiServerJudges }, () => {
  const random = randomNumbers();
  const pick = <T>(list: readonly T[]): T => list[random(list.length)]!;
  const teams: Team[] = [];
  const outcomes = new Set<string>();

  /** Applies, and checks that each change of either cluster was listed above the steps. */
  async function apply(team: Team, project: ToyProject, env: object = {}) {
    const before = await Promise.all(teams.map(({ cluster }) => cluster.maps()));
    const ended = await project.kvorum('apply --yes', env);
    const after = await Promise.all(teams.map(({ cluster }) => cluster.maps()));
    const own = teams.indexOf(team);
    expect(after[1 - own]).toEqual(before[1 - own]);
    const changed = NAMES.filter((name) => before[own]![name] !== after[own]![name]);
    const question = /^[^]*?(?=^These differ|^Steps:)/m.exec(ended.out)?.[0] ?? '';
    for (const name of changed) expect(question).toMatch(new RegExp(`[+~] ConfigMap default/${name}\\b`));
    if (team.behind.has(project)) expect([ended.code, changed]).toEqual([1, []]);
    return { ...ended, changed };
  }

  async function act(team: Team, project: ToyProject): Promise<string> {
    const choice = random(8);
    if (choice === 0) {
      const other = teams.find((one) => one !== team)!;
      const env = { KUBECONFIG: other.cluster.server.kubeconfig, MASTERS: other.origin.at('masters') };
      expect(await apply(team, project, env)).toMatchObject({ code: 1, err: expect.stringContaining('identity') });
      return 'wrong cluster';
    }
    const { code, out, err } = await apply(team, project, choice < 4 ? killedAt(project, pick(KILLS)) : {});
    if (code === null) return 'killed';
    if (code !== 0) {
      expect(err).toContain('is stale');
      if (random(2) === 0) await takeRecord(team, project);
      return 'stale';
    }
    if (out.includes('Recorded')) team.behind.add(team.checkouts.find((one) => one !== project)!);
    pull(team.origin, project);
    return 'applied';
  }

  async function takeRecord({ behind }: Team, project: ToyProject): Promise<void> {
    expect(await project.kvorum('accept --from-cluster')).toMatchObject({ code: 0 });
    behind.delete(project);
  }

  beforeAll(async () => {
    while (teams.length < 2) {
      const cluster = await ToyCluster.start();
      const origin = cluster.checkout();
      const checkouts: ToyProject[] = [];
      teams.push({ cluster, origin, checkouts, behind: new Set() });
      origin.edit({ maps: Object.fromEntries(NAMES.map((name) => [name, 'first'])) });
      await origin.create();
      checkouts.push(cluster.checkout(), cluster.checkout());
    }
  });
  afterAll(() => Promise.all(teams.map(({ cluster }) => cluster.stop())));

  it('give no cluster a change that was not shown', async () => {
    for (let round = 0; round < cases(120); round++) {
      const team = pick(teams);
      const project = pick(team.checkouts);
      if (random(3) === 0) {
        pull(project, team.origin);
        team.behind.delete(project);
      }
      if (random(5) > 0) project.edit({ maps: { ...wishedMaps(project), [pick(NAMES)]: `round-${round}` } });
      outcomes.add(await act(team, project));
    }
    expect([...outcomes].sort()).toEqual(['applied', 'killed', 'stale', 'wrong cluster']);
  });

  it('leave every checkout able to deliver its program', async () => {
    for (const team of teams) {
      for (const project of team.checkouts) {
        await takeRecord(team, project);
        expect(await project.kvorum('apply --yes --all-steps')).toMatchObject({ code: 0 });
        expect(await team.cluster.maps()).toEqual(wishedMaps(project));
      }
    }
  });
});
