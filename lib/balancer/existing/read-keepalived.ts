import { propertyPath } from '../../core/errors/format';
import { ANY_TARGET, checkSchema } from '../../core/schema/check-schema';
import type { Fields } from '../../core/schema/fields-at';
import { itemsAt } from '../../core/schema/fields-at';
import type { AnySchema, ObjectSchema } from '../../core/schema/schema';
import { object } from '../../core/schema/schema';
import { INCLUDE_INTERFACE } from '../keepalived/found-interface';
import { BALANCER_FILE } from './codes';
import type { ConfigLine } from './config-notes';
import { ConfigNotes, splitConfigLines } from './config-notes';
import { PASSED_KEYWORDS } from './keepalived-keywords';
import type { ExistingKeepalivedProps } from './keepalived-props';
import { KEEPALIVED_FILE } from './keepalived-props';
import { asInUse } from './tolerated';
import { validateHost } from './validate-keepalived';

/** keepalived.conf as a model. */
export interface KeepalivedReading {
  /** The whole file, unless `notes.unfit` has lines. */
  readonly props: ExistingKeepalivedProps;
  /** Whether the props match their schema. */
  readonly isSound: boolean;
  readonly notes: ConfigNotes;
  /** The paths of the scripts that keepalived runs, except programs of the system. */
  readonly scripts: readonly string[];
}

/** A line, with the block that it opens. */
export interface Statement extends ConfigLine {
  block?: Statement[];
}

