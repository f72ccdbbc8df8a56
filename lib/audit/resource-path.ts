/** The parts of a resource request's path. */
export interface ResourcePath {
  /** The API group; the empty one is the core group. */
  readonly group: string;
  /** The resource with its subresource, such as `pods/log`; undefined for all resources of a group or a namespace. */
  readonly resource: string | undefined;
}

/**
 * The resources that a path refers to, parsed as the API server parses requests. Undefined for a non-resource path,
 * such as `/healthz` or the discovery path `/apis/apps/v1`.
 *
 * @param pattern A rule's path. A `*` stands for any name.
 */
export function resourcePath(pattern: string): ResourcePath | undefined {
  const [, root, ...rest] = pattern.split('?', 1)[0]!.split('/');
  const isCore = root === 'api';
  if (!isCore && root !== 'apis') return undefined;
  const [group = '', version, ...names] = isCore ? ['', ...rest] : rest;
  if (version === undefined || version === '' || group.includes('*') || version.includes('*')) return undefined;
  const words = names.map((name) => name.replaceAll('*', ''));
  if (names.every((name) => name === '')) return undefined;
  // In `namespaces/NAME/…`, the resource follows the name. If nothing follows, the namespace itself is the resource.
  const [first, , ...inside] = words;
  const [resource = '', , subresource = ''] = first === 'namespaces' && inside.length > 0 ? inside : words;
  const isNamed = resource !== '' && !(first === 'namespaces' && inside.length === 0);
  return { group, resource: !isNamed ? undefined : subresource === '' ? resource : `${resource}/${subresource}` };
}

/** How to write the path as resources of a rule. */
export function asResources({ group, resource }: ResourcePath): string {
  const where = `group ${JSON.stringify(group)}`;
  if (resource === undefined) return `name resources in place of their path: ${where}`;
  return `name the resource in place of its path: ${where}, resources [${JSON.stringify(resource)}]`;
}
