import { BashFile } from '../../runbooks/bash-file';
import type { RunbookHost } from '../../runbooks/host';
import type { Procedure } from '../../runbooks/procedure';
import { requireNoAlerts } from '../../runbooks/procedure';
import type { Refusal } from '../../runbooks/refusal';
import type { Step } from '../../runbooks/step';
import { backUpResult } from '../../runbooks/steps/backup';
import { handOverTo } from '../../runbooks/steps/leader';
import {
  beforeUpgrade,
  checkEtcdUpgradable,
  checkUpgradeVersions,
  EITHER_VERSION,
  installNewBinaries,
  programsOption,
} from '../../runbooks/steps/upgrade';
import { checkMemberHealth } from '../../runbooks/steps/works';
import { text } from '../../runbooks/text';
import type { EtcdVersion } from '../version';
import type { EtcdRunbookCluster } from './cluster';
import source from './upgrade-etcd.sh';

const BASH = new BashFile(source);
const PROGRAMS = ['etcd', 'etcdctl', 'etcdutl'];

/**
 * Upgrades etcd to the next version, one member at a time.
 *
 * @param folder The folder with its binaries on the hosts. If undefined, they are installed manually.
 */
export function upgradeEtcd(cluster: EtcdRunbookCluster, to: EtcdVersion, folder?: string): Procedure | Refusal {
  const { masters, etcd } = cluster;
  const refused = checkUpgradeVersions('etcd', numberOf(etcd), numberOf(to));
  if (refused !== undefined) return refused;
  return {
    name: 'upgrade-etcd',
    purpose: text('Upgrades etcd from {from} to {to}, one member at a time.', {
      from: etcd.version,
      to: to.version,
    }),
    notFor: text('For kubeadm clusters with etcd on the masters, use `upgrade-kubernetes`: it also upgrades etcd.'),
    needs: requireNoAlerts(
      text('The etcd {version} binaries. Once the last member is upgraded, you can roll back only from a snapshot.', {
        version: to.version,
      }),
    ),
    options: programsOption(folder, PROGRAMS),
    opening: EITHER_VERSION,
    steps: [
      ...beforeUpgrade(cluster),
      checkEtcdUpgradable(cluster, to),
      ...masters.flatMap((host) => [
        installNewEtcd(host, to, folder),
        upgradeMember(cluster, host, to),
        checkMemberHealth(cluster, host),
      ]),
      ...(etcd.compare(to) < 0 ? [checkNewVersion(to)] : []),
      backUpResult(cluster),
    ],
  };
}

function numberOf({ version, patch }: EtcdVersion): string {
  return patch === undefined ? version : `${version}.${patch}`;
}

/** A version as a shell pattern. */
function patternOf({ version, patch }: EtcdVersion): string {
  return patch === undefined ? `${version}.*` : `${version}.${patch}`;
}

/** Puts the new etcd binaries on a host. Its member still runs the old ones. */
function installNewEtcd({ name }: RunbookHost, to: EtcdVersion, folder: string | undefined): Step {
  return installNewBinaries({
    id: `programs-${name}`,
    kind: 'etcd_programs',
    hosts: [name],
    folder,
    version: patternOf(to),
    names: PROGRAMS,
    find: BASH.lines('find_etcd'),
    hint: text('Do not restart etcd: the runbook does.'),
  });
}

/** Restarts the member with the new binaries. The last member stays the leader until it is upgraded itself. */
function upgradeMember(cluster: EtcdRunbookCluster, { name }: RunbookHost, to: EtcdVersion): Step {
  const leader = handOverTo(cluster, cluster.masterNames.at(-1)!);
  return {
    ...BASH.step('upgrade_etcd', { version: patternOf(to), unit: cluster.unit, hand_over: leader }),
    id: `upgrade-${name}`,
    title: text('The member runs etcd {version}', { version: to.version }),
    hosts: [name],
    expect: text('The new version.'),
    look: 'etcdctl endpoint status -w table',
    seconds: 180,
    back: text(
      'until the last member is upgraded, the old binaries can still read the data: reinstall them and restart etcd',
    ),
    effects: [
      { type: 'hand over', host: name },
      { type: 'upgrade', part: 'etcd', host: name },
    ],
  };
}

/** Checks that all members run as the new version. The cluster version follows the oldest member after a few seconds. */
function checkNewVersion({ version }: EtcdVersion): Step {
  return {
    ...BASH.step('works_as_new', { version }),
    id: 'agreed',
    title: text('The etcd cluster version is {version}', { version }),
    hosts: ['serving'],
    expect: text('The old version cannot read the data any more.'),
    look: 'curl --cacert "$ETCDCTL_CACERT" --cert "$ETCDCTL_CERT" --key "$ETCDCTL_KEY" "$ETCDCTL_ENDPOINTS/version"',
    seconds: 60,
    takes: '5 s',
    back: text('possible only with `restore-cluster` and a snapshot taken before the upgrade'),
    effects: [],
  };
}
