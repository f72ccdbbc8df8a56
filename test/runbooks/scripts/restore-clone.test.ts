/** A cluster that is restored on other machines must leave the off-cluster copies of its original alone. */
import { Operation } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { deckhouseShape, hosts, kubeadmShape } from '../shapes';
import { onlySteps } from './only-steps';
import { StubHosts } from './stub-hosts';

const { address } = hosts(1)[0]!;
const CRON_JOBS = [
  'kube-system etcd-backup prepare save verify store copy-off-cluster-owner copy-off-cluster',
  'kube-system local prepare save verify store',
];

let world: StubHosts;
beforeEach(() => {
  world = new StubHosts(hosts(1));
  world.override(
    'kubectl',
    `*'get cronjobs --all-namespaces'*) printf '%s\\n' ${CRON_JOBS.map((line) => `'${line}'`).join(' ')} ;;
    *' patch cronjob '* | *' delete jobs,pods '*) echo "$*" >> "$DISK/requests" ;;`,
  );
  world.override('systemd-run', `*--unit=kvorum-suspend-copies*) touch "$DISK/watching" && bash "\${!#}" ;;`);
  world.override(
    'systemctl',
    `'is-active --quiet kvorum-suspend-copies') test -e "$DISK/watching" ;;\n'stop kvorum-suspend-copies') rm "$DISK/watching" ;;`,
  );
});
afterEach(() => world.end());

describe.each([
  ['kubeadm', kubeadmShape(1)],
  ['Deckhouse', deckhouseShape(1)],
])('a restore on %s', (_, shape) => {
  const plan = planOf(Operation.restoreCluster(), shape);

  function restore(member: string, ...args: readonly string[]) {
    world.keep('snapshot.db', `https://${member}:2380`);
    const script = onlySteps(plan.script(), /^(?:prepare|swap|watch-clone|suspend-clone)$/);
    return world.run(script, ['--snapshot', world.path('snapshot.db'), ...args]);
  }

  it('begins to watch before the API starts', () => {
    const ids = plan.steps.map(({ id }) => id);
    expect(ids[ids.indexOf('watch-clone') + 1]).toBe('start-api');
  });

  it('suspends the off-cluster backups of a clone even if the script stops, and ends their runs', async () => {
    expect(await restore('192.0.2.99', '--foreign', '--until', 'watch-clone')).toMatchObject({ code: 0 });
    expect(world.read(address, 'requests')?.trimEnd().split('\n')).toEqual([
      '--namespace=kube-system patch cronjob etcd-backup --type=merge --patch={"spec":{"suspend":true}}',
      expect.stringContaining('--namespace=kube-system delete jobs,pods'),
    ]);
  });

  it('says how to resume them, and does not suspend them again', async () => {
    const { code, stdout } = await restore(address, '--foreign');
    expect([code, stdout]).toEqual([0, expect.stringContaining('kubectl -n kube-system patch cronjob etcd-backup')]);
    const requests = world.read(address, 'requests');
    expect(await restore(address, '--foreign')).toMatchObject({ code: 0 });
    expect(world.read(address, 'requests')).toBe(requests);
  });

  it('leaves the backups running on the same machines', async () => {
    expect(await restore(address)).toMatchObject({ code: 0, stdout: expect.not.stringContaining('Warning') });
    expect(world.read(address, 'requests')).toBeUndefined();
  });
});
