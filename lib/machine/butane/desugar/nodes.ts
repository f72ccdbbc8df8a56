import type { Path } from '../../report/path';
import type { ConfigObject, Value } from '../../value';
import { objectOf, objectsOf, stringValueOf } from '../../value';
import type { Translation } from '../translation';

const LISTS = ['files', 'directories', 'links'] as const;

/** A file, directory or link of a config. */
export interface ConfigNode {
  readonly list: (typeof LISTS)[number];
  readonly object: ConfigObject;
}

/** Indexes the files, directories and links of a config by path, while Butane's shorthands add more. */
export class ConfigNodes {
  private readonly nodes = new Map<string, ConfigNode>();

  public constructor(
    private readonly storage: ConfigObject,
    private readonly translation: Translation,
  ) {
    for (const list of ['links', 'directories', 'files'] as const) {
      for (const object of objectsOf(storage, list))
        this.nodes.set(stringValueOf(object, 'path') ?? '', { list, object });
    }
  }

  /** The node of the config at a path. */
  public at(path: string): ConfigNode | undefined {
    return this.nodes.get(path);
  }

  /**
   * Adds a node.
   *
   * @param from The path in the source that the node is generated from.
   */
  public add(list: (typeof LISTS)[number], object: ConfigObject, from: Path): ConfigObject {
    (this.storage[list] as Value[]).push(object);
    this.nodes.set(stringValueOf(object, 'path')!, { list, object });
    this.translation.origins.setWhole(object, from);
    return object;
  }
}

/** Returns the config with the nodes that a shorthand adds to it. */
export function withNodes(
  root: ConfigObject,
  translation: Translation,
  add: (nodes: ConfigNodes) => void,
): ConfigObject {
  const storage: ConfigObject = { ...objectOf(root, 'storage') };
  for (const name of LISTS) storage[name] = [...objectsOf(storage, name)];
  add(new ConfigNodes(storage, translation));
  for (const name of LISTS) if (objectsOf(storage, name).length === 0) delete storage[name];
  return { ...root, storage };
}
