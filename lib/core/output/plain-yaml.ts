import { isPlain } from '../schema/type-guards';

/**
 * Serializes plain values as YAML. The bytes are the same as from the YAML library of cdk8s, at a tenth of the cost.
 *
 * The output differs only if Kubernetes would misread that library's output: repeated objects are written out again,
 * the key `<<` and Go number formats are quoted, and a block that begins with a tab states its indentation.
 *
 * @param document An object or a list.
 * @returns Undefined if the document contains something unsupported: values that are not plain data, control
 * characters, and the few strings that need multi-line quotes. The library writes those documents.
 */
export function toPlainYaml(document: unknown): string | undefined {
  const writer = new PlainWriter();
  const text = writer.document(document);
  return writer.isComplete ? text : undefined;
}

class PlainWriter {
  /** Whether everything so far was supported. */
  public isComplete = true;
  private depth = 0;

  public document(value: unknown): string {
    if (Array.isArray(value) && value.length > 0) return `${this.list(value, '')}\n`;
    if (this.isMap(value) && Object.keys(value).length > 0) return `${this.map(value, '')}\n`;
    return this.unknown();
  }

  private map(value: Readonly<Record<string, unknown>>, indent: string): string {
    let text = '';
    const inner = `${indent}${STEP}`;
    for (const key of Object.keys(value)) {
      if (text !== '') text += `\n${indent}`;
      text += `${this.key(key, indent)}:${this.entry(value[key], inner)}`;
    }
    return text;
  }

  /** The value of a key: scalars follow on the same line, collections begin on the next. */
  private entry(value: unknown, indent: string): string {
    if (typeof value !== 'object' || value === null) return ` ${this.scalar(value, indent)}`;
    const text = this.collection(value, indent);
    return text === '{}' || text === '[]' ? ` ${text}` : `\n${indent}${text}`;
  }

  private list(items: readonly unknown[], indent: string): string {
    let text = '';
    const inner = `${indent}${STEP}`;
    // Iterates by index, so that holes in a list are written too.
    for (let i = 0; i < items.length && this.isComplete; i++) {
      const item = items[i];
      const isScalar = typeof item !== 'object' || item === null;
      text += `${i > 0 ? `\n${indent}` : ''}- ${isScalar ? this.scalar(item, inner) : this.collection(item, inner)}`;
    }
    return text;
  }

  private collection(value: object, indent: string): string {
    // A circular value stops here, long before the stack overflows.
    if (!this.isComplete || this.depth === DEEPEST) return this.unknown();
    this.depth++;
    let text;
    if (Array.isArray(value)) text = value.length === 0 ? '[]' : this.list(value, indent);
    else if (this.isMap(value)) text = this.map(value, indent) || '{}';
    else text = this.unknown();
    this.depth--;
    return text;
  }

  private isMap(value: unknown): value is Readonly<Record<string, unknown>> {
    return isPlain(value) && typeof value.toJSON !== 'function' && !(Symbol.iterator in value);
  }

  private scalar(value: unknown, indent: string): string {
    if (typeof value === 'string') return this.text(value, indent);
    if (typeof value === 'boolean') return value ? 'true' : 'false';
    if (value === undefined || value === null) return 'null';
    return typeof value === 'number' ? numberText(value) : this.unknown();
  }

  private text(value: string, indent: string): string {
    if (!isPrintable(value)) return this.unknown();
    if (value.includes('\n')) return this.block(value, indent);
    return needsQuotes(value) ? quoteYamlString(value) : value;
  }

  private key(value: string, indent: string): string {
    if (value.length > LONGEST_KEY || value.includes('\n') || !isPrintable(value)) return this.unknown();
    const isMarker = indent === '' && (value.startsWith('---') || value.startsWith('...'));
    return isMarker || value === '<<' || needsQuotes(value) ? quoteYamlString(value) : value;
  }

  /** Writes a multi-line string as a literal block. */
  private block(value: string, indent: string): string {
    let end = value.length;
    while (value[end - 1] === '\n') end--;
    // Trailing whitespace is not visible in a block.
    if (!/[^ \t\n]/.test(value) || /\n[ \t]+$/.test(value) || /\n[ \t]+\n+$/.test(value)) return this.unknown();
    const breaks = value.length - end;
    const chomping = breaks === 0 ? '-' : breaks === 1 ? '' : '+';
    const indicator = /^\n*[ \t]/.test(value) ? '2' : '';
    const body = (breaks === 0 ? value : value.slice(0, -1)).replace(/\n(?!\n|$)/g, `\n${indent}`);
    return `|${indicator}${chomping}\n${indent}${body}`;
  }

