/**
 * The rules by which Deckhouse's NodeGroup webhook rejects an update, from `nodegroup_webhook.go` of node-controller. An API
 * server gets them as admission policies, because a test that waits for a command could not answer a webhook call.
 */
import { isDeepStrictEqual } from 'node:util';

/** As much of a NodeGroup as the rules read. */
export interface NodeGroupManifest {
  readonly spec: {
    readonly nodeType?: string;
    readonly staticInstances?: {
      readonly count?: number;
      readonly labelSelector?: { readonly matchLabels?: object; readonly matchExpressions?: readonly object[] };
    };
  };
}

export const REJECTIONS = {
  type: 'the nodeType cannot change',
  selector: 'a labelSelector cannot be changed or removed',
  ownRuntime: 'the CRI cannot change while a node has its own containerd configuration',
  newRuntime: 'a node does not support ContainerdV2',
  swap: 'swap needs cgroup v2 on every node',
} as const;

/** The rules that need no nodes, for tests without an API server. Undefined if the update passes them. */
export function rejectionOfUpdate(
  { spec: before }: NodeGroupManifest,
  { spec: after }: NodeGroupManifest,
): string | undefined {
  if (before.nodeType !== after.nodeType) return REJECTIONS.type;
  const selector = before.staticInstances?.labelSelector;
  const isSet = Object.keys({ ...selector?.matchLabels, ...selector?.matchExpressions }).length > 0;
  const isStatic = after.nodeType === 'Static' || after.nodeType === 'CloudStatic';
  const isKept = isDeepStrictEqual(selector, after.staticInstances?.labelSelector);
  return isStatic && isSet && !isKept ? REJECTIONS.selector : undefined;
}

const SELECTOR = 'spec.?staticInstances.?labelSelector';
const runtimeOf = (object: string): string => `${object}.spec.?cri.?type.orValue('Containerd')`;
const NODE_IS_ELSEWHERE = "params.metadata.labels[?'node.deckhouse.io/group'].orValue('') != object.metadata.name";

/** @param nodes If given, the rules are checked once for each node with these labels, which is in `params`. */
function policy(name: string, rules: Readonly<Record<string, string>>, nodes?: object): readonly object[] {
  const common = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name } };
  const updates = { apiGroups: ['deckhouse.io'], apiVersions: ['v1'], operations: ['UPDATE'] };
  const validations = Object.entries(rules).map(([message, passes]) => ({
    message,
    expression: nodes === undefined ? passes : `${NODE_IS_ELSEWHERE} || ${passes}`,
  }));
  return [
    {
      ...common,
      kind: 'ValidatingAdmissionPolicy',
      spec: {
        ...(nodes && { paramKind: { apiVersion: 'v1', kind: 'Node' } }),
        matchConstraints: { resourceRules: [{ ...updates, resources: ['nodegroups'] }] },
        validations,
      },
    },
    {
      ...common,
      kind: 'ValidatingAdmissionPolicyBinding',
      spec: {
        ...(nodes && { paramRef: { selector: { matchLabels: nodes }, parameterNotFoundAction: 'Allow' } }),
        policyName: name,
        validationActions: ['Deny'],
      },
    },
  ];
}

/** All rules, as objects for an API server. */
export const NODE_GROUP_UPDATE_POLICIES: readonly object[] = [
  ...policy('node-group-updates', {
    [REJECTIONS.type]: 'object.spec.nodeType == oldObject.spec.nodeType',
    [REJECTIONS.selector]: `!(object.spec.nodeType in ['Static', 'CloudStatic'])
      || size(oldObject.${SELECTOR}.?matchLabels.orValue({})) + size(oldObject.${SELECTOR}.?matchExpressions.orValue([])) == 0
      || object.${SELECTOR} == oldObject.${SELECTOR}`,
  }),
  ...policy(
    'node-group-own-runtime',
    { [REJECTIONS.ownRuntime]: `${runtimeOf('object')} == ${runtimeOf('oldObject')}` },
    { 'node.deckhouse.io/containerd-config': 'custom' },
  ),
  ...policy(
    'node-group-old-nodes',
    {
      [REJECTIONS.newRuntime]: `${runtimeOf('object')} != 'ContainerdV2'`,
      [REJECTIONS.swap]: "object.spec.?kubelet.?memorySwap.?swapBehavior.orValue('') != 'LimitedSwap'",
    },
    { 'node.deckhouse.io/containerd-v2-unsupported': '' },
  ),
];
