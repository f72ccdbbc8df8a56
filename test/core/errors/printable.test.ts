import { load } from 'js-yaml';

import { KvorumError } from '../../../lib/core';
import { CORE } from '../../../lib/core/errors/codes';
import { show } from '../../../lib/core/errors/format';
import { toPrintable } from '../../../lib/core/errors/printable';
import { serializeDocument } from '../../../lib/core/output/yaml';

const HOSTILE = [
  '\u001b[31m',
  '\u0007',
  '\u007f',
  '\u0085',
  '\u009b31m',
  '\u200b',
  '\u202e',
  '\u2066',
  '\u2028',
  '\ufeff',
];

describe('terminal control characters and invisible characters', () => {
  it.each(HOSTILE.map((text) => [JSON.stringify(toPrintable(text)), text]))('%s is escaped', (_name, text) => {
    const shown = [
      show(`a${text}b`),
      new KvorumError(CORE.wrongType, `path${text}`, { message: text, given: text, fix: text }).message,
    ];
    for (const line of shown) expect(line).not.toContain(text);
  });

  it.each(HOSTILE.map((text) => [JSON.stringify(toPrintable(text)), text]))(
    'in YAML %s is written as an escape, in values and keys',
    (_name, text) => {
      const document = { data: { key: `a${text}b`, [`k${text}`]: 'x' } };
      const written = serializeDocument(document);
      expect(written).not.toContain(text);
      expect(load(written)).toEqual(document);
    },
  );

  it('line breaks, letters of all scripts and joined characters are kept', () => {
    const text = 'Привет\nmañana 你好 👨‍👩‍👧 نیم‌فاصله';
    expect(toPrintable(text)).toBe(text);
    expect(serializeDocument({ text })).not.toContain('\\u');
  });

  it('a lone surrogate is escaped', () => {
    expect(toPrintable('a\ud800b')).toBe('a\\ud800b');
  });
});
