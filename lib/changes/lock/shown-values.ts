// The values behind digests, which a record keeps so that a plan can show them. Each is stored under its digest, so it cannot be stale.
import { hasPlaceholder } from '../../core/secrets/secret-value';
import type { ClusterRecord, RecordedImages } from './cluster-record';
import { digestMark, digestsIn, isWithin, valuesIn } from './contents';

/** The parts of a record that have these values. */
export type ShownValues = Pick<ClusterRecord, 'auditPolicies' | 'images'>;

/** The path of a container's image. */
export const IMAGE_PATH = /(?:^|\.)(?:containers|initContainers)\.(?:[^.]+|"[^"]+")\.image$/;

/** The images of an object whose contents are stored as digests. */
export function imagesIn(manifest: unknown): NonNullable<ClusterRecord['images']> {
  if (!JSON.stringify(manifest).includes('"image":')) return {};
  const values = Object.entries(valuesIn(manifest));
  const images = new Map(
    values.flatMap(([path, value]) =>
      IMAGE_PATH.test(path) && typeof value === 'string' && !hasPlaceholder(value) ? [[path, value] as const] : [],
    ),
  );
  return Object.fromEntries(
    Object.entries(digestsIn(manifest)).flatMap(([place, digest]): (readonly [string, RecordedImages])[] => {
      const own = [...images].filter(([path]) => isWithin(path, place));
      if (own.length === 0) return [];
      const rest = digestMark(values.filter(([path]) => isWithin(path, place) && !images.has(path)));
      return [[imagesKey(place, digest), { images: Object.fromEntries(own), rest }]];
    }),
  );
}

/** The key in `ClusterRecord.images`. */
export function imagesKey(place: string, digest: unknown): string {
  return `${place} ${String(digest)}`;
}

/** An audit policy as a record stores it. */
export function toStoredPolicy({ rules, ...options }: { readonly rules: readonly unknown[] }): readonly unknown[] {
  return [options, ...rules];
}

/** Gives a record those values of some sources whose digests it has. */
export function withShownValues(
  { auditPolicies: _auditPolicies, images: _images, ...record }: ClusterRecord,
  sources: readonly ShownValues[],
): ClusterRecord {
  const places = [record.contents, record.network].flatMap((all = {}) => Object.values(all).flatMap(Object.entries));
  const used = new Set<unknown>([
    ...Object.values(record.fields).map(({ value }) => value),
    ...places.flatMap(([place, value]) => (typeof value === 'string' ? [value, imagesKey(place, value)] : [])),
  ]);
  const collect = (part: keyof ShownValues): ShownValues => {
    const entries = sources.flatMap((source) => Object.entries<unknown>(source[part] ?? {}));
    const kept = entries.filter(([key]) => used.has(key));
    return kept.length === 0 ? {} : { [part]: Object.fromEntries(kept) };
  };
  return { ...record, ...collect('auditPolicies'), ...collect('images') };
}
