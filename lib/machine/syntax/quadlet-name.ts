const EXTENSIONS = ['.container', '.volume', '.network', '.kube', '.image', '.build', '.pod', '.artifact'];

/** Whether podman generates a unit from a file with this name. */
export function isQuadletName(name: string): boolean {
  return EXTENSIONS.some((extension) => name.endsWith(extension));
}

/** The template of a quadlet instance: `web@.container` for `web@1.container`; undefined for other names. */
export function templateOfQuadlet(name: string): string | undefined {
  const at = name.indexOf('@');
  const end = name.lastIndexOf('.');
  return at < 0 || end < 0 || at + 1 === end ? undefined : `${name.slice(0, at)}@${name.slice(end)}`;
}
