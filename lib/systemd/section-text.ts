import { CORE } from '../core/errors/codes';
import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import { findClosest, show, typeName } from '../core/errors/format';
import { isPlain } from '../core/schema/check-schema';
import type { TextPattern } from '../core/schema/patterns';
import { isCalendar } from './calendar';
import { UNITS } from './codes';
import { SystemdCommand } from './command';
import type { DirectiveType } from './directives';
import { CONDITIONS, DIRECTIVES, ITEM_PATTERNS, LINE_PATTERN, SPAN_PATTERN } from './directives';
import { escapeSpecifiers, quoteWord } from './quote';
import type { SystemdCondition, SystemdDirective } from './sections';

/** A rendered section, with its problems. */
export interface SectionText {
  /** Its lines, starting with the header. */
  readonly lines: readonly string[];
  /** Its problems. */
  readonly problems: readonly Diagnostic[];
}

type Given = Readonly<Record<string, unknown>>;

// Fields of sections that are not directives.
const OWN_FIELDS = ['more', 'clear', 'conditions'];

/** The order of directives: as in the section's schema, or as in the given props. */
export type DirectiveOrder = 'table' | 'given';

/** Renders a section and validates every value. */
export function renderSection(name: string, given: Given, at: string, order: DirectiveOrder = 'table'): SectionText {
  const writer = new SectionWriter(name, at);
  writer.write(given, order);
  return { lines: [`[${name}]`, ...writer.lines], problems: writer.problems };
}

class SectionWriter {
  public readonly lines: string[] = [];
  public readonly problems: Diagnostic[] = [];

  public constructor(
    private readonly name: string,
    private readonly at: string,
  ) {}

  public write(given: Given, order: DirectiveOrder): void {
    const directives = DIRECTIVES[this.name] ?? {};
    for (const key of Object.keys(given)) {
      if (Object.hasOwn(directives, key) || OWN_FIELDS.includes(key)) continue;
      const guess = findClosest(key, Object.keys(directives));
      const fix =
        guess === undefined ? { fix: 'pass it in `more`, if systemd supports it' } : { fix: `did you mean ${guess}?` };
      this.problem(CORE.unknownField, key, `the field ${show(key)} is unknown`, fix);
    }
    this.clear(given.clear);
    for (const name of Object.keys(order === 'table' ? directives : given)) {
      const type = directives[name];
      const value = given[name];
      if (type !== undefined && value !== undefined) this.directive(name, type, value);
    }
    if (given.conditions !== undefined) this.conditions(given.conditions);
    this.more(given.more);
  }

  private directive(name: string, type: DirectiveType, value: unknown): void {
    const add = (text: string): unknown => this.lines.push(`${name}=${text}`);
    if (typeof type !== 'string') {
      if (type.includes(value as string)) add(value as string);
      else
        this.problem(CORE.notInSet, name, 'the value is not allowed', {
          given: show(value),
          allowed: type.join(', '),
        });
      return;
    }
    switch (type) {
      case 'text':
      case 'unit':
      case 'user':
      case 'path':
      case 'output':
        if (this.fits(name, value, ITEM_PATTERNS[type] ?? LINE_PATTERN))
          add(type === 'unit' ? value : escapeSpecifiers(value));
        return;
      case 'documentation':
      case 'directories':
      case 'units':
      case 'paths':
      case 'options':
        return this.list(name, type, value, add);
      case 'addresses':
      case 'files':
      case 'optionalFiles':
        for (const item of this.items(name, value, ITEM_PATTERNS[type] ?? LINE_PATTERN)) add(escapeSpecifiers(item));
        return;
      case 'calendars':
        return this.calendars(name, value, add);
      case 'commands':
        return this.commands(name, value, add);
      case 'environment':
        return this.environment(name, value, add);
      case 'span':
        if (typeof value === 'number' && SPAN_PATTERN.pattern.test(String(value))) add(String(value));
        else if (this.fits(name, value, SPAN_PATTERN)) add(value);
        return;
      case 'flag':
        if (typeof value === 'boolean') add(value ? 'yes' : 'no');
        else this.wrongType(name, value, 'true or false');
        return;
      case 'count':
      case 'limit':
        if (isCount(value) || (type === 'limit' && value === 'infinity')) add(String(value));
        else this.wrongType(name, value, `a whole number from 0${type === 'limit' ? ", or 'infinity'" : ''}`);
        return;
      case 'score':
        if (isCount(Math.abs(Number(value))) && Math.abs(value as number) <= 1000) add(String(value));
        else this.wrongType(name, value, 'a whole number from -1000 to 1000');
        return;
      case 'mode':
        if (Number.isInteger(value) && (value as number) >= 0 && (value as number) <= 0o7777) {
          add((value as number).toString(8).padStart(4, '0'));
        } else this.wrongType(name, value, 'a number, for example 0o077');
        return;
    }
  }

