import type { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { stringAt } from '../schema/fields-at';

/** The annotation that makes an object a Helm hook. */
export const HOOK = 'helm.sh/hook';

/** What happens to a chart when `kvorum apply` delivers it. */
export type ChartEvent = 'install' | 'upgrade';

const HOOK_NAME = /^(?:(?:pre|post)-(install|upgrade|delete|rollback)|test(?:-success|-failure)?)$/;

/**
 * The events at which a hook is sent. Empty for a hook that only belongs to a deletion, a rollback or a test, and
 * undefined for an ordinary object.
 */
export function hookEventsOf(manifest: unknown): readonly ChartEvent[] | undefined {
  const names = stringAt(manifest, 'metadata', 'annotations', HOOK)?.split(',') ?? [];
  const events = names.flatMap((name) => {
    const match = HOOK_NAME.exec(name.trim().toLowerCase());
    return match === null ? [] : [match[1]];
  });
  return events.length === 0 ? undefined : events.filter((event) => event === 'install' || event === 'upgrade');
}

/** Whether an object is a delete, rollback or test hook. Applying it could uninstall its chart. */
export function isUnusedHook(manifest: unknown): boolean {
  return hookEventsOf(manifest)?.length === 0;
}

/** Whether an object runs when it is created. Most of its fields are immutable, so it must be deleted to run again. */
export function runsOnce(manifest: unknown): boolean {
  return ['Job', 'Pod'].includes(stringAt(manifest, 'kind') ?? '');
}

/** Whether a cluster that has an object has its chart. Namespaces and CRDs often come before a chart, or stay after it. */
export function showsInstallation(manifest: unknown): boolean {
  return !['Namespace', 'CustomResourceDefinition'].includes(stringAt(manifest, 'kind') ?? '');
}

const spentHooks = new WeakMap<IConstruct, () => readonly ApiObject[]>();

/**
 * Makes ClusterApp leave hooks that have run out of a cluster's manifests. Rules and the lock still see them.
 *
 * @param find Called once per synth, after every object is rendered.
 */
export function omitSpentHooks(cluster: IConstruct, find: () => readonly ApiObject[]): void {
  spentHooks.set(cluster, find);
}

/** The hooks that `omitSpentHooks` leaves out of a cluster. */
export function spentHooksOf(cluster: IConstruct): readonly ApiObject[] {
  return spentHooks.get(cluster)?.() ?? [];
}
