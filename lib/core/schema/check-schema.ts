import { CORE } from '../errors/codes';
import type { Diagnostic } from '../errors/diagnostic';
import type { FindingDetails } from '../errors/error';
import type { FindingType } from '../errors/finding-type';
import { findClosest, propertyPath, show, typeName } from '../errors/format';
import { onceFor } from '../once-for';
import { SecretValue } from '../secrets/secret-value';
import type { Target } from './availability';
import { isKnownTo, isRequiredBy, unavailableProblem } from './availability';
import { fieldHint } from './field-hints';
import { lostKey, lostText } from './lost-text';
import type {
  AnyField,
  AnySchema,
  Availability,
  EnumSchema,
  ListSchema,
  NumberSchema,
  ObjectSchema,
  StringSchema,
} from './schema';
import { canHoldSecret } from './schema';
import { isTerraformToken } from './terraform-token';
import { isPlain, isUnresolved, passes } from './type-guards';

export type { Target } from './availability';
export { isPlain, isUnresolved } from './type-guards';

/** The target of objects that are the same for every release. */
export const ANY_TARGET: Target = { name: 'any release', isAtLeast: () => true };

/** Whether a problem makes a value unusable. Milder problems occur only for a target that is newer than the schemas. */
export function isError({ type }: Diagnostic): boolean {
  return type.level === 'error';
}

/**
 * Checks a value against a schema.
 *
 * Values that are only known at synth (cdk8s.Lazy and other tokens) are skipped.
 *
 * @param shape The schema.
 * @param value The user's value.
 * @param property The path of the value, for example `spec`.
 * @param target The release that it is checked against.
 * @returns All problems, in the order of the value's own keys.
 */
export function checkSchema(shape: AnySchema, value: unknown, property: string, target: Target): readonly Diagnostic[] {
  const checker = new Checker(target);
  checker.check(shape, value, property);
  return checker.result(property);
}

// etcd accepts requests of up to 1.5 MiB. A pattern with repeated groups overflows the stack on strings of a few
// megabytes.
const LONGEST_MATCHED = 1_572_864;
// More problems than this usually mean one repeated mistake.
const MOST_FAULTS = 50;

/** The required fields of a schema. Cached, because schemas have many fields and few of them are required. */
const requiredFields = onceFor((fields: ObjectSchema['fields']): readonly (readonly [string, AnyField])[] =>
  Object.entries(fields).filter(([, field]) => field.required || field.optionalSince !== undefined),
);

class Checker {
  private readonly problems: Diagnostic[] = [];
  private more = 0;

  public constructor(private readonly target: Target) {}

  /** The first problems, and how many more there are. */
  public result(property: string): readonly Diagnostic[] {
    if (this.more === 0) return this.problems;
    const details = { message: `it has ${this.more} more errors`, property };
    return [...this.problems, { type: CORE.moreProblems, details }];
  }

  public check(shape: AnySchema, value: unknown, at: string): void {
    const first = this.problems.length;
    this.checkValue(shape, value, at);
    if (this.problems.length === first || !isTerraformToken(value)) return;
    // A token looks like a huge number or a strange string, which would explain nothing.
    const [{ type }] = this.problems.splice(first) as [Diagnostic];
    this.problem(type, at, {
      message: 'the value is known only when Terraform runs, but it is needed at synth',
      given: 'a Terraform token',
      allowed: 'a value that is known at synth',
      fix: 'write the value in the program, or read it from a file or an environment variable',
    });
  }

