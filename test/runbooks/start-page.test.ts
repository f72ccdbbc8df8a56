/** The page with which the folder of runbooks begins. */
import { Testing } from 'cdk8s';
import { EtcdAlerts, EtcdDefragmentation } from 'kvorum/etcd';
import { runbooksOf } from 'kvorum/operations';

import { SHAPES } from './every-plan';
import { arbiterShape, etcdShape, kubeadmShape, mastersAlone } from './shapes';

interface AlertRules {
  readonly spec: {
    readonly groups?: readonly [{ readonly rules: readonly { alert: string; annotations: { description: string } }[] }];
  };
}

const PAGES = ['README.md', 'README.ru.md'] as const;

test.each(Object.entries(SHAPES))(
  '%s: the start page names files that are next to it, and every script',
  (_, shape) => {
    const files = runbooksOf(shape);
    const names = files.map(({ name }) => name);
    for (const page of PAGES) {
      const text = files.find(({ name }) => name === page)!.text();
      const scripts = new Set([...text.matchAll(/\.\/([\w-]+\.sh)/g)].map(([, name]) => name!));
      const links = [...text.matchAll(/\]\(([^)]+)\)/g)].map(([, name]) => name!);
      expect([...scripts, ...links].filter((name) => !names.includes(name))).toEqual([]);
      expect(names.filter((name) => name.endsWith('.sh') && !scripts.has(name))).toEqual([]);
    }
  },
);

test.each([
  ['a kubeadm cluster', kubeadmShape(3), ['renew-certificates', 'recover-quorum'], ['replace-arbiter']],
  ['masters without etcd', mastersAlone(3), ['renew-certificates'], ['recover-quorum', 'free-space']],
  ['an etcd of its own', etcdShape(3), ['recover-quorum'], ['renew-certificates', 'restore-objects']],
  [
    'Deckhouse with an arbiter',
    arbiterShape(),
    ['replace-arbiter', 'back-up-arbiter', 'renew-certificates'],
    ['repair-host'],
  ],
])('%s has the rows of its own runbooks', (_, shape, there, missing) => {
  const text = runbooksOf(shape)
    .find(({ name }) => name === 'README.md')!
    .text();
  expect(there.filter((name) => !text.includes(`./${name}.sh`))).toEqual([]);
  expect(missing.filter((name) => text.includes(name))).toEqual([]);
});

test('each alert refers to a section of the start page, and has a row there', () => {
  const chart = Testing.chart();
  new EtcdAlerts(chart, 'etcd', { members: 5 });
  new EtcdDefragmentation(chart, 'defragmentation', { toolImage: 'docker.io/curlimages/curl:8.14.1', alerts: {} });
  const rules = (Testing.synth(chart) as readonly AlertRules[]).flatMap(({ spec }) => spec.groups?.[0].rules ?? []);
  const page = runbooksOf(kubeadmShape(5))
    .find(({ name }) => name === 'README.md')!
    .text();
  expect(rules).toHaveLength(8);
  for (const { alert, annotations } of rules) {
    const [, section] = /See "(.+)" in runbooks\/README\.md/.exec(annotations.description) ?? [];
    expect(page.split('\n## ').find((part) => part.startsWith(`${section}\n`))).toContain(`\`${alert}\``);
  }
});
