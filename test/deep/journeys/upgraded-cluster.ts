/** The cluster that the journey "upgrade" leaves behind, and on which "disaster" continues. */
import { CI_RELEASE, RELEASES } from '../../judges/kubernetes/releases';
import type { Journey } from '../../lab/journey';
import { MASTERS } from '../../lab/journey';
import { deployShop } from '../../lab/shop';

export const FROM = RELEASES[33];
export const BOTH_RELEASES = [FROM, CI_RELEASE] as const;
export const NODES = [...MASTERS, 'worker-0'];
/** The files that its saved disks depend on. */
export const INPUTS = [__filename];
/** After this many ms, a step that upgrades the cluster counts as hung. */
export const STEP_LIMIT = 5_400_000;
/** The limit of the command that upgrades it. It is lower, so that a failure shows the command's last lines. */
export const COMMAND_LIMIT = 4_200_000;

/** Creates a cluster with the older release, and sets the newer one in the program. */
export async function createOldCluster(journey: Journey): Promise<void> {
  journey.lab.ssh.useStockSettings();
  await journey.boot(...NODES);
  await journey.init();
  journey.useMirrors(FROM);
  await journey.install();
  await journey.expectWorking(NODES);
  journey.edit([`'${FROM}'`, `'${CI_RELEASE}'`]);
}

/** Upgrades it while an app with a disruption budget runs. */
export async function upgradeCluster(journey: Journey): Promise<void> {
  await deployShop(journey, 'all nodes');
  await journey.allowing(COMMAND_LIMIT, () => journey.apply());
}
