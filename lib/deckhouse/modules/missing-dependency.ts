const REJECTIONS = [
  /depends on disabled module/,
  /'[a-z0-9-]{1,64}' is not deployed/,
  /module policy does not exist/,
  /module source is an unavailable source/,
  // Its ModuleSource has not been read yet. The same words are also a warning about an accepted object.
  /denied the request: the '[a-z0-9-]{1,64}' module not found/,
];

/**
 * How Deckhouse's webhook rejects a ModuleConfig until another module, its update policy or its source exists. A match
 * quotes no settings.
 */
export const MISSING_MODULE_DEPENDENCY = new RegExp(REJECTIONS.map(({ source }) => source).join('|'));

/** Whether an object may end a rejection that does not name it. Only the cluster knows which modules a source has. */
export function mayProvideModule({ kind }: { readonly kind?: unknown }, reason: string): boolean {
  return kind === 'ModuleSource' && MISSING_MODULE_DEPENDENCY.test(reason);
}
