/** What the plan says about a new release, and about the migration of 1.78. */
import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';
import type { DeckhouseProps } from 'kvorum/deckhouse';

import { NEWEST_MINOR } from '../../../lib/deckhouse/known-releases';
import type { Program } from '../../cluster/changed-programs';
import { adopted, changed, outputOf } from '../../cluster/changed-programs';
import { freshFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';
import { asRunning } from '../running';

const folder = freshFolder();
silentStderr();

const program =
  (release: string, props: DeckhouseProps = {}): Program =>
  (app) =>
    void asRunning(
      new MultiMasterCluster(app, 'prod', {
        replicas: 1,
        distribution: new Deckhouse({ release: DeckhouseRelease.of(release), cni: Cni.cilium(), ...props }),
        infrastructure: new ExistingHosts({
          masters: [{ name: 'master-0', address: '10.0.0.10', bootstrapped: true }],
        }),
      }),
    );

function planOf(before: Program, after: Program) {
  const { app, code, text } = changed(after, adopted(before, folder()));
  const rows: any[] = code === 1 ? [] : JSON.parse(outputOf(app, 'prod/plan.json')).changes;
  return { rows, text, runbook: (name: string) => outputOf(app, `prod/runbooks/${name}`) };
}

const PINNED = { install: { kubernetesVersion: '1.33' } } as const;

it('a release with another default version upgrades Kubernetes, and the runbook waits for that', () => {
  const { rows, runbook } = planOf(program('1.76'), program('1.77'));
  expect(rows).toContainEqual(
    expect.objectContaining({ subject: 'Kubernetes', before: '1.33', after: '1.34', runbook: 'upgrade-deckhouse' }),
  );
  expect(runbook('upgrade-deckhouse.sh')).toMatch(/^step kubernetes-after .*Kubernetes 1\.34 or later/m);
});

it.each([
  ['the same default', program('1.75'), program('1.76')],
  ['a version that the program names', program('1.76', PINNED), program('1.77', PINNED)],
])('a release with %s does not', (_name, before, after) => {
  const { rows, runbook } = planOf(before, after);
  expect(rows.map(({ subject }) => subject)).not.toContain('Kubernetes');
  expect(runbook('upgrade-deckhouse.sh')).not.toContain('kubernetes-after');
});

it('runbooks name the release they were written for, if the cluster is newer', () => {
  const [newest, newer] = [`1.${NEWEST_MINOR}`, `1.${NEWEST_MINOR + 1}`];
  const { runbook } = planOf(program(newest), program(newer));
  for (const name of ['upgrade-deckhouse.sh', 'upgrade-deckhouse.md'])
    expect(runbook(name)).toContain(`Written for Deckhouse ${newest}`);
  expect(runbook('status.sh')).not.toContain('Written for');
  expect(DeckhouseRelease.of(newer).knownVersion).toBe(newest);
});

it('moving the networks and the version to control-plane-manager disrupts nothing', () => {
  const moved = program('1.78', { controlPlaneManager: { kubernetesVersion: '1.33', network: {} } });
  const { rows } = planOf(program('1.78', PINNED), moved);
  expect([...new Set(rows.map(({ effect }) => effect))]).toEqual(['in place']);
});

it('a 1.78 program keeps version 2 of global until it has moved its networks', () => {
  const versionOf = (props: DeckhouseProps): string | undefined => {
    const app = ClusterApp.forTesting();
    program('1.78', props)(app);
    app.synth();
    return /name: global\nspec:[^]*?version: (\d)/.exec(outputOf(app, 'prod/dhctl/config.yml'))?.[1];
  };
  expect([versionOf({}), versionOf({ controlPlaneManager: { network: {} } })]).toEqual(['2', '3']);
});

it('a network change is refused there, too', () => {
  const other = program('1.78', { controlPlaneManager: { network: { podSubnetCIDR: '10.50.0.0/16' } } });
  expect(planOf(program('1.78'), other).text).toMatch(/podSubnetCIDR.*10\.111\.0\.0\/16.*10\.50\.0\.0\/16/);
});
