import type { FieldChange, Schema } from '../../core/schema/schema';
import { integer, json, list, map, object, oneOf, optional, required, text } from '../../core/schema/schema';
import type { ApiRoute } from '../../topology/api-route';
import { API_ROUTE } from '../../topology/api-route';

/** A host of a deployed cluster. */
export interface RecordedHost {
  /** Its role. */
  readonly role: 'master' | 'worker' | 'arbiter';
  /**
   * Its address in the cluster network.
   *
   * @default - the program does not specify it
   */
  readonly address?: string;
  /**
   * Its zone, rack or room.
   *
   * @default - the program does not specify it
   */
  readonly zone?: string;
}

/** A field whose change has side effects beyond updating its object. */
export interface RecordedField {
  /** Its value. */
  readonly value?: unknown;
  /** The effect of a change to this value. */
  readonly change: FieldChange;
  /**
   * What has to be done before the platform accepts another value.
   *
   * @default - nothing
   */
  readonly obstacle?: string;
}

/** The container images in a part of an object that is stored as a digest. */
export interface RecordedImages {
  /** The images, by their paths in the object: `spec.template.spec.containers.web.image`. */
  readonly images: Readonly<Record<string, string>>;
  /** A digest of everything else in that part. */
  readonly rest: string;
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
   * Why the runbook has no journal.
   *
   * @default - there is one, or none was needed
   */
  readonly byHand?: string;
}

/** The place of a record in the history of its cluster. */
export interface Revision {
  /** 1 for the first record, and one more for each change. */
  readonly number: number;
  /** The IDs of this revision and of up to 49 before it, newest first. */
  readonly ids: readonly string[];
}

/**
 * The deployed state of a cluster, which the program is compared with. Plain data without secrets.
 *
 * A later release may add fields and change effects. This release ignores unknown fields, and treats an unknown effect
 * as `unknown`. An addition that must not be ignored needs a new lock version.
 */
