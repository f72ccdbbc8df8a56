/** What bash does not check in status.sh until a rare branch runs, or never. */
import { runbooksOf } from 'kvorum/operations';

import { useProject } from '../../../kubeadm/law/project';
import { SHAPES } from '../../every-plan';
import { repeatedFunctions } from '../../host-blocks';
import { kubeadmShape } from '../../shapes';
import { keysProduced, keysRead } from './answer-keys';

const IN_CLOUD = kubeadmShape(3, { _machineScript: 'apply.sh' });
const SCRIPTS = [...Object.values(SHAPES), kubeadmShape(3, { virtualIp: '10.0.0.100' }), IN_CLOUD].map((shape) =>
  runbooksOf(shape)
    .find(({ name }) => name === 'status.sh')!
    .text(),
);

const distinct = (names: readonly string[]): readonly string[] => [...new Set(names)].sort();
const findAll = (pattern: RegExp): readonly string[] => distinct(SCRIPTS.flatMap((text) => text.match(pattern) ?? []));

describe('answers', () => {
  const synth = useProject();
  let all: readonly string[];
  beforeAll(() => {
    // Only a cluster with a lock is compared with its program.
    const settings = { 'Kubeadm.extraArgs': { kubelet: { v: '2' } }, 'Kubeadm.kubeProxy': { mode: 'nftables' } };
    all = [...SCRIPTS, synth(settings, synth(settings)).read('runbooks/status.sh')];
  });

  // The verdicts are shared, so a key may come from the questions of another kind of cluster.
  function findUnproducedKeys(scripts: readonly string[]): readonly string[] {
    const produced = new Set(scripts.flatMap(keysProduced));
    return distinct(scripts.flatMap(keysRead)).filter((key) => !produced.has(key));
  }

  test('every key that is read is also produced', () => {
    expect(findUnproducedKeys(all)).toEqual([]);
  });

  test.each([
    ['[$host low-space]', '[$host low_space]', 'low_space'],
    ['[$host stopped-kubelet]', '[$host stopped-kublet]', 'stopped-kublet'],
    ['[$host crashes-$1]', '[$host crashed-$1]', 'crashed-PROGRAM'],
    ['has_failed discovery', 'has_failed discover', 'discover'],
    ['" cordoned-node', '" cordoned-nodes', 'cordoned-nodes'],
    ["'^denied bootstrap", "'^deny bootstrap", 'deny'],
    ['$1 == "dns-port"', '$1 == "dns-ports"', 'dns-ports'],
    ['in listed-objects', 'in listed-object', 'listed-object'],
    ['echo "full ', 'echo "ful ', 'full'],
    ['request logs', 'request log', 'logs'],
    ['\nunscheduled {{', '\nunsheduled {{', 'unscheduled'],
  ])('the typo of %j as %j is found', (right, wrong, key) => {
    expect(findUnproducedKeys(all.map((text) => text.replaceAll(right, () => wrong)))).toEqual([key]);
  });
});

test('the ranks in use are exactly those of the table', () => {
  expect(findAll(/(?<=\$)RANK_\w+/g)).toEqual(findAll(/(?<=^ {2})RANK_\w+/gm));
});

test('every finding has a named rank and a known severity', () => {
  const calls = findAll(/(?<=(?:^ *|then |do |\) )found [a-z-]+ )\S+ \S+/gm);
  expect(calls).toContain('"$RANK_DISK" problem');
  expect(calls.filter((call) => !/^"\$(RANK_\w+|rank)" (problem|unknown|note|"\$severity")$/.test(call))).toEqual([]);
});

test('each function is defined once', () => {
  expect(distinct(SCRIPTS.flatMap(repeatedFunctions))).toEqual([]);
});
