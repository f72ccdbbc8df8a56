/** A cluster's name as one part of a path, on the operator's machine and in backup storage. */
export function safeClusterName(name: string): string {
  return name.replace(/[^A-Za-z0-9._-]+/g, '-').replace(/^[^A-Za-z0-9]+/, '') || 'cluster';
}
