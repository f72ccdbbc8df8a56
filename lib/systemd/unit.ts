import { CORE } from '../core/errors/codes';
import type { Diagnostic } from '../core/errors/diagnostic';
import { problem, throwIfProblems } from '../core/errors/diagnostic';
import { hasMark } from '../core/mark';
import { isPlain } from '../core/schema/check-schema';
import { LABEL_PATTERN, UNIT_NAME_PATTERN } from '../core/schema/patterns';
import { checkProps, OBJECT } from '../core/schema/props';
import { flag, object, optional, required, text } from '../core/schema/schema';
import { UNITS } from './codes';
import type { DirectiveOrder } from './section-text';
import { renderSection } from './section-text';
import type { SystemdSections, SystemdUnitProps } from './unit-props';
import { validateUnit } from './unit-rules';

/** Props of `SystemdDropIn`. */
export interface SystemdDropInProps extends SystemdSections {
  /** The unit to change. */
  readonly of: string;
  /** Name without `.conf`. Drop-ins are applied in alphabetical order. */
  readonly name: string;
}

const SECTIONS = {
  unit: 'Unit',
  service: 'Service',
  mount: 'Mount',
  swap: 'Swap',
  timer: 'Timer',
  path: 'Path',
  socket: 'Socket',
  install: 'Install',
} as const;

// The contents of the sections are validated when they are rendered.
const SECTION_FIELDS = {
  unit: OBJECT,
  service: OBJECT,
  mount: OBJECT,
  swap: OBJECT,
  timer: OBJECT,
  path: OBJECT,
  socket: OBJECT,
  install: OBJECT,
};

const UNIT = object<SystemdUnitProps>({
  name: required(text(UNIT_NAME_PATTERN)),
  enabled: optional(flag()),
  masked: optional(flag()),
  ...SECTION_FIELDS,
});

const DROP_IN = object<SystemdDropInProps>({
  of: required(text(UNIT_NAME_PATTERN)),
  name: required(text(LABEL_PATTERN)),
  ...SECTION_FIELDS,
});

const UNIT_MARK = Symbol.for('kvorum/SystemdUnit');
const DROP_IN_MARK = Symbol.for('kvorum/SystemdDropIn');

/** A systemd unit: sections and directives as data, checked and quoted as systemd reads them. */
export class SystemdUnit {
  /** Whether `x` is a SystemdUnit, including one from another copy of the library. */
  public static isSystemdUnit(x: unknown): x is SystemdUnit {
    return hasMark(x, UNIT_MARK);
  }

  /** Name of the unit with its type. */
  public readonly name: string;
  /** Whether it is started at boot; undefined if unchanged. */
  public readonly enabled: boolean | undefined;
  /** Whether the unit is masked. */
  public readonly masked: boolean;
  /** The text of the unit; undefined if this refers to the image's unit. */
  public readonly contents: string | undefined;

  /** @throws KV5662 for values that systemd cannot parse, KV5663 to KV5669 for units that it would not start. */
  public constructor(props: SystemdUnitProps) {
    const { given, contents } = checkedUnit(props, 'table');
    this.name = given.name;
    this.enabled = given.enabled;
    this.masked = given.masked ?? false;
    this.contents = contents;
    Object.defineProperty(this, UNIT_MARK, { value: true });
  }
}

/**
 * Renders a unit with its directives in the given order.
 *
 * @param props The unit, with at least one section.
 * @throws KV5662 to KV5669 as `SystemdUnit` does.
 */
export function renderUnitInOrder(props: SystemdUnitProps): string {
  return checkedUnit(props, 'given').contents ?? '';
}

function checkedUnit(
  props: SystemdUnitProps,
  order: DirectiveOrder,
): { readonly given: SystemdUnitProps; readonly contents: string | undefined } {
  const given = checkProps('', UNIT, props);
  const { contents, problems } = renderSections(given, order);
  throwIfProblems('', problems.length > 0 ? problems : validateUnit(given, contents));
  return { given, contents };
}

/** A drop-in for a unit from the image or from another part. */
export class SystemdDropIn {
  /** Whether `x` is a SystemdDropIn, including one from another copy of the library. */
  public static isSystemdDropIn(x: unknown): x is SystemdDropIn {
    return hasMark(x, DROP_IN_MARK);
  }

  /** The unit to change. */
  public readonly of: string;
  /** Name of the file, which ends in `.conf`. */
  public readonly name: string;
  /** The text of the file. */
  public readonly contents: string;

  /** @throws KV5662 for values that systemd cannot parse. */
  public constructor(props: SystemdDropInProps) {
    const given = checkProps('', DROP_IN, props);
    const { contents, problems } = renderSections(given);
    const empty = problem(
      CORE.requiredField,
      'unit',
      'no section is set, and a drop-in without sections has no effect',
    );
    throwIfProblems('', contents === undefined ? [empty] : problems);
    this.of = given.of;
    this.name = `${given.name}.conf`;
    this.contents = contents ?? '';
    Object.defineProperty(this, DROP_IN_MARK, { value: true });
  }
}

function renderSections(
  given: SystemdSections,
  order: DirectiveOrder = 'table',
): { readonly contents?: string; readonly problems: readonly Diagnostic[] } {
  const sections = Object.entries(SECTIONS).flatMap(([key, name]) => {
    const section: unknown = given[key as keyof typeof SECTIONS];
    return isPlain(section) ? [renderSection(name, section, key, order)] : [];
  });
  if (sections.length === 0) return { problems: [] };
  const contents = sections.map(({ lines }) => `${lines.join('\n')}\n`).join('\n');
  return { contents, problems: [...sections.flatMap(({ problems }) => problems), ...validateLine(contents)] };
}

const LONGEST_LINE = 2047;

function validateLine(contents: string): readonly Diagnostic[] {
  return contents
    .split('\n')
    .filter((line) => Buffer.byteLength(line) > LONGEST_LINE)
    .map((line) => {
      const more = { given: `${Buffer.byteLength(line)} bytes`, allowed: `at most ${LONGEST_LINE}` };
      return problem(UNITS.tooLong, line.slice(0, line.indexOf('=')), 'the line is too long', more);
    });
}
