import { stripVTControlCharacters } from 'node:util';

import * as fc from 'fast-check';

import type { Change } from '../../lib/changes/change';
import { formatRows } from '../../lib/changes/change-report';
import { startObjectRow } from '../../lib/changes/target';
import { run } from '../../lib/cli/run';
import { PLAIN, styleOf } from '../../lib/core/terminal/style';
import { formatTable } from '../../lib/core/terminal/table';
import { StepCounter } from '../../lib/tools/apply/tasks/step-counter';
import { printableSink } from '../../lib/tools/system/text-sink';

const NARROW = { width: 80, hasColor: false };
const TERMINAL = { isTTY: true, columns: 80 };
const note = '/etc/kvorum/kubeadm.yaml, /etc/kvorum/patches/kubeletconfiguration.yaml, kubelet.service';
const machine = (name: string): Change => ({ ...startObjectRow(`machine/${name}`), effect: 'needs apply.sh', note });

beforeEach(() => jest.replaceProperty(process, 'env', {}));
afterEach(() => jest.restoreAllMocks());

test.each([
  [TERMINAL, {}, { width: 80, hasColor: true }],
  [TERMINAL, { NO_COLOR: '1', KVORUM_COLOR: '1' }, NARROW],
  [TERMINAL, { TERM: 'dumb' }, NARROW],
  [TERMINAL, { NO_COLOR: '', COLUMNS: '120' }, { width: 120, hasColor: true }],
  [{ isTTY: true, columns: 0 }, { COLUMNS: 'wide' }, { width: 80, hasColor: true }],
  [{}, { COLUMNS: '120' }, PLAIN],
])('the style of %j with %j', (stream, env, style) => {
  Object.assign(process.env, env);
  expect(styleOf(stream)).toEqual(style);
});

test('a terminal gets equal rows as one, within its width; a log gets a line for each', () => {
  const changes = [machine('master-0'), machine('master-1'), { ...machine('worker-0'), note: '/etc/hosts' }];
  expect(formatRows(changes, NARROW)).toEqual([
    '~ machine master-0, master-1    updates hosts over SSH, one at a time;',
    '                                /etc/kvorum/kubeadm.yaml,',
    '                                /etc/kvorum/patches/kubeletconfiguration.yaml,',
    '                                kubelet.service',
    '~ machine worker-0              updates hosts over SSH, one at a time;',
    '                                /etc/hosts',
  ]);
  expect(formatRows(changes)).toHaveLength(3);
});

test('a table keeps every word in order and fits, with or without color', async () => {
  const cell = fc.array(fc.stringMatching(/^[a-z]{1,50}$/), { maxLength: 6 }).map((words) => words.join(' '));
  await fc.assert(
    fc.property(fc.array(fc.tuple(cell, cell, cell)), fc.integer({ min: 60, max: 200 }), (cells, width) => {
      const rows = cells.map((row) => ({ cells: row, color: 'red' as const }));
      const lines = formatTable(rows, { width, hasColor: false });
      expect(lines.filter((line) => line.length > width - 2)).toEqual([]);
      expect(lines.join(' ').match(/\w+/g)).toEqual(cells.flat().join(' ').match(/\w+/g));
      expect(formatTable(rows, { width, hasColor: true }).map(stripVTControlCharacters)).toEqual(lines);
    }),
  );
});

test('colors reach a terminal, and other control sequences do not', () => {
  let screen = '';
  const sink = printableSink({ ...TERMINAL, write: (text) => (screen += text) });
  sink.write(formatRows([{ subject: 'host \u001b[8m', effect: 'in place', after: 'new' }], styleOf(sink)).join());
  expect(screen).toBe('\u001b[1;32m+ host \\u001b[8m\u001b[0m');
});

test.each(['help', 'help apply'])('%s fits a terminal', (command) => {
  let screen = '';
  const terminal = { ...TERMINAL, write: (text: string) => (screen += text) };
  expect(run(command.split(' '), terminal, terminal)).toBe(0);
  expect(screen.split('\n').filter((line) => line.length > 80)).toEqual([]);
});

test('steps keep the numbers of the list, also if one repeats, is not needed, or was not listed', () => {
  const lines: string[] = [];
  const step = (id: string) => ({ id, title: 'Do it' });
  const counter = new StepCounter({ write: (text) => lines.push(text.trim()) });
  counter.expect(['apply', 'upgrade', 'install', 'apply'].map(step));
  for (const id of ['apply', 'upgrade', 'network', 'apply']) counter.begin(step(id));
  expect(lines).toEqual([
    '[1/4] apply: Do it',
    '[2/4] upgrade: Do it',
    'network: Do it',
    '[3/4] install: nothing left to do',
    '[4/4] apply: Do it',
  ]);
});
