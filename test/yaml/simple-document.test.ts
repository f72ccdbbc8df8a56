import { compose } from '../../lib/yaml/kubernetes/compose';
import type { SourceNode } from '../../lib/yaml/kubernetes/node';
import { simpleDocument } from '../../lib/yaml/kubernetes/simple-document';
import { parseYaml } from '../../lib/yaml/parser';

const SAMPLES = [
  '# head\napiVersion: v1 # why\nkind: A\n\nmetadata:\n  name: a-1\n  labels:\n    a.io/b: ""\n  empty:\nn: 0x1F\n',
  "a:\n- b: 1\n  c:\n  - --d=http://e:1/#f g\n  - 'h: i'\n-   j: no\n    k: ~\nl:\n  - 1.5\n  # имя\n  - m n\n",
  'a: { b: c, d: [1, \'*\', { e: "f" }], g: {} }\nh:\n  - [ ]\n  - {i: true}\n',
  'a:\n  b: |\n    one\n\n      # two\n    \n  c: |-\n   three\n\nd:\n- |\n  four\n- e: |\n    five\n',
  '  a: 1\n  b:\n     c: .5\n  1: d',
];
const PIECES = [
  ...' \n:-#|>\'"[]{},&*!?%@`\\~.a1\t\r\u0085\u00a0\u2028\ufeffя',
  ...[
    '  ',
    '\n ',
    '\n  ',
    '\n    ',
    ': ',
    '- ',
    ' #',
    '\n- ',
    'a: ',
    '\na: 1',
    '|\n',
    '<<',
    '---',
    '...',
    'null',
    '.inf',
  ],
];

/** Everything that a node says, whatever the classes and the order of its fields. */
function described(node: SourceNode): unknown {
  const { type, start, end } = node;
  if (type === 'scalar') return [typeof node.value, node.value, node.isInteger, start, end];
  if (type === 'list') return [type, node.items.map(described), start, end];
  const entries = node.entries.map(({ key, keySpan, value }) => [key, keySpan.start, keySpan.end, described(value)]);
  return [type, entries, node.repeated.length, node.isMerged, start, end];
}

function byParser(text: string): string {
  try {
    const { root, rest } = parseYaml(text, { dialect: 'v2' });
    return JSON.stringify(rest ?? described(compose(root!)));
  } catch (e) {
    return String(e);
  }
}

it.each(SAMPLES)('reads %j as the parser does', (text) => {
  expect(JSON.stringify(described(simpleDocument(text)!))).toBe(byParser(text));
});

it.each(SAMPLES)('agrees with the parser, or gives up, wherever %j is changed', (sample) => {
  const texts = [...sample, ''].flatMap((_, at) => [
    sample.slice(0, at),
    ...['', ...PIECES].flatMap((piece) => [0, 1].map((cut) => sample.slice(0, at) + piece + sample.slice(at + cut))),
  ]);
  const read = texts.flatMap((text) => {
    const node = simpleDocument(text);
    return node === undefined ? [] : [[text, JSON.stringify(described(node))] as const];
  });
  expect(read.length).toBeGreaterThan(texts.length / 20);
  expect(read.filter(([text, nodes]) => nodes !== byParser(text)).slice(0, 5)).toEqual([]);
});

it.each([
  ['brackets', `a: ${'['.repeat(30_000)}`],
  ['objects', Array.from({ length: 100 }, (_, i) => `${' '.repeat(i)}a:\n`).join('')],
])('leaves deep %s to the parser', (_, text) => {
  expect(simpleDocument(text)).toBeUndefined();
});