  private unknown(): string {
    this.isComplete = false;
    return '';
  }
}

const STEP = '  ';
// Deeper than any manifest.
const DEEPEST = 200;
// The length limit of an implicit key, with room for quotes and escapes. Longer keys are written in another form.
const LONGEST_KEY = 500;

// Everything except control characters, lone surrogates, and what YAML reads as the end of a line or file.
const PRINTABLE = /^[\t\n\x20-\x7e]*$/;
const PRINTABLE_UNICODE =
  /^[\t\n\x20-\x7e\xa0-\u200a\u200c-\u200d\u2010-\u2027\u202f-\u205f\u206a-\ud7ff\ue000-\ufefe\uff00-\ufffd\u{10000}-\u{10ffff}]*$/u;

function isPrintable(value: string): boolean {
  return PRINTABLE.test(value) || PRINTABLE_UNICODE.test(value);
}

function numberText(value: number): string {
  if (Number.isFinite(value)) return Object.is(value, -0) ? '-0' : String(value);
  return Number.isNaN(value) ? '.nan' : value < 0 ? '-.inf' : '.inf';
}

/** Prefers the quotes that need no escapes. */
function quoteYamlString(value: string): string {
  return value.includes('"') && !value.includes("'") ? `'${value}'` : JSON.stringify(value);
}

/** Whether YAML would read this line as something else if it were unquoted. */
function needsQuotes(value: string): boolean {
  if (INDICATOR.test(value)) return true;
  return MAYBE_A_VALUE.test(value) && (WORDS.has(value) || A_VALUE.test(value) || isNumberOnlyInGo(value));
}

/**
 * Whether Go's YAML parsers read a string as a number although YAML 1.1 does not, such as `0X1F` or `-_1`. They drop
 * all underscores first. `0o14` is not covered here: `documentText` writes a document that contains it as JSON.
 */
export function isNumberOnlyInGo(value: string): boolean {
  if (!/^[-+\d]/.test(value) || A_VALUE.test(value) || /^[-+]?0o[0-7_]+$/.test(value)) return false;
  return GO_NUMBER.test(value.replaceAll('_', ''));
}

const GO_NUMBER = /^(?:[-+]?(?:0x[\da-f]+|0o[0-7]+|0b[01]+|(?:\.\d+|\d+(?:\.\d*)?)(?:e[-+]?\d+)?)|0b[-+][01]+)$/i;

// Characters in positions where they are YAML syntax.
const INDICATOR = /^[\t ,[\]{}#&*!|>'"%@`]|^[-?](?:[\t ]|$)|:[\t ]|[\t ]#|[\t :]$/;

// How every YAML 1.1 number, boolean, date or null begins.
const MAYBE_A_VALUE = /^(?:$|[-+.\deE~nNyYtTfFoO])/;

const inCases = (word: string): readonly string[] => [
  word,
  `${word.charAt(0).toUpperCase()}${word.slice(1)}`,
  word.toUpperCase(),
];
const WORDS: ReadonlySet<string> = new Set([
  ...['', '~', '.nan', '.NaN', '.NAN', '.inf', '.Inf', '.INF', '-.inf', '-.Inf', '-.INF', '+.inf', '+.Inf', '+.INF'],
  ...['y', 'n', 'yes', 'no', 'true', 'false', 'on', 'off', 'null'].flatMap(inCases),
]);

const A_VALUE = new RegExp(
  `^(?:${[
    '[-+]?0b[01_]+',
    '[-+]?0x[\\da-fA-F_]+',
    // Decimal and sexagesimal integers, as in 12:30:45.
    '[-+]?\\d[\\d_]*(?:(?::[0-5]?\\d)+(?:\\.[\\d_]*)?)?',
    '[-+]?(?:\\d[\\d_]*)?\\.[\\d_]*',
    '[-+]?(?:\\d[\\d_]*)?(?:\\.[\\d_]*)?[eE][-+]?\\d+',
    '\\d{4}-\\d\\d?-\\d\\d?(?:(?:[tT]|[ \\t]+)\\d\\d?:\\d\\d?:\\d\\d?(?:\\.\\d+)?(?:[ ' +
      '\\t]*(?:Z|[-+][012]?\\d(?::\\d\\d)?))?)?',
  ].join('|')})$`,
);
