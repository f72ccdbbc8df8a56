import '../../../lib/cli/all-codes';
import { findingTypes } from '../../../lib/core';

describe('the suggested fix', () => {
  const kinds = findingTypes();

  test('is checked for the kinds of all modules', () => {
    const modules = new Set(kinds.map(({ code }) => code.slice(0, 3)));
    expect([...modules]).toEqual(expect.arrayContaining(['KV1', 'KV2', 'KV3', 'KV4', 'KV6']));
    expect(kinds.length).toBeGreaterThan(200);
  });

  test('exists for each kind', () => {
    const silent = kinds.filter(({ fix }) => fix === undefined);
    expect(silent.map(({ code, title }) => `${code}: ${title}`)).toEqual([]);
  });

  test('is one line that starts with a lowercase verb and has no final period', () => {
    // What begins an explanation or a description, never an instruction.
    const notAVerb = /^(the|a|an|it|its|this|that|these|they|there|each|every|one|two|only|of|in|is|no|not)\b/;
    for (const { code, fix } of kinds) {
      if (fix === undefined) continue;
      expect(`${code}: ${fix}`).toMatch(/^KV\d{4}: [a-z][^\n]*[^.\s]$/);
      expect(`${code}: ${notAVerb.test(fix)}`).toBe(`${code}: false`);
    }
  });

  test('is not the whole explanation, which also gives the reason', () => {
    const letters = (text: string): string => text.toLowerCase().replace(/[^a-z0-9]/g, '');
    const same = kinds.filter(({ fix, explanation }) => letters(fix ?? '') === letters(explanation));
    expect(same.map(({ code }) => code)).toEqual([]);
  });
});
