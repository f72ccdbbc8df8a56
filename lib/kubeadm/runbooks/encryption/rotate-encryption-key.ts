import { integer, object, required } from '../../../core/schema/schema';
import { BashFile } from '../../../runbooks/bash-file';
import { OPERATIONS } from '../../../runbooks/codes';
import type { Procedure } from '../../../runbooks/procedure';
import { requireNoAlerts } from '../../../runbooks/procedure';
import type { Refusal } from '../../../runbooks/refusal';
import { createRejection } from '../../../runbooks/refusal';
import type { Step } from '../../../runbooks/step';
import { backUp, backUpResult, findTools } from '../../../runbooks/steps/backup';
import { handOver } from '../../../runbooks/steps/leader';
import { checkMembers } from '../../../runbooks/steps/members';
import { restartFunctions } from '../../../runbooks/steps/static-pods';
import { checkMasterHealth } from '../../../runbooks/steps/works';
import type { RunbookText } from '../../../runbooks/text';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import { CONFIG, LIST_SECRETS, SHOW_KEYS } from './config';
import source from './rotate-encryption-key.sh';

const BASH = new BashFile(source);
const GO_ON = text(
  'finish the rotation, then rotate back to the previous key. Never take a key out of the file by hand',
);

/** Props of `KubeadmRunbooks.rotateEncryptionKey`. */
export interface RotateEncryptionKeyProps {
  /** The number of the new key: 2 for `key2`. */
  readonly to: number;
}

/** The schema of `RotateEncryptionKeyProps`. */
export const ROTATE = object<RotateEncryptionKeyProps>({ to: required(integer({ min: 1, max: 9999 })) });

/** The names of the two keys. */
type Keys = Readonly<Record<'old' | 'new', string>>;

interface Stage {
  readonly id: 'read' | 'write' | 'drop';
  readonly title: RunbookText;
  readonly keys: readonly (keyof Keys)[];
}

/** All masters finish a stage before any begins the next, so that each can always read what the others write. */
const STAGES = [
  { id: 'read', title: text('The API server can decrypt with the new key'), keys: ['old', 'new'] },
  { id: 'write', title: text('The API server writes with the new key'), keys: ['new', 'old'] },
  { id: 'drop', title: text('The API server has only the key of the program'), keys: ['new'] },
] as const satisfies readonly Stage[];

/** Replaces the key that encrypts Secrets, while the cluster runs. */
export function rotateEncryptionKey(cluster: KubeadmRunbookCluster, to: number): Procedure | Refusal {
  if (to === cluster.encryptionKeyNumber) {
    return createRejection(OPERATIONS.nothingToDo, 'the cluster has this key already', 'name another number');
  }
  const keys = { old: `key${cluster.encryptionKeyNumber}`, new: `key${to}` };
  const [read, write] = STAGES;
  const keepOldKey = text('Keep the old key for as long as you keep older snapshots.');
  const advice = cluster.hasEtcd
    ? keepOldKey
    : text('Take a new snapshot of the external etcd. {keepOldKey}', { keepOldKey });
  return {
    name: 'rotate-encryption-key',
    purpose: text('Re-encrypts all Secrets with a new key and removes the old key from the masters.'),
    notFor: text('If a master is lost, use `replace-master`.'),
    needs: requireNoAlerts(text('A backup of the new key. Each API server restarts three times.')),
    options: [
      {
        name: 'key',
        variable: 'key_file',
        type: 'file',
        help: text('the file with the new key (default: the one that the synth has written)'),
        otherwise: '$(dirname "$0")/../encryption-key',
      },
    ],
    opening: BASH.lines('opening'),
    variables: ['key'],
    steps: [
      // The previous run may have been interrupted while an API server was restarting.
      checkMembers(cluster, { seconds: 120 }),
      knownKeys(cluster, keys),
      findTools(['serving']),
      backUp(cluster),
      ...useKeys(cluster, keys, read),
      ...useKeys(cluster, keys, write),
      ...retireOtherKeys(cluster, keys.new),
      backUpResult(cluster),
    ],
    afterApply: advice,
    afterwards: text('Run `kvorum accept` and the program. {advice}', { advice }),
  };
}

/** Rewrites every Secret, and only then drops the other keys. All API servers must already write with the named key, `$key`. */
export function retireOtherKeys(cluster: KubeadmRunbookCluster, name: string): readonly Step[] {
  const [, , drop] = STAGES;
  return [rewriteSecrets(cluster, name), ...useKeys(cluster, { new: name }, drop)];
}

function knownKeys({ masterNames }: KubeadmRunbookCluster, keys: Keys): Step {
  return {
    ...BASH.step('known_keys', { config: CONFIG, ...keys }),
    id: 'keys',
    title: text('The masters have no keys other than the old and the new one'),
    hosts: masterNames,
    expect: text('The old key is listed, and so is the new one if a rotation has already started.'),
    look: SHOW_KEYS,
    seconds: 5,
    back: text('nothing was changed yet'),
    effects: [],
  };
}

function useKeys(
  cluster: KubeadmRunbookCluster,
  keys: Partial<Keys>,
  { id, title, keys: used }: Stage,
): readonly Step[] {
  const fromHere = STAGES.slice(STAGES.findIndex((stage) => stage.id === id));
  const lists = fromHere.map((stage) => stage.keys.map((key) => keys[key]).join(' '));
  const values = {
    config: CONFIG,
    ...keys,
    wanted: lists[0]!,
    done: lists.join("' | '"),
    forget: id === 'write' ? BASH.lines('forget') : '',
    hand_over: handOver(cluster),
    restart_functions: restartFunctions(cluster.places),
  };
  return cluster.masters.flatMap((host): readonly Step[] => [
    {
      ...BASH.step('use_keys', values),
      kind: `${id}_keys`,
      id: `${id}-${host.name}`,
      title,
      hosts: [host.name],
      expect: text('The keys are listed in this order: {keys}. The API server has restarted since the change.', {
        keys: values.wanted,
      }),
      look: SHOW_KEYS,
      seconds: 420,
      back: GO_ON,
      changesHost: true,
      effects: [
        { type: 'hand over', host: host.name },
        { type: 'restart', host: host.name },
        { type: 'use keys', host: host.name, keys: used },
      ],
    },
    { ...checkMasterHealth(cluster, host), id: `works-${id}-${host.name}` },
  ]);
}

function rewriteSecrets({ hasEtcd, masterNames }: KubeadmRunbookCluster, name: string): Step {
  return {
    ...BASH.step('rewrite_secrets', { new: name, list_secrets: LIST_SECRETS }),
    ...(hasEtcd
      ? { hosts: masterNames.slice(0, 1) }
      : { hosts: masterNames, isInTurn: true, question: BASH.lines('is_rewritten_by_host') }),
    id: 'secrets',
    title: text('Every Secret is encrypted with the key of the program'),
    expect: text(
      'No errors. Do not continue after an error: a Secret that is still encrypted with the old key would be lost.',
    ),
    seconds: 1800,
    back: GO_ON,
    effects: [{ type: 'rewrite Secrets' }],
  };
}
