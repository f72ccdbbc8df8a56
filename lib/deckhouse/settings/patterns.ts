import { KUBERNETES_SUBDOMAIN_PATTERN } from '../../core/schema/patterns';
import { decimal, either, object, optional, text } from '../../core/schema/schema';

/** Forms that the settings of several modules share. They are those of the schemas, as far as the readers agree. */

/** The name of an ingress class. */
export const INGRESS_CLASS = text({
  ...KUBERNETES_SUBDOMAIN_PATTERN,
});

/** CPU of a request: a number of cores, or a text of whole cores or millicores. */
export const CPU_REQUEST = either(
  decimal({ min: 0 }),
  text({ pattern: /^[0-9]+m?$/, form: 'whole cores or millicores, for example 500m' }),
);

/** Memory of a request. A number is refused by the schemas. */
export const MEMORY_REQUEST = text({
  pattern: /^[0-9]+(\.[0-9]+)?(E|P|T|G|M|K|Ei|Pi|Ti|Gi|Mi|Ki)?$/,
  form: 'a number with an optional suffix, for example 512Mi',
});

/** CPU and memory for the requests or limits of Pods. */
export interface RequestedResources {
  /**
   * CPU: a number of cores, or a string such as `500m`.
   *
   * @default - the platform's
   */
  readonly cpu?: number | string;
  /**
   * Memory, for example `512Mi`.
   *
   * @default - the platform's
   */
  readonly memory?: string;
}

/** The table of CPU and memory. */
export const REQUESTED_RESOURCES = object<RequestedResources>({
  cpu: optional(CPU_REQUEST),
  memory: optional(MEMORY_REQUEST),
});

/** The seconds of a duration in hours, minutes and seconds, such as `1h30m`. */
export function secondsOf(duration: string): number {
  const count = (unit: string): number => Number(new RegExp(`(\\d{1,9})${unit}`).exec(duration)?.[1] ?? 0);
  return count('h') * 3600 + count('m') * 60 + count('s');
}
