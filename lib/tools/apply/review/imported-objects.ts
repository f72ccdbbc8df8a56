import { formatRows } from '../../../changes/change-report';
import type { DraftRow } from '../../../changes/target';
import { startObjectRow } from '../../../changes/target';
import { counted } from '../../../core/errors/format';
import { section, shortened } from '../../system/section';
import type { ApplyRun } from '../apply-run';

const RISK =
  'Another tool may own such an object. One that seems to be new may have lost its namespace, or may be a static Pod.\n';
const ADVICE =
  'Remove from the program what another tool owns, synthesize, and run `kvorum accept`: do not delete it from the cluster. ' +
  'To send the rest, run apply with --overwrite-edits.\n';

/**
 * Asks whether to send imported objects that differ, seem to be missing, or could not be compared. There may be hundreds,
 * so there is one question for those that the plan changes, and one for all others.
 *
 * @param changes The live differences, by the keys of their objects.
 * @returns The keys of the objects that may be sent.
 */
export function approveImported(
  run: ApplyRun,
  keys: readonly string[],
  changes: ReadonlyMap<string, readonly DraftRow[]>,
): ReadonlySet<string> {
  const planned = new Set(run.cluster.rows.map(({ target }) => target.name));
  const groups = [
    { which: 'that the plan changes', members: keys.filter((key) => planned.has(key)) },
    { which: 'without a row in the plan', members: keys.filter((key) => !planned.has(key)) },
  ];
  const approved = groups.flatMap(({ which, members }) => {
    if (members.length === 0) return [];
    const objects = `${counted(members.length, 'imported object')} ${which}`;
    const lines = [
      ...formatRows(members.flatMap((key) => changes.get(key) ?? [])),
      ...members.filter((key) => !changes.has(key)).map((key) => `? ${startObjectRow(key).subject}  not compared`),
    ];
    const title = `apply needs your consent for ${objects} (cluster -> program; \`kvorum diff\` shows all):`;
    run.log.write(section(title, shortened(lines)) + RISK);
    return run.allowsOverwriting(`Send ${objects}?`) ? members : [];
  });
  if (approved.length < keys.length) run.log.write(ADVICE);
  return new Set(approved);
}
