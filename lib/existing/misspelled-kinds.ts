import { CORE } from '../core/errors/codes';
import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import type { SourceObject } from './source-object';

/** The checked kinds outside Deckhouse, by group. If misspelled, they would pass unchecked. */
const CHECKED_KINDS: ReadonlyMap<string, readonly string[]> = new Map([
  ['', ['Secret', 'ConfigMap', 'Pod']],
  ['audit.k8s.io', ['Policy']],
  ['kubeadm.k8s.io', ['ClusterConfiguration', 'InitConfiguration', 'JoinConfiguration']],
  ['kubelet.config.k8s.io', ['KubeletConfiguration']],
]);

/** The known kind that `kind` was meant to be: they differ only in case, character width, punctuation or a plural. */
export function meantKind(kind: string, known: readonly string[]): string | undefined {
  if (known.includes(kind)) return undefined;
  const stem = (name: string): string =>
    name
      .normalize('NFKC')
      .toLowerCase()
      .replace(/[^a-z\d]/g, '')
      .replace(/s$/, '');
  return known.find((one) => stem(one) === stem(kind));
}

/** Reports a misspelled Kubernetes kind. */
export function validateMisspelledKind({ group, kind, apiVersion }: SourceObject): readonly Diagnostic[] {
  // Other tools write versions without a group, too.
  const meant = group === '' && apiVersion !== 'v1' ? undefined : meantKind(kind, CHECKED_KINDS.get(group) ?? []);
  if (meant === undefined) return [];
  return [problem(CORE.notInSet, 'kind', `${apiVersion} has no such kind`, { given: kind, fix: `write ${meant}` })];
}
