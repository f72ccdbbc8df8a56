import {
  dropinNameProblem,
  noInstallWarning,
  readUnit,
  templateOf,
  templateWithoutInstallWarning,
  unitNameProblem,
} from '../../syntax/unit';
import type { ConfigObject } from '../../value';
import { isTrue, objectsOf, stringValueOf } from '../../value';
import type { Check, CheckContext } from '../check-context';
import * as rules from '../rules-of-units';

/** Whether the install section needs no further check: it exists, or the unit cannot be parsed. */
function isDone(object: ConfigObject, context: CheckContext): boolean {
  const { problem, hasInstall } = readUnit(stringValueOf(object, 'contents') ?? '');
  if (problem !== undefined) context.add(rules.BAD_UNIT_CONTENTS, ['contents'], problem);
  return problem !== undefined || hasInstall;
}

/** Checks a unit. */
export const unit: Check<ConfigObject> = (object, context) => {
  const name = stringValueOf(object, 'name') ?? '';
  if (unitNameProblem(name) !== undefined) context.add(rules.BAD_UNIT_EXTENSION, ['name']);
  const done = isDone(object, context);
  if (!isTrue(object, 'enabled') || (stringValueOf(object, 'contents') ?? '') === '' || done) return;
  context.add(rules.NO_INSTALL_SECTION, ['contents'], noInstallWarning(name));
};

/** Checks a drop-in. */
export const dropin: Check<ConfigObject> = (object, context) => {
  isDone(object, context);
  if (dropinNameProblem(stringValueOf(object, 'name') ?? '') !== undefined)
    context.add(rules.BAD_DROPIN_EXTENSION, ['name']);
};

/** Checks for conflicts between units. */
export const systemd: Check<ConfigObject> = (object, context) => {
  const units = objectsOf(object, 'units');
  let byName: Map<string, ConfigObject> | undefined;
  const lackInstall = new Map<string, boolean>();
  units.forEach((entry, i) => {
    const name = stringValueOf(entry, 'name') ?? '';
    const template = isTrue(entry, 'enabled') ? templateOf(name) : undefined;
    if (template === undefined) return;
    byName ??= new Map(units.map((its) => [stringValueOf(its, 'name') ?? '', its]));
    if (!lackInstall.has(template)) lackInstall.set(template, lacksInstall(byName.get(template)));
    if (lackInstall.get(template) === true)
      context.add(rules.TEMPLATE_NO_INSTALL, ['units', i, 'contents'], templateWithoutInstallWarning(template, name));
  });
};

function lacksInstall(unit: ConfigObject | undefined): boolean {
  const contents = stringValueOf(unit, 'contents') ?? '';
  if (contents === '') return false;
  const { problem, hasInstall } = readUnit(contents);
  return problem === undefined && !hasInstall;
}
