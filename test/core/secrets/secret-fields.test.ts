import { SecretValue } from '../../../lib/core';
import { list, object, optional, secret, text } from '../../../lib/core/schema/schema';
import {
  collectSecrets,
  replaceSecrets,
  validateLiteralSecret,
  wrapSecrets,
} from '../../../lib/core/secrets/secret-fields';
import { errorsOf } from '../../support/errors';

interface Inner {
  readonly key?: SecretValue | string;
}
interface Outer {
  readonly name?: string;
  readonly word?: SecretValue | string;
  readonly keys?: readonly Inner[];
}
const SHAPE = object<Outer>({
  name: optional(text()),
  word: optional(secret((value, { name }) => (value === name ? undefined : 'the name once more'))),
  keys: optional(list(object<Inner>({ key: optional(secret()) }))),
});

const GIVEN = { name: 'a', word: 'a', keys: [{ key: SecretValue.unsafePlainText('b') }, {}, { key: null }] };

describe('secret fields of a schema', () => {
  it('become secrets at any position', () => {
    const wrapped = wrapSecrets(SHAPE, GIVEN);
    expect(collectSecrets(SHAPE, wrapped).map((s) => s._resolve())).toEqual(['a', 'b']);
    expect(replaceSecrets(SHAPE, wrapped, () => '***')).toEqual({
      name: 'a',
      word: '***',
      keys: [{ key: '***' }, {}, { key: null }],
    });
    expect(GIVEN.word).toBe('a');
  });

  it('are checked when they are resolved, together with their sibling fields', () => {
    const [word] = collectSecrets(SHAPE, wrapSecrets(SHAPE, { name: 'a', word: SecretValue.unsafePlainText('other') }));
    const errors = errorsOf(() => word?._resolve());
    expect(errors.map((e) => [e.code, e.allowed])).toEqual([['KV1103', 'the name once more']]);
  });

  it('are checked immediately if given as plain text, without being shown', () => {
    const faults = validateLiteralSecret(SHAPE, { name: 'a', word: 'other' }, 'spec');
    expect(faults.map((f) => `${f.type.code} ${f.details.property}: ${f.details.allowed}`)).toEqual([
      'KV1103 spec.word: the name once more',
    ]);
    expect(JSON.stringify(faults)).not.toContain('other');
    expect(validateLiteralSecret(SHAPE, GIVEN, 'spec')).toEqual([]);
  });

  it('leave values that do not match the schema unchanged', () => {
    for (const value of [undefined, 1, 'a', [], { keys: 'a' }]) expect(wrapSecrets(SHAPE, value)).toEqual(value);
  });
});
