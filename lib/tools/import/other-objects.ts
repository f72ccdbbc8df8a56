import { toYaml } from '../../core/output/yaml';
import { fieldAt, omitKeys } from '../../core/schema/fields-at';
import { missingObjects } from '../../existing/deckhouse-object';
import { EMBEDDED } from '../../existing/inventory';
import type { SourceObject } from '../../existing/source-object';
import type { Draft } from './draft';
import { SCOPE } from './draft';
import { Expression, newOf, staticCall } from './expression';

/**
 * Adds the objects that the cluster does not write: as layer 1 if they fit, otherwise to `Manifests`, or as files if
 * they are never applied.
 */
export function addOtherObjects(draft: Draft): void {
  const [classes, files, unchecked]: [Expression[], Expression[], string[]] = [[], [], []];
  const fileNameOf = (object: SourceObject): string => draft.fileName(`${object.identity}.yaml`);
  for (const object of draft.open) {
    const refusal = draft.refusalOf(object);
    const why = refusal && `${refusal.type.code}, ${refusal.details.message}`;
    if (isState(object)) draft.leaveOut(object, 'the cluster maintains it; it was only read');
    else if (object.group === 'kustomize.config.k8s.io')
      draft.leaveOut(
        object,
        'what Kustomize changes is not in the program: import the output of `kubectl kustomize` instead',
      );
    else if (
      object.isConfiguration ||
      mayBeStaticPod(object) ||
      (refusal !== undefined && object.table === undefined)
    ) {
      draft.taken.set(object, 'file');
      const name = fileNameOf(object);
      files.push(draft.keepFile(name, toYaml(draft.redacted(object))));
      if (why !== undefined) draft.notes.push(`${object.identity} is only copied, as files/${name}: ${why}.`);
    } else if (draft.fitsClass(object)) {
      draft.taken.set(object, 'class');
      classes.push(
        newOf(
          object.kind,
          SCOPE,
          `${object.kind}-${object.name}`,
          omitKeys(draft.redacted(object), 'apiVersion', 'kind'),
        ),
      );
    } else {
      draft.taken.set(object, 'manifest');
      draft.files.set(`manifests/${fileNameOf(object)}`, toYaml(draft.redacted(object)));
      if (why === undefined) continue;
      unchecked.push(object.identity);
      draft.notes.push(`${object.identity} is passed on unchecked: ${why}.`);
    }
  }
  const manifests = staticCall('Manifests', 'fromFiles', SCOPE, 'Manifests', [Expression.path('manifests')], {
    strictSecrets: true,
    ...(unchecked.length > 0 && { unchecked }),
  });
  draft.paragraphs.push(
    {
      comment: 'These are in the cluster, but not in this program.',
      statements: missingObjects([...draft.taken].filter(([, part]) => part !== 'file').map(([object]) => object)).map(
        declarationOf,
      ),
    },
    { statements: classes },
    { statements: [...draft.taken.values()].includes('manifest') ? [manifests] : [] },
    { comment: 'These are copied to the output, and not applied.', statements: files },
  );
}

/** A static Pod's file is read by a kubelet. Applying it would start an extra Pod on some node. */
function mayBeStaticPod({ kind, namespace }: SourceObject): boolean {
  return kind === 'Pod' && namespace === 'kube-system';
}

function isState({ kind, group, identity, whole }: SourceObject): boolean {
  const isMirror = kind === 'Pod' && whole.status !== undefined && fieldAt(whole, 'spec', 'nodeName') !== undefined;
  return (
    isMirror ||
    (kind === 'Node' && group === '') ||
    kind === 'DeckhouseRelease' ||
    identity === 'Deployment/d8-system/deckhouse' ||
    Object.hasOwn(EMBEDDED, identity)
  );
}

const DECLARED_BY: ReadonlyMap<string, string> = new Map([
  ['SSHCredentials', 'addSshCredentials'],
  ['NodeGroup', 'addNodeGroup'],
  ['ModuleConfig', 'addModuleConfig'],
  ['Secret', 'addSecret'],
]);

function declarationOf(identity: string): Expression {
  const [kind = '', ...names] = identity.split('/');
  const method = DECLARED_BY.get(kind);
  return staticCall('ExistingObjects', 'of', SCOPE).call(
    method ?? 'addInstanceClass',
    ...(method === undefined ? [kind] : []),
    ...names,
  );
}
