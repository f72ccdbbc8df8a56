import { SecretValue } from '../../../lib/core';
import { User } from '../../../lib/deckhouse';
import { chartFor } from '../objects';
import { base64 } from '../keys';
import { errorsOf, refusals } from '../../support/errors';

const HASH = `$2y$10$${'a'.repeat(53)}`;
const SPEC = { email: 'oncall@example.com', password: HASH };

const make = (given: object, release = '1.76'): User =>
  new User(chartFor(release), 'oncall', { metadata: { name: 'oncall' }, spec: SPEC, ...given });

describe('User', () => {
  it.each(['1.66', '1.78'])('for %s is written as deckhouse.io/v1, its password as a secret', (release) => {
    const user = make({ spec: { ...SPEC, ttl: '24h' } }, release);
    expect(user.apiVersion).toBe('deckhouse.io/v1');
    const { spec } = (user as unknown as { props: { spec: { password: SecretValue; ttl: string } } }).props;
    expect(SecretValue.isSecretValue(spec.password)).toBe(true);
    expect([spec.password._resolve(), spec.ttl]).toEqual([HASH, '24h']);
  });

  it('accepts the hash in base64, as produced by htpasswd | base64', () => {
    expect(refusals(() => make({ spec: { ...SPEC, password: base64(`${HASH}\n`) } }))).toEqual([]);
  });

  it.each<[string, object, string, string?]>([
    ['no address', { spec: { password: HASH } }, 'KV1202 spec.email'],
    ['an address without @', { spec: { ...SPEC, email: 'oncall' } }, 'KV1206 spec.email'],
    ['capital letters from 1.73 on', { spec: { ...SPEC, email: 'OnCall@example.com' } }, 'KV1206 spec.email', '1.73'],
    ['no password', { spec: { email: SPEC.email } }, 'KV1202 spec.password'],
    ['the password itself', { spec: { ...SPEC, password: 'hunter2' } }, 'KV1103 spec.password'],
    ['a hash of another kind', { spec: { ...SPEC, password: '$6$salt$hash' } }, 'KV1103 spec.password'],
    ['a number for a password', { spec: { ...SPEC, password: 7 } }, 'KV1203 spec.password'],
    ['a time in days', { spec: { ...SPEC, ttl: '7d' } }, 'KV1206 spec.ttl'],
    ['a group that is no list', { spec: { ...SPEC, groups: 'admins' } }, 'KV1203 spec.groups'],
    ['an unknown field', { spec: { ...SPEC, name: 'oncall' } }, 'KV1201 spec.name'],
    ['no spec', { spec: undefined }, 'KV1202 spec'],
    ['a name in capitals', { metadata: { name: 'OnCall' } }, 'KV1206 metadata.name'],
  ])('rejects %s', (_what, given, expected, release = '1.76') => {
    expect(refusals(() => make(given, release))).toEqual([expected]);
  });

  it('accepts capital letters before 1.73', () => {
    expect(refusals(() => make({ spec: { ...SPEC, email: 'OnCall@example.com' } }, '1.72'))).toEqual([]);
  });

  it('never shows a password', () => {
    const [error] = errorsOf(() => make({ spec: { ...SPEC, password: 'hunter2' } }));
    expect(error?.message).not.toContain('hunter2');
  });
});