  private checkValue(shape: AnySchema, value: unknown, at: string): void {
    if (shape.type === 'opaque') {
      if (!passes(() => shape.fits(value))) this.wrongType(value, at, shape.allowed, { shape });
      return;
    }
    if (isUnresolved(value)) return;
    switch (shape.type) {
      case 'string':
        return this.checkString(shape, value, at);
      case 'number':
        return this.checkNumber(shape, value, at);
      case 'boolean':
        if (typeof value !== 'boolean') this.wrongType(value, at, 'true or false');
        return;
      case 'enum':
        return this.checkEnum(shape, value, at);
      case 'list':
        return this.checkList(shape, value, at);
      case 'map':
        if (!isPlain(value)) return this.wrongType(value, at, 'an object', { shape });
        this.checkCount(Object.keys(value).length, shape.maxEntries, 'entries', at);
        for (const key of Object.keys(value)) {
          if (value[key] === undefined || value[key] === null) continue;
          if (!this.isLost(lostKey(key), `${at} key`) && shape.keys !== undefined)
            this.checkString(shape.keys, key, `${at} key`);
          this.check(shape.value, value[key], propertyPath(at, key));
        }
        return;
      case 'object':
        return this.checkObject(shape, value, at);
      case 'either':
        return this.checkEither(shape.options, value, at);
      case 'secret':
        if (!SecretValue.isSecretValue(value) && (typeof value !== 'string' || value === '')) {
          this.problem(CORE.wrongType, at, { message: 'the value is not a secret', allowed: 'a SecretValue' });
        }
        return;
      case 'json':
        return this.checkJson(value, at, []);
    }
  }

  private checkString(shape: StringSchema, value: unknown, at: string): void {
    if (typeof value !== 'string') {
      const hint = typeof value === 'number' ? { fix: `write '${value}' in quotes` } : {};
      return this.wrongType(value, at, 'a string', hint);
    }
    if (this.isLost(lostText(value), at)) return;
    const { pattern, form = 'another form', minLength = 0 } = shape;
    const { maxLength = pattern === undefined ? Infinity : LONGEST_MATCHED } = shape;
    if (value.length < minLength || value.length > maxLength) {
      const allowed =
        maxLength === Infinity ? `at least ${minLength} characters` : `${minLength} to ${maxLength} characters`;
      return this.problem(CORE.outOfRange, at, {
        message: `the value has ${value.length} characters`,
        given: show(value),
        allowed,
      });
    }
    if (pattern !== undefined && !pattern.test(value)) {
      this.problem(CORE.wrongFormat, at, {
        message: 'the value does not have the required format',
        given: show(value),
        allowed: form,
      });
    }
  }

  private checkNumber(shape: NumberSchema, value: unknown, at: string): void {
    const noun = shape.integer ? 'a whole number' : 'a number';
    if (typeof value !== 'number' || !Number.isFinite(value) || (shape.integer && !Number.isSafeInteger(value))) {
      return this.wrongType(value, at, noun);
    }
    const { min, max, multipleOf, unit } = shape;
    if ((min !== undefined && value < min) || (max !== undefined && value > max)) {
      this.problem(CORE.outOfRange, at, {
        message: 'the number is outside its range',
        given: withUnit(value, unit),
        allowed: formatRange(min, max, unit),
      });
    } else if (multipleOf !== undefined && value % multipleOf !== 0) {
      this.problem(CORE.outOfRange, at, {
        message: `the number is not a multiple of ${multipleOf}`,
        given: withUnit(value, unit),
        allowed: `for example ${withUnit(Math.max(1, Math.ceil(value / multipleOf)) * multipleOf, unit)}`,
      });
    }
  }

  private checkEnum(shape: EnumSchema, value: unknown, at: string): void {
    if (shape.values.includes(value as string)) {
      const availability = shape.availability?.[String(value)];
      if (availability !== undefined) this.checkAvailability(availability, `the value ${show(value)}`, at);
      return;
    }
    const known = shape.values.filter((v) => this.isKnown(shape.availability?.[String(v)] ?? {}));
    const guess = typeof value === 'string' ? findClosest(value, known.map(String)) : undefined;
    if (this.target.isNewerThanKnown === true && typeof value === 'string') {
      return this.mayBeNew(`the value ${show(value)}`, at, guess);
    }
    this.problem(CORE.notInSet, at, {
      message: 'the value is not allowed',
      given: show(value),
      allowed: known.join(', '),
      ...(guess === undefined ? {} : { fix: `did you mean ${guess}?` }),
    });
  }