// A comment may begin in the middle of a word.
const WORD = /[{}#!]|(?:"(?:[^"\\]|\\.){0,1024}"|\$\{\w{1,99}\}|[^\s{}#!]){1,4096}/g;
const DEEPEST = 20;

/** Parses and validates a keepalived configuration. */
export function readKeepalived(text: string): KeepalivedReading {
  const notes = new ConfigNotes();
  const lines = splitConfigLines(text, WORD, '#!');
  const statements = parseStatements(text, notes);
  const scripts = [...new Set(statements.flatMap(({ block = [] }) => block.flatMap(scriptOf)))];
  const fields = readFields(KEEPALIVED_FILE, statements, '', notes);
  const props = { ...fields, vrrp_instance: itemsAt(fields, 'vrrp_instance') } as ExistingKeepalivedProps;
  // Other files, conditions and variables may supply whatever seems to be missing.
  const directives = lines.filter((line) => isDirective(line) && !includesInterface(line));
  for (const line of directives) for (const noted of [notes.unfit, notes.unknown]) noted.push(line);
  if (directives.length > 0 || notes.problems.some(({ type }) => type.level === 'error'))
    return { props, notes, scripts, isSound: false };
  const problems = checkSchema(object<ExistingKeepalivedProps>(KEEPALIVED_FILE), props, '', ANY_TARGET);
  for (const found of problems.length > 0 ? problems : validateHost(props))
    notes.problems.push(notes.placed(asInUse(found)));
  return { props, notes, scripts, isSound: problems.length === 0 };
}

function isDirective({ words }: ConfigLine): boolean {
  return (
    /^(?:[@~]|include)/.test(words[0]!) || (words[0] !== 'auth_pass' && words.some((word) => word.startsWith('$')))
  );
}

/** Whether the line includes the file that kvorum's hosts write. It only names the interface, so the rest can be checked. */
function includesInterface({ words }: ConfigLine): boolean {
  return words.join(' ') === INCLUDE_INTERFACE;
}

function scriptOf({ words: [keyword = '', ...command] }: Statement): readonly string[] {
  if (keyword !== 'script' && !keyword.startsWith('notify')) return [];
  const [program = '', argument = ''] = command.join(' ').replace(/["']/g, '').split(' ');
  const path = /(?:^|\/)(?:(?:ba)?sh|python3?)$/.test(program) ? argument : program;
  const isOfSystem = /^(?:\/usr)?\/s?bin\/[\w-]+$/.test(path);
  return /^[\w./-]+$/.test(path) && /[./]/.test(path) && !isOfSystem ? [path] : [];
}

/** The blocks of a configuration. Empty if its braces do not match, which is added to `notes`. */
export function parseStatements(text: string, notes: ConfigNotes): readonly Statement[] {
  const top: Statement[] = [];
  const open: Statement[] = [];
  const broken = (span: ConfigLine, message: string): readonly Statement[] => {
    notes.problems.push({ type: BALANCER_FILE.keepalivedSyntax, details: { message }, span });
    return [];
  };
  for (const line of splitConfigLines(text, WORD, '#!')) {
    let words: string[] = [];
    for (const word of line.words) {
      const current = open.at(-1)?.block ?? top;
      if (word !== '{' && word !== '}') {
        if (words.push(word) === 1) current.push({ ...line, words });
        continue;
      }
      words = [];
      const header = current.at(-1);
      if (word === '}') {
        if (open.pop() === undefined) return broken(line, 'this brace closes no block');
      } else if (header === undefined || header.block !== undefined || open.length > DEEPEST)
        return broken(line, 'no block can begin here');
      else open.push(Object.assign(header, { block: [] }));
    }
  }
  return open.length === 0 ? top : broken(open.at(-1)!, 'this block is not closed');
}

function readFields(
  table: ObjectSchema['fields'],
  statements: readonly Statement[],
  at: string,
  notes: ConfigNotes,
): Fields {
  const fields: Record<string, unknown> = {};
  const keywords = Object.keys(table).filter((key) => key !== 'name' && key !== 'extra');
  const passed = 'extra' in table ? PASSED_KEYWORDS : [];
  for (const statement of statements) {
    if (includesInterface(statement)) {
      notes.unfit.push(statement);
      continue;
    }
    const {
      words: [keyword = '', ...rest],
      block = [],
    } = statement;
    const shape = keywords.includes(keyword) ? table[keyword]!.shape : undefined;
    const property = propertyPath(at, keyword);
    notes.places.set(property, statement);
    // The model has no field for the `reverse` after a weight.
    if (shape === undefined || (keyword === 'weight' && rest.length > 1)) {
      if (shape === undefined && !passed.includes(keyword))
        notes.addUnknown(statement, keyword, [...keywords, ...passed]);
      if ('extra' in table) fields.extra = [...itemsAt(fields, 'extra'), ...statementLines(statement)];
      else notes.unfit.push(statement);
    } else if (shape.type === 'list') {
      const items = (fields[keyword] ??= []) as unknown[];
      for (const item of shape.item.type === 'object' ? [statement] : block) {
        const place = `${property}[${items.length}]`;
        notes.places.set(place, item);
        if (shape.item.type === 'object')
          items.push({ name: rest[0] && unquote(rest[0]), ...readFields(shape.item.fields, block, place, notes) });
        else for (const line of statementLines(item)) items.push(line);
      }
    } else if (shape.type === 'object') {
      const inner = readFields(shape.fields, block, property, notes);
      // keepalived ignores an authentication block that lacks the type or the password.
      if (Object.keys(shape.fields).every((key) => key in inner)) fields[keyword] = inner;
      else notes.unfit.push(statement);
    } else if (keyword === 'script' || shape.type === 'secret') fields[keyword] = rest.join(' ');
    // keepalived ignores the words after a value.
    else fields[keyword] = parseScalar(shape, unquote(rest[0] ?? ''));
  }
  return fields;
}

function parseScalar({ type }: AnySchema, written: string): unknown {
  if (type === 'boolean') return true;
  return type === 'number' && /^[-+]?[\d.]+$/.test(written) ? Number(written) : written;
}

/** A word without the double quotes around it. */
export function unquote(word: string): string {
  return word.replace(/^"(.*)"$/, '$1');
}

/** A statement and its block, one line each. */
export function statementLines({ words, block }: Statement): readonly string[] {
  return block === undefined ? [words.join(' ')] : [`${words.join(' ')} {`, ...block.flatMap(statementLines), '}'];
}
