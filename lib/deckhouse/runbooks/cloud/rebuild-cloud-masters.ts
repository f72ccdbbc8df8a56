import { without } from '../../../runbooks/host';
import type { Procedure } from '../../../runbooks/procedure';
import { withQuota } from '../../../runbooks/procedure';
import type { Refusal } from '../../../runbooks/refusal';
import { backUp, findTools } from '../../../runbooks/steps/backup';
import { checkMembersBeforeJoin, checkMembersExceptOne } from '../../../runbooks/steps/members';
import { onlyMasterRejection, SINCE_IS_PAST, SINCE_NEW_IMAGE, whileOld } from '../../../runbooks/steps/rebuild';
import { joinNames, text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import { checkHostHealth, checkRemainingMasters, waitForEmptyQueue } from '../steps/checks';
import { INSTALLER, Installer } from '../steps/installer';
import {
  checkConverged,
  giveUpByConverge,
  moveLeadership,
  setImage,
  untilRebuilt,
  waitForRebuiltMaster,
} from './converge';
import { withoutConverger } from './converger';
import { withProviderForm } from './provider-form';
import { setZones } from './set-zones';

/** Props of `CloudDeckhouseRunbooks.rebuildMasters`. */
export interface RebuildMastersProps {
  /**
   * The new image, as set in dhctl's `masterNodeGroup.instanceClass`. The runbook waits until it is set.
   *
   * @default - the operator is responsible for setting it
   */
  readonly image?: string;
  /**
   * The fields of `masterNodeGroup.instanceClass` that the script sets for the new `image`, for example
   * `{ imageID: 'fd80example0image000' }`.
   *
   * @default - the operator edits the configuration
   */
  readonly instanceClass?: Readonly<Record<string, unknown>>;
  /**
   * The masters that move, each with its new zone. Without an `image`, only these get new machines.
   *
   * @default - none moves
   */
  readonly zones?: Readonly<Record<string, string>>;
}

/**
 * Recreates the master machines of a Deckhouse cloud cluster with dhctl, the last master first.
 *
 * @param change The new image, as set for dhctl, and the masters that move to another zone. Without either, the
 * operator is responsible for the change.
 */
export function rebuildCloudMasters(
  cluster: DeckhouseRunbookCluster,
  { image, instanceClass, zones = {} }: RebuildMastersProps,
): Procedure | Refusal {
  const { masters } = cluster;
  if (masters.length === 1) return onlyMasterRejection(cluster);
  const moving = masters.filter(({ name }) => Object.hasOwn(zones, name));
  const isMove = image === undefined && moving.length > 0;
  const inTurn = [...(isMove ? moving : masters)].reverse();
  // New zones also change subnets and may move workers, so no check can tell whether exactly the planned machines differ.
  const installer = new Installer(cluster, masters, moving.length === 0 ? masters : undefined);
  return withProviderForm(cluster, {
    name: 'rebuild-masters',
    purpose: isMove
      ? text('Moves masters to other zones: {names}. Each gets a new machine and a new disk, one by one.', {
          names: joinNames(moving.map(({ name }) => name)),
        })
      : text('Recreates all master machines from a new image, one at a time.'),
    notFor: text(
      'If a master is lost or broken, fix it first. To boot a new kernel of the same OS, use `restart-masters`.',
    ),
    needs: withQuota(
      moving.length > 0
        ? text(
            'A second terminal for the installer container: the script prints the commands. Workers in the zones that you remove are moved separately, through their own node groups.',
          )
        : image === undefined
          ? text(
              '{installer} First set the new image in `masterNodeGroup.instanceClass` with `dhctl config edit provider-cluster-configuration`.',
              { installer: INSTALLER },
            )
          : INSTALLER,
    ),
    options: [SINCE_NEW_IMAGE],
    opening: `avoid=''\n${SINCE_IS_PAST}\n${installer.opening}`,
    steps: [
      checkMembersExceptOne(cluster),
      findTools(['serving']),
      backUp(cluster),
      ...withoutConverger(
        [
          ...(image === undefined ? [] : [installer.edits(setImage(cluster, image, instanceClass))]),
          ...(moving.length === 0
            ? []
            : [installer.edits(setZones(cluster, [...new Set(Object.values(zones))].sort()))]),
          ...inTurn.flatMap((host) => [
            waitForEmptyQueue(`queue-${host.name}`),
            untilRebuilt(checkRemainingMasters(cluster, without(masters, [host]), host), host),
            whileOld(moveLeadership(cluster, host)),
            installer.converges(giveUpByConverge(host, inTurn)),
            checkMembersBeforeJoin(cluster, host),
            installer.converges(waitForRebuiltMaster(host, inTurn)),
            checkHostHealth(cluster, host),
          ]),
        ],
        installer.checks(checkConverged('replace', inTurn)),
      ),
    ],
  });
}
