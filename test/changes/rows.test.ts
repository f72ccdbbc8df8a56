/** A row says what has changed, and what happens. */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';

import { LocalBackend, S3Backend } from 'cdktf';
import { Findings, SecretValue } from 'kvorum';
import type { DeckhouseProps } from 'kvorum/deckhouse';
import { Cni } from 'kvorum/deckhouse';
import type { YandexCloudProps } from 'kvorum/yandex';

import { contentsOf, digestsIn } from '../../lib/changes/lock/contents';
import { toChange } from '../../lib/changes/target';
import { compareClusters } from '../../lib/plan/compare-clusters';
import { takeChanges } from '../../lib/plan/delivered-changes';
import { kvorum } from '../cli/kvorum';
import type { Program } from '../cluster/changed-programs';
import { adopted, changed, edit } from '../cluster/changed-programs';
import { inCloud, onHosts, workersOf } from '../cluster/deployed-programs';
import { clusterOf, hypervisors, masters } from '../libvirt/clusters';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { backend, cluster } from '../yandex/cloud-cluster';
import { recordOf, rowsBetween } from './records';

const folder = freshFolder();
silentStderr();

/** The rows of a plan, with a bar between their cells. */
function rowsOf(text: string): readonly string[] {
  return [...text.matchAll(/^ {2}([-+~>!?] .*)$/gm)].map(([, row]) => row!.replace(/ {2,}/g, ' | '));
}
const rows = (before: Program, after: Program): readonly string[] =>
  rowsOf(changed(after, adopted(before, folder())).text);

const inYandex =
  (change: Partial<YandexCloudProps>): Program =>
  (app) =>
    void cluster(app, { backend, ...change });

describe('the Terraform state', () => {
  const inBucket = (bucket: string): Program =>
    inYandex({ backend: (stack) => void new S3Backend(stack, { bucket, key: stack.node.id }) });

  it('has a row when it moves', () => {
    expect(rows(inBucket('old'), inBucket('new'))).toContainEqual(
      expect.stringMatching(/^~ terraform prod-master-0 \| backend\.s3\.bucket \| effect unknown.*-migrate-state/),
    );
  });

  it('has no row in a checkout at another path', () => {
    const local = inYandex({ backend: (stack) => void new LocalBackend(stack, {}) });
    const lock = adopted(local, folder());
    const moved = jest.spyOn(process, 'cwd').mockReturnValue(folder());
    try {
      expect(changed(local, lock).code).toBe(0);
    } finally {
      moved.mockRestore();
    }
  });

  it('has no row if the lock does not track it', () => {
    const lock = adopted(inBucket('old'), folder());
    edit(lock, (text) =>
      JSON.stringify(JSON.parse(text, (key, value) => (/^terraform\b/.test(key) ? undefined : value))),
    );
    expect(changed(inBucket('old'), lock).code).toBe(0);
  });
});

describe('the libvirt scripts', () => {
  const onLibvirt =
    (change: Parameters<typeof clusterOf>[0]): Program =>
    (app) =>
      void clusterOf({ hypervisors: hypervisors(3), ...change }, {}, app);
  const otherLogin = hypervisors(3).map((one) => ({ ...one, uri: one.uri.replace('//', '//ops@') }));

  it('have a row if no other row shows the difference', () => {
    expect(rows(onLibvirt({}), onLibvirt({ hypervisors: otherLogin }))).toContain('~ lab/libvirt/apply.sh');
  });

  it('have no row for the same program, or if there are machine rows', () => {
    const lock = adopted(onLibvirt({}), folder());
    expect(changed(onLibvirt({}), lock).code).toBe(0);
    const { text } = changed(onLibvirt(masters({ cores: 8 })), lock);
    expect(text).toContain('cores');
    expect(text).not.toContain('libvirt/');
  });
});

