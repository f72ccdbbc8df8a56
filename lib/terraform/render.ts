import { Token } from 'cdktf';

import type { AnySchema } from '../core/schema/schema';
import { isPlain } from '../core/schema/type-guards';

/**
 * Renders a checked value as Terraform JSON: names in snake case, and strings escaped so that they stay literal.
 *
 * @param shape Its schema. Only schema field names are converted: label and metadata keys belong to the user.
 */
export function render(shape: AnySchema, value: unknown): unknown {
  if (typeof value === 'string') return escapeLiteral(value);
  if (Token.isUnresolved(value)) return value;
  if (shape.type === 'list' && Array.isArray(value)) return value.map((item) => render(shape.item, item));
  if (!isPlain(value)) return value;
  if (shape.type === 'map') {
    return Object.fromEntries(
      Object.entries(value).map(([key, each]) => [escapeLiteral(key), render(shape.value, each)]),
    );
  }
  if (shape.type !== 'object') return value;
  const written: Record<string, unknown> = {};
  for (const name of Object.keys(value)) {
    const field = shape.fields[name];
    // cdktf writes the Terraform meta-arguments, such as `dependsOn`.
    if (field !== undefined) written[snakeCase(name)] = render(field.shape, value[name]);
  }
  return written;
}

const snakes = new Map<string, string>();

/** The name of a property in Terraform: `v4CidrBlocks` is `v4_cidr_blocks`. */
export function snakeCase(name: string): string {
  const known = snakes.get(name) ?? name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
  snakes.set(name, known);
  return known;
}

/** Escapes a string so that Terraform reads it literally. cdktf tokens, which look like expressions, are left alone. */
function escapeLiteral(text: string): string {
  if (!text.includes('{')) return text;
  return text.replace(/\$\{(?!TfToken\[)|%\{/g, (start) => `${start[0]}${start}`);
}