  private checkList(shape: ListSchema, value: unknown, at: string): void {
    if (!Array.isArray(value)) return this.wrongType(value, at, 'a list', { shape });
    const items: readonly unknown[] = value;
    if (items.length < (shape.minItems ?? 0)) {
      this.problem(CORE.outOfRange, at, {
        message: 'the list is too short',
        given: `${items.length} items`,
        allowed: `at least ${shape.minItems}`,
      });
    }
    this.checkCount(items.length, shape.maxItems, 'items', at);
    const seen = new Map<unknown, number>();
    items.forEach((item, i) => {
      const place = `${at}[${i}]`;
      if (item === undefined || item === null) return this.wrongType(item, place, 'a value');
      this.check(shape.item, item, place);
      if (shape.unique !== true || typeof item === 'object') return;
      const first = seen.get(item);
      if (first === undefined) seen.set(item, i);
      else
        this.problem(CORE.duplicateItem, place, {
          message: `the item is already in the list, at ${at}[${first}]`,
          given: show(item),
        });
    });
  }

  private checkObject(shape: ObjectSchema, value: unknown, at: string): void {
    if (!isPlain(value)) return this.wrongType(value, at, 'an object', { shape });
    for (const key of Object.keys(value)) {
      if (value[key] === undefined || value[key] === null) continue;
      const field = Object.prototype.hasOwnProperty.call(shape.fields, key) ? shape.fields[key] : undefined;
      if (field === undefined && shape.isOpen === true) this.checkJson(value[key], propertyPath(at, key), []);
      else if (field === undefined) this.atKey(() => this.unknownField(shape, key, at));
      else if (this.isKnown(field)) this.check(field.shape, value[key], propertyPath(at, key));
      else if (!this.isKnown(field))
        this.atKey(() => this.checkAvailability(field, `the field ${key}`, propertyPath(at, key)));
    }
    for (const [key, field] of requiredFields(shape.fields)) {
      if ((value[key] !== undefined && value[key] !== null) || !isRequiredBy(this.target, field)) continue;
      this.problem(CORE.requiredField, propertyPath(at, key), {
        message: `the field ${key} is missing`,
        fix: `add ${key}`,
      });
    }
    if (shape.choices !== undefined) this.checkChoices(shape.choices, value, at);
  }

  private checkChoices(
    choices: NonNullable<ObjectSchema['choices']>,
    value: Readonly<Record<string, unknown>>,
    at: string,
  ): void {
    const said = new Set<string>();
    for (const { of, required: isNeeded } of choices) {
      const given = of.filter((key) => value[key] !== undefined && value[key] !== null);
      if (given.length > 1) {
        const message = `${given.join(' and ')} exclude each other`;
        // Two choices may share fields, and would then report the same problem twice.
        if (said.has(message)) continue;
        said.add(message);
        this.problem(CORE.severalOfChoice, at, {
          message,
          given: given.join(', '),
          allowed: `one of ${of.join(', ')}`,
        });
      } else if (given.length === 0 && isNeeded) {
        this.problem(CORE.noneOfChoice, at, { message: `one of ${of.join(', ')} is missing`, fix: `add one of them` });
      }
    }
  }

  private checkCount(count: number, most: number | undefined, noun: string, at: string): void {
    if (most === undefined || count <= most) return;
    const message = `there are too many ${noun}`;
    this.problem(CORE.outOfRange, at, { message, given: `${count} ${noun}`, allowed: `at most ${most}` });
  }

  private checkEither(options: readonly AnySchema[], value: unknown, at: string): void {
    const attempts = options.map((option) => checkSchema(option, value, at, this.target));
    if (attempts.some((problems) => problems.length === 0)) return;
    // The option whose type matches gives the most useful problems.
    const best = attempts.find((problems) => problems.every((f) => f.type !== CORE.wrongType)) ?? attempts[0] ?? [];
    const allowed = attempts.map((problems) => problems[0]?.details.allowed ?? '').filter((s) => s !== '');
    const isHidden = options.some(canHoldSecret);
    for (const { type, details } of best) {
      const { given, ...rest } = best === attempts[0] ? { ...details, allowed: allowed.join(', or ') } : details;
      const shown = given === undefined ? {} : { given: isHidden ? typeName(value) : given };
      this.add(type, { ...rest, ...shown });
    }
  }