describe('values', () => {
  const tainted = (value: string): Program =>
    onHosts({ group: { taints: [{ key: 'dedicated', value, effect: 'NoExecute' }] } });
  const taints = '~ NodeGroup database | nodeTemplate.taints | ';
  const logged = (path: string): Program =>
    onHosts({ deckhouse: { controlPlaneManager: { apiserver: { auditLog: { path } } } } });

  it('of list entries are shown', () => {
    expect(rows(tainted('a'), tainted('b'))).toEqual([
      `${taints}- {effect: NoExecute, key: dedicated, value: a} + {effect: NoExecute, key: dedicated, value: b}`,
    ]);
  });

  it('of a new taint are shown next to its effect', () => {
    expect(rows(onHosts(), tainted('a'))).toEqual([
      expect.stringContaining('evicted'),
      `${taints}+ {effect: NoExecute, key: dedicated, value: a}`,
    ]);
  });

  it('that are empty are visible', () => {
    expect(rows(onHosts(), onHosts({ group: { labels: { tier: '' } } }))).toEqual([
      '~ NodeGroup database | nodeTemplate.labels.tier | none -> ""',
    ]);
  });

  it('that are the Deckhouse default are not shown as absent', () => {
    expect(rows(logged('/var/log/kube-audit'), logged('/var/log/a')).join()).toContain(
      '/var/log/kube-audit -> /var/log/a',
    );
  });

  it('that are long are shown where they differ', () => {
    const long = (end: string): Program => logged(`/var/log/${'long/'.repeat(9)}${end}`);
    expect(rows(long('a'), long('b')).join()).toContain('| ...long/long/a -> ...long/long/b |');
  });
});

describe('items added or removed as a whole', () => {
  const NODES = 'adds or removes nodes';

  it('a static worker', () => {
    expect(rows(onHosts({ workers: [] }), onHosts())).toEqual([
      `+ NodeGroup worker | ${NODES}`,
      `+ StaticInstance worker-0 | ${NODES}`,
    ]);
  });

  it('a group without its own nodes has no effect', () => {
    expect(rows(onHosts({ group: false }), onHosts())).toEqual(['+ NodeGroup database']);
  });

  it('module settings have the effect of their fields', () => {
    const cni = (deckhouse: DeckhouseProps): Program => onHosts({ deckhouse });
    expect(rows(cni({ cni: Cni.cilium({ tunnelMode: 'VXLAN' }) }), cni({}))).toEqual([
      expect.stringMatching(/^- ModuleConfig cni-cilium \| Pods may be unreachable/),
    ]);
  });

  it('a machine in the cloud', () => {
    const workers = (count: number): Program => inYandex({ workers: { count, cores: 4, memory: 16 } });
    expect(rows(workers(2), workers(3))).toContain(`+ machine worker-2 | ${NODES}`);
  });

  it('a dhctl group has one row, and is accepted as a whole while a runbook is pending', () => {
    const instanceClass = { cores: 4, memory: 8192, imageID: 'fd80example0image000' };
    const cloud = { nodeGroups: [{ name: 'front', replicas: 2, instanceClass }] };
    const lock = adopted(inCloud(), folder());
    const program = inCloud({ cloud, release: '1.77' });
    const { text } = changed(program, lock);
    expect(rowsOf(text).filter((row) => row.includes('nodeGroups') && row.startsWith('~'))).toEqual([
      expect.stringContaining(`nodeGroups.front.replicas | none -> 2 | ${NODES}`),
    ]);
    const wanted = recordOf(program);
    const { record } = takeChanges(recordOf(inCloud()), wanted, ({ delivery }) => delivery === 'interactive');
    expect(compareClusters(record, wanted).map(({ subject }) => subject)).toEqual([
      'release',
      'Kubernetes',
      'ModuleConfig control-plane-manager',
      'NodeGroup front',
    ]);
  });
});

it('notes that a runbook pauses the Deckhouse converge, if there is one', () => {
  const text = (before: Program, after: Program, place: string): string =>
    changed(after, adopted(before, mkdtempSync(join(folder(), place)))).text;
  expect(text(inCloud(), inCloud({ masters: 5 }), 'cloud')).toContain('pauses the hourly converge');
  expect(text(onHosts(), onHosts({ masters: 5 }), 'hosts')).not.toContain('converge');
});

