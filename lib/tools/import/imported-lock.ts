import { Lock } from '../../changes/lock/lock';
import { KINDS } from '../../deckhouse/kinds';
import { unsavedEditsFields } from '../../kubeadm/changes/unsaved-edits';
import { ONLY_IN_PODS } from './compare-objects';
import type { ImportedProgram } from './imported-program';
import { isMigratedYandex } from './migrated-yandex';

/** The lock records only what was read. A recorded default would make the real value look like a change. */
export function buildLock({ draft, trial }: ImportedProgram): string | undefined {
  const { name, objects } = draft.input;
  const shape = trial.text(`${name}/shape.json`);
  if (shape === undefined) return undefined;
  const record = Lock.parse(shape).cluster(name)!;
  const unread = KINDS.filter((table) => !('name' in table) && !objects.some((object) => object.table === table))
    .map(({ kind }) => kind)
    .filter((kind) => kind !== 'YandexClusterConfiguration' || !isMigratedYandex(draft));
  if (draft.input.verdict.deckhouse?.isGuess === true) unread.push('release');
  const fields = Object.entries(record.fields).filter(([key]) => !unread.includes(key.split(' ')[0]!));
  const tracked = Object.entries(record.tracked ?? {}).filter(([kind]) => !unread.includes(kind));
  const podEdits = [...trial.differences.values()].flat().filter((one) => one?.reason === ONLY_IN_PODS);
  return Lock.EMPTY.with(name, {
    ...record,
    fields: { ...Object.fromEntries(fields), ...unsavedEditsFields(podEdits.length) },
    tracked: Object.fromEntries(tracked),
  }).toString();
}
