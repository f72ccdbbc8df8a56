import * as fc from 'fast-check';

import { ExistingObjects } from '../../../lib/deckhouse/existing-objects';
import type { LabelSelector } from '../../../lib/deckhouse/kinds/node-group-instances';
import { StaticInstance } from '../../../lib/deckhouse/resources/cluster-objects';
import { LabelIndex } from '../../../lib/deckhouse/rules/engine/label-index';
import * as selector from '../../../lib/deckhouse/rules/engine/label-selector';
import { found } from '../../support/findings';
import { runs } from '../../support/seed';
import { group, program } from '../objects';

// Each time that a selector is held against labels is counted.
jest.mock('../../../lib/deckhouse/rules/engine/label-selector', () => {
  const actual = jest.requireActual<typeof selector>('../../../lib/deckhouse/rules/engine/label-selector');
  return { ...actual, matches: jest.fn(actual.matches) };
});
const counted = selector.matches as jest.Mock;

const key = fc.constantFrom('a', 'b', '__proto__', 'constructor');
const value = fc.constantFrom('', 'x', 'y');
const labels = fc.dictionary(key, value, { maxKeys: 3 });
const expression = fc.record({
  key,
  operator: fc.constantFrom('In' as const, 'NotIn' as const, 'Exists' as const, 'DoesNotExist' as const),
  values: fc.array(value, { maxLength: 3 }),
});
const selectors: fc.Arbitrary<LabelSelector> = fc.record(
  { matchLabels: labels, matchExpressions: fc.array(expression, { maxLength: 2 }) },
  { requiredKeys: [] },
);

test('the index finds the same as matching a selector against all objects', async () => {
  let some = 0;
  await fc.assert(
    fc.property(fc.array(labels, { maxLength: 12 }), selectors, (all, given) => {
      const objects = all.map((own) => ({ labels: own }));
      const expected = objects.filter((object) => selector.matches(given, object.labels));
      const selected = new LabelIndex(objects).select(given);
      expect(new Set(selected)).toEqual(new Set(expected));
      expect(selected).toHaveLength(expected.length);
      if (expected.length > 0 && expected.length < objects.length) some += 1;
    }),
    runs(500),
  );
  expect(some).toBeGreaterThan(50);
});

test('hundreds of groups with instances of their own are not compared with all instances', () => {
  const COUNT = 300;
  const { app, chart } = program();
  ExistingObjects.of(app).addSshCredentials('x');
  for (let i = 0; i < COUNT; i++) {
    const own = { group: `g${i}` };
    group(chart, `g${i}`, {
      nodeType: 'Static',
      staticInstances: { count: 1, labelSelector: { matchLabels: own } },
    });
    new StaticInstance(chart, `i${i}`, {
      metadata: { name: `i${i}`, labels: own },
      spec: { address: `10.0.${i >> 8}.${i & 255}`, credentialsRef: { kind: 'SSHCredentials', name: 'x' } },
    });
  }
  counted.mockClear();
  expect(found(app)).toEqual([]);
  expect(counted.mock.calls.length).toBeGreaterThan(COUNT);
  expect(counted.mock.calls.length).toBeLessThan(10 * COUNT);
});
