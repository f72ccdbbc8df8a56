/** Asks the reader of Kubernetes what manifests hold. */
import { askLines } from '../line-reader';

/** What `k8s.io/apimachinery` says of a text. */
export interface ReadManifests {
  /** Why it is refused; empty when it is read. */
  readonly error: string;
  /** Its documents; null when it is refused. */
  readonly documents: readonly unknown[] | null;
}

/** Reads all texts in one process. */
export function readManifests(texts: readonly string[]): readonly ReadManifests[] {
  return askLines<ReadManifests>('manifest-reader', texts);
}
