import type { EtcdVersion } from '../../etcd/version';
import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import { OPERATIONS } from '../codes';
import type { Refusal } from '../refusal';
import { createRejection } from '../refusal';
import type { ScriptOption } from '../script/option';
import type { Step } from '../step';
import type { RunbookText } from '../text';
import { joinNames, text } from '../text';
import { backUp, findTools } from './backup';
import { checkMembers } from './members';
import source from './upgrade.sh';

const BASH = new BashFile(source);

/**
 * Why a cluster cannot be upgraded from one version to another. Undefined if it can.
 *
 * @param most How many minor versions one upgrade may advance.
 */
export function checkUpgradeVersions(program: string, from: string, to: string, most = 1): Refusal | undefined {
  const [major = 0, minor = 0, patch] = from.split('.').map(Number);
  const [, nextMinor = 0, nextPatch = 0] = to.split('.').map(Number);
  if (nextMinor > minor + most) {
    const instead = `upgrade to ${program} ${major}.${minor + most} first, then to the next version`;
    const limit = most === 1 ? 'one minor version' : `${most} minor versions`;
    return createRejection(
      OPERATIONS.skippedVersion,
      `the upgrade from ${from} to ${to} is more than ${limit}`,
      instead,
    );
  }
  const isSame = from === to || (patch !== undefined && nextPatch <= patch);
  if (nextMinor < minor || (nextMinor === minor && isSame)) {
    const instead = `stay at ${from}; to go back, restore a snapshot from the older version: restore-cluster`;
    return createRejection(OPERATIONS.notNewer, `the cluster has ${program} ${from}, and ${to} is not newer`, instead);
  }
  return undefined;
}

/**
 * Code that sets `etcd` to the version of the installed binaries, because some members may already be upgraded when a
 * run resumes. These binaries save and read snapshots, which also works with an etcd that is one version newer.
 */
export const EITHER_VERSION = BASH.lines('either_version');

/** The steps before anything is upgraded. */
export function beforeUpgrade(cluster: RunbookCluster): readonly Step[] {
  const tools = findTools(['serving']);
  return [
    // The member that an interrupted run was working on may still be starting.
    checkMembers(cluster, { seconds: 120 }),
    // Skip the search for tools once there is a snapshot: they are no longer needed, and an upgraded host may have
    // different binaries.
    { ...tools, question: `${BASH.lines('unless_backed_up')}\n${tools.question}` },
    backUp(cluster),
  ];
}

/** Checks that every member can be upgraded to the next version. */
export function checkEtcdUpgradable({ masterNames, etcd }: RunbookCluster, to: EtcdVersion): Step {
  const next = to.version;
  const isNew = etcd.compare(to) < 0;
  const more: Readonly<Record<string, string>> = { '3.6': 'ready_for_etcd_3_6', '3.7': 'ready_for_etcd_3_7' };
  const oldest = to._requiredRelease?.oldest.split('.')[2] ?? 0;
  const name = isNew ? more[next] : undefined;
  return {
    ...BASH.step('ready_for_etcd', {
      next,
      version: etcd.version,
      more: name === undefined ? '' : BASH.lines(name, { next, oldest }),
    }),
    id: 'ready',
    title: text('Every member can be upgraded to etcd {next}', { next }),
    hosts: masterNames,
    expect:
      isNew && next === '3.6'
        ? text(
            'etcd 3.5.{patch} or later on each host. With older versions, removed members reappear. Upgrade them to the latest 3.5 patch release first, one at a time.',
            { patch: oldest },
          )
        : text('The running version is printed on each host.'),
    look: 'etcdctl endpoint status --cluster -w table',
    seconds: 10,
    back: text('nothing has been done yet'),
    effects: [],
  };
}

/** The binaries of a new version that hosts need. */
interface NewPrograms {
  readonly id: string;
  readonly kind: string;
  readonly hosts: readonly string[];
  /** Their names. */
  readonly names: readonly string[];
  /** Code for a host that sets `found` to the installed version. */
  readonly find: string;
  /** The required version, as a shell pattern. */
  readonly version: string;
  /** The folder on the hosts to which they are copied. Undefined if they are installed manually. */
  readonly folder: string | undefined;
  /** A hint for installing them manually. */
  readonly hint: RunbookText;
}

/** The option that names the new binaries, if the runbook copies them. */
export function programsOption(folder: string | undefined, names: readonly string[]): readonly ScriptOption[] {
  if (folder === undefined) return [];
  const help = text('a local directory with the new {names}', { names: joinNames(names) });
  return [{ name: 'programs', type: 'folder', help }];
}

/** Puts the new binaries on hosts. The running processes are still the old version. */
export function installNewBinaries({ id, kind, hosts, names, find, version, folder, hint }: NewPrograms): Step {
  const [first = ''] = names;
  const shown = version.replace('.*', '');
  const copies = names.flatMap((name) => BASH.commandsOf('send_program', { name, folder: folder ?? '' }));
  // The version is read from the first binary, so it is copied last.
  const files = [...names].reverse().map((name) => `${folder}/${name}`);
  return {
    id,
    kind,
    hosts,
    title: text('The new {first} is installed', { first }),
    question: BASH.lines('is_new_program', { find, version, name: first }),
    commands: folder === undefined ? [] : [...copies, ...BASH.commandsOf('take_programs', { files: files.join(' ') })],
    expect:
      folder === undefined
        ? text('Install {names} {version} from packages or by your usual method. {hint}', {
            names: names.join(', '),
            version: shown,
            hint,
          })
        : text('Version {shown}.', { shown }),
    ...(folder === undefined ? { isByHand: true } : {}),
    look: first === 'kubeadm' ? 'kubeadm version -o short' : `${first} --version`,
    seconds: folder === undefined ? 7200 : 300,
    back: text('install the old version again'),
    changesHost: true,
    effects: [],
  };
}
