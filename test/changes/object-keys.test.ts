import { keyOfObject } from '../../lib/changes/lock/object-keys';
import { adopted, changed, edit } from '../cluster/changed-programs';
import { onHosts } from '../cluster/deployed-programs';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { asVersion2, migrated } from './earlier-lock';

const folder = freshFolder();
silentStderr();

it("only a namespaced object has its chart's namespace in its key", () => {
  const keys = ['ClusterRole', 'Role'].map((kind) => keyOfObject({ kind, metadata: { namespace: 'shop', name: 'a' } }));
  expect(keys).toEqual(['ClusterRole/a', 'Role/shop/a']);
});

it('a Deckhouse cluster with a namespace has an empty plan, also with the keys of 0.4.0', () => {
  const program = onHosts({ cluster: { namespace: 'platform' } });
  const lock = adopted(program, folder());
  expect(changed(program, lock)).toMatchObject({ code: 0 });
  edit(lock, (text) => {
    const older = text.replace(/"(?:objects|contents)": \{[^]*?\n {6}\}/g, (entries) =>
      entries.replace(/"(?:StaticInstance|NodeGroup|ModuleConfig)\//g, '$&platform/'),
    );
    expect(older).toContain('StaticInstance/platform/master-1');
    return asVersion2(older);
  });
  expect(changed(program, lock)).toMatchObject({ code: 0 });
});

it("an older lock keeps the namespace of another operator's User", () => {
  const contents = { 'User/shop/a': { 'spec.email': 'a@example.org' }, 'User/shop/b': { 'spec.tags': '#0123abcd' } };
  const unsent = [...Object.keys(contents), 'Namespace/shop/shop', 'file/a/b/c'];
  const record = { platform: 'toy', masters: 1, hosts: {}, fields: {}, held: {}, objects: {}, contents, unsent };
  expect(migrated(record).unsent).toEqual(['User/a', 'User/shop/b', 'Namespace/shop', 'file/a/b/c']);
});
