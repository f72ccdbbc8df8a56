import { luksLabelProblem } from '../../syntax/labels';
import { tangUrlProblem, validateUrl } from '../../syntax/source';
import type { ConfigObject } from '../../value';
import { isTrue, objectOf, stringValueOf } from '../../value';
import type { Check } from '../check-context';
import { BAD_SCHEME, BAD_URL } from '../rules';
import * as rules from '../rules-of-disks';
import { hasClevis, hasOtherClevis } from './disks';
import { addPathProblem } from './paths';

/** Checks an encrypted volume. */
export const luks: Check<ConfigObject> = (object, context) => {
  if ((stringValueOf(object, 'name') ?? '').includes('/')) context.add(rules.LUKS_NAME_SLASH, ['name']);
  context.addProblem(luksLabelProblem(stringValueOf(object, 'label') ?? ''), ['label'], rules.LUKS_LABEL_TOO_LONG);
  const device = stringValueOf(object, 'device') ?? '';
  if (device === '') context.add(rules.DEVICE_REQUIRED, ['device']);
  else addPathProblem(context, ['device'], device);
  const clevis = objectOf(object, 'clevis');
  const custom = objectOf(clevis, 'custom');
  const hasCustom = context.spec <= 2 ? custom !== undefined : (stringValueOf(custom, 'pin') ?? '') !== '';
  if (hasCustom && hasOtherClevis(clevis)) context.add(rules.CUSTOM_CLEVIS_WITH_OTHERS, ['clevis']);
  const key = stringValueOf(objectOf(object, 'key_file'), 'source') ?? '';
  // No field has this name, so the finding gets the position of the volume.
  if (key !== '' && validateUrl(key, context.version) !== undefined) context.add(rules.BAD_KEY_FILE, ['keys']);
  if (!isTrue(objectOf(object, 'cex'), 'enabled')) return;
  if (hasClevis(object)) context.add(rules.CEX_WITH_CLEVIS, ['cex']);
  if (key !== '') context.add(rules.CEX_WITH_KEY_FILE, ['cex']);
};

const PINS = new Set(['tpm2', 'tang', 'sss']);

/** Checks a custom Clevis config, in spec 3.2. */
export const custom: Check<ConfigObject> = (object, context) => {
  const pin = stringValueOf(object, 'pin') ?? '';
  const config = stringValueOf(object, 'config') ?? '';
  if (pin === '' && config === '') return;
  if (!PINS.has(pin)) context.add(rules.UNKNOWN_PIN, ['pin']);
  if (config === '') context.add(rules.CLEVIS_CONFIG_REQUIRED, ['config']);
};

/** Checks a custom Clevis config, since spec 3.3. */
export const clevisCustom: Check<ConfigObject> = (object, context) => {
  const pin = stringValueOf(object, 'pin') ?? '';
  const config = stringValueOf(object, 'config') ?? '';
  if (pin === '' && config === '' && !isTrue(object, 'needs_network')) return;
  if (pin === '') context.add(rules.PIN_REQUIRED, ['pin']);
  else if (context.spec <= 5 && !PINS.has(pin)) context.add(rules.UNKNOWN_PIN, ['pin']);
  if (config === '') context.add(rules.CLEVIS_CONFIG_REQUIRED, ['config']);
};

/** Checks a Tang key server. */
export const tang: Check<ConfigObject> = (object, context) => {
  context.addProblem(tangUrlProblem(stringValueOf(object, 'url') ?? ''), ['url'], BAD_URL, BAD_SCHEME);
  if ((stringValueOf(object, 'thumbprint') ?? '') === '') context.add(rules.THUMBPRINT_REQUIRED, ['thumbprint']);
  const advertisement = stringValueOf(object, 'advertisement') ?? '';
  if (advertisement !== '' && !isJson(advertisement)) context.add(rules.BAD_ADVERTISEMENT, ['advertisement']);
};

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
