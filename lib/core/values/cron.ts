import { CORE } from '../errors/codes';
import { KvorumError, raise } from '../errors/error';
import { show } from '../errors/format';

interface CronField {
  readonly name: string;
  readonly min: number;
  readonly max: number;
  readonly names: readonly string[];
}

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const DAYS = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];
const FIELDS: readonly CronField[] = [
  { name: 'minute', min: 0, max: 59, names: [] },
  { name: 'hour', min: 0, max: 23, names: [] },
  { name: 'day of month', min: 1, max: 31, names: [] },
  { name: 'month', min: 1, max: 12, names: MONTHS },
  { name: 'day of week', min: 0, max: 6, names: DAYS },
];

/** A cron schedule: minute, hour, day of month, month, day of week. */
export class CronSchedule {
  /** Whether a string is a schedule. */
  public static isValid(text: unknown): text is string {
    return CronSchedule.fault(text) === undefined;
  }

  /** Describes the problem with a schedule. Undefined if it is valid. */
  public static fault(text: unknown): string | undefined {
    if (typeof text !== 'string') return 'it is not a string';
    const parts = text.trim().split(/\s+/);
    if (parts.length !== FIELDS.length) return `it has ${text.trim() === '' ? 0 : parts.length} fields instead of five`;
    const wrong = FIELDS.find((field, i) => !(parts[i] ?? '').split(',').every((item) => isItem(field, item)));
    if (wrong !== undefined) return `its ${wrong.name} is not ${wrong.min} to ${wrong.max}`;
    return isEver(parts) ? undefined : 'none of its months has such a day';
  }

  /** Describes the problem with a Kubernetes CronJob schedule, which also accepts `?` and macros such as `@daily`. */
  public static faultInCronJob(text: unknown): string | undefined {
    if (typeof text !== 'string') return CronSchedule.fault(text);
    return EVERY.test(text) ? undefined : CronSchedule.fault(normalizeSchedule(text));
  }

  /** Whether two schedules run at the same times, compared field by field. */
  public static areSame(a: string, b: string): boolean {
    const fields = (text: string): string =>
      normalizeSchedule(text)
        .trim()
        .toLowerCase()
        .split(/\s+/)
        .map((field) => field.replace(/\b0+(?=\d)/g, ''))
        .join(' ');
    return fields(a) === fields(b);
  }

  /**
   * Parses a schedule.
   *
   * @throws KV1306 when it is not a schedule.
   */
  public static parse(text: string): CronSchedule {
    const problem = CronSchedule.fault(text);
    if (problem !== undefined) {
      raise(
        new KvorumError(CORE.badCron, undefined, {
          message: `the value is not a cron schedule: ${problem}`,
          given: show(text),
          allowed: 'for example 0 3 * * *',
        }),
      );
    }
    return new CronSchedule(text.trim().split(/\s+/).join(' '));
  }

  private constructor(private readonly text: string) {}

  /** The fields with single spaces between them. */
  public toString(): string {
    return this.text;
  }
}

const MACROS: Readonly<Record<string, string>> = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
};
const EVERY = /^@every (\d+(\.\d+)?(h|m|s|ms))+$/;

/** The five fields that a macro means, with `*` in place of `?`. */
function normalizeSchedule(text: string): string {
  return Object.hasOwn(MACROS, text) ? (MACROS[text] ?? text) : text.replaceAll(/(?<=^|\s)\?(?=\s|$)/g, '*');
}

function isItem(field: CronField, item: string): boolean {
  const [range = '', step, ...more] = item.split('/');
  if (more.length > 0 || (step !== undefined && !(/^\d{1,2}$/.test(step) && Number(step) > 0))) return false;
  if (range === '*') return true;
  const ends = range.split('-').map((end) => parseFieldValue(field, end));
  const [from, to = from] = ends;
  return (
    ends.length <= 2 && from !== undefined && to !== undefined && from >= field.min && to <= field.max && from <= to
  );
}

/** Whether a schedule with valid fields ever runs. */
function isEver([, , day = '', month = '', weekday = '']: readonly string[]): boolean {
  // If both the day of month and the day of week are set, either one may match.
  if (day.startsWith('*') || weekday !== '*') return true;
  const first = Math.min(...day.split(',').map((item) => expandItem(FIELDS[2]!, item)[0]!));
  return month.split(',').some((item) => expandItem(FIELDS[3]!, item).some((of) => first <= LENGTHS[of - 1]!));
}

/** The number of days in each month of a leap year. */
const LENGTHS = [31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];

/** The values of a valid item, in their order. */
function expandItem(field: CronField, item: string): readonly number[] {
  const [range = '', step = '1'] = item.split('/');
  const [from = field.min, to = from] =
    range === '*' ? [field.min, field.max] : range.split('-').map((end) => parseFieldValue(field, end)!);
  // A single value with a step runs to the field's maximum.
  const last = item.includes('/') && !range.includes('-') ? field.max : to;
  const values: number[] = [];
  for (let value = from; value <= last; value += Number(step)) values.push(value);
  return values;
}

function parseFieldValue({ names }: CronField, text: string): number | undefined {
  if (/^\d{1,2}$/.test(text)) return Number(text);
  const index = names.indexOf(text.toLowerCase());
  // Months count from 1, days of the week from 0.
  return index < 0 ? undefined : index + (names === MONTHS ? 1 : 0);
}
