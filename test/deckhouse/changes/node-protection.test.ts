import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { JsonPatch, Testing, Yaml } from 'cdk8s';

import type { ClusterApp, MultiMasterCluster } from 'kvorum';
import { DeckhouseRelease, NodeGroup } from 'kvorum/deckhouse';

import { kvorum } from '../../cli/kvorum';
import { adopted, changed } from '../../cluster/changed-programs';
import { onHosts } from '../../cluster/deployed-programs';
import { freshFolder } from '../../support/folders';
import { manifestOf, NEVER_PRUNED } from '../../support/manifests';
import { silentStderr } from '../../support/stderr';

const folder = freshFolder();
silentStderr();

const objectsOf = (app: ClusterApp, file = 'prod.k8s.yaml') => Yaml.load(join(app.outdir, file));

describe('the annotations against pruning', () => {
  it('are on module settings and the objects of nodes, and on nothing else', () => {
    const { app } = changed(onHosts(), adopted(onHosts(), folder()));
    const objects = [...objectsOf(app), ...objectsOf(app, 'prod-secrets.k8s.yaml')];
    const kinds = (annotations?: object) =>
      new Set(
        objects
          .filter(({ metadata }) => JSON.stringify(metadata.annotations) === JSON.stringify(annotations))
          .map(({ kind }) => kind),
      );
    expect(kinds(NEVER_PRUNED)).toEqual(new Set(['ModuleConfig', 'NodeGroup', 'SSHCredentials', 'StaticInstance']));
    expect(kinds(undefined)).toEqual(new Set(['Secret']));
  });

  it.each([
    ['ServerSideApply=true', 'ServerSideApply=true,Prune=false,Delete=false'],
    ['Prune=confirm', 'Prune=confirm,Delete=false'],
  ])("keep the program's own option %s", (own, written) => {
    const [argo, flux] = Object.keys(NEVER_PRUNED) as [string, string];
    const metadata = { name: 'db', annotations: { [argo]: own, [flux]: 'enabled' } };
    const group = new NodeGroup(Testing.chart(), 'db', {
      release: DeckhouseRelease.V1_76,
      metadata,
      spec: { nodeType: 'Static' },
    });
    expect(group.toJson().metadata.annotations).toEqual({ [argo]: written, [flux]: 'enabled' });
  });
});

describe('a removed node group', () => {
  const taints = [{ key: 'example.com/db', effect: 'NoExecute' }] as const;
  const keysOf = (app: ClusterApp) =>
    manifestOf(objectsOf(app), 'ModuleConfig', 'global').spec.settings.modules?.placement.customTolerationKeys;

  it('keeps its toleration until it has left the lock', () => {
    const lock = adopted(onHosts({ group: { taints } }), folder());
    const { app, text } = changed(onHosts({ group: false }), lock);
    expect(keysOf(app)).toEqual(['example.com/db']);
    expect(text).toContain('apply does not delete it: run `kubectl delete nodegroup database`');

    kvorum('accept', '--ordinary', '--lock', lock, '--output', app.kvorumOutdir);
    expect(readFileSync(lock, 'utf8')).toContain('NodeGroup/database');
    expect(keysOf(changed(onHosts({ group: false }), lock).app)).toEqual(['example.com/db']);

    kvorum('accept', '--lock', lock, '--output', changed(onHosts({ group: false }), lock).app.kvorumOutdir);
    expect(keysOf(changed(onHosts({ group: false }), lock).app)).toBeUndefined();
  });

  it('differs from a group that loses its taint', () => {
    expect(keysOf(changed(onHosts(), adopted(onHosts({ group: { taints } }), folder())).app)).toBeUndefined();
  });
});

it.each([
  [1, 1],
  [2, 0],
])('a patch that sets the count of two managed masters to %s exits with %s', (count, code) => {
  const patched = (app: ClusterApp): void => {
    onHosts()(app);
    const { resource } = (app.node.findChild('prod') as MultiMasterCluster).deckhouse.masterNodeGroup;
    resource.addJsonPatch(JsonPatch.replace('/spec/staticInstances/count', count));
  };
  const result = changed(patched, adopted(onHosts(), folder()));
  expect([result.code, result.text.includes('Deckhouse would choose a master')]).toEqual([code, code === 1]);
});
