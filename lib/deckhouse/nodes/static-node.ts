import { Construct } from 'constructs';

import { pathOf } from '../../core/construct-path';
import { CORE } from '../../core/errors/codes';
import { KvorumError, raise } from '../../core/errors/error';
import { show } from '../../core/errors/format';
import { orRollback } from '../../core/errors/rollback';
import { isPlain } from '../../core/schema/check-schema';
import { ANYTHING, copyProps, FLAG, OBJECT, TEXT } from '../../core/schema/props';
import { object } from '../../core/schema/schema';
import type { DeckhouseRelease } from '../release';
import { targetOf } from '../release';
import { firstReleaseWith } from '../release-features';
import { StaticInstance } from '../resources/cluster-objects';
import { SKIP_BOOTSTRAP } from '../rules/nodes/static-instances';
import type { ISshAccess } from './node-ssh-access';
import { GROUP_LABEL } from './static-node-group';

/** Props of `StaticNode`. */
export interface StaticNodeProps {
  /** The machine's IPv4 address. Unique among the nodes. Cannot be changed later. */
  readonly address: string;
  /** The credentials: a `NodeSshAccess`, or `NodeSshAccess.fromName`. */
  readonly credentials: ISshAccess;
  /**
   * The group to which the machine belongs. It sets the label `node-group: GROUP`, which `StaticNodeGroup` and
   * `MasterNodeGroup` select by default.
   *
   * @default - none: `labels` decide
   */
  readonly group?: string;
  /**
   * Labels of the StaticInstance. Groups select machines by them.
   *
   * @default - only the label of `group`
   */
  readonly labels?: Readonly<Record<string, string>>;
  /**
   * Annotations of the StaticInstance.
   *
   * @default - none
   */
  readonly annotations?: Readonly<Record<string, string>>;
  /**
   * Adopt a machine that is already a node of the cluster, instead of setting it up again. Since 1.74.
   *
   * @default false
   */
  readonly adopt?: boolean;
  /**
   * Name of the StaticInstance.
   *
   * @default - the construct's id
   */
  readonly name?: string;
  /**
   * The release for which the instance is written.
   *
   * @default - the release of the nearest scope that has one
   */
  readonly release?: DeckhouseRelease;
}

const PROPS = object<Partial<StaticNodeProps>>({
  address: ANYTHING,
  credentials: ANYTHING,
  group: TEXT,
  labels: OBJECT,
  annotations: OBJECT,
  adopt: FLAG,
  name: TEXT,
  release: ANYTHING,
});

/** A machine that the cluster sets up over SSH, or adopts: a StaticInstance with the labels of its group. */
export class StaticNode extends Construct {
  /** The StaticInstance, for patches. */
  public readonly resource: StaticInstance;

  /**
   * @throws KV12xx for invalid props, KV1207 for `adopt` before 1.74.
   */
  public constructor(scope: Construct, id: string, props: StaticNodeProps) {
    const path = pathOf(scope, id);
    const given = copyProps(path, props, PROPS);
    const release = targetOf(scope, given.release);
    const { address, credentials, group, adopt = false, name = id } = given;
    if (adopt && !release.has('documentedAdoption')) raise(adoptionTooEarly(path, release));
    if (!isReference(credentials)) raise(noCredentials(path, credentials));
    super(scope, id);
    const labels = { ...given.labels, ...(group !== undefined && { [GROUP_LABEL]: group }) };
    const annotations = { ...given.annotations, ...(adopt && { [SKIP_BOOTSTRAP]: '' }) };
    const metadata = {
      name,
      ...(Object.keys(labels).length > 0 && { labels }),
      ...(Object.keys(annotations).length > 0 && { annotations }),
    };
    const spec = { address, credentialsRef: credentials.credentialsRef };
    this.resource = orRollback(this, () => new StaticInstance(this, 'Resource', { metadata, release, spec }));
  }
}

function isReference(credentials: unknown): boolean {
  return (
    typeof credentials === 'object' &&
    credentials !== null &&
    isPlain((credentials as Partial<ISshAccess>).credentialsRef)
  );
}

function noCredentials(path: string, given: unknown): KvorumError {
  return new KvorumError(CORE.wrongType, path, {
    message: 'the node lacks credentials',
    property: 'credentials',
    given: show(given),
    allowed: 'a NodeSshAccess, or NodeSshAccess.fromName(scope, name)',
  });
}

function adoptionTooEarly(path: string, release: DeckhouseRelease): KvorumError {
  return new KvorumError(CORE.notYetKnown, path, {
    message: `adopting a node needs release ${firstReleaseWith('documentedAdoption')} or later`,
    property: 'adopt',
    given: release.name,
    allowed: `${firstReleaseWith('documentedAdoption')} and later`,
  });
}
