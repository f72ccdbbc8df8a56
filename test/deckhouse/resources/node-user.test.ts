import { SecretValue } from '../../../lib/core';
import { NodeUser } from '../../../lib/deckhouse';
import { chartFor } from '../objects';
import { PUBLIC_KEY } from '../keys';
import { refusals } from '../../support/errors';

const SPEC = { uid: 1100, sshPublicKeys: [PUBLIC_KEY] };
const HASH = '$6$salt$hash';

const make = (given: object, release = '1.76'): NodeUser =>
  new NodeUser(chartFor(release), 'oncall', { metadata: { name: 'oncall' }, spec: SPEC, ...given });

describe('NodeUser', () => {
  it('is written as deckhouse.io/v1', () => {
    expect(make({ spec: { ...SPEC, isSudoer: true, nodeGroups: ['master'] } }).toJson()).toEqual({
      apiVersion: 'deckhouse.io/v1',
      kind: 'NodeUser',
      metadata: { name: 'oncall' },
      spec: { uid: 1100, sshPublicKeys: [PUBLIC_KEY], isSudoer: true, nodeGroups: ['master'] },
    });
  });

  it('keeps the password hash as a secret', () => {
    const user = make({ spec: { ...SPEC, passwordHash: HASH } }, '1.66');
    const { passwordHash } = (user as unknown as { props: { spec: { passwordHash: unknown } } }).props.spec;
    expect(SecretValue.isSecretValue(passwordHash)).toBe(true);
  });

  it('accepts options before a key, as in authorized_keys', () => {
    const sshPublicKeys = [`cert-authority,principals="ops" ${PUBLIC_KEY}`];
    expect(refusals(() => make({ spec: { uid: 1100, sshPublicKeys } }))).toEqual([]);
  });

  it.each<[string, object, string, string?]>([
    ['no uid', { spec: { sshPublicKeys: [PUBLIC_KEY] } }, 'KV1202 spec.uid'],
    ['the uid of a user of the system', { spec: { ...SPEC, uid: 1000 } }, 'KV1205 spec.uid'],
    ['no key', { spec: { uid: 1100 } }, 'KV1213 spec'],
    ['both forms of keys', { spec: { ...SPEC, sshPublicKey: PUBLIC_KEY } }, 'KV1212 spec'],
    ['an empty list of keys', { spec: { ...SPEC, sshPublicKeys: [] } }, 'KV1205 spec.sshPublicKeys'],
    ['the path of a key', { spec: { ...SPEC, sshPublicKeys: ['~/.ssh/id.pub'] } }, 'KV1206 spec.sshPublicKeys[0]'],
    [
      'a private key',
      { spec: { uid: 1100, sshPublicKey: '-----BEGIN OPENSSH PRIVATE KEY-----' } },
      'KV1206 spec.sshPublicKey',
    ],
    ['the password itself', { spec: { ...SPEC, passwordHash: 'hunter2' } }, 'KV1103 spec.passwordHash'],
    ['no password before 1.71', {}, 'KV1202 spec.passwordHash', '1.70'],
    ['an unknown field', { spec: { ...SPEC, shell: '/bin/bash' } }, 'KV1201 spec.shell'],
    ['a text for isSudoer', { spec: { ...SPEC, isSudoer: 'yes' } }, 'KV1203 spec.isSudoer'],
  ])('rejects %s', (_what, given, expected, release = '1.76') => {
    expect(refusals(() => make(given, release))).toEqual([expected]);
  });
});
