import { object, oneOf, optional, required, text } from '../../core/schema/schema';
import { IPV4_FORM } from '../../core/values/ip';
import type { PlatformKind } from './kind';
import { OBJECT_NAME } from './kind';

/** The credentials for a machine. */
export interface CredentialsReference {
  /** The kind of the object. */
  readonly kind: 'SSHCredentials';
  /** Name of the object. It must exist. */
  readonly name: string;
  /**
   * API version of the object, for example `deckhouse.io/v1alpha2`.
   *
   * @default - the stored one
   */
  readonly apiVersion?: string;
  /**
   * A part of the object. Ignored. Since 1.71.
   *
   * @default - none
   */
  readonly fieldPath?: string;
  /**
   * A namespace. Ignored, because the kind is cluster-scoped. Since 1.71.
   *
   * @default - none
   */
  readonly namespace?: string;
  /**
   * A revision of the object. Ignored. Since 1.71.
   *
   * @default - none
   */
  readonly resourceVersion?: string;
  /**
   * The object's uid. Ignored. Since 1.71.
   *
   * @default - none
   */
  readonly uid?: string;
}

/**
 * The fields of a StaticInstance.
 *
 * @see https://deckhouse.io/modules/node-manager/cr.html#staticinstance
 */
export interface StaticInstanceSpec {
  /** The machine's IPv4 address. Unique among the instances. Cannot be changed later. */
  readonly address: string;
  /** The credentials for the machine. */
  readonly credentialsRef: CredentialsReference;
}

export const STATIC_INSTANCE_SPEC = object<StaticInstanceSpec>({
  // The CRD's own pattern would also accept 999.1.1.1.
  address: required(text(IPV4_FORM), { change: 'refused' }),
  credentialsRef: required(
    object<CredentialsReference>({
      kind: required(oneOf(['SSHCredentials'])),
      name: required(text(OBJECT_NAME)),
      apiVersion: optional(
        text({ pattern: /^deckhouse\.io\/v1alpha[12]$/, form: 'deckhouse.io/v1alpha1 or deckhouse.io/v1alpha2' }),
      ),
      fieldPath: optional(text(), { since: '1.71' }),
      namespace: optional(text(), { since: '1.71' }),
      resourceVersion: optional(text(), { since: '1.71' }),
      uid: optional(text(), { since: '1.71' }),
    }),
  ),
});

export const STATIC_INSTANCE: PlatformKind = {
  kind: 'StaticInstance',
  apiVersions: [
    { since: '1.66', apiVersion: 'deckhouse.io/v1alpha1' },
    { since: '1.71', apiVersion: 'deckhouse.io/v1alpha2' },
  ],
  fields: { spec: required(STATIC_INSTANCE_SPEC) },
  name: OBJECT_NAME,
};
