import type { RecordedFields } from '../../changes/compare/recorded-fields';
import { changedFields } from '../../changes/compare/recorded-fields';
import { ARBITER } from '../nodes/arbiter';
import type { GroupCounts } from '../runbooks/cloud/group-edit';
import { isResized } from './extra-field-effects';

/** The public addresses of a group in Yandex Cloud, one for each machine. */
export const ADDRESSES = 'instanceClass/externalIPAddresses';

const GROUP_FIELD =
  /^(\w+ClusterConfiguration (?:masterNodeGroup|nodeGroups\.("[^"]+"|[^.]+)))\.(instanceClass\.\w+|\w+)/;
const CLUSTER_ZONES = /^\w+ClusterConfiguration (?:zones|existingZoneToSubnetIDMap)$/;

/** The fields in which the clouds keep the size of a machine. */
const SIZES = [
  ...['cores', 'flavorName', 'instanceType', 'machineSize', 'machineType', 'memory', 'networkType', 'numCPUs'],
  ...['platform', 'sizingPolicy', 'virtualMachine'],
].map((name) => `instanceClass/${name}`);
/** They may also change subnets, which no check of dhctl can tell from an unplanned change. */
const PLACEMENT = /^(?:zones|instanceClass\/externalSubnetIDs?)$/;
/** Labels in the cloud are not worth a drain. */
const WORKER_FIELD = /^(?:replicas|nodeTemplate|instanceClass\/(?!additional(?:Labels|Tags)$)\w+)$/;

/** A changed field of a group in a provider configuration. */
interface GroupField {
  /** Its key in the records. */
  readonly key: string;
  /** The field that an edit replaces as a whole: `replicas`, `instanceClass/cores`. */
  readonly path: string;
}

/** What `change-machines` does to a group of machines that dhctl creates. */
export interface GroupChange extends GroupCounts {
  readonly fields: readonly GroupField[];
}

/** The changes that `change-machines` makes. Plan rows and the script both come from this list, so only its work is recorded. */
export function listGroupChanges(before: RecordedFields, after: RecordedFields): readonly GroupChange[] {
  const keys = changedFields(before, after);
  const hasOtherZones = keys.some((key) => CLUSTER_ZONES.test(key));
  const changed = keys.flatMap((key) => {
    const [, group, name = 'master', field = ''] = GROUP_FIELD.exec(key) ?? [];
    return group === undefined ? [] : { key, group, name: name.replaceAll('"', ''), path: field.replace('.', '/') };
  });
  const movesMachines = ({ key, path }: GroupField): boolean =>
    PLACEMENT.test(path) || (path === ADDRESSES && !isResized(before.fields[key]?.value, after.fields[key]?.value));

  return [...Map.groupBy(changed, ({ group }) => group)]
    .flatMap(([group, fields]): GroupChange | [] => {
      const { name } = fields[0]!;
      const [from, to] = [before, after].map((one) => one.fields[`${group}.replicas`]?.value as number | undefined);
      // Other runbooks change the number and the image of masters.
      if (name === 'master') return { name, from, to: from, fields: fields.filter(({ path }) => SIZES.includes(path)) };
      if (name === ARBITER || hasOtherZones) return [];
      if (from === undefined || to === undefined) return { name, from, to, fields };
      if (from > 0 && to > 0 && fields.some(movesMachines)) return [];
      return {
        name,
        from,
        to,
        fields: fields.filter((field) => WORKER_FIELD.test(field.path) || movesMachines(field)),
      };
    })
    .filter(({ from, to, fields }) => fields.length > 0 && (from ?? to) !== undefined);
}
