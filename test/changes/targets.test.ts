import { ApiObject } from 'cdk8s';
import * as fc from 'fast-check';
import type { MultiMasterCluster } from 'kvorum';
import { NodeGroup } from 'kvorum/deckhouse';

import { describeChange } from '../../lib/changes/change-report';
import { targetId } from '../../lib/changes/target';
import { compareClusters } from '../../lib/plan/compare-clusters';
import { takeOrdinaryChanges } from '../../lib/plan/delivered-changes';
import type { Program } from '../cluster/changed-programs';
import { onHosts, workersOf } from '../cluster/deployed-programs';
import { cases, runs } from '../support/seed';
import { silentStderr } from '../support/stderr';
import { recordOf } from './records';

silentStderr();

interface Names {
  readonly host: string;
  readonly group: string;
  readonly object: string;
}

/** A cluster with a node group and an object. The changed one has another label on both, and one more worker. */
function program({ host, group, object }: Names, isChanged: boolean): Program {
  return (app) => {
    onHosts({
      group: false,
      workers: [...workersOf(1), ...(isChanged ? [{ name: host, address: '10.0.0.50', bootstrapped: true }] : [])],
    })(app);
    const cluster = app.node.findChild('prod') as MultiMasterCluster;
    const labels = { tier: isChanged ? 'new' : 'old' };
    new NodeGroup(cluster, 'group', {
      metadata: { name: group },
      spec: { nodeType: 'Static', nodeTemplate: { labels } },
    });
    new ApiObject(cluster, 'object', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: object, labels } });
  };
}

const recordsOf = (names: Names) => [recordOf(program(names, false)), recordOf(program(names, true))] as const;

test('a worker keeps its row if a node group with the same name changes too', () => {
  const rows = compareClusters(...recordsOf({ host: 'gpu', group: 'gpu', object: 'other' }));
  expect(rows.map(describeChange)).toEqual(
    expect.arrayContaining(['host gpu', 'NodeGroup gpu nodeTemplate.labels.tier old -> new']),
  );
});

test('hosts, groups and objects get one row each, whatever names they share', async () => {
  const name = fc.constantFrom('gpu', 'db', 'masters');
  await fc.assert(
    fc.property(fc.record({ host: name, group: name, object: name }), (names) => {
      const [before, after] = recordsOf(names);
      const targets = compareClusters(before, after).map(({ target }) => targetId(target));
      expect(targets.sort()).toEqual([
        `host:${names.host}`,
        `object:Namespace/${names.object}`,
        `object:NodeGroup/${names.group}`,
      ]);
      const rest = compareClusters(takeOrdinaryChanges(before, after).record, after);
      expect(rest.map(({ target }) => targetId(target))).toEqual([`host:${names.host}`]);
    }),
    runs(cases(40)),
  );
});
