import { BashFile } from '../../../runbooks/bash-file';
import type { Effect } from '../../../runbooks/model/effects';
import type { Procedure } from '../../../runbooks/procedure';
import type { ScriptOption } from '../../../runbooks/script/option';
import type { Step } from '../../../runbooks/step';
import { FIND_TOOLS } from '../../../runbooks/steps/backup';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import { API_SERVER_FLAG, CONFIG, LIST_SECRETS, SHOW_KEYS } from './config';
import { retireOtherKeys } from './rotate-encryption-key';
import secretbox from './secretbox.sh';
import source from './snapshot-keys.sh';

const BASH = new BashFile(source);
const SECRETBOX = new BashFile(secretbox);

/** The file in a cluster's output with all its encryption keys, for restores. */
export const KEY_LIST_FILE = 'encryption-keys';

const KEYS: ScriptOption = {
  name: 'keys',
  variable: 'keys_file',
  type: 'file',
  help: text("the list of encryption keys, or /dev/null to keep the masters' keys (default: that of the synth)"),
  otherwise: `$(file=$(dirname "$0")/../${KEY_LIST_FILE}; [ -e "$file" ] || file=/dev/null; echo "$file")`,
};

/**
 * Makes a restore check the snapshot's encryption keys before it stops anything. Masters that the library installs
 * also get these keys, and end with the cluster's key alone.
 */
export function withSnapshotKeys(cluster: KubeadmRunbookCluster, restore: Procedure): Procedure {
  const { options = [], opening = '', variables = [] } = restore;
  const values = valuesOf(cluster);
  const checked = {
    ...restore,
    variables: [...variables, 'known_keys', 'key'],
    steps: insertBefore(restore.steps, 'stop-api', [listKeys(cluster, values), checkKeys(cluster, values)]),
  };
  if (cluster.joins !== 'boot') return { ...checked, opening: `${opening}\n${BASH.lines('without_keys')}` };
  const back = text('finish the restore. The replaced data needs the keys in /var/lib/kvorum/encryption-before-*');
  const ifKeysAreKnown = (step: Step): Step =>
    step.commands.length === 0
      ? step
      : { ...step, back, question: `${BASH.lines('skip_without_key')}\n${step.question}` };
  return {
    ...checked,
    options: [...options, KEYS],
    opening: `${opening}\n${BASH.lines('opening', values)}`,
    steps: [
      // Before the swap, so that a resumed run never brings back a key that it has retired.
      ...insertBefore(checked.steps, 'swap', [ifKeysAreKnown({ ...giveKeys(cluster, values), back })]),
      ...retireOtherKeys(cluster, values.new).map(ifKeysAreKnown),
    ],
  };
}

type Values = Readonly<Record<string, string> & Record<'new' | 'samples', string>>;

function valuesOf({ encryptionKeyNumber, places, etcd }: KubeadmRunbookCluster): Values {
  // The file of samples has a line for each key: its name, and the beginning of a Secret that it encrypts.
  const names = { new: `key${encryptionKeyNumber}`, samples: `${places.dataDir}/restored-"$identity"/keys` };
  const decryption = ['salsa_rounds', 'decrypts'].map((name) => SECRETBOX.definition(name));
  return {
    ...names,
    data_dir: places.dataDir,
    tool: etcd.snapshotTool,
    find_tools: FIND_TOOLS,
    config: CONFIG,
    api_server_flag: API_SERVER_FLAG,
    list_secrets: LIST_SECRETS,
    find_key: [...decryption, BASH.definition('find_key', names)].join('\n'),
    choose_keys: BASH.definition('choose_keys', names),
  };
}

function insertBefore(steps: readonly Step[], id: string, added: readonly Step[]): readonly Step[] {
  return steps.flatMap((step) => (step.id === id ? [...added, step] : step));
}

function listKeys({ masterNames }: KubeadmRunbookCluster, values: Values): Step {
  return {
    ...BASH.step('list_snapshot_keys', values),
    id: 'keys',
    title: text("The keys that encrypt the snapshot's Secrets are listed"),
    hosts: masterNames,
    expect: text('The keys that the cluster used when the snapshot was taken, if any.'),
    look: `cut -d ' ' -f 1 ${values.samples}`,
    seconds: 600,
    back: text('nothing was changed yet'),
    effects: [],
    isHarmless: true,
  };
}

function checkKeys({ masterNames }: KubeadmRunbookCluster, values: Values): Step {
  return {
    ...BASH.step('check_snapshot_keys', values),
    id: 'key',
    title: text('Every key that the snapshot needs is available'),
    hosts: masterNames,
    expect: text("Each of those keys is listed here, or is among the program's secrets."),
    look: SHOW_KEYS,
    seconds: 1,
    back: text('nothing was changed yet'),
    effects: [],
  };
}

function giveKeys({ masterNames }: KubeadmRunbookCluster, values: Values): Omit<Step, 'back'> {
  const useOnAll = (...keys: readonly ('old' | 'new')[]): readonly Effect[] =>
    masterNames.map((host) => ({ type: 'use keys', host, keys }));
  return {
    ...BASH.step('give_keys', values),
    id: 'give-keys',
    title: text("The masters have the keys of the snapshot, and write with the program's key"),
    hosts: masterNames,
    expect: text('The first key is {key}. Skip this step if the cluster has no encryption.', { key: values.new }),
    look: SHOW_KEYS,
    seconds: 60,
    changesHost: true,
    // No API server runs, so the first two stages of a rotation take one step.
    effects: [...useOnAll('old', 'new'), ...useOnAll('new', 'old')],
  };
}
