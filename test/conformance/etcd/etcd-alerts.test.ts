import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { App, Chart, Testing, Yaml } from 'cdk8s';
import { EtcdAlerts, EtcdBackup, EtcdDefragmentation, EtcdVersion } from 'kvorum/etcd';

import { run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { newFolder, removeFolder } from '../../support/folders';

/** The PrometheusRule among the objects that something creates in kube-system. */
function ruleOf(create: (chart: Chart) => unknown): { readonly spec: object } {
  const chart = new Chart(new App(), 'etcd', { namespace: 'kube-system' });
  create(chart);
  return Testing.synth(chart).find(({ kind }) => kind === 'PrometheusRule');
}

/** Series by their names and labels; a value lasts, and others are in the notation of promtool. */
type Series = Readonly<Record<string, number | string>>;

/** A case: the series, the minute, and the alerts that fire then, with how often they do. */
type Case = readonly [what: string, series: Series, minute: number, alerts: Readonly<Record<string, number>>];

describeConformance('the etcd alerts', { judges: ['promtool'] }, () => {
  let folder: string;
  beforeEach(() => {
    folder = newFolder();
  });
  afterEach(() => removeFolder(folder));

  /** What promtool says of a case. */
  async function verdict(rule: { readonly spec: object }, [, series, minute, alerts]: Case): Promise<string> {
    writeFileSync(join(folder, 'rules.yaml'), Yaml.stringify(rule.spec));
    const samples = Object.entries(alerts).map(([name, value]) => ({ labels: `{alertname="${name}"}`, value }));
    const test = {
      interval: '1m',
      input_series: Object.entries(series).map(([name, values]) => ({
        series: name,
        values: typeof values === 'number' ? `${values}x${minute + 1}` : values,
      })),
      promql_expr_test: [
        {
          expr: 'count by (alertname) (ALERTS{alertstate="firing"})',
          eval_time: `${minute}m`,
          exp_samples: samples,
        },
      ],
    };
    const file = join(folder, 'test.yaml');
    writeFileSync(file, Yaml.stringify({ rule_files: ['rules.yaml'], evaluation_interval: '1m', tests: [test] }));
    const { code, stdout, stderr } = await run(judge('promtool'), ['test', 'rules', file]);
    return code === 0 ? 'as expected' : `${stdout}${stderr}`;
  }

  describe('for members', () => {
    const leaders = (...values: readonly number[]): Series =>
      Object.fromEntries(values.map((value, i) => [`etcd_server_has_leader{job="kube-etcd",instance="${i}"}`, value]));
    const database = (size: number): Series => ({
      'etcd_mvcc_db_total_size_in_bytes{job="kube-etcd",instance="0"}': size,
      'etcd_server_quota_backend_bytes{job="kube-etcd",instance="0"}': 100,
    });
    /** A disk of whose writes every second one takes so many seconds or less. */
    const disk = (seconds: number): Series =>
      Object.fromEntries(
        [0.01, 0.1, 0.2, '+Inf'].map((le) => {
          const step = typeof le === 'string' || le >= seconds ? 20 : 10;
          return [
            `etcd_disk_wal_fsync_duration_seconds_bucket{job="kube-etcd",instance="0",le="${le}"}`,
            `0+${step}x30`,
          ];
        }),
      );

    it.each<readonly [1 | 3 | 5, ...Case]>([
      [3, 'all is well', { ...leaders(1, 1, 1), ...database(50), ...disk(0.01) }, 20, {}],
      [3, 'one is gone', leaders(1, 1), 5, { EtcdQuorumAtRisk: 1 }],
      [
        3,
        'one was gone for a minute',
        { ...leaders(1, 1), 'etcd_server_has_leader{job="kube-etcd",instance="2"}': '1 _ 1x9' },
        9,
        {},
      ],
      [3, 'there is no leader', leaders(0, 0, 0), 5, { EtcdQuorumAtRisk: 1 }],
      [3, 'all are gone', {}, 5, { EtcdQuorumAtRisk: 1 }],
      [5, 'all is well', leaders(1, 1, 1, 1, 1), 20, {}],
      [5, 'one is gone', leaders(1, 1, 1, 1), 20, { EtcdMemberMissing: 1 }],
      [5, 'two are gone', leaders(1, 1, 1), 20, { EtcdQuorumAtRisk: 1 }],
      [1, 'all is well', leaders(1), 20, {}],
      [1, 'it is gone', {}, 5, { EtcdQuorumAtRisk: 1 }],
      [1, 'its database grows', { ...leaders(1), ...database(81) }, 20, { EtcdDatabaseNearQuota: 1 }],
      [1, 'its database is nearly full', { ...leaders(1), ...database(96) }, 20, { EtcdDatabaseNearQuota: 2 }],
      [1, 'its disk is slow', { ...leaders(1), ...disk(0.2) }, 20, { EtcdDiskSlow: 1 }],
    ])('with %i members: %s', async (members, ...given) => {
      const rule = ruleOf((chart) => new EtcdAlerts(chart, 'etcd', { members }));
      expect(await verdict(rule, given)).toBe('as expected');
    });
  });

  describe('for CronJobs', () => {
    const toolImage = 'docker.io/curlimages/curl:8.14.1';
    const series = (values: Readonly<Record<string, number | string>>, cronjob = 'care'): Series =>
      Object.fromEntries(
        Object.entries({ info: 1, spec_suspend: 0, next_schedule_time: 1e9, ...values }).map(([name, value]) => [
          `kube_cronjob_${name}{namespace="kube-system",cronjob="${cronjob}"}`,
          value,
        ]),
      );
    const DAY = 24 * 60;
    const cases: readonly Case[] = [
      ['it runs', series({ status_last_schedule_time: 100, status_last_successful_time: 160 }), DAY + 10, {}],
      ['it has not run yet', series({}), DAY + 10, {}],
      [
        'the last run has failed',
        series({ status_last_schedule_time: 1000, status_last_successful_time: 160 }),
        70,
        { EtcdCronJobFailed: 1 },
      ],
      ['no run has ever been good', series({ status_last_schedule_time: 1000 }), 70, { EtcdCronJobFailed: 1 }],
      [
        'a run takes an hour',
        series({ status_last_schedule_time: 1000, status_last_successful_time: '160x60 4600x10' }),
        70,
        {},
      ],
      ['it does not start', series({ next_schedule_time: 600 }), 60, { EtcdCronJobNotStarted: 1 }],
      ['it has been suspended for an hour', series({ spec_suspend: 1 }), 60, {}],
      ['it has been suspended for a day', series({ spec_suspend: 1 }), DAY + 1, { EtcdCronJobSuspended: 1 }],
      ['it is gone', {}, DAY + 1, { EtcdCronJobSuspended: 1 }],
    ];

    it.each(cases)('%s', async (...given) => {
      const rule = ruleOf((chart) => new EtcdDefragmentation(chart, 'care', { toolImage, alerts: {} }));
      expect(await verdict(rule, given)).toBe('as expected');
    });

    it('a day of failed backups is urgent, a day of failed drills is not', async () => {
      const image = 'registry.example.com/etcd:3.6.5-0';
      const rule = ruleOf((chart) => {
        const version = EtcdVersion.V3_6;
        const props = { version, image, toolImage, hostPath: '/var/backups/etcd', node: 'master-0' };
        return new EtcdBackup(chart, 'backup', { ...props, drill: {}, alerts: {} });
      });
      const failed = { status_last_schedule_time: 1000, status_last_successful_time: 160 };
      const all = { ...series(failed, 'backup'), ...series(failed, 'backup-drill') };
      expect(await verdict(rule, ['', all, 70, { EtcdCronJobFailed: 2 }])).toBe('as expected');
      expect(await verdict(rule, ['', all, DAY + 20, { EtcdCronJobFailed: 3 }])).toBe('as expected');
    });
  });
});
