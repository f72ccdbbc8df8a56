/** The labels of a cluster's cloud resources. */
import { ClusterApp } from 'kvorum';
import type { Change } from 'kvorum/operations';
import type { YandexCloudProps } from 'kvorum/yandex';
import { SecurityRuleTarget, YandexCloud, YandexNetwork } from 'kvorum/yandex';

import { kvorum } from '../cli/kvorum';
import type { Program } from '../cluster/changed-programs';
import { adopted, changed } from '../cluster/changed-programs';
import { refusals } from '../support/errors';
import { foundOf } from '../support/findings';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { BINDINGS } from './bindings';
import { backend, cluster, PROPS, stacksIn } from './cloud-cluster';

const folder = freshFolder();
silentStderr();

type Props = Partial<YandexCloudProps>;

const LABELS = { team: 'platform', cost_center: '42' };

/** The options that add resources. */
const EVERYTHING: Props = {
  backend,
  publicApi: true,
  workers: { ...PROPS.workers!, balancer: { ports: [{ port: 80, targetPort: 30080 }], clients: ['0.0.0.0/0'] } },
};

const TYPES_WITH_LABELS = BINDINGS.filter(
  ({ kind, table }) => kind === 'resource' && 'labels' in table.shape.fields,
).map(({ table }) => table.type);

const program =
  (props: Props): Program =>
  (app) => {
    const { securityGroups } = cluster(app, { ...EVERYTHING, ...props }).infrastructure as YandexCloud;
    securityGroups!.workers.allow({ name: 'late', from: SecurityRuleTarget.networks('10.0.0.0/8'), protocol: 'ICMP' });
  };

function appWith(props: Props): ClusterApp {
  const app = ClusterApp.forTesting();
  program(props)(app);
  return app;
}

/** The labels of each resource whose type has them, by its address. */
function labelsIn(app: ClusterApp): Readonly<Record<string, unknown>> {
  const types = [...stacksIn(app).values()].flatMap(({ resource = {} }) => Object.entries(resource));
  return Object.fromEntries(
    types
      .filter(([type]) => TYPES_WITH_LABELS.includes(type))
      .flatMap(([type, all]) => Object.entries(all).map(([name, { labels }]) => [`${type}.${name}`, labels])),
  );
}

function rowsOf(to: Program, lock: string): readonly Change[] {
  const { app } = changed(to, lock);
  const { out } = kvorum('plan', '--json', '--lock', lock, '--output', app.kvorumOutdir);
  return (JSON.parse(out) as { changes: Change[] }[])[0]!.changes;
}

test('every resource that takes labels gets them', () => {
  const app = appWith({ labels: LABELS });
  const labels = labelsIn(app);
  expect(labels).toEqual(Object.fromEntries(Object.keys(labels).map((address) => [address, LABELS])));
  expect(new Set(Object.keys(labels).map((address) => address.split('.')[0])).size).toBe(11);
  expect(foundOf(app, 'KV7131')).toEqual([]);
});

test.each([undefined, {}])('with the labels %j, the shared resources have no such argument', (labels) => {
  const labelled = Object.entries(labelsIn(appWith({ labels }))).filter(([, value]) => value !== undefined);
  expect(labelled.filter(([address]) => !/^yandex_compute_(instance|disk)\./.test(address))).toEqual([]);
});

describe('a label that only some resources accept', () => {
  const labels = { ...LABELS, owner: 'ops@example.org' };

  test('is left off the others, with a warning', () => {
    const app = appWith({ labels });
    expect(labelsIn(app)).toMatchObject({
      'yandex_compute_instance.master_0': labels,
      'yandex_vpc_security_group.prod_masters': labels,
    });
    expect(labelsIn(app)['yandex_vpc_network.prod']).toEqual(LABELS);
    expect(foundOf(app, 'KV7131').map(({ message }) => message)).toEqual([expect.stringContaining('owner=ops@')]);
  });

  test('has no warning if the cluster has no such resource', () => {
    const subnets = (['a', 'd', 'e'] as const).map((zone, i) => ({
      zone: `ru-central1-${zone}` as const,
      id: `subnet${i}`,
      cidr: `10.0.${i}.0/24`,
    }));
    const network = YandexNetwork.fromIds({ networkId: 'network', subnets });
    expect(foundOf(appWith({ labels, network, publicApi: false, workers: PROPS.workers }), 'KV7131')).toEqual([]);
  });
});

test('a label that no resource accepts is rejected at the prop', () => {
  expect(refusals(() => new YandexCloud({ ...PROPS, labels: { team: 'Platform' } }))).toEqual(['KV1206 labels.team']);
});

describe('in a running cluster', () => {
  const changedResources = (rows: readonly Change[]): readonly string[] => {
    expect(rows).toEqual(rows.map(() => expect.objectContaining({ delivery: 'stack', effect: 'in place' })));
    return [...new Set(rows.map(({ subject }) => subject))].sort();
  };

  test.each<[Props, Props]>([
    [{}, { labels: LABELS }],
    [{ labels: LABELS }, { labels: { ...LABELS, team: 'data' } }],
    [{ labels: LABELS }, {}],
  ])('a change from %j to %j has a row for each resource, which its stack delivers', (from, to) => {
    const rows = rowsOf(program(to), adopted(program(from), folder()));
    expect(changedResources(rows)).toEqual(Object.keys(labelsIn(appWith(to))).sort());
  });

  test('the same labels have no row', () => {
    expect(rowsOf(program({ labels: LABELS }), adopted(program({ labels: LABELS }), folder()))).toEqual([]);
  });
});
