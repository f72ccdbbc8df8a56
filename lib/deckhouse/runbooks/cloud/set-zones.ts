import { BashFile } from '../../../runbooks/bash-file';
import type { Step } from '../../../runbooks/step';
import { joinNames, text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import { ifMigrated, inBothForms, printSettingCommand, SETTING } from './converge';
import source from './set-zones.sh';

const BASH = new BashFile(source);

/** The operator sets the masters' new zones for dhctl. */
export function setZones(cluster: DeckhouseRunbookCluster, zones: readonly string[]): Step {
  const ofMasters = '.masterNodeGroup.zones';
  const ofCluster = '.zones';
  return {
    ...SETTING,
    ...BASH.step('set_zones', {
      of_masters: printSettingCommand(ofMasters, 'kube'),
      of_cluster: printSettingCommand(ofCluster, 'kube'),
      zones: zones.join(' '),
      migrated: ifMigrated(cluster, 'migrated_zones'),
    }),
    id: 'zones',
    title: text('The new zones are set'),
    expect: inBothForms(
      cluster,
      text(
        'In the installer container, check that `dhctl terraform check` finds no changes. Then run `dhctl config edit provider-cluster-configuration` and set `zones` to the list that the program has, including {zones}. If the next converge asks to change the subnets of these zones, answer `y`.',
        { zones: joinNames(zones) },
      ),
      text('set its `cloudInstances.zones` instead.'),
    ),
    look: printSettingCommand(ofCluster),
    back: text('set the old zones again'),
  };
}