export interface ClusterRecord {
  /**
   * The UID of the cluster's namespace `kube-system`. It is part of the data, so it survives a restore and new masters.
   *
   * @default - `kvorum apply` has not seen the cluster yet
   */
  readonly identity?: string;
  /**
   * Its place in the cluster's history. `kvorum apply` rejects a lock that lacks the revision which the cluster has.
   *
   * @default - the record has no identity
   */
  readonly revision?: Revision;
  /**
   * The release that last wrote the whole record.
   *
   * @default - kvorum did not write it
   */
  readonly library?: string;
  /**
   * A digest of the files of the program that wrote the whole record. While it stays the same, any change must come
   * from the library.
   *
   * @default - unknown, or the record comes from more than one program
   */
  readonly program?: string;
  /**
   * The fields that the library tracked, by kind. Other fields were not recorded, so they may have been set.
   *
   * @default - no kind has a list
   */
  readonly tracked?: Readonly<Record<string, readonly string[]>>;
  /**
   * The parts and fields that the record lacks because they are unknown, as after a migration or an adoption: `zones`,
   * `kubeadm anonymousRequests`. `kvorum apply` fills them in.
   *
   * @default - none
   */
  readonly unknown?: readonly string[];
  /**
   * The fields that only a new cluster gets without being asked, so that an adopted one may lack them. Only the record of a
   * cluster that is not in the lock has this list.
   *
   * @default - none
   */
  readonly defaulted?: readonly string[];
  /**
   * The path of its construct, by which a synth notices that `name` was changed or removed.
   *
   * @default - it is the cluster's name
   */
  readonly construct?: string;
  /**
   * The folder of its manifests below the app's `outdir`. It stays when other clusters come and go.
   *
   * @default - `outdir` itself
   */
  readonly manifestsFolder?: string;
  /** Its distribution, for example `Deckhouse`. */
  readonly platform: string;
  /**
   * The distribution's version, or its Kubernetes version: `1.76`.
   *
   * @default - the distribution does not report it
   */
  readonly version?: string;
  /**
   * The Kubernetes minor version that results from the program, if the platform can choose it: `1.34`.
   *
   * @default - it is one of the fields, or unknown
   */
  readonly kubernetes?: string;
  /**
   * Only in a record of single constructs, which are in no `MultiMasterCluster`: the paths of the charts that have them, or of
   * the scopes around those charts.
   *
   * @default - the record describes a whole cluster
   */
  readonly scopes?: readonly string[];
  /** The number of masters. 0 in a record of single constructs. */
  readonly masters: number;
  /** Its hosts, by their names. */
  readonly hosts: Readonly<Record<string, RecordedHost>>;
  /**
   * The route of an API request.
   *
   * @default - unknown
   */
  readonly route?: ApiRoute;
  /** Fields whose change has side effects, by object and property: `NodeGroup/worker spec.kubelet.maxPods`. */
  readonly fields: Readonly<Record<string, RecordedField>>;
  /**
   * Values and objects that only a runbook may change, by runbook name. Until the runbook is done, the output keeps
   * these values.
   */
  readonly held: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  /** Digests of all objects, machine configs and Terraform stacks. */
  readonly objects: Readonly<Record<string, string>>;
  /**
   * Their contents, by object and path, so that a plan can show what differs. Secrets, long strings, and anything that
   * the library did not generate are stored as digests. Values in `held` are not repeated.
   *
   * @default - a plan shows only that an object differs
   */
  readonly contents?: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  /**
   * The audit policies, by the digest that `fields` or `contents` has for them: the options first, then the rules. They are
   * only shown, and never compared.
   *
   * @default - a plan shows only that a policy differs
   */
  readonly auditPolicies?: Readonly<Record<string, readonly unknown[]>>;
  /**
   * The container images behind the digests of `contents` and `network`, by path and digest: `spec.template.spec #1a2b3c4d`.
   *
   * @default - a plan shows only that the path differs
   */
  readonly images?: Readonly<Record<string, RecordedImages>>;
  /**
   * The objects that are in a secret file because they have a secret in plain text. Any other object of the record moves
   * there only with an acknowledgement.
   *
   * @default - none
   */
  readonly secretObjects?: readonly string[];
  /**
   * Where an earlier release recorded a secret in plain text, by object and property. The values are removed, and the
   * synth advises to rotate them until their objects are recorded again.
   *
   * @default - nowhere
   */
  readonly leaked?: readonly string[];
  /**
   * The paths of the values that a chart generates in each run, by object. The digests do not include these values.
   * `kvorum apply` finds them, and the synth copies this list from the lock.
   *
   * @default - none are known
   */
  readonly generated?: Readonly<Record<string, readonly string[]>>;
  /**
   * The objects of the Pod network, each with digests of its contents. A manifest in the hosts' image is `file/PATH`.
   * They are separate from `objects`, because GitOps does not deliver them.
   *
   * @default - the distribution installs no manifest, or it has not been recorded yet
   */
  readonly network?: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  /**
   * The objects that wait for their first delivery. People may have edited them, so `kvorum apply` overwrites one only
   * with consent. The synth copies this list from the lock, so only `kvorum apply` shortens it.
   *
   * @default - none
   */
  readonly unsent?: readonly string[];
  /**
   * The objects that were taken over with a running cluster. Another tool may own them, and they may have lost their
   * namespace, so `kvorum apply` sends one only with consent, even if it is missing. One that equals the live object stays
   * listed, because its owner may change it later.
   *
   * @default - none
   */
  readonly imported?: readonly string[];
  /**
   * The namespace of each object whose manifest names none: `ConfigMap/web` is in `shop`. Only `kvorum apply` adds to it.
   *
   * @default - there are no such objects, or they have not been looked up yet
   */
  readonly namespaces?: Readonly<Record<string, string>>;
  /**
   * The objects that existed before `kvorum apply` first sent them, with their namespaces. They stay in the cluster when
   * they leave the program.
   *
   * @default - none are known
   */
  readonly preexisting?: readonly string[];
  /**
   * Digests of the entries of all machine configs, by path or name: one for all hosts, or one for each.
   *
   * @default - a plan shows only that a machine config differs
   */
  readonly machines?: Readonly<Record<string, string | Readonly<Record<string, string>>>>;
  /**
   * The services that a host update restarts if their files change, such as `containerd`. A plan names them in a host's row.
   *
   * @default - none
   */
  readonly services?: readonly string[];
  /**
   * Digests of the keys that are needed to read the cluster's data, by file name, and of the certificates of its CAs.
   *
   * @default - no change has been accepted yet with access to the keys
   */
  readonly keys?: Readonly<Record<string, string>>;
  /**
   * Maps the cluster and host names in the lock to their names in the program. For single constructs, maps the objects that
   * have left the record to their new constructs. Only set until the change is accepted.
   *
   * @default - the names are the same
   */
  readonly moved?: Readonly<Record<string, string>>;
  /**
   * How the last change was accepted.
   *
   * @default - the cluster was adopted as it is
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
  'hardens the cluster',
  'is set when the cluster is made',
  ...(['upgrades Deckhouse on LTS', 'scales masters', 'taints nodes', 'needs reboots'] as const),
  ...(['new clusters only', 'new machines only', 'by hand', 'unknown'] as const),
  ...(['moves masters', 'moves nodes', 'places machines', 'changes public addresses'] as const),
  ...(['grows while it is off', 'refused by Terraform'] as const),
  ...(['restarts machines', 'grows disks', 'replaces lost masters'] as const),
  ...(['stops', 'replaces', 'replaces when smaller'] as const),
];

const DIGEST = { pattern: /^[0-9a-f]{12}$/, form: 'a digest of 12 digits' };

/** The schema of `ClusterRecord`. */
export const CLUSTER_RECORD = object<ClusterRecord>({
  identity: optional(text()),
  revision: optional(
    object<Revision>({
      number: required(integer({ min: 1 })),
      ids: required(list(text({ pattern: /^[0-9a-f]{8}$/, form: 'a digest of 8 digits' }), { minItems: 1 })),
    }),
  ),
  library: optional(text()),
  program: optional(text(DIGEST)),
  tracked: optional(map(list(text()))),
  unknown: optional(list(text())),
  defaulted: optional(list(text())),
  construct: optional(text()),
  manifestsFolder: optional(text()),
  platform: required(text()),
  version: optional(text()),
  kubernetes: optional(text()),
  scopes: optional(list(text())),
  masters: required(integer({ min: 0 })),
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
  auditPolicies: optional(map(list(json()))),
  images: optional(map(object<RecordedImages>({ images: required(map(text())), rest: required(text()) }))),
  secretObjects: optional(list(text())),
  leaked: optional(list(text())),
  generated: optional(map(list(text()))),
  network: optional(map(map(json()))),
  unsent: optional(list(text())),
  imported: optional(list(text())),
  namespaces: optional(map(text())),
  preexisting: optional(list(text())),
  machines: optional(map(json() as Schema<string | Readonly<Record<string, string>>>)),
  services: optional(list(text())),
  keys: optional(map(text(DIGEST))),
  moved: optional(map(text())),
  accepted: optional(object<Acceptance>({ plan: optional(text()), byHand: optional(text()) })),
});
