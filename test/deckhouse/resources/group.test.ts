import { Group } from '../../../lib/deckhouse';
import { chartFor } from '../objects';
import { refusals } from '../../support/errors';

const SPEC = { name: 'admins', members: [{ kind: 'User', name: 'oncall' }] } as const;

const make = (given: object, release = '1.76'): Group =>
  new Group(chartFor(release), 'admins', { metadata: { name: 'admins' }, spec: SPEC, ...given });

describe('Group', () => {
  it.each(['1.66', '1.78'])('for %s is written as given', (release) => {
    expect(make({}, release).toJson()).toEqual({
      apiVersion: 'deckhouse.io/v1alpha1',
      kind: 'Group',
      metadata: { name: 'admins' },
      spec: SPEC,
    });
  });

  it.each<[string, object, string]>([
    ['no name', { spec: { members: [] } }, 'KV1202 spec.name'],
    ['an empty name', { spec: { ...SPEC, name: '' } }, 'KV1205 spec.name'],
    ['no members', { spec: { name: 'admins' } }, 'KV1202 spec.members'],
    ['a member that is a text', { spec: { ...SPEC, members: ['oncall'] } }, 'KV1203 spec.members[0]'],
    ['a member without a kind', { spec: { ...SPEC, members: [{ name: 'oncall' }] } }, 'KV1202 spec.members[0].kind'],
    [
      'a member of another kind',
      { spec: { ...SPEC, members: [{ kind: 'ServiceAccount', name: 'ci' }] } },
      'KV1204 spec.members[0].kind',
    ],
    ['a member without a name', { spec: { ...SPEC, members: [{ kind: 'User' }] } }, 'KV1202 spec.members[0].name'],
    ['an unknown field', { spec: { ...SPEC, users: [] } }, 'KV1201 spec.users'],
    ['no spec', { spec: undefined }, 'KV1202 spec'],
    ['a namespace', { metadata: { name: 'admins', namespace: 'default' } }, 'KV1201 metadata.namespace'],
    ['a name in capitals', { metadata: { name: 'Admins' } }, 'KV1206 metadata.name'],
  ])('rejects %s', (_what, given, expected) => {
    expect(refusals(() => make(given))).toEqual([expected]);
  });
});
