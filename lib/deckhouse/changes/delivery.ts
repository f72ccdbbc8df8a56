import type { Records, RowDelivery } from '../../changes/compare/platform-rules';
import { kindOf } from '../../changes/lock/object-keys';
import type { DraftRow } from '../../changes/target';
import { CHANGE_MACHINES } from '../runbooks/cloud/group-edit';
import { listGroupChanges } from './machine-groups';

const PROVIDER_DOCUMENT = 'provider-cluster-configuration';
const DHCTL_FILE = /^file\/.*\/dhctl\/(?:config|connection)\.yml$/;

const IN_TERMINAL = `in a terminal, \`kvorum apply\` runs dhctl through ${CHANGE_MACHINES}`;
const CONVERGES = 'unless its hourly converge is off, Deckhouse applies it within an hour after `dhctl config edit`';

/** What delivers the changes that are not in the manifests of a Deckhouse cluster. Undefined for all other changes. */
export function delivery(row: DraftRow, { before, after }: Records): RowDelivery | undefined {
  if (after.platform !== 'Deckhouse') return undefined;
  const { target, property, effect, runbook } = row;
  if (target.type === 'host') {
    // A worker without a StaticInstance joins by a script.
    const joins = runbook === undefined && property === undefined && Object.hasOwn(after.hosts, target.name);
    return joins ? { delivery: 'host update' } : undefined;
  }
  if (target.type !== 'object') return undefined;
  // Only dhctl reads these files, and the documents that the cluster keeps have their own rows.
  if (DHCTL_FILE.test(target.name)) return { delivery: 'none' };
  const key = `${target.name} ${property}`;
  const { change } = after.fields[key] ?? before.fields[key] ?? {};
  if (change === 'new clusters only') return { delivery: 'none' };
  if (change === 'upgrades Kubernetes' && effect === 'needs a runbook' && kindOf(target.name) === 'ModuleConfig') {
    return { delivery: 'person', note: `apply the file in runbooks/${runbook}/` };
  }
  const document = editedDocument(kindOf(target.name));
  // No script upgrades Kubernetes: Deckhouse does that once the document has the new version.
  if (document === undefined || (effect === 'needs a runbook' && change !== 'upgrades Kubernetes')) return undefined;
  if (effect === 'new machines only') return { delivery: 'none' };
  const edit: RowDelivery = { delivery: 'person', command: ['dhctl', 'config', 'edit', document] };
  if (document !== PROVIDER_DOCUMENT) return edit;
  // The edit changes no machine, and the hourly converge skips what it considers destructive.
  const converge = { ...edit, nextCommand: ['dhctl', 'converge'] };
  if (listGroupChanges(before, after).some(({ fields }) => fields.some((field) => field.key === key))) {
    return { ...converge, delivery: 'interactive', note: IN_TERMINAL };
  }
  return effect === 'stops machines' || effect === 'adds or removes nodes'
    ? { ...converge, note: CONVERGES }
    : converge;
}

/** The name under which dhctl edits the document that a cluster keeps after its bootstrap. */
function editedDocument(kind: string): string | undefined {
  if (kind === 'ClusterConfiguration') return 'cluster-configuration';
  if (kind === 'StaticClusterConfiguration') return 'static-cluster-configuration';
  return kind === 'node' || kind.endsWith('ClusterConfiguration') ? PROVIDER_DOCUMENT : undefined;
}
