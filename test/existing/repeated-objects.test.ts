import { kvorum } from '../cli/kvorum';
import { freshFolder } from '../support/folders';
import { put, stream } from './samples';

const folder = freshFolder();

/** The codes that `kvorum check` reports for two different objects with the same kind and name. */
function codesFor(...apiVersions: readonly string[]): readonly string[] {
  const objects = apiVersions.map((apiVersion, size) => ({
    apiVersion,
    kind: 'Cluster',
    metadata: { name: 'main', namespace: 'shop' },
    spec: { size },
  }));
  const { out } = kvorum('check', put(folder(), { 'objects.yaml': stream(...objects) }), '--json');
  return (JSON.parse(out) as readonly { readonly code: string }[]).map(({ code }) => code);
}

describe('two objects with the same kind and name', () => {
  it('are duplicates in one API group, even in different versions', () => {
    expect(codesFor('db.example.org/v1', 'db.example.org/v2')).toContain('KV9005');
  });

  it('are different objects in different API groups', () => {
    expect(codesFor('db.example.org/v1', 'queue.example.org/v1')).not.toContain('KV9005');
  });
});
