import { section, shortened } from '../../system/section';

/** Names the charts that belong to no cluster. */
export function describeOutsideCharts(charts: readonly string[]): string {
  const title =
    'These charts are in no cluster, so they have no plan and apply does not send them. ' +
    'Create them with the cluster as their scope, or apply their files yourself:';
  return section(title, shortened(charts));
}
