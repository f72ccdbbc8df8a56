/** Files of one's own keep a group from another runtime: those for the runtime that it has, and not those for the new one. */
import type { ClusterApp } from 'kvorum';
import { NodeGroupConfiguration } from 'kvorum/deckhouse';

import { adopted, changed } from '../../cluster/changed-programs';
import { onHosts } from '../../cluster/deployed-programs';
import { freshFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';

const folder = freshFolder();
silentStderr();

const program = (type: 'Containerd' | 'ContainerdV2', path?: string) => (app: ClusterApp) => {
  onHosts({ group: { cri: { type } } })(app);
  if (path === undefined) return;
  new NodeGroupConfiguration(app.node.findChild('prod'), 'own', {
    metadata: { name: 'own.sh' },
    spec: { nodeGroups: ['database'], bundles: ['*'], weight: 31, content: `touch ${path}/own.toml\n` },
  });
};

test.each([
  ['/etc/containerd/conf.d', '/etc/containerd/conf.d', /cri.type .*refused while NodeGroupConfiguration own.sh writes/],
  [undefined, '/etc/containerd/conf2.d', /cri.type +Containerd -> ContainerdV2 +drains nodes/],
])('from %s to %s', (before, after, row) => {
  const lock = adopted(program('Containerd', before), folder());
  expect(changed(program('ContainerdV2', after), lock).text).toMatch(row);
});
