import { digestOf } from '../../core/digest';
import type { ClusterRecord } from './cluster-record';

type Keys = ClusterRecord['keys'];

const PREFIX = 'certificate ';

/** The entry of a record's `keys` for the certificate of a CA. Unlike the others, it changes when the CA is renewed. */
export function certificateEntry(file: string, pem: string): readonly [name: string, digest: string] {
  return [PREFIX + file, digestOf(pem.replace(/\s/g, ''), 12)];
}

/** Only the entries for certificates. */
export function certificateDigests(keys: Keys = {}): NonNullable<Keys> {
  return Object.fromEntries(Object.entries(keys).filter(([name]) => name.startsWith(PREFIX)));
}

/** The files of the CAs whose certificates differ from those in the lock. One that the lock lacks is not compared. */
export function changedCertificates(known: Keys, current: Keys): readonly string[] {
  return Object.entries(certificateDigests(current)).flatMap(([name, digest]) =>
    (known?.[name] ?? digest) === digest ? [] : name.slice(PREFIX.length),
  );
}
