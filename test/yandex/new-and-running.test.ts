/** The defaults that only a new cluster gets: its zones, its host names, and the lock of its states. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { S3Backend } from 'cdktf';
import type { S3BackendConfig } from 'cdktf';
import { ClusterApp, Findings, MultiMasterCluster } from 'kvorum';
import type { Replicas } from 'kvorum';
import { BalancerPrograms, NodeLocalEndpoint } from 'kvorum/balancer';
import { YandexCloud, YandexNetwork } from 'kvorum/yandex';
import type { YandexCloudProps, YandexZone } from 'kvorum/yandex';

import { collectFindings } from '../../lib/core';
import { kvorum } from '../cli/kvorum';
import { adopted, changed } from '../cluster/changed-programs';
import { ENDPOINT, kubeadm } from '../kubeadm/clusters';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { PROPS, stacksIn } from './cloud-cluster';

const folder = freshFolder();
silentStderr();

const zonesOf = (letters: string) => [...letters].map((letter) => `ru-central1-${letter}` as YandexZone);

function inBucket(config: Partial<S3BackendConfig> = {}, hasLock?: boolean): YandexCloudProps['backend'] {
  return (stack) => {
    const endpoints = { s3: 'https://storage.yandexcloud.net' };
    const backend = new S3Backend(stack, { bucket: 'state', key: stack.node.id, endpoints, ...config });
    if (hasLock !== undefined) backend.addOverride('use_lockfile', hasLock);
  };
}

interface Wish extends Partial<YandexCloudProps> {
  readonly replicas?: Replicas;
  readonly count?: number;
  readonly acknowledged?: readonly string[];
}

const program =
  ({ replicas = 3, count = 2, acknowledged = [], ...change }: Wish = {}) =>
  (app: ClusterApp): MultiMasterCluster => {
    const workers = { ...PROPS.workers!, count };
    const made = new MultiMasterCluster(app, 'prod', {
      replicas,
      distribution: kubeadm({ phase: 'steady' }),
      infrastructure: new YandexCloud({ ...PROPS, backend: inBucket(), workers, ...change }),
      endpoint: new NodeLocalEndpoint({ ...ENDPOINT, programs: BalancerPrograms.inImage() }),
    });
    for (const code of ['KV7124', ...acknowledged]) Findings.of(made).acknowledge(code, 'for the test');
    return made;
  };

/** What 0.5.0 has made of a program without these props. */
const FORMER: Wish = { zones: zonesOf('abd'), hostnamePrefix: '', acknowledged: ['KV7115'] };

function run(wish: Wish, running?: Wish) {
  const app = ClusterApp.forTesting(running && { lock: adopted(program(running), folder()) });
  const { hosts } = program(wish)(app).hosts;
  const resources = (type: string) =>
    [...stacksIn(app).values()].flatMap(({ resource }) => Object.values(resource?.[type] ?? {}));
  return {
    app,
    zones: hosts.map(({ zone }) => zone!.at(-1)).join(''),
    subnets: () =>
      resources('yandex_vpc_subnet')
        .map(({ zone }) => String(zone).at(-1))
        .join(''),
    hostnames: () => resources('yandex_compute_instance').map(({ hostname }) => hostname),
    levelsOf: (code: string): readonly string[] => {
      const { errors, warnings } = collectFindings(app);
      return [
        ...errors.flatMap((one) => (one.code === code ? 'error' : [])),
        ...warnings.flatMap(({ type }) => (type.code === code ? 'warning' : [])),
      ];
    },
  };
}

describe('a new cluster', () => {
  test('is in zones that accept machines, and has its name in its host names', () => {
    const made = run({});
    expect([made.zones, made.subnets(), made.levelsOf('KV7115')]).toEqual(['adead', 'ade', []]);
    expect(made.hostnames()).toEqual(
      ['master-0', 'master-1', 'master-2', 'worker-0', 'worker-1'].map((host) => `prod-${host}`),
    );
    expect(run({ hostnamePrefix: '' }).hostnames()).toContain('master-0');
  });

  test('uses the open zones of an existing network', () => {
    const subnets = zonesOf('abdf').map((zone, i) => ({ zone, id: `e9b${i}`, cidr: `10.1.${i}.0/24` }));
    expect(run({ network: YandexNetwork.fromIds({ networkId: 'enp1', subnets }) }).zones).toBe('adfad');
  });

  test('is rejected with a machine in the full zone, or without SSH', () => {
    expect(run({ zones: zonesOf('abd') }).levelsOf('KV7115')).toEqual(['error']);
    expect(run({ sshClients: undefined }).levelsOf('KV7125')).toEqual(['error']);
  });
});

