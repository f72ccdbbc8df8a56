import { AuditPolicy } from '../../audit/policy';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { fieldAt } from '../../core/schema/fields-at';
import { checkForDeckhouse } from '../../deckhouse/audit/audit-check';
import { AUDIT_SECRET } from '../../deckhouse/rules/audit';
import { AUDIT_IDENTITY } from '../deckhouse-object';
import type { Inventory } from '../inventory';
import { embeddedFile } from '../inventory';
import type { ObjectPlace, SourceObject } from '../source-object';
import { SourceText } from '../source-text';

/** The audit policy in an object: either the object itself, or the content of Deckhouse's audit Secret. */
export function policyFileOf(object: SourceObject): SourceText | undefined {
  if (object.identity === AUDIT_IDENTITY) return embeddedFile(object, AUDIT_SECRET.key);
  return object.group === 'audit.k8s.io' && object.kind === 'Policy' ? object.file : undefined;
}

/** The policy in an object, with its line numbers preserved but without the other objects of the same stream. */
export function policyContent(object: SourceObject, { objects }: Inventory): SourceText {
  const file = policyFileOf(object)!;
  if (!objects.some((other) => other.file === file && other.kind !== 'Policy')) return file;
  const { start, end } = object.span;
  return new SourceText({
    name: file.name,
    content: file.text.slice(0, start).replace(/[^\n]/g, ' ') + file.text.slice(start, end),
  });
}

// Policies cannot be checked for earlier versions.
const OLDEST = 24;

/** Runs the `kvorum audit check` rules on the policies among the files. */
export function validatePolicy(
  inventory: Inventory,
  version: string,
  release: string | undefined,
): readonly Diagnostic<ObjectPlace>[] {
  const kubernetes = `1.${Math.max(OLDEST, Number(version.split('.')[1]))}`;
  const manager = inventory.find('deckhouse.io', 'ModuleConfig/control-plane-manager')?.value;
  const builtInRules = fieldAt(manager, 'spec', 'settings', 'apiserver', 'basicAuditPolicyEnabled') !== false;
  return inventory.objects.flatMap((object) => {
    const file = policyFileOf(object);
    if (file === undefined) return [];
    const content = Buffer.from(policyContent(object, inventory).input.content);
    const options = { file: file.name, kubernetes };
    const found =
      release === undefined
        ? AuditPolicy.check(content, options)
        : checkForDeckhouse(content, { ...options, release, builtInRules, asServer: false });
    return found.map(({ type, details, position }) => ({
      type,
      details,
      file,
      object,
      span: file.wordAt(position?.line ?? 1, position?.column ?? 1),
    }));
  });
}
