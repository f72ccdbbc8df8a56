/** What the plan does with each change of the table. test/conformance/kubeadm/law delivers them to mock hosts. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';

import { loadAll } from 'js-yaml';

import { textsBelow } from '../../support/folders';
import { CHANGES, propsOf } from './changes';
import type { Outcome } from './changes';
import { useProject } from './project';
import type { Output } from './project';

const synth = useProject();
const API = join(__dirname, '../../../docs/api');
const REPORTS = Object.values(textsBelow(API)).join('');

function propsOfInterface(name: string): readonly string[] {
  const [, parents, body] = new RegExp(`^export interface ${name}(?: extends (.+))? \\{$([^]*?)^\\}`, 'm').exec(
    REPORTS,
  )!;
  return [...(parents?.split(', ').flatMap(propsOfInterface) ?? []), ...(body.match(/(?<=^ {4}readonly )\w+/gm) ?? [])];
}

/** The classes of a subpath that implement an interface, each with the type of its props. */
function classesOf(subpath: string, role: string): readonly (readonly string[])[] {
  const pattern = new RegExp(`^export class (\\w+) implements ${role}.*\\n(?: +constructor\\(props: (\\w+))?`, 'gm');
  return [...readFileSync(join(API, `${subpath}.api.md`), 'utf8').matchAll(pattern)].map((match) => match.slice(1));
}

test.each([
  ['Kubeadm', 'KubeadmProps'],
  ['ExistingHosts', 'ExistingHostsProps'],
  ['master', 'ExistingHost'],
  ['worker', 'ExistingWorker'],
  ['group', 'KubeadmHostGroup'],
  ...classesOf('balancer', 'IApiEndpoint'),
  ...classesOf('machine', 'IMachinePart'),
])('the table has a change for every prop of %s', (owner, props) => {
  const isRefused = CHANGES.some(({ key, outcome }) => key === owner && outcome === 'refused');
  const needed = isRefused || props === undefined ? [owner] : propsOfInterface(props).map((prop) => `${owner}.${prop}`);
  expect(needed.filter((key) => !CHANGES.some((change) => change.key === key))).toEqual([]);
});

const withOutcome = (...outcomes: readonly Outcome[]) => CHANGES.filter(({ outcome }) => outcomes.includes(outcome));

/** The rows that `kvorum apply` leaves in the plan. */
function openRows({ rows, read }: Output) {
  const { runbooks } = JSON.parse(read('plan.json'));
  return rows.filter(({ delivery, runbook }) => delivery === 'person' || runbooks[runbook!] === null);
}

/** What kubeadm reads only when it creates the cluster. */
const clusterSettings = ({ read }: Output) => loadAll(read('create/init.yaml')).slice(1);

/** What kubeadm reads only when a host joins. */
const registration = ({ folder, read }: Output, host: string) =>
  existsSync(join(folder, 'hosts', host)) && loadAll(read(`hosts/${host}/kubeadm.yaml`))[0].nodeRegistration;

test.each(withOutcome('refused'))('$title is refused', ({ before, after }) => {
  const deployed = synth(before);
  // Other codes would mean that the table has an invalid value.
  expect(() => synth(after, deployed)).toThrow(/KV(?:8511|8516|5650|5652|2002) /);
});

test.each(withOutcome('manual'))('$title keeps a row that says what to do', ({ before, after }) => {
  for (const [from, to] of [
    [before, after],
    [after, before],
  ]) {
    const advice = openRows(synth(to, synth(from))).map(({ fix, note }) => fix ?? note);
    expect(advice).not.toEqual([]);
    expect(advice).not.toContain(undefined);
  }
});

test.each(withOutcome('delivered'))('$title has a step for all that it changes', ({ before, after }) => {
  const deployed = synth(before);
  const changed = synth(after, deployed);
  const deliveries = changed.rows.map(({ delivery }) => delivery);
  expect(openRows(changed)).toEqual([]);
  if (!('Kubeadm.phase' in after) && !isDeepStrictEqual(clusterSettings(deployed), clusterSettings(changed))) {
    expect(deliveries).toContain('runbook');
  }
  const isReplaced = 'worker.name' in after || 'worker.address' in after;
  for (const host of isReplaced ? [] : ['master-0', 'worker-0']) {
    if (!isDeepStrictEqual(registration(deployed, host), registration(changed, host)))
      expect(deliveries).toContain(propsOf(after, 'Kubeadm').extraArgs?.kubelet ? 'host update' : 'node');
  }
});

test.each(withOutcome('manual').filter(({ key }) => key.startsWith('Kubeadm.')))(
  '$title holds back no other setting, and the runbook leaves it as it is',
  ({ before, after }) => {
    const flag = { 'Kubeadm.extraArgs': { etcd: { 'snapshot-count': '5000' } } };
    const deployed = synth(before);
    const [both, alone] = [synth({ ...after, ...flag }, deployed), synth({ ...before, ...flag }, deployed)];
    expect(openRows(both).map(({ effect }) => effect)).toEqual(['manual']);
    const settingsOf = ({ read }: Output) =>
      /^configuration='[^]*?'$/m.exec(read('runbooks/reconfigure-control-plane.sh'))![0];
    expect(settingsOf(both)).toContain('snapshot-count');
    expect(settingsOf(both)).toBe(settingsOf(alone));
  },
);