describe('a running cluster', () => {
  test.each<[string, Wish]>([
    ['the former defaults', FORMER],
    ['the new defaults', {}],
    ['values of its own', { zones: zonesOf('adf'), hostnamePrefix: 'k8s' }],
  ])('with %s keeps them if the program sets none', (_, running) => {
    const { code, text } = changed(program(), adopted(program(running), folder()));
    expect([code, text]).toEqual([0, expect.stringContaining('nothing changes')]);
  });

  test('is only warned about the full zone and about SSH', () => {
    const closed = { sshClients: undefined };
    const made = run(closed, { ...FORMER, ...closed, acknowledged: ['KV7115', 'KV7125'] });
    expect([made.levelsOf('KV7115'), made.levelsOf('KV7125')]).toEqual([['warning'], ['warning']]);
  });

  test('grows into a new zone instead of the full one, and no machine moves', () => {
    const made = run({ replicas: 3, count: 5 }, { ...FORMER, replicas: 1 });
    expect([made.zones, made.subnets()]).toEqual(['ade' + 'abdea', 'abde']);
    expect(made.hostnames()).toContain('worker-4');
  });

  test('grows only into the zones that the program sets', () => {
    const made = run({ zones: zonesOf('abd'), count: 5 }, FORMER);
    expect([made.zones, made.subnets(), made.levelsOf('KV7115')]).toEqual(['abd' + 'abdad', 'abd', ['warning']]);
  });

  test('cannot get a machine in the full zone', () => {
    expect(run({ zones: zonesOf('b') }, {}).levelsOf('KV7115')).toEqual(['error']);
  });
});

describe('adopting a cluster whose program sets no zones', () => {
  function adopt(addresses: readonly string[], wish: Wish = {}) {
    const { app } = run({ ...wish, count: 0 });
    app.synth();
    const lines = addresses.map((address, i) => `master master-${i} id${i} ${address} - running prod-master-${i}\n`);
    writeFileSync(join(app.kvorumOutdir, 'prod/machines.txt'), lines.join(''));
    return kvorum('accept', '--adopt', '--lock', join(folder(), 'kvorum.lock.json'), '--output', app.kvorumOutdir);
  }
  const advice = "zones: ['ru-central1-a', 'ru-central1-b', 'ru-central1-d']";

  test('works if its machines are in the default zones', () => {
    expect(adopt(['10.10.0.10', '10.10.128.11', '10.10.192.12'])).toMatchObject({ code: 0 });
  });

  test.each([
    ['its machines are in other zones', ['10.10.0.10', '10.10.64.11', '10.10.128.12']],
    ['nothing shows that its machines are there', ['10.10.0.10']],
  ])('is refused if %s', (reason, addresses) => {
    const { code, err } = adopt(addresses);
    expect([code, err, err]).toEqual([1, expect.stringContaining(reason), expect.stringContaining(advice)]);
    expect(adopt(addresses, FORMER)).toMatchObject({ code: 0 });
  });
});

describe('the lock of the states', () => {
  const locks = (wish: Wish, running?: Wish): readonly unknown[] => {
    const stacks = [...stacksIn(run(wish, running).app).values()] as { terraform: { backend: { s3: object } } }[];
    return [...new Set(stacks.map(({ terraform }) => Reflect.get(terraform.backend.s3, 'use_lockfile')))];
  };

  test.each<[string, YandexCloudProps['backend'], unknown]>([
    ['is on in Object Storage', inBucket(), true],
    ['can be turned off', inBucket({}, false), false],
    ['is not added to a lock in a table', inBucket({ dynamodbTable: 'locks' }), undefined],
    [
      'is not added in a storage that may not support it',
      inBucket({ endpoints: { s3: 'https://s3.example.org' } }),
      undefined,
    ],
  ])('%s', (_, backend, expected) => {
    expect(locks({ backend })).toEqual([expected]);
  });

  test('stays as a running cluster has it', () => {
    expect(locks({}, { backend: inBucket({ dynamodbTable: 'locks' }) })).toEqual([undefined]);
  });

  test('is added to a running cluster by apply, without a migration', () => {
    const lock = adopted(program({ backend: inBucket({}, false) }), folder());
    const { text } = changed(program({ backend: inBucket({}, true) }), lock);
    expect(text).toContain('the state stays where it is');
    expect(text).not.toContain('-migrate-state');
  });
});
