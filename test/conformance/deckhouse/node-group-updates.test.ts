/** The stand-in for Deckhouse's NodeGroup webhook rejects what the webhook rejects, in both of its forms. */
import { loadNodeGroupRules } from '../../judges/deckhouse/admission';
import { REJECTIONS, rejectionOfUpdate } from '../../judges/deckhouse/node-group-updates';
import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { kubectl } from '../../judges/kubernetes/kubectl';
import { describeConformance } from '../../judges/shared';
import { crdsOf } from './settings';

type Row = readonly [change: string, before: object, after: object, rejection?: string];

const selecting = (labelSelector: object, count = 0): object => ({ staticInstances: { count, labelSelector } });
const LABELS = { matchLabels: { group: 'a' } };
const EXPRESSIONS = { matchExpressions: [{ key: 'group', operator: 'Exists' }] };
const V2 = { cri: { type: 'ContainerdV2' } };
const SWAP = { kubelet: { memorySwap: { swapBehavior: 'LimitedSwap', limitedSwap: { size: '1G' } } } };

const WITHOUT_NODES: readonly Row[] = [
  ['another type', {}, { nodeType: 'CloudStatic' }, REJECTIONS.type],
  ['a first selector', {}, selecting(LABELS)],
  ['another count', selecting(LABELS, 2), selecting(LABELS)],
  ['no more labels', selecting(LABELS), {}, REJECTIONS.selector],
  ['no more expressions', selecting(EXPRESSIONS), {}, REJECTIONS.selector],
  ['no more empty selector', selecting({}), {}],
  ['another runtime, and swap', {}, { ...V2, ...SWAP }],
];

/** By the group's name. */
const WITH_NODES: readonly Row[] = [
  ['custom', {}, V2, REJECTIONS.ownRuntime],
  ['custom', {}, { cri: { type: 'Containerd' } }],
  ['old', {}, V2, REJECTIONS.newRuntime],
  ['old', {}, SWAP, REJECTIONS.swap],
  ['old', {}, { cri: { type: 'NotManaged' } }],
];

describeConformance('an update of a NodeGroup', { shared: ['upstream/deckhouse'], judges: apiServerJudges }, () => {
  let server: ApiServer;
  const send = (verb: string, object: object) =>
    kubectl(server.kubeconfig, [verb, '--filename=-'], JSON.stringify(object));
  const group = (name: string, spec: object) => ({
    apiVersion: 'deckhouse.io/v1',
    kind: 'NodeGroup',
    metadata: { name },
    spec: { nodeType: 'Static', ...spec },
  });

  async function expectVerdict([name, before, after, rejection]: Row): Promise<void> {
    expect(await send('apply', group(name, before))).toMatchObject({ accepted: true });
    const verdict = await send('apply', group(name, after));
    await send('delete', group(name, after));
    expect(verdict).toMatchObject({
      accepted: rejection === undefined,
      stderr: expect.stringContaining(rejection ?? ''),
    });
  }

  beforeAll(async () => {
    server = await ApiServer.start({ crds: crdsOf('v1.76') });
    for (const [name, label] of Object.entries({
      custom: { 'node.deckhouse.io/containerd-config': 'custom' },
      old: { 'node.deckhouse.io/containerd-v2-unsupported': '' },
    })) {
      const labels = { 'node.deckhouse.io/group': name, ...label };
      await send('create', { apiVersion: 'v1', kind: 'Node', metadata: { name, labels } });
    }
    await loadNodeGroupRules(server);
  });
  afterAll(() => server.stop());

  it.each(WITHOUT_NODES)('with %s', async (...[, before, after, rejection]) => {
    expect(rejectionOfUpdate(group('plain', before), group('plain', after))).toBe(rejection);
    await expectVerdict(['plain', before, after, rejection]);
  });

  it.each(WITH_NODES)('whose node is %s, from %j to %j', (...row) => expectVerdict(row));
});
