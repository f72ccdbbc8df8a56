import { list, object, oneOf, optional, required, text } from '../../core/schema/schema';
import type { PlatformKind } from './kind';
import { OBJECT_NAME } from './kind';

/**
 * The fields of a LocalPathProvisioner.
 *
 * @see https://deckhouse.io/modules/local-path-provisioner/cr.html#localpathprovisioner
 */
export interface LocalPathProvisionerSpec {
  /** Folder for the volumes on each node: an absolute path. */
  readonly path: string;
  /**
   * Node groups whose nodes offer volumes.
   *
   * @default - all
   */
  readonly nodeGroups?: readonly string[];
  /**
   * Whether the data stays after a volume's claim is deleted.
   *
   * @default 'Retain'
   */
  readonly reclaimPolicy?: 'Retain' | 'Delete';
}

export const LOCAL_PATH_PROVISIONER_SPEC = object<LocalPathProvisionerSpec>({
  // The CRD accepts any string, but Kubernetes rejects the volumes if the path is not absolute.
  path: required(
    text({
      pattern: /^\/(?!.*(^|\/)\.\.(\/|$))[^\0\n\r]+$/,
      form: 'an absolute path without `..`, for example /opt/volumes',
    }),
  ),
  nodeGroups: optional(list(text({ minLength: 1 }), { unique: true })),
  reclaimPolicy: optional(oneOf(['Retain', 'Delete']), { platformDefault: 'Retain' }),
});

export const LOCAL_PATH_PROVISIONER: PlatformKind = {
  kind: 'LocalPathProvisioner',
  apiVersions: [{ since: '1.66', apiVersion: 'deckhouse.io/v1alpha1' }],
  fields: { spec: required(LOCAL_PATH_PROVISIONER_SPEC) },
  name: OBJECT_NAME,
};