  private list(name: string, type: string, value: unknown, add: (text: string) => unknown): void {
    const items = this.items(name, value, ITEM_PATTERNS[type] ?? LINE_PATTERN).map((item) => writeItem(type, item));
    if (items.length === 0) return;
    const line = items.join(type === 'options' ? ',' : ' ');
    if (type === 'options' || line.length <= LONGEST_LIST) add(line);
    else items.forEach(add);
  }

  private calendars(name: string, value: unknown, add: (text: string) => unknown): void {
    for (const [i, item] of this.items(name, value, LINE_PATTERN).entries()) {
      if (isCalendar(item)) add(item);
      else
        this.problem(UNITS.badValue, `${name}[${i}]`, 'systemd would not read the value', {
          given: show(item),
          allowed: CALENDAR,
        });
    }
  }

  private commands(name: string, value: unknown, add: (text: string) => unknown): void {
    if (!Array.isArray(value)) return this.wrongType(name, value, 'a list of SystemdCommand');
    value.forEach((command: unknown, i) => {
      if (SystemdCommand.isSystemdCommand(command)) add(command.toString());
      else this.wrongType(`${name}[${i}]`, command, "SystemdCommand.of(['/usr/bin/true'])");
    });
  }

  private environment(name: string, value: unknown, add: (text: string) => unknown): void {
    if (!isPlain(value)) return this.wrongType(name, value, 'an object with string values');
    for (const [key, text] of Object.entries(value)) {
      if (!/^[A-Za-z_][A-Za-z0-9_]*$/.test(key)) {
        const allowed = 'letters, digits and underscores';
        this.problem(UNITS.badValue, name, 'the name of a variable cannot be written', { given: show(key), allowed });
      } else if (this.fits(`${name}.${key}`, text, VARIABLE_PATTERN)) {
        add(quoteWord(`${key}=${text}`, { specifiers: false, variables: true }));
      }
    }
  }

  private conditions(value: unknown): void {
    if (!Array.isArray(value)) return this.wrongType('conditions', value, 'a list');
    (value as readonly SystemdCondition[]).forEach((condition, i) => {
      const at = `conditions[${i}]`;
      if (!isPlain(condition)) return this.wrongType(at, condition, 'an object with test and value');
      const { test, value: operand, not, failing, expand, ...unknown } = condition;
      this.unknown(at, unknown);
      if (!CONDITIONS.includes(test)) {
        const details = { given: show(test), allowed: CONDITIONS.join(', ') };
        return this.problem(CORE.notInSet, `${at}.test`, 'the value is not allowed', details);
      }
      if (!this.fits(`${at}.value`, operand, OPERAND_PATTERN)) return;
      if (/^(?:Path|Directory|File)/.test(test) && !operand.startsWith('/')) {
        const details = { given: show(operand), allowed: 'an absolute path; `not` negates the condition' };
        return this.problem(UNITS.badValue, `${at}.value`, 'the path of a condition is relative', details);
      }
      const text = expand === true ? operand : escapeSpecifiers(operand);
      this.lines.push(`${failing === true ? 'Assert' : 'Condition'}${test}=${not === true ? '!' : ''}${text}`);
    });
  }

