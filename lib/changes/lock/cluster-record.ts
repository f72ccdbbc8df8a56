import type { FieldChange, Schema } from '../../core/schema/schema';
import { integer, json, list, map, object, oneOf, optional, required, text } from '../../core/schema/schema';
import type { ApiRoute } from '../../topology/api-route';
import { API_ROUTE } from '../../topology/api-route';

/** A host of a cluster that is deployed. */
export interface RecordedHost {
  /** Its role. */
  readonly role: 'master' | 'worker' | 'arbiter';
  /**
   * Its address in the network of the cluster.
   *
   * @default - the program does not know it
   */
  readonly address?: string;
  /**
   * Its zone, rack or room.
   *
   * @default - the program does not know it
   */
  readonly zone?: string;
}

/** A field whose change does more than change the object that it is in. */
export interface RecordedField {
  /** Its value. */
  readonly value?: unknown;
  /** The effect of a change to this value. */
  readonly change: FieldChange;
  /**
   * What has to be done before the platform takes another value.
   *
   * @default - nothing
   */
  readonly obstacle?: string;
}

/** How the last change was accepted. */
export interface Acceptance {
  /**
   * The plan that was run: the last line of its journal.
   *
   * @default - no runbook was needed, or it was done by hand
   */
  readonly plan?: string;
  /**
   * Why there is no journal of the runbook.
   *
   * @default - there is one, or none was needed
   */
  readonly byHand?: string;
}

/**
 * A cluster as it is deployed: what a change of the program is compared with. Plain data without secrets.
 *
 * A later release may add fields, and effects of changes. This one reads over fields that it does not know, and takes such an effect for
 * `unknown`. What must not be read over needs another version of the lock.
 */
export interface ClusterRecord {
  /**
   * The version of the library that wrote the record.
   *
   * @default - one that wrote locks of version 1
   */
  readonly library?: string;
  /**
   * A digest of the files of the program that wrote all of the record. While it stays the same, only the library can have made a change.
   *
   * @default - not known, or the record is not that of one program
   */
  readonly program?: string;
  /**
   * The fields that the library looked at, by kind: what is not among them was not absent, but not recorded.
   *
   * @default - those of the library that wrote locks of version 1
   */
  readonly tracked?: Readonly<Record<string, readonly string[]>>;
  /** Its distribution, for example `Deckhouse`. */
  readonly platform: string;
  /**
   * Its version, or that of its Kubernetes: `1.76`.
   *
   * @default - the distribution does not say it
   */
  readonly version?: string;
  /**
   * The Kubernetes minor version that results from the program, where the platform can choose it: `1.34`.
   *
   * @default - it is one of the fields, or unknown
   */
  readonly kubernetes?: string;
  /** The number of masters. */
  readonly masters: number;
  /** Its hosts, by their names. */
  readonly hosts: Readonly<Record<string, RecordedHost>>;
  /**
   * The way of a request.
   *
   * @default - the library that wrote the lock did not record it
   */
  readonly route?: ApiRoute;
  /** Fields whose change does more, by object and property: `NodeGroup/worker spec.kubelet.maxPods`. */
  readonly fields: Readonly<Record<string, RecordedField>>;
  /**
   * Values and objects that only a runbook may change, by the name of the runbook. Until it is done, they are written as they
   * are here.
   */
  readonly held: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  /** Digests of all objects, of the configs of machines, and of the stacks of Terraform. */
  readonly objects: Readonly<Record<string, string>>;
  /**
   * What is in them, by object and place, so that a plan can say what differs. Secrets, long texts, and all that the library did not make
   * itself are digests. What is in `held` is not there again.
   *
   * @default - the library that wrote the lock did not record it
   */
  readonly contents?: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  /**
   * Digests of the entries of all machine configs, by path or name: one for all hosts, or one for each.
   *
   * @default - the library that wrote the lock did not record them
   */
  readonly machines?: Readonly<Record<string, string | Readonly<Record<string, string>>>>;
  /**
   * Digests of the keys without which its data cannot be read, by the names of their files.
   *
   * @default - nobody who could read the keys has accepted a change yet
   */
  readonly keys?: Readonly<Record<string, string>>;
  /**
   * The names of the cluster and its hosts in the program, by those that the lock has. Only until the change is accepted.
   *
   * @default - they are the same
   */
  readonly moved?: Readonly<Record<string, string>>;
  /**
   * How the last change was accepted.
   *
   * @default - the cluster was taken over as it is
   */
  readonly accepted?: Acceptance;
}

const CHANGES: readonly FieldChange[] = [
  ...(['in place', 'refused', 'refused once set', 'stays on', 'upgrades Kubernetes', 'upgrades Deckhouse'] as const),
  ...(['adds or removes nodes', 'replaces nodes', 'replaces masters'] as const),
  ...(['disrupts nodes', 'restarts kubelet', 'restarts the control plane'] as const),
  ...(['restarts the control plane and kubelet', 'restarts the control plane, for new Pods'] as const),
  'changes the members of etcd',
  'rotates the encryption key',
  'is set when the cluster is made',
  ...(['upgrades Deckhouse on LTS', 'scales masters', 'taints nodes', 'needs reboots'] as const),
  ...(['new clusters only', 'new machines only', 'by hand', 'unknown'] as const),
  ...(['moves masters', 'moves nodes', 'places machines', 'changes public addresses'] as const),
  ...(['grows while it is off', 'refused by Terraform'] as const),
  ...(['restarts machines', 'grows disks', 'replaces lost masters'] as const),
  ...(['stops', 'replaces', 'replaces when smaller'] as const),
];

const DIGEST = { pattern: /^[0-9a-f]{12}$/, form: 'a digest of 12 digits' };

/** The table of `ClusterRecord`. */
export const CLUSTER_RECORD = object<ClusterRecord>({
  library: optional(text()),
  program: optional(text(DIGEST)),
  tracked: optional(map(list(text()))),
  platform: required(text()),
  version: optional(text()),
  kubernetes: optional(text()),
  masters: required(integer({ min: 1 })),
  hosts: required(
    map(
      object<RecordedHost>({
        role: required(oneOf(['master', 'worker', 'arbiter'])),
        address: optional(text()),
        zone: optional(text()),
      }),
    ),
  ),
  route: optional(API_ROUTE),
  fields: required(
    map(
      object<RecordedField>({
        value: optional(json()),
        change: required(oneOf(CHANGES)),
        obstacle: optional(text()),
      }),
    ),
  ),
  held: required(map(map(json()))),
  objects: required(map(text(DIGEST))),
  contents: optional(map(map(json()))),
  machines: optional(map(json() as Schema<string | Readonly<Record<string, string>>>)),
  keys: optional(map(text(DIGEST))),
  moved: optional(map(text())),
  accepted: optional(object<Acceptance>({ plan: optional(text()), byHand: optional(text()) })),
});
