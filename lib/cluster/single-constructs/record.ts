import type { ApiObject } from 'cdk8s';

import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { withShownValues } from '../../changes/lock/shown-values';
import { LIBRARY_VERSION } from '../../core/version';
import { releaseOfPolicySecret } from '../../deckhouse/audit/written-policy';
import { describeObjects } from '../../deckhouse/changes/describe-cluster';
import type { DeckhouseRelease } from '../../deckhouse/release';
import { PlatformObject } from '../../deckhouse/resources/platform-object';
import { withoutFields } from '../record';
import { recordedObjects } from '../recorded-output';
import type { ConstructGroup } from './groups';

/** The release for which one of the library's Deckhouse constructs writes an object. Undefined for other objects. */
export function releaseOf(object: ApiObject): DeckhouseRelease | undefined {
  return PlatformObject.isPlatformObject(object) ? object.release : releaseOfPolicySecret(object);
}

/**
 * Builds the lock record of single constructs, from the same parts as that of a cluster.
 *
 * @param deployed Their entry in the lock. It supplies the release if no construct is left.
 */
export function recordOfGroup(group: ConstructGroup, deployed: ClusterRecord | undefined): ClusterRecord {
  const written = [...group.objects.values()];
  const constructs = written.map(({ object }) => object);
  // The cluster has to run the newest release that an object is written for.
  const releases = [...new Set(constructs.map((one) => releaseOf(one)!))].sort((a, b) =>
    b.version.localeCompare(a.version, 'en', { numeric: true }),
  );
  const release = releases.at(0) ?? { version: deployed!.version! };
  const { kubernetes, tracked, fields = {}, held = {} } = describeObjects(constructs, release);
  const { contents, shown, ...objects } = recordedObjects(written, held);
  const record: ClusterRecord = {
    library: LIBRARY_VERSION,
    tracked,
    platform: 'Deckhouse',
    version: release.version,
    ...(kubernetes !== undefined && { kubernetes }),
    scopes: group.scopes.map(({ node }) => node.path).sort(),
    masters: 0,
    hosts: {},
    fields,
    held,
    ...objects,
    contents: withoutFields(contents, fields),
  };
  return withShownValues(record, shown);
}
