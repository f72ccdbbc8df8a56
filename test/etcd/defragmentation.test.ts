import { App, Chart } from 'cdk8s';
import { EtcdAlerts, EtcdDefragmentation } from 'kvorum/etcd';
import type { EtcdAlertsProps, EtcdDefragmentationProps } from 'kvorum/etcd';

import { codeAndProperty } from '../support/errors';
import { manifestsOf } from '../support/manifests';
import { refusedBy } from './refused';

const toolImage = 'docker.io/curlimages/curl:8.14.1';

describe('EtcdDefragmentation', () => {
  function objectsOf(props: Partial<EtcdDefragmentationProps> = {}) {
    const chart = new Chart(new App(), 'etcd', { namespace: 'kube-system' });
    new EtcdDefragmentation(chart, 'etcd-defragmentation', { toolImage, ...props });
    return manifestsOf(chart);
  }

  it('is a CronJob that runs on a control-plane node, and writes nothing there', () => {
    const [job, ...more] = objectsOf() as any[];
    expect(more).toEqual([]);
    expect(job).toMatchObject({
      kind: 'CronJob',
      metadata: { name: 'etcd-defragmentation', labels: { 'app.kubernetes.io/name': 'etcd-defragmentation' } },
      spec: { schedule: '30 1 * * *', timeZone: 'Etc/UTC', concurrencyPolicy: 'Forbid' },
    });
    const pod = job.spec.jobTemplate.spec.template.spec;
    expect(pod.nodeSelector).toEqual({ 'node-role.kubernetes.io/control-plane': '' });
    const [{ volumeMounts, env }] = pod.containers;
    expect(volumeMounts).toEqual([
      { name: 'work', mountPath: '/scratch' },
      { name: 'pki', mountPath: '/pki', readOnly: true },
    ]);
    expect(env).toContainEqual({ name: 'ENDPOINT', value: 'https://$(HOST_IP):2379' });
    expect(env).toContainEqual({ name: 'MINIMUM_UNUSED', value: '30' });
  });

  it('has alerts on request', () => {
    const [, rule] = objectsOf({ alerts: { labels: { release: 'monitoring' } } }) as any[];
    expect(rule).toMatchObject({
      apiVersion: 'monitoring.coreos.com/v1',
      kind: 'PrometheusRule',
      metadata: { name: 'etcd-defragmentation', namespace: 'kube-system', labels: { release: 'monitoring' } },
    });
  });

  it.each([
    [{ toolImage: 'curlimages/curl' }, 'KV4502 toolImage'],
    [{ schedule: '@often' }, 'KV1306 schedule'],
    [{ timeZone: 'MSK' }, 'KV4529 timeZone'],
    [{ endpoint: 'https://127.0.0.1:2379' }, 'KV4527 endpoint'],
    [{ minimumUnused: 0 }, 'KV1205 minimumUnused'],
    [{ name: 'x'.repeat(53) }, 'KV1205 name'],
    [{ alerts: { labels: { 'a b': 'c' } } }, 'KV1206 alerts.labels key'],
  ])('is rejected with %j', (props, code) => {
    const given = { toolImage, ...props };
    expect(refusedBy((chart) => new EtcdDefragmentation(chart, 'x', given)).map(codeAndProperty)).toEqual([code]);
  });

  it.each([{}, { schedule: '@weekly', ipFamily: 'IPv6', minimumUnused: 50 }] as const)('accepts %j', (props) => {
    expect(refusedBy((chart) => new EtcdDefragmentation(chart, 'x', { toolImage, ...props }))).toEqual([]);
  });
});

describe('EtcdAlerts', () => {
  it('is a PrometheusRule for the given number of members', () => {
    const chart = new Chart(new App(), 'etcd', { namespace: 'monitoring' });
    new EtcdAlerts(chart, 'etcd', { members: 5, job: 'kube-etcd', labels: { release: 'monitoring' } });
    const [rule, ...more] = manifestsOf(chart) as any[];
    expect(more).toEqual([]);
    expect(rule.metadata).toEqual({ name: 'etcd', namespace: 'monitoring', labels: { release: 'monitoring' } });
    const { rules } = rule.spec.groups[0];
    expect(rules.map((r: any) => [r.alert, r.labels.severity])).toEqual([
      ['EtcdQuorumAtRisk', 'critical'],
      ['EtcdMemberMissing', 'warning'],
      ['EtcdDatabaseNearQuota', 'warning'],
      ['EtcdDatabaseNearQuota', 'critical'],
      ['EtcdDiskSlow', 'warning'],
    ]);
    expect(rules.filter((r: any) => !r.expr.includes('job=~"kube-etcd"'))).toEqual([]);
  });

  it.each([
    [{ members: 2 }, 'KV1204 members'],
    [{ members: 3, job: 'a"} or vector(1)' }, 'KV1206 job'],
    [undefined, 'KV1203'],
  ])('is rejected with %j', (props, code) => {
    const make = (chart: Chart) => new EtcdAlerts(chart, 'etcd', props as EtcdAlertsProps);
    expect(refusedBy(make).map(codeAndProperty)).toEqual([code]);
  });
});