  private checkJson(value: unknown, at: string, above: unknown[]): void {
    if (typeof value === 'string') this.isLost(lostText(value), at);
    if (typeof value === 'string' || typeof value === 'boolean' || value === null || value === undefined) return;
    if (typeof value === 'number' && Number.isFinite(value)) return;
    if (isUnresolved(value) || SecretValue.isSecretValue(value)) return;
    if (above.includes(value)) return this.wrongType(value, at, 'an object that does not contain itself');
    above.push(value);
    if (Array.isArray(value)) value.forEach((item, i) => this.checkJson(item, `${at}[${i}]`, above));
    else if (!isPlain(value)) this.wrongType(value, at, 'what JSON can hold', { shape: JSON_SHAPE });
    else
      for (const key of Object.keys(value))
        if (!this.isLost(lostKey(key), `${at} key`)) this.checkJson(value[key], propertyPath(at, key), above);
    above.pop();
  }

  /** Reports `details` as a problem if it is defined, and returns whether it was. */
  private isLost(details: FindingDetails | undefined, at: string): boolean {
    if (details !== undefined) this.problem(CORE.wrongFormat, at, details);
    return details !== undefined;
  }

  private unknownField(shape: ObjectSchema, key: string, at: string): void {
    const known = Object.keys(shape.fields).filter((k) => this.isKnown(shape.fields[k] ?? {}));
    if (this.target.isNewerThanKnown === true)
      return this.mayBeNew(`the field ${show(key)}`, propertyPath(at, key), findClosest(key, known));
    const fix = fieldHint(key, known);
    this.problem(CORE.unknownField, propertyPath(at, key), {
      message: `the field ${show(key)} is unknown`,
      allowed: known.join(', '),
      ...(fix !== undefined && { fix }),
    });
  }

  private mayBeNew(what: string, at: string, guess: string | undefined): void {
    const message = `${what} is not checked, because it may be new in ${this.target.name}`;
    this.problem(CORE.mayBeNew, at, { message, ...(guess === undefined ? {} : { fix: `did you mean ${guess}?` }) });
  }

  /** Runs a check and marks its problems as being about the field's name. */
  private atKey(check: () => void): void {
    const first = this.problems.length;
    check();
    this.problems.push(...this.problems.splice(first).map((found) => ({ ...found, isAboutKey: true })));
  }

  private isKnown(availability: Availability): boolean {
    return isKnownTo(this.target, availability);
  }

  private checkAvailability(availability: Availability, what: string, at: string): void {
    if (this.isKnown(availability)) return;
    const { type, details } = unavailableProblem(this.target, availability, what);
    this.problem(type, at, details);
  }

  /** Never shows the value where a secret is allowed: it may be a secret in the wrong place. */
  private wrongType(value: unknown, at: string, allowed: string, more: { shape?: AnySchema; fix?: string } = {}): void {
    const { shape, fix } = more;
    const isHidden = shape !== undefined && canHoldSecret(shape);
    const given = isHidden ? typeName(value) : show(value);
    const message = `the value is ${typeName(value)}`;
    this.problem(CORE.wrongType, at, { message, given, allowed, ...(fix === undefined ? {} : { fix }) });
  }

  private problem(type: FindingType, property: string, details: Omit<FindingDetails, 'property'>): void {
    this.add(type, { ...details, property });
  }

  private add(type: FindingType, details: FindingDetails): void {
    if (this.problems.length < MOST_FAULTS || type.level !== 'error') this.problems.push({ type, details });
    else this.more++;
  }
}

const JSON_SHAPE: AnySchema = { type: 'json' };

function withUnit(value: number, unit: string | undefined): string {
  return unit === undefined ? String(value) : `${value} ${unit}`;
}

function formatRange(min: number | undefined, max: number | undefined, unit: string | undefined): string {
  if (max === undefined) return `at least ${withUnit(min ?? 0, unit)}`;
  if (min === undefined) return `at most ${withUnit(max, unit)}`;
  return `${min} to ${withUnit(max, unit)}`;
}
