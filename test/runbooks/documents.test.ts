import { EtcdVersion } from 'kvorum/etcd';
import type { ClusterShape, Plan } from 'kvorum/operations';
import { Operation, runbooksOf } from 'kvorum/operations';

import { hostBlocks } from './host-blocks';
import { planOf } from './plan-of';
import { deckhouseShape, etcdShape, hosts, kubeadmShape } from './shapes';

const plan = Operation.replaceMaster().plan(kubeadmShape(3)) as Plan;

/** The shell texts of a document. */
function blocksOf(document: string): readonly string[] {
  return [...document.matchAll(/```sh\n([\s\S]*?)\n```/g)].map(([, block = '']) => block);
}

test('documents and script have the same steps, in the same order', () => {
  const calls = [...plan.script().matchAll(/^step ([\w.-]+) /gm)].map(([, id]) => id);
  expect(calls).toEqual(plan.steps.map(({ id }) => id));
  for (const language of ['en', 'ru'] as const) {
    const titles = [...plan.markdown(language).matchAll(/^### \d+\. (.*)$/gm)].map(([, title]) => title);
    expect(titles).toEqual(plan.steps.map(({ title }) => title[language]));
  }
  expect(blocksOf(plan.markdown('en'))).toEqual(blocksOf(plan.markdown('ru')));
});

/** A function with its comment, other than the one that wraps a block of a document. */
const DEFINITION = /^(?:#.*\n)*(?!step\()\w+\(\) [{(](?:.*\}|\n[^]*?^[})])\n/gm;
const withoutFunctions = (code: string): string => code.replace(DEFINITION, '');

test('each command in a document is also in the script', () => {
  const script = plan.script();
  for (const { commands } of plan.steps) {
    for (const command of commands) {
      if (!('run' in command) || script.includes(command.run)) continue;
      // The script defines the functions that several commands share in another place.
      for (const definition of command.run.match(DEFINITION) ?? []) expect(script).toContain(definition);
      expect(hostBlocks(script).map(withoutFunctions)).toContain(withoutFunctions(`${command.run}\n`));
    }
  }
});

test('commands in a document name their host: only functions have arguments', () => {
  const away = Operation.scaleMasters({ to: ['master-1'] }).plan(kubeadmShape(3)) as Plan;
  expect(away.markdown()).toContain('kubectl drain master-3 --ignore-daemonsets');
  expect(plan.markdown()).toContain('kubectl delete node "$dead"');
  for (const { name, text } of runbooksOf(kubeadmShape(3))) {
    if (name.endsWith('.md')) expect([name, withoutFunctions(text()).includes('"$1"')]).toEqual([name, false]);
  }
});

test("a document explains a step's host, but no variable that the commands set", () => {
  const repair = (Operation.repairApiServer().plan(kubeadmShape(3)) as Plan).markdown();
  expect(repair).toContain('- `master`: the master whose API server does not start');
  expect(repair).toContain('policy=$(');
  expect(repair).not.toContain('- `policy`:');
});

test('a Russian document explains its variables in Russian', () => {
  const workers = [{ name: 'worker-1', address: '10.0.0.31' }];
  const shapes = [
    kubeadmShape(3),
    etcdShape(3),
    deckhouseShape(3, { workers }),
    deckhouseShape(3, { machines: 'cloud' }),
  ];
  const documents = shapes.flatMap((shape) => runbooksOf(shape).filter(({ name }) => name.endsWith('.ru.md')));
  const plans = [
    Operation.upgradeKubernetes({ to: '1.35.1', programs: '/opt/bin' }).plan(kubeadmShape(3)),
    Operation.upgradeEtcd({ to: EtcdVersion.V3_6, programs: '/opt/bin' }).plan(etcdShape(3)),
  ] as Plan[];
  const texts = [...documents.map(({ text }) => text()), ...plans.map((one) => one.markdown('ru'))];
  const lines = texts.flatMap((text) => text.match(/^- `\w+`: .*$/gm) ?? []);
  expect(lines.length).toBeGreaterThan(10);
  expect(lines.filter((line) => !/[а-я]{3}/.test(line))).toEqual([]);
});

test('a document has a setup line for each host on which commands are run', () => {
  const workers = [{ name: 'worker-1', address: '10.0.0.31' }];
  const linesOf = (operation: Operation): string =>
    [...(operation.plan(deckhouseShape(1, { workers })) as Plan).markdown().matchAll(/^\| (\S+) \| `host=/gm)]
      .map(([, name]) => name)
      .join(' ');
  expect(linesOf(Operation.scaleMasters({ to: hosts(3) }))).toBe('master-1 master-2 master-3');
  expect(linesOf(Operation.removeNodes())).toBe('master-1 worker-1');
  expect(linesOf(Operation.removeNodes({ nodes: ['worker-1'] }))).toBe('master-1 worker-1');
  expect(linesOf(Operation.backUp())).toBe('master-1');
});

test.each([kubeadmShape(1), kubeadmShape(5), etcdShape(3)])('no runbook has an unfilled value', (shape) => {
  for (const { name, text } of runbooksOf(shape)) {
    const content = text();
    expect([name, /undefined|\[object|NaN/.exec(content)]).toEqual([name, null]);
    expect([name, content.endsWith('\n') && !content.endsWith('\n\n')]).toEqual([name, true]);
  }
});

test('a document distinguishes what the operator must do from what they must check', () => {
  const sections = plan.markdown('en').split(/^### /m).slice(1);
  const labels = sections.map((section) => /^\*\*(Your task|Expected result):/m.exec(section)?.[1]);
  expect(labels).toEqual(plan.steps.map(({ isByHand }) => (isByHand === true ? 'Your task' : 'Expected result')));
  expect(labels).toContain('Your task');
});

test('a document warns where the cluster has no member to spare', () => {
  const two = Operation.scaleMasters({ to: ['master-1'] }).plan(kubeadmShape(3)) as Plan;
  expect(two.markdown()).toContain(
    'members 2, alive 2, needed 2, spare 0 **No failure can be tolerated now: do not restart any other master.**',
  );
  const restore = Operation.restoreCluster().plan(kubeadmShape(3)) as Plan;
  expect(restore.markdown()).toContain('**The cluster is unavailable.**');
});

test('when the members of an external etcd change, the API servers need a new list', () => {
  const endOf = (shape: ClusterShape): readonly boolean[] =>
    [Operation.replaceMaster(), Operation.scaleMasters({ to: hosts(5) })].map((operation) =>
      (operation.plan(shape) as Plan).markdown().includes('change-etcd-servers'),
    );
  expect(endOf(etcdShape(3))).toEqual([true, true]);
  // There each API server has the member of its own host.
  expect(endOf(kubeadmShape(3))).toEqual([false, false]);
});

test("the script ends its journal with the plan's digest", () => {
  expect(plan.script()).toContain(`plan=${plan.hash}\n`);
  expect(plan.script()).toContain('note "END $plan"');
});

test.each([
  [EtcdVersion.V3_4, 'Stop every API server of this etcd before'],
  [EtcdVersion.V3_6, 'API servers may run on'],
])('the restore document for an external etcd %s explains what to do with the API servers', (version, words) => {
  const plan = planOf(Operation.restoreCluster(), etcdShape(3, version));
  expect(plan.markdown()).toContain(words);
  expect(planOf(Operation.restoreCluster(), kubeadmShape(3)).markdown()).not.toContain(words);
});
