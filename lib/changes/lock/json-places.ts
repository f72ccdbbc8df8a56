import { propertyPath } from '../../core/errors/format';
import type { JsonToken } from '../../yaml/json-tokens';
import { JsonTokens } from '../../yaml/json-tokens';
import { LineMap } from '../../yaml/line-map';

/**
 * The line number of each property in a JSON string, by path: `clusters.prod.masters`.
 *
 * @param onRepeated Called for each duplicate key.
 */
export function linesOfJson(
  text: string,
  onRepeated?: (property: string, line: number) => void,
): ReadonlyMap<string, number> {
  const tokens = new JsonTokens(text);
  const lines = new LineMap(text, 'json');
  const found = new Map<string, number>();
  const value = (token: JsonToken, at: string): void => {
    if (token === '[') {
      for (let next = tokens.next(), i = 0; next !== ']'; next = tokens.next(), i++) value(next, `${at}[${i}]`);
    }
    if (token !== '{') return;
    const keys = new Set<string>();
    for (let next = tokens.next(); next !== '}'; next = tokens.next()) {
      const property = propertyPath(at, tokens.textValue);
      if (keys.has(tokens.textValue)) onRepeated?.(property, lines.lineOf(tokens.start));
      keys.add(tokens.textValue);
      found.set(property, lines.lineOf(tokens.start));
      value(tokens.next(), property);
    }
  };
  value(tokens.next(), '');
  return found;
}
