/** A creation that has failed, and whose program is edited before the next run. */
import { rmSync } from 'node:fs';

import { apiServerJudges } from '../../judges/kubernetes/apiserver';
import { describeConformance } from '../../judges/shared';
import { LOCK, ToyCluster } from './toy-cluster';
import type { ToyProject } from './toy-project';

const saying = (text: string) => expect.stringContaining(text);
const settings = ({ subnet = 'old', flag = 'old', cable = 'old' }) => ({
  fields: {
    'toy subnet': { value: subnet, change: 'refused' },
    'toy flag': { value: flag, change: 'is set when the cluster is made' },
    'toy cable': { value: cable, change: 'by hand' },
  },
});

describeConformance('a continued creation', { judges: apiServerJudges }, () => {
  let cluster: ToyCluster;
  let toy: ToyProject;
  const entry = () => JSON.parse(toy.read(LOCK)).clusters.toy;
  const apply = (change: object, project = toy) => {
    project.edit(change);
    return project.kvorum('apply --yes --wait 0.1');
  };

  beforeAll(async () => void (cluster = await ToyCluster.start()));
  afterAll(() => cluster.stop());
  beforeEach(async () => {
    toy = cluster.checkout();
    toy.boot(2, 3);
    toy.on('is-up', 'exit 1');
    expect(await apply({ ...settings({}), replicas: 3 })).toMatchObject({ code: 1, err: saying('it is up') });
    toy.on('is-up');
    toy.ran();
  });
  afterEach(() => cluster.reset());

  it('rejects what the cluster was formed with, also on another machine', async () => {
    for (const project of [toy, cluster.checkout()]) {
      const { code, err } = await apply(settings({ subnet: 'new', flag: 'new' }), project);
      expect(err).toMatch(/subnet old -> new: .*cannot change.*\n.*flag old -> new: .*reconfigure-control-plane/);
      expect([code, project.ran(), project.read(LOCK)]).toEqual([1, ['check'], '']);
    }
  });

  it('records the edits that its steps deliver, and leaves the others in the plan', async () => {
    const ended = await apply({ ...settings({ cable: 'new' }), maps: { one: 'b' } });
    expect(ended).toMatchObject({ code: 2, out: saying('Edited since') });
    expect([await cluster.maps(), await toy.openRows(), entry().fields['toy cable'].value]).toEqual([
      { one: 'b' },
      ['toy'],
      'old',
    ]);
  });

  it('shows the manual edits that it would overwrite', async () => {
    await cluster.admin('create configmap one --from-literal=value=by-hand');
    expect((await toy.kvorum('apply')).out).toMatch(/also changes.*\n.*default\/one +data.value +by-hand -> a/);
  });

  it('takes any edit once the masters are empty again', async () => {
    rmSync(toy.at('masters/192.0.2.1/var/lib/etcd'), { recursive: true });
    expect(await apply(settings({ subnet: 'new' }))).toMatchObject({ code: 0 });
    expect(entry().fields['toy subnet'].value).toBe('new');
  });

  it('takes another flag, but no other subnet, if kubeadm init has failed', async () => {
    toy.write('masters/192.0.2.1/var/lib/kvorum/begun-init', '');
    expect(await apply(settings({ subnet: 'new' }))).toMatchObject({ code: 1, err: saying('cannot change') });
    expect(await apply(settings({ flag: 'new' }))).toMatchObject({ code: 0 });
    expect(entry().fields['toy flag'].value).toBe('new');
  });

  it('drops only hosts that have not joined', async () => {
    await cluster.addMaster(1);
    const ended = await apply({ replicas: 1 });
    await cluster.admin('delete node m1');
    expect(ended).toMatchObject({ code: 1, err: saying('scale-masters') });
    expect(await apply({})).toMatchObject({ code: 0 });
    expect([entry().masters, await toy.openRows()]).toEqual([1, []]);
  });
});
