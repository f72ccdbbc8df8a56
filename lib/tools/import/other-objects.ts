import { isDeepStrictEqual } from 'node:util';

import { toYaml } from '../../core/output/yaml';
import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, fieldsAt, stringAt } from '../../core/schema/fields-at';
import { missingObjects } from '../../existing/deckhouse-object';
import { EMBEDDED } from '../../existing/inventory';
import type { SourceObject } from '../../existing/source-object';
import type { Draft } from './draft';
import { SCOPE } from './draft';
import { Expression, newOf, staticCall } from './expression';
import { hostSuffixOf } from './hosts';
import { isHostConfiguration } from './node-settings';

const FEWEST_SWITCHES = 2;
/** In lines. */
const LONGEST_INLINE_SCRIPT = 3;

/**
 * Adds the objects that the cluster does not write: as layer 1 if they fit, otherwise to `Manifests`, or as files if
 * they are never applied.
 */
export function addOtherObjects(draft: Draft): void {
  const classes: Expression[] = [];
  const files: Expression[] = [];
  const unchecked: string[] = [];
  const switches = takeModuleSwitches(draft);
  const fileNameOf = (object: SourceObject): string =>
    draft.fileName(`${[object.identity, hostSuffixOf(draft, object)].filter(Boolean).join('-')}.yaml`);
  for (const object of draft.open) {
    const refusal = draft.refusalOf(object);
    const why = refusal && `${refusal.type.code}, ${refusal.details.message}`;
    if (isState(object)) draft.leaveOut(object, 'the cluster maintains it; it was only read');
    else if (isHostConfiguration(object))
      draft.leaveOut(
        object,
        'kubeadm read it once, and joins create new tokens and keys; ExistingKubeadm takes only its nodeRegistration and patches',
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
      classes.push(newOf(object.kind, SCOPE, `${object.kind}-${object.name}`, propsOf(draft, object)));
    } else {
      draft.taken.set(object, 'manifest');
      draft.files.set(`manifests/${fileNameOf(object)}`, toYaml(draft.redacted(object)));
      if (why === undefined) continue;
      unchecked.push(object.identity);
      draft.notes.push(`${object.identity} is passed on unchecked: ${why}.`);
    }
  }
  const options = unchecked.length > 0 ? [{ unchecked }] : [];
  const manifests = staticCall(
    'Manifests',
    'fromFiles',
    SCOPE,
    'Manifests',
    [Expression.path('manifests')],
    ...options,
  );
  draft.paragraphs.push(
    {
      comment: 'These are in the cluster, but not in this program.',
      statements: missingObjects([...draft.taken].filter(([, part]) => part !== 'file').map(([object]) => object)).map(
        declarationOf,
      ),
    },
    { comment: 'Modules that are only switched on or off.', statements: switches },
    { statements: classes },
    { statements: [...draft.taken.values()].includes('manifest') ? [manifests] : [] },
    { comment: 'These are copied to the output, and not applied.', statements: files },
  );
}

/** The statements for the ModuleConfigs that have nothing but `enabled`: one table, and a loop. */
function takeModuleSwitches(draft: Draft): readonly Expression[] {
  const switches = draft.open.flatMap((object) => {
    const { apiVersion, name, value } = object;
    const enabled = fieldAt(value, 'spec', 'enabled');
    const bare = { apiVersion, kind: 'ModuleConfig', metadata: { name }, spec: { enabled } };
    return isDeepStrictEqual(value, bare) && draft.fitsClass(object) ? [{ object, enabled }] : [];
  });
  if (switches.length < FEWEST_SWITCHES) return [];
  for (const { object } of switches) draft.taken.set(object, 'class');
  const table = Expression.table(Object.fromEntries(switches.map(({ object, enabled }) => [object.name, enabled])));
  const props = { metadata: { name: Expression.named('name') }, spec: { enabled: Expression.named('enabled') } };
  const statement = newOf('ModuleConfig', SCOPE, Expression.prefixed('ModuleConfig-', 'name'), props);
  return [table.declare('modules'), Expression.named('modules').forEachEntry(['name', 'enabled'], statement)];
}

/** The props of an object's class. A long node script goes to a file, where editors and linters can read it. */
function propsOf(draft: Draft, object: SourceObject): Fields {
  const props = draft.propsOf(object);
  const script = object.kind === 'NodeGroupConfiguration' ? stringAt(props, 'spec', 'content') : undefined;
  if (script === undefined || script.trimEnd().split('\n').length <= LONGEST_INLINE_SCRIPT) return props;
  const path = `scripts/${draft.fileName(`${object.name.replace(/\.sh$/, '')}.sh`)}`;
  draft.files.set(path, script);
  const content = Expression.named('readFileSync').invoke(Expression.path(path), 'utf8');
  return { ...props, spec: { ...fieldsAt(props, 'spec'), content } };
}

/** A static Pod may have any namespace. Its file is for a kubelet: applying it would start an extra Pod on some node. */
function mayBeStaticPod({ kind, group }: SourceObject): boolean {
  return kind === 'Pod' && group === '';
}

/** Whether the cluster maintains an object, so that the import only reads it. */
export function isState({ kind, group, identity, whole }: SourceObject): boolean {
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
