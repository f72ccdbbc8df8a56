/** haproxy and keepalived read a secret that is filled into a copied file as one word. They name it as an unknown keyword. */
import { join } from 'node:path';

import type { SecretValue } from 'kvorum';
import { existingFile } from 'kvorum/existing';

import { HAPROXY, KEEPALIVED, put } from '../../existing/samples';
import { haproxyFaults, keepalivedFaults } from '../../judges/balancer';
import { freshFolder } from '../../support/folders';

const folder = freshFolder();
afterEach(() => delete process.env.WORD);

function filled(text: string, value: string): string {
  process.env.WORD = value;
  return (existingFile(join(put(folder(), { source: text }), 'source')) as SecretValue)._resolve();
}

const VALUES = ['made up #4', '123456', '*abc', '$a b'];

it.each([...VALUES, "it's", '{"a": "b"}', 'a\nb', 'a \\'])('haproxy reads %j', async (value) => {
  const text = filled(`${HAPROXY}  <secret:env:WORD>\n  "x<secret:env:WORD>"\n  'y<secret:env:WORD>'\n`, value);
  const said = await haproxyFaults(folder(), text);
  for (const start of ['', 'x', 'y']) expect(said).toContain(`unknown keyword '${start}${value}'`);
});

it.each(VALUES)('keepalived reads %j', async (value) => {
  const said = await keepalivedFaults(folder(), filled(`${KEEPALIVED}<secret:env:WORD>\n`, value), []);
  expect(said).toContain(`Unknown keyword '${value}'`);
});
