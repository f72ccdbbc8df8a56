import { LocalPathProvisioner } from '../../../lib/deckhouse';
import { chartFor } from '../objects';
import { refusals } from '../../support/errors';

const make = (given: object, release = '1.76'): LocalPathProvisioner =>
  new LocalPathProvisioner(chartFor(release), 'local', {
    metadata: { name: 'local' },
    spec: { path: '/opt/volumes' },
    ...given,
  });

describe('LocalPathProvisioner', () => {
  it.each(['1.66', '1.78'])('for %s is written as given', (release) => {
    const spec = { path: '/opt/volumes', nodeGroups: ['worker'], reclaimPolicy: 'Delete' };
    expect(make({ spec }, release).toJson()).toEqual({
      apiVersion: 'deckhouse.io/v1alpha1',
      kind: 'LocalPathProvisioner',
      metadata: { name: 'local' },
      spec,
    });
  });

  it.each<[string, object, string]>([
    ['no path', { spec: {} }, 'KV1202 spec.path'],
    ['an empty path', { spec: { path: '' } }, 'KV1206 spec.path'],
    ['a relative path', { spec: { path: 'opt/volumes' } }, 'KV1206 spec.path'],
    ['a way up', { spec: { path: '/opt/../etc' } }, 'KV1206 spec.path'],
    ['a path of two lines', { spec: { path: '/opt\n/etc' } }, 'KV1206 spec.path'],
    ['a text for the groups', { spec: { path: '/opt', nodeGroups: 'worker' } }, 'KV1203 spec.nodeGroups'],
    ['an empty name of a group', { spec: { path: '/opt', nodeGroups: [''] } }, 'KV1205 spec.nodeGroups[0]'],
    ['a group twice', { spec: { path: '/opt', nodeGroups: ['a', 'a'] } }, 'KV1209 spec.nodeGroups[1]'],
    ['another policy', { spec: { path: '/opt', reclaimPolicy: 'Recycle' } }, 'KV1204 spec.reclaimPolicy'],
    ['an unknown field', { spec: { path: '/opt', size: '1Gi' } }, 'KV1201 spec.size'],
    ['no spec', { spec: undefined }, 'KV1202 spec'],
  ])('rejects %s', (_what, given, expected) => {
    expect(refusals(() => make(given))).toEqual([expected]);
  });
});