describe('a node that stays, and loses its StaticInstance', () => {
  const [first, second] = workersOf(2);

  it.each([
    ['master-1', onHosts({ workers: workersOf(2), bootstrapped: 3 })],
    ['worker-1', onHosts({ workers: [first!, { ...second!, bootstrapped: true }] })],
  ])('is rejected: %s', (name, program) => {
    const { code, text } = changed(program, adopted(onHosts({ workers: workersOf(2) }), folder()));
    expect([code, text]).toEqual([1, expect.stringMatching(`KV8511 .*node ${name} .*\n.*Deckhouse wipes a machine`)]);
  });

  it('is not confused with a node that never had one', () => {
    const more = onHosts({ bootstrapped: 3, workers: workersOf(2) });
    expect(rows(onHosts({ bootstrapped: 3 }), more).join()).not.toMatch(/node master|cleans? up/);
  });
});

describe('security group rules', () => {
  const RULE = 'yandex_vpc_security_group_rule.prod_masters_ingress';
  const office = inYandex({ apiClients: ['10.0.0.0/9', '192.0.2.0/24'] });
  const moved = inYandex({ apiClients: ['10.0.0.0/9', '198.51.100.0/24'] });

  it('show added and removed networks', () => {
    expect(rows(office, moved)).toEqual([`~ ${RULE}_api | v4_cidr_blocks | - 192.0.2.0/24 + 198.51.100.0/24`]);
  });

  it('show what they allow when added or removed', () => {
    const [closed, open] = [{ sshClients: [] }, { sshClients: ['192.0.2.0/24'] }].map((change) =>
      recordOf((app) => {
        inYandex(change)(app);
        if (change.sshClients.length === 0) Findings.of(app).acknowledge('KV7125', 'nothing logs in');
      }),
    );
    expect(rowsBetween(closed!, open!)).toContain(`+ ${RULE}_ssh | TCP 22 from 192.0.2.0/24`);
    expect(rowsBetween(open!, closed!)).toContain(`- ${RULE}_ssh | TCP 22 from 192.0.2.0/24`);
    expect(rowsBetween(closed!, recordOf(inYandex({ podNetworkPorts: [4789] }))).join()).toContain(
      '| UDP 4789 from prod_workers',
    );
  });

  it("differ from an older lock's digests only if they have changed", () => {
    const now = recordOf(office);
    const digests = Object.entries(now.contents!).map(
      ([key, values]) => [key, key.includes('security_group') ? digestsIn(values) : values] as const,
    );
    const changes = compareClusters({ ...now, contents: Object.fromEntries(digests) }, recordOf(moved));
    expect(changes.map(toChange)).toEqual([
      { subject: `${RULE}_api`, property: 'v4_cidr_blocks', effect: 'in place', delivery: 'stack' },
    ]);
  });
});

describe('a long list', () => {
  const keys = (count: number, first = 0): readonly string[] =>
    Array.from({ length: count }, (_, i) => `dedicated-${first + i}.example.com`);
  const tolerating = (customTolerationKeys: readonly string[]): Program =>
    onHosts({ deckhouse: { global: { modules: { placement: { customTolerationKeys } } } } });
  const CHANGE = '- dedicated-0.example.com + dedicated-9.example.com';

  it('shows added and removed entries, also in Markdown', () => {
    const lock = adopted(tolerating(keys(9)), folder());
    const { text, app } = changed(tolerating(keys(9, 1)), lock);
    expect(rowsOf(text)).toEqual([`~ ModuleConfig global | modules.placement.customTolerationKeys | ${CHANGE}`]);
    expect(kvorum('plan', '--markdown', '--lock', lock, '--output', app.kvorumOutdir).out).toContain(`| ${CHANGE} |`);
  });

  it('is not truncated when it is new', () => {
    expect(rows(onHosts(), tolerating(keys(9))).join()).toContain(
      '+ dedicated-7.example.com + dedicated-8.example.com',
    );
  });

  it('has digests in place of secrets and long strings', () => {
    const digest: unknown = expect.stringMatching(/^#[0-9a-f]{8}$/);
    const users = [
      { login: 'a', password: SecretValue.fromEnv('PASSWORD').placeholder },
      { login: 'b', certificate: 'one\ntwo', token: 'x'.repeat(101) },
    ];
    expect(contentsOf({ users })).toEqual({
      users: [
        { login: 'a', password: digest },
        { login: 'b', certificate: digest, token: digest },
      ],
    });
  });

  it('is a single digest if it would bloat the lock', () => {
    expect(contentsOf({ keys: keys(100) }).keys).toMatch(/^#[0-9a-f]{8}$/);
  });
});
