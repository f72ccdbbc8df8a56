import { KUBERNETES_SUBDOMAIN_PATTERN } from '../../core/schema/patterns';
import { decimal, either, object, optional, text } from '../../core/schema/schema';

/** Formats that the settings of several modules share. They match the Deckhouse schemas, as far as their readers agree. */

/** The name of an ingress class. */
export const INGRESS_CLASS = text({
  ...KUBERNETES_SUBDOMAIN_PATTERN,
});

/** A CPU request: a number of cores, or a string with whole cores or millicores. */
export const CPU_REQUEST = either(
  decimal({ min: 0 }),
  text({ pattern: /^[0-9]+m?$/, form: 'whole cores or millicores, for example 500m' }),
);

/** A memory request of the control plane or a node. The Deckhouse schemas reject a number. */
export const MEMORY_REQUEST = text({
  pattern: /^[0-9]+(\.[0-9]+)?(E|P|T|G|M|K|Ei|Pi|Ti|Gi|Mi|Ki)?$/,
  form: 'a number with an optional suffix, for example 512Mi',
});

/** The memory of a module's Pods. These schemas write kilobytes as Kubernetes does, with a small `k`. */
export const POD_MEMORY = text({
  pattern: /^[0-9]+(\.[0-9]+)?(E|P|T|G|M|k|Ei|Pi|Ti|Gi|Mi|Ki)?$/,
  form: 'a number with an optional suffix, for example 512Mi',
});

/** CPU and memory for the requests or limits of Pods. */
export interface RequestedResources {
  /**
   * CPU: a number of cores, or a string such as `500m`.
   *
   * @default - the Deckhouse default
   */
  readonly cpu?: number | string;
  /**
   * Memory, for example `512Mi`.
   *
   * @default - the Deckhouse default
   */
  readonly memory?: string;
}

/** The schema of CPU and memory. */
export const REQUESTED_RESOURCES = object<RequestedResources>({
  cpu: optional(CPU_REQUEST),
  memory: optional(POD_MEMORY),
});

/** Converts a duration in hours, minutes and seconds, such as `1h30m`, to seconds. */
export function toSeconds(duration: string): number {
  const count = (unit: string): number => Number(new RegExp(`(\\d{1,9})${unit}`).exec(duration)?.[1] ?? 0);
  return count('h') * 3600 + count('m') * 60 + count('s');
}
