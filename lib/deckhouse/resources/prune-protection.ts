import type { ApiObjectMetadata } from 'cdk8s';

/** Deleting one of these wipes machines, cuts Deckhouse off from them, or resets a module. */
export const PROTECTED_KINDS: readonly string[] = ['ModuleConfig', 'NodeGroup', 'SSHCredentials', 'StaticInstance'];

const ARGO_OPTIONS = 'argocd.argoproj.io/sync-options';
const FLUX_PRUNE = 'kustomize.toolkit.fluxcd.io/prune';

/**
 * Adds the annotations that keep Argo CD and Flux from deleting an object, for example after a wrong path has made the
 * output look empty. What the program sets itself takes precedence.
 */
export function withPruneProtection(kind: string, metadata: ApiObjectMetadata): ApiObjectMetadata {
  if (!PROTECTED_KINDS.includes(kind)) return metadata;
  const own = metadata.annotations ?? {};
  const options = own[ARGO_OPTIONS]?.split(',') ?? [];
  const missing = ['Prune', 'Delete'].filter((name) => !options.some((option) => option.trim().startsWith(`${name}=`)));
  const argo = [...options, ...missing.map((name) => `${name}=false`)].join(',');
  return { ...metadata, annotations: { ...own, [ARGO_OPTIONS]: argo, [FLUX_PRUNE]: own[FLUX_PRUNE] ?? 'disabled' } };
}
