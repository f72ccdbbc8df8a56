import type { Fields } from '../../core/schema/fields-at';

/** A schema document, in which `$ref`s are resolved. */
export interface SchemaDocument {
  readonly root: Fields;
  /** Reads a file that it refers to. Undefined for a schema from a cluster, which has no files next to it. */
  readonly open?: (relativePath: string) => SchemaDocument;
}

/** The settings schema of one module. */
export interface ModuleSource {
  readonly name: string;
  /** The version of the settings, as the source has it. */
  readonly version: unknown;
  readonly document: SchemaDocument;
  /** The file or the object that it comes from, for messages. */
  readonly origin: string;
}
