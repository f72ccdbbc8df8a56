/** The path to a value: field names and list indexes. */
export type Path = readonly (string | number)[];

/** Formats a path for reports: `$.storage.files.0.mode`. */
export function formatPath(path: Path): string {
  return path.length === 0 ? '$' : `$.${path.join('.')}`;
}
