import { CORE } from '../../core/errors/codes';
import { problem, throwIfProblems } from '../../core/errors/diagnostic';
import { typeName } from '../../core/errors/format';
import { serializeDocument } from '../../core/output/yaml';
import { isPlain } from '../../core/schema/check-schema';
import { snapshot } from '../../core/schema/snapshot';
import { renderToml } from './toml-text';

/** Creates the text of configuration files from data, with the quoting that each format needs. */
export class FileText {
  /** A JSON document, indented by two spaces. */
  public static json(value: unknown): string {
    return `${JSON.stringify(snapshot(value, ''), undefined, 2)}\n`;
  }

  /** A YAML document. */
  public static yaml(value: Readonly<Record<string, unknown>>): string {
    return serializeDocument(JSON.parse(JSON.stringify(requireObject(value))));
  }

  /**
   * A TOML document: objects become tables; strings, numbers, booleans and lists become values; objects in lists become
   * inline tables.
   *
   * @throws KV1203 for a value that TOML cannot represent.
   */
  public static toml(value: Readonly<Record<string, unknown>>): string {
    const { text, problems } = renderToml(requireObject(value));
    throwIfProblems('', problems);
    return text;
  }

  private constructor() {
    // This class has only static methods.
  }
}

function requireObject(value: unknown): Readonly<Record<string, unknown>> {
  const given = snapshot(value, '');
  if (isPlain(given)) return given;
  throwIfProblems('', [problem(CORE.wrongType, 'value', `the value is ${typeName(value)}`, { allowed: 'an object' })]);
  return {};
}
