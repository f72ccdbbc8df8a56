import { GENERATED_NAME, mapValues, stableKeys } from '../../../changes/lock/generated-values';
import { keyOfObject } from '../../../changes/lock/object-keys';
import { startObjectRow } from '../../../changes/target';
import { fieldsAt } from '../../../core/schema/fields-at';
import type { Namespaces } from '../../drift/object-namespaces';
import type { ClusterObject } from '../../system/kubectl';
import { section, shortened } from '../../system/section';
import type { ApplyRun } from '../apply-run';
import type { ClusterOutput } from '../cluster-output';
import { readPlacedObjects } from '../origins/placed-objects';
import { readableObjects, reviseObjects } from '../tasks/manifest-objects';
import { tasksOf } from '../tasks/tasks';
import { signs } from './certificates';
import { decodeValue, encodeValue, isCaBundle, replaceCopies } from './value-text';

/** A generated value in this run's manifests. Strings are decoded. */
interface GeneratedValue {
  readonly key: string;
  readonly path: string;
  readonly fresh: unknown;
  /** Undefined if the cluster has none, or if it follows from other values. */
  readonly live: unknown;
}

/** Manifests whose generated values are those of the cluster, as `lookup` would keep them in a Helm release. */
export class KeptValues {
  /** The output, with the live values in its manifests. */
  public readonly cluster: ClusterOutput;
  private readonly kept: readonly GeneratedValue[];
  /** Why an object must not be sent, by its key. */
  private readonly obstacles = new Map<string, string>();

  /**
   * Reads the cluster, and changes nothing. The run must be connected.
   *
   * @throws CommandError if the cluster is unreachable.
   */
  public constructor({ kubectl }: ApplyRun, cluster: ClusterOutput, namespaces: Namespaces | undefined) {
    const { values = {}, derived, unread = [] } = cluster.generated ?? {};
    const stableKey = stableKeys(values);
    const pathsOf = (key: string): readonly string[] => values[stableKey(key)] ?? [];
    const isAffected = (key: string): boolean => pathsOf(key).length > 0;
    const objects = readableObjects(tasksOf(cluster), isAffected);
    const liveObjects = readPlacedObjects(objects, namespaces, kubectl);
    for (const key of unread) this.obstacles.set(key, 'sops cannot decrypt it, so its generated values are unknown');
    const all = objects.flatMap((object) => {
      const key = keyOfObject(object);
      const { object: live, refusal } = liveObjects.get(key)!;
      if (refusal !== undefined && refusal !== 'unknown kind') {
        this.obstacles.set(key, 'it has generated values, and the live ones cannot be read');
      }
      return listValues(object, live, pathsOf(key)).map((value) =>
        derived?.has(`${stableKey(key)} ${value.path}`) === true ? { ...value, live: undefined } : value,
      );
    });
    this.kept = this.matchCertificates(all).filter(({ live }) => live !== undefined);
    const byPlace = new Map(this.kept.map(({ key, path, live }) => [`${key} ${path}`, live]));
    const copies = new Map(
      this.kept.flatMap(({ fresh, live }) =>
        typeof fresh === 'string' && typeof live === 'string' ? [[fresh, live] as const] : [],
      ),
    );
    this.cluster = reviseObjects(cluster, isAffected, (object) => {
      const key = keyOfObject(object);
      return mapValues(object, undefined, (path, value) => {
        if (path === GENERATED_NAME || !pathsOf(key).includes(path)) return value;
        const live = byPlace.get(`${key} ${path}`);
        if (typeof value !== 'string') return live ?? value;
        const text = typeof live === 'string' ? live : replaceCopies(decodeValue(object, path, value), copies);
        return encodeValue(object, path, text);
      }) as ClusterObject;
    });
  }

  /** Names the values that the objects with these keys keep. */
  public describe(sent: ReadonlySet<string>): string {
    const byKey = Map.groupBy(
      this.kept.filter(({ key }) => sent.has(key)),
      ({ key }) => key,
    );
    const lines = [...byKey].map(
      ([key, values]) => `${startObjectRow(key).subject}  ${values.map(({ path }) => path).join(', ')}`,
    );
    return section(
      'These values are generated in each run of the program. The cluster keeps its own:',
      shortened(lines),
    );
  }

  /** Why the objects with these keys must not be sent. */
  public problems(sent: ReadonlySet<string>): readonly string[] {
    return [...this.obstacles].flatMap(([key, reason]) =>
      sent.has(key) ? `${startObjectRow(key).subject}: ${reason}` : [],
    );
  }

  /** A generated certificate only works with the CA of the same run. A CA bundle is public, so it follows the certificates. */
  private matchCertificates(values: readonly GeneratedValue[]): readonly GeneratedValue[] {
    const isKept = ({ fresh }: GeneratedValue): boolean =>
      values.some((other) => other.fresh === fresh && other.live !== undefined);
    const certificates = values.filter(({ path }) => !isCaBundle(path));
    const isNew = (value: GeneratedValue): boolean => value.live === undefined && !isKept(value);
    return values.map((value) => {
      const signed = certificates.filter(({ fresh }) => signs(value.fresh, fresh));
      if (isCaBundle(value.path) && signed.some(isNew) && signed.every(({ live }) => live === undefined)) {
        return { ...value, live: undefined };
      }
      const mismatch = signed.find((certificate) => isNew(certificate) !== isNew(value));
      if (mismatch !== undefined) {
        const [added, existing] = isNew(value) ? [value, mismatch] : [mismatch, value];
        const { subject } = startObjectRow(existing.key);
        const fix = `Set the certificates in the chart's values, or delete ${subject} so that both are generated again`;
        this.obstacles.set(added.key, `its generated certificate would not match the one in ${subject}. ${fix}`);
      }
      return value;
    });
  }
}

function listValues(
  object: ClusterObject,
  live: ClusterObject | undefined,
  paths: readonly string[],
): readonly GeneratedValue[] {
  const key = keyOfObject(object);
  const found: GeneratedValue[] = [];
  mapValues(object, live && { ...live, stringData: decodeData(live) }, (path, fresh, other) => {
    const decode = (value: unknown): unknown => (typeof value === 'string' ? decodeValue(object, path, value) : value);
    if (paths.includes(path)) found.push({ key, path, fresh: decode(fresh), live: decode(other) });
  });
  return found;
}

/** The server moves `stringData` of a Secret into `data`. */
function decodeData(live: ClusterObject): object {
  const entries = Object.entries(fieldsAt(live, 'data'));
  return Object.fromEntries(entries.map(([name, value]) => [name, Buffer.from(String(value), 'base64').toString()]));
}
