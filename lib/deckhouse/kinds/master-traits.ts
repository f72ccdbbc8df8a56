import type { NodeTemplate } from './node-group-instances';

/** The label of a master, and the key of its taint. */
export const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';
/** The older label of a master. */
export const MASTER = 'node-role.kubernetes.io/master';

/** The labels and the taint with which Deckhouse creates the group `master`. */
export const MASTER_TRAITS = {
  labels: { [CONTROL_PLANE]: '', [MASTER]: '' },
  taints: [{ key: CONTROL_PLANE, effect: 'NoSchedule' }],
} as const satisfies NodeTemplate;
