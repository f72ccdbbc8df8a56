import type { CheckContext } from '../ignition/check-context';
import type { Dialect } from '../schema/versions';
import type { ConfigObject } from '../value';
import { isEmptyValue, isTrue, objectOf, objectsOf, stringValueOf, textsOf } from '../value';
import * as rules from './rules';

const PLAIN = new Set(['aarch64', 'ppc64le', 'x86_64']);
/** The disks that each IBM Z layout can boot from. */
const DISKS: Readonly<Record<string, RegExp>> = {
  's390x-eckd': /\/dev\/dasd[a-z]$/,
  's390x-zfcp': /\/dev\/sd[a-z]$/,
};

export function checkBootDevice(boot: ConfigObject, context: CheckContext, { minor }: Dialect): void {
  const layout = stringValueOf(boot, 'layout');
  const luks = objectOf(boot, 'luks');
  const mirrored = textsOf(objectOf(boot, 'mirror'), 'devices').length;
  const knowsS390 = minor >= 6;
  if (mirrored > 0 && layout === undefined) {
    context.add(minor >= 7 ? rules.MIRROR_NEEDS_LAYOUT : rules.MIRROR_SHOULD_HAVE_LAYOUT, ['mirror']);
  }
  if (layout !== undefined && !PLAIN.has(layout)) {
    if (!knowsS390) context.add(rules.UNKNOWN_LAYOUT_OLD, ['layout']);
    else checkLayout(layout, stringValueOf(luks, 'device') ?? '', context);
  }
  if (layout?.startsWith('s390x') === true && knowsS390 && mirrored > 0) {
    context.add(rules.MIRROR_UNSUPPORTED, ['layout']);
  }
  if (knowsS390 && isTrue(objectOf(luks, 'cex'), 'enabled')) {
    if (layout === undefined) context.add(rules.CEX_ARCHITECTURE, ['luks', 'cex']);
    else if (!layout.startsWith('s390x')) context.add(rules.CEX_ARCHITECTURE, ['layout']);
    if (objectsOf(luks, 'tang').length > 0 || isTrue(luks, 'tpm2')) context.add(rules.BOOT_CEX_WITH_CLEVIS, ['luks']);
  }
  // Upstream checks the mirror twice: here, and in the check of the mirror itself.
  if (mirrored === 1) context.add(rules.TOO_FEW_MIRRORS, ['mirror', 'devices']);
}

function checkLayout(layout: string, device: string, context: CheckContext): void {
  const disks = Object.hasOwn(DISKS, layout) ? DISKS[layout] : undefined;
  if (disks === undefined) {
    if (layout !== 's390x-virt') context.add(rules.UNKNOWN_LAYOUT, ['layout']);
  } else if (device === '') context.add(rules.LUKS_DEVICE_REQUIRED, ['layout']);
  else if (!disks.test(device)) context.add(rules.LUKS_DEVICE_NAME, ['layout']);
}

/** Checks the disks of a mirror. */
export function checkBootDeviceMirror(mirror: ConfigObject, context: CheckContext): void {
  if (textsOf(mirror, 'devices').length === 1) context.add(rules.TOO_FEW_MIRRORS, ['devices']);
}

/** Whether an encrypted boot device has an unlock method. */
export function hasLuksMethod(luks: ConfigObject): boolean {
  return (
    objectsOf(luks, 'tang').some((tang) => Object.values(tang).some((value) => value !== undefined && value !== '')) ||
    isTrue(luks, 'tpm2') ||
    isTrue(objectOf(luks, 'cex'), 'enabled')
  );
}

/** Checks the encryption of the boot device. */
export function checkBootDeviceLuks(luks: ConfigObject, context: CheckContext, { minor }: Dialect): void {
  if (minor < 7 || (stringValueOf(luks, 'device') ?? '') === '') return;
  // No field has this name, so the finding gets the position of `luks`.
  if (!hasLuksMethod(luks) && !isEmptyValue(luks)) context.add(rules.NO_LUKS_METHOD, ['luks']);
}
