import { ApiObject, Chart, Yaml } from 'cdk8s';

import { ClusterApp } from '../../../lib/app';
import { readSource } from '../../../lib/audit/reader/source';
import { serializeDocument, serializeStream, toYaml } from '../../../lib/core/output/yaml';
import { readDocuments } from '../../../lib/yaml/kubernetes/documents';
import type { SourceNode } from '../../../lib/yaml/kubernetes/node';
import { SEED } from '../../support/seed';
import { arbitraryDocuments } from '../../yaml/arbitrary-documents';

/** Texts that some reader of YAML takes for something else. */
const TEXTS = [
  ...['no', 'y', 'On', '~', 'null', '0777', '0b11', '0x1F', '1_000', '1.5', '1e3', '.5', '1.', '+1', '.inf'],
  ...['2024-01-01', '12:30:45', 'a: b', 'a #b', '*x', '&x', '!x', '%x', '@x', '`x', '|', '>', '-', '- x', '? x', '<<'],
  ...[
    '=',
    '',
    ' ',
    ' x',
    'x ',
    'x\n',
    '\nx',
    'x\n\n',
    'x \ny',
    '\tx',
    'x\r\ny',
    '\u2028',
    '\u0085',
    '---',
    '...',
    '{',
    '[',
  ],
];
const UNPRINTABLE = ['\u007f', '\u0085', '\u2028', '\u009f', '\ufeff', '\ufffe', '\u007f and ключ', '0o14', '-0o7'];

function plain(node: SourceNode | undefined): unknown {
  if (node?.type === 'map') return Object.fromEntries(node.entries.map(({ key, value }) => [key, plain(value)]));
  if (node?.type === 'list') return node.items.map((item) => plain(item));
  return node?.value;
}

/** What a reader of YAML 1.1 makes of a text. */
function read(text: string): unknown {
  const { root, problem } = readSource(text);
  expect(problem).toBeUndefined();
  return plain(root);
}

describe('YAML', () => {
  it.each(TEXTS)('%j survives a round trip', (text) => {
    expect(read(toYaml({ text, list: [text], rest: { [`k${text}`]: 1 } }))).toEqual({
      text,
      list: [text],
      rest: { [`k${text}`]: 1 },
    });
  });

  it.each(UNPRINTABLE)('%j, which YAML cannot represent verbatim, is written as JSON', (text) => {
    const document = toYaml({ text, rest: { [text]: 'x' } });
    expect(read(toYaml({ [text]: 1 }))).toEqual({ [text]: 1 });
    expect(document).toMatch(/^\{\n/);
    expect(JSON.parse(document)).toEqual({ text, rest: { [text]: 'x' } });
    expect(read(document)).toEqual({ text, rest: { [text]: 'x' } });
  });

  it('matches cdk8s for everything else', () => {
    const document = { apiVersion: 'v1', list: [1, true, null], text: 'x: y' };
    expect(serializeDocument(document)).toBe(Yaml.stringify(document));
  });

  it('writes repeated values in full each time', () => {
    const twice = { a: [1] };
    expect(toYaml({ x: twice, z: twice })).toBe('x:\n  a:\n    - 1\nz:\n  a:\n    - 1\n');
  });

  it("is written the same way in an app's manifests", () => {
    const app = new ClusterApp();
    const chart = new Chart(app, 'prod');
    new ApiObject(chart, 'Banner', {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'banner' },
      data: { text: '\u001b[31m\u007f' },
    });
    expect(read(app.synthYaml())).toMatchObject({ data: { text: '\u001b[31m\u007f' } });
  });
});

describe('strings that Kubernetes would misread if written as cdk8s does', () => {
  it.each([
    ['\tsmall\ncpu\n', 'a: |2\n  \tsmall\n  cpu\n'],
    ['0X1F', 'a: "0X1F"\n'],
    ['-_1', 'a: "-_1"\n'],
    [' \n', '{\n  "a": " \\n"\n}\n'],
    // Similar strings keep their form.
    ['small\n\tcpu\n', 'a: |\n  small\n  \tcpu\n'],
    ['0X1G', 'a: 0X1G\n'],
  ])('%j is written as %j', (a, text) => {
    expect(serializeDocument({ a })).toBe(text);
  });

  it('a file begins with a separator only if it has several documents, and the first is JSON', () => {
    const json = { a: '\u2028' };
    const starts = [[json, json], [json], [{ a: 1 }, json]].map((documents) => serializeStream(documents).slice(0, 2));
    expect(starts).toEqual(['--', '{\n', 'a:']);
  });

  it(`arbitrary strings come back through the reader that follows Go's (seed ${SEED})`, async () => {
    for (const document of await arbitraryDocuments(3000)) {
      expect(readDocuments(serializeDocument(document)).map(({ root }) => plain(root))).toEqual([document]);
    }
  });
});
