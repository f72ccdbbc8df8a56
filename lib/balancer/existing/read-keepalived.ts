import { propertyPath } from '../../core/errors/format';
import { ANY_TARGET, checkSchema } from '../../core/schema/check-schema';
import type { Fields } from '../../core/schema/fields-at';
import { itemsAt } from '../../core/schema/fields-at';
import type { AnySchema, ObjectSchema } from '../../core/schema/schema';
import { object } from '../../core/schema/schema';
import { BALANCER_FILE } from './codes';
import type { ConfigLine } from './config-notes';
import { ConfigNotes, splitConfigLines } from './config-notes';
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
}

/** A line, with the block that it opens. */
interface Statement extends ConfigLine {
  block?: Statement[];
}

const WORD = /[{}]|(?:"(?:[^"\\]|\\.){0,1024}"|\$\{\w{1,99}\}|[^\s{}]){1,4096}/g;
// Valid keywords that look similar to those in the schema.
const NEIGHBOURS = ['preempt', 'mcast_src_ip'];
const DEEPEST = 20;

/** Parses and validates a keepalived configuration. */
export function readKeepalived(text: string): KeepalivedReading {
  const notes = new ConfigNotes();
  const lines = splitConfigLines(text, WORD, '#!');
  const statements = parseStatements(lines, notes);
  const fields = readFields(KEEPALIVED_FILE, statements, '', notes);
  const props = { ...fields, vrrp_instance: itemsAt(fields, 'vrrp_instance') } as ExistingKeepalivedProps;
  // Other files, conditions and variables may supply whatever seems to be missing.
  const directives = lines.filter(
    ({ words }) =>
      /^(?:[@~]|include)/.test(words[0]!) || (words[0] !== 'auth_pass' && words.some((word) => word.startsWith('$'))),
  );
  for (const line of directives) notes.unfit.push(line);
  if (directives.length > 0 || notes.problems.some(({ type }) => type.level === 'error'))
    return { props, notes, isSound: false };
  const problems = checkSchema(object<ExistingKeepalivedProps>(KEEPALIVED_FILE), props, '', ANY_TARGET);
  for (const found of problems.length > 0 ? problems : validateHost(props))
    notes.problems.push(notes.placed(asInUse(found)));
  return { props, notes, isSound: problems.length === 0 };
}

function parseStatements(lines: readonly ConfigLine[], notes: ConfigNotes): readonly Statement[] {
  const top: Statement[] = [];
  const open: Statement[] = [];
  const broken = (span: ConfigLine, message: string): readonly Statement[] => {
    notes.problems.push({ type: BALANCER_FILE.keepalivedSyntax, details: { message }, span });
    return [];
  };
  for (const line of lines) {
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
  for (const statement of statements) {
    const {
      words: [keyword = '', ...rest],
      block = [],
    } = statement;
    const shape = keywords.includes(keyword) ? table[keyword]!.shape : undefined;
    const property = propertyPath(at, keyword);
    notes.places.set(property, statement);
    if (shape === undefined) {
      notes.addUnknown(statement, keyword, [...keywords, ...NEIGHBOURS]);
      if ('extra' in table) fields.extra = [...itemsAt(fields, 'extra'), ...statementLines(statement)];
      else notes.unfit.push(statement);
    } else if (shape.type === 'list') {
      const items = (fields[keyword] ??= []) as unknown[];
      for (const item of shape.item.type === 'object' ? [statement] : block) {
        const place = `${property}[${items.length}]`;
        notes.places.set(place, item);
        if (shape.item.type === 'object')
          items.push({ name: rest[0], ...readFields(shape.item.fields, block, place, notes) });
        else for (const line of statementLines(item)) items.push(line);
      }
      // keepalived ignores a script that comes after its instance, and the model writes scripts first.
      if (keyword === 'vrrp_script' && 'vrrp_instance' in fields) notes.unfit.push(statement);
    } else if (shape.type === 'object') fields[keyword] = readFields(shape.fields, block, property, notes);
    else fields[keyword] = parseScalar(shape, rest.join(' '));
  }
  return fields;
}

function parseScalar({ type }: AnySchema, written: string): unknown {
  if (type === 'boolean') return true;
  return type === 'number' && /^[-+]?[\d.]+$/.test(written) ? Number(written) : written;
}

function statementLines({ words, block }: Statement): readonly string[] {
  return block === undefined ? [words.join(' ')] : [`${words.join(' ')} {`, ...block.flatMap(statementLines), '}'];
}
