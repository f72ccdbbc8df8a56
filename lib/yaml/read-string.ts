import type { RawNode } from './node';
import { parseYaml } from './parser';

/**
 * Reads a string from a YAML document.
 *
 * @param path The keys that lead to it.
 * @returns Undefined if there is none.
 * @throws YamlError if the input is not YAML.
 */
export function readYamlString(text: string, ...path: readonly string[]): string | undefined {
  let node: RawNode | undefined = parseYaml(text, { dialect: 'v3' }).root;
  for (const key of path) {
    const children: readonly RawNode[] = node?.type === 'map' ? node.children : [];
    const at = children.findIndex((one, i) => i % 2 === 0 && one.type === 'scalar' && one.value === key);
    node = at < 0 ? undefined : children[at + 1];
  }
  return node?.type === 'scalar' && node.value !== '' ? node.value : undefined;
}
