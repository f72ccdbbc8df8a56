import { ClusterAuthorizationRule } from '../../../lib/deckhouse';
import { chartFor } from '../objects';
import { refusals } from '../../support/errors';

const subjects = [{ kind: 'Group', name: 'admins' }];

const make = (spec: unknown, release = '1.76'): ClusterAuthorizationRule =>
  new ClusterAuthorizationRule(chartFor(release), 'admins', { metadata: { name: 'admins' }, spec: spec as never });

describe('ClusterAuthorizationRule', () => {
  it.each(['1.66', '1.78'])('for %s is written as given', (release) => {
    const spec = {
      subjects: [...subjects, { kind: 'ServiceAccount', name: 'ci', namespace: 'build' }],
      accessLevel: 'Editor',
      portForwarding: true,
      namespaceSelector: { labelSelector: { matchLabels: { team: 'shop' } } },
    };
    expect(make(spec, release).toJson()).toEqual({
      apiVersion: 'deckhouse.io/v1',
      kind: 'ClusterAuthorizationRule',
      metadata: { name: 'admins' },
      spec,
    });
  });

  it.each<[string, unknown, string]>([
    ['no subjects', { accessLevel: 'User' }, 'KV1202 spec.subjects'],
    ['a subject that is a text', { subjects: ['admins'] }, 'KV1203 spec.subjects[0]'],
    ['a subject without a name', { subjects: [{ kind: 'User' }] }, 'KV1202 spec.subjects[0].name'],
    ['a subject of another kind', { subjects: [{ kind: 'Role', name: 'a' }] }, 'KV1204 spec.subjects[0].kind'],
    [
      'a ServiceAccount without a namespace',
      { subjects: [{ kind: 'ServiceAccount', name: 'ci' }] },
      'KV1202 spec.subjects[0].namespace',
    ],
    ['another level', { subjects, accessLevel: 'cluster-admin' }, 'KV1204 spec.accessLevel'],
    ['an empty selector', { subjects, namespaceSelector: {} }, 'KV1213 spec.namespaceSelector'],
    [
      'two selectors',
      { subjects, namespaceSelector: { matchAny: true, labelSelector: {} } },
      'KV1212 spec.namespaceSelector',
    ],
    ['matchAny: false', { subjects, namespaceSelector: { matchAny: false } }, 'KV1204 spec.namespaceSelector.matchAny'],
    [
      'a role of another kind',
      { subjects, additionalRoles: [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'a' }] },
      'KV1204 spec.additionalRoles[0].kind',
    ],
    ['an unknown field', { subjects, namespaces: [] }, 'KV1201 spec.namespaces'],
    ['no spec', undefined, 'KV1202 spec'],
  ])('rejects %s', (_what, spec, expected) => {
    expect(refusals(() => make(spec))).toEqual([expected]);
  });
});
