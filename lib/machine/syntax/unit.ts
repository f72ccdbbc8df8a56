import { extensionOf } from './node-path';
import { quote } from './quote';
import { bytesOf } from './runes';
import { UnitText } from './unit-text';

/** The text of a systemd unit as Ignition reads it. */
export interface ReadUnit {
  /** Ignition's error message; undefined if the unit can be parsed. */
  readonly problem: string | undefined;
  /** Whether an `[Install]` section has at least one option; false if the unit cannot be parsed. */
  readonly hasInstall: boolean;
}

const UNIT_EXTENSIONS = [
  '.service',
  '.socket',
  '.device',
  '.mount',
  '.automount',
  '.swap',
  '.target',
  '.path',
  '.timer',
  '.snapshot',
  '.slice',
  '.scope',
];

/** Parses a unit or a drop-in. Option names and values are not checked. */
export function readUnit(contents: string | Uint8Array): ReadUnit {
  const text = new UnitText(bytesOf(contents));
  const problem = text.read();
  if (problem !== undefined) return { problem: `invalid unit content: ${problem}`, hasInstall: false };
  return { problem: undefined, hasInstall: text.sections.has('Install') };
}

/** Returns Ignition's error message for an invalid unit name. */
export function unitNameProblem(name: string): string | undefined {
  return UNIT_EXTENSIONS.includes(extensionOf(name)) ? undefined : 'invalid systemd unit extension';
}

/** Returns Ignition's error message for an invalid drop-in name. */
export function dropinNameProblem(name: string): string | undefined {
  return extensionOf(name) === '.conf' ? undefined : 'invalid systemd drop-in extension';
}

/** The template of a service instance: `getty@.service` for `getty@tty1.service`; undefined for other names. */
export function templateOf(name: string): string | undefined {
  // Search by index: a regular expression would take quadratic time in the number of @ characters.
  const at = name.indexOf('@', 1);
  const end = name.length - '.service'.length;
  if (at < 0 || end <= at + 1 || !name.endsWith('.service') || name.includes('\n')) return undefined;
  return `${name.slice(0, at)}@.service`;
}

/** Ignition's warning about an enabled unit that nothing starts. */
export function noInstallWarning(name: string): string {
  return `unit ${quote(name)} is enabled, but has no install section so enable does nothing`;
}

/** Ignition's warning about an enabled instance of a template that cannot be enabled. */
export function templateWithoutInstallWarning(template: string, instance: string): string {
  return `template unit ${quote(template)} for ${quote(instance)} doesn't have Install section`;
}