  private clear(value: unknown): void {
    if (value === undefined) return;
    for (const name of this.items('clear', value, NAME_PATTERN)) this.lines.push(`${name}=`);
  }

  private more(value: unknown): void {
    if (value === undefined) return;
    if (!Array.isArray(value)) return this.wrongType('more', value, 'a list');
    (value as readonly SystemdDirective[]).forEach((directive, i) => {
      const at = `more[${i}]`;
      if (!isPlain(directive)) return this.wrongType(at, directive, 'an object with name and value');
      const { name: _name, value: _value, ...unknown } = directive;
      this.unknown(at, unknown);
      const isNamed = this.fits(`${at}.name`, directive.name, NAME_PATTERN);
      const isWritable = directive.value === '' || this.fits(`${at}.value`, directive.value, LINE_PATTERN);
      if (isNamed && isWritable) this.lines.push(`${directive.name}=${directive.value}`);
    });
  }

  private unknown(at: string, fields: object): void {
    for (const key of Object.keys(fields))
      this.problem(CORE.unknownField, `${at}.${key}`, `the field ${show(key)} is unknown`, {});
  }

  private items(name: string, value: unknown, form: TextPattern): readonly string[] {
    if (Array.isArray(value)) return value.filter((item, i): item is string => this.fits(`${name}[${i}]`, item, form));
    this.wrongType(name, value, 'a list of strings');
    return [];
  }

  private fits(
    name: string,
    value: unknown,
    { pattern, form = '', maxLength = LONGEST_VALUE }: TextPattern,
  ): value is string {
    if (typeof value !== 'string') this.wrongType(name, value, 'a string');
    else if (value.length <= maxLength && pattern?.test(value) === true) return true;
    else this.problem(UNITS.badValue, name, 'systemd would not read the value', { given: show(value), allowed: form });
    return false;
  }

  private wrongType(name: string, value: unknown, allowed: string): void {
    this.problem(CORE.wrongType, name, `the value is ${typeName(value)}`, { given: show(value), allowed });
  }

  private problem(
    kind: Diagnostic['type'],
    name: string,
    message: string,
    more: { given?: string; allowed?: string; fix?: string },
  ): void {
    this.problems.push(problem(kind, `${this.at}.${name}`, message, more));
  }
}

/** systemd does not accept larger numbers of this type. */
const LARGEST_COUNT = 2 ** 31 - 1;

function isCount(value: unknown): boolean {
  return Number.isInteger(value) && (value as number) >= 0 && (value as number) <= LARGEST_COUNT;
}

const CALENDAR = 'a calendar expression, for example daily or Mon..Fri *-*-* 03:00:00';
const LONGEST_LIST = 110;
const LONGEST_VALUE = 2000;

const NAME_PATTERN: TextPattern = {
  pattern: /^[A-Z][A-Za-z0-9]{0,63}$/,
  form: 'the name of a directive, for example MemoryMax',
};
// A value must not start with the prefixes that negate a condition or make it one of several alternatives.
const OPERAND_PATTERN: TextPattern = {
  pattern: new RegExp(`(?!^[!|])${LINE_PATTERN.pattern.source ?? ''}`, 'u'),
  form: `${LINE_PATTERN.form}, without ! and | in front; \`not\` negates the condition`,
};
const VARIABLE_PATTERN: TextPattern = {
  // eslint-disable-next-line no-control-regex -- control characters are what is left out
  pattern: /^[^\u0000-\u0008\u000b-\u001f\u007f\p{Surrogate}\p{Noncharacter_Code_Point}]*$/u,
  form: 'no control characters but line ends and tabs',
};

function writeItem(type: string, item: string): string {
  if (type === 'units') return item;
  return type === 'paths' ? quoteWord(item, { specifiers: false, variables: true }) : escapeSpecifiers(item);
}
