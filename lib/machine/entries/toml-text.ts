import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { propertyPath, typeName } from '../../core/errors/format';
import { isPlain } from '../../core/schema/check-schema';

type Table = Readonly<Record<string, unknown>>;

/** Renders a TOML document, and reports the values that could not be written. */
export function renderToml(document: Table): { readonly text: string; readonly problems: readonly Diagnostic[] } {
  const writer = new TomlWriter();
  writer.table(document, []);
  return { text: `${writer.lines.join('\n').trim()}\n`, problems: writer.problems };
}

class TomlWriter {
  public readonly lines: string[] = [];
  public readonly problems: Diagnostic[] = [];

  /** Values come before tables: whatever follows a table header belongs to that table. */
  public table(table: Table, path: readonly string[]): void {
    const entries = Object.entries(table);
    const values = entries.filter(([, value]) => !isPlain(value));
    if (path.length > 0 && (values.length > 0 || entries.length === 0)) {
      this.lines.push('', `[${path.map((key) => this.key(key)).join('.')}]`);
    }
    for (const [key, value] of values) {
      this.lines.push(`${this.key(key)} = ${this.value(value, [...path, key].reduce(propertyPath, ''))}`);
    }
    for (const [key, value] of entries) if (isPlain(value)) this.table(value, [...path, key]);
  }

  private value(value: unknown, at: string): string {
    if (typeof value === 'string') return this.string(value, at);
    if (typeof value === 'boolean' || (typeof value === 'number' && Number.isSafeInteger(value))) return String(value);
    if (typeof value === 'number' && Number.isFinite(value)) return String(value);
    if (Array.isArray(value)) {
      return `[${value.map((item, i) => this.value(item, `${at}[${i}]`)).join(', ')}]`;
    }
    // Only objects inside lists get here. Other objects are tables with a header.
    if (isPlain(value)) {
      const entries = Object.entries(value).map(
        ([key, item]) => `${this.key(key)} = ${this.value(item, propertyPath(at, key))}`,
      );
      return `{ ${entries.join(', ')} }`;
    }
    const allowed = 'a string, a number, true, false, a list or an object';
    this.problems.push(problem(CORE.wrongType, at, `the value is ${typeName(value)}`, { allowed }));
    return '';
  }

  private key(key: string): string {
    return /^[A-Za-z0-9_-]+$/.test(key) ? key : this.string(key, propertyPath('', key));
  }

  private string(text: string, at: string): string {
    if (!text.isWellFormed()) {
      const more = { allowed: 'complete characters' };
      this.problems.push(
        problem(CORE.wrongFormat, at, 'the value contains half of a surrogate pair, which UTF-8 cannot encode', more),
      );
    }
    return tomlString(text);
  }
}

/** JSON and TOML share their escapes, but TOML requires two more. */
function tomlString(text: string): string {
  return JSON.stringify(text).replace(/\u007f/g, '\\u007f');
}
