/** Whether a string is an OpenSSH public key: one line with the type, the key in base64 and an optional comment. */
export function isPublicKey(text: string): boolean {
  const [, type, encoded = ''] = /^([a-z0-9@.-]+) ([A-Za-z0-9+/]+={0,2})( [^\r\n]*)?\n?$/.exec(text) ?? [];
  if (type === undefined) return false;
  const bytes = Buffer.from(encoded, 'base64');
  // The encoded key repeats its type at the start.
  return (
    bytes.length > 4 + type.length &&
    bytes.readUInt32BE(0) === type.length &&
    bytes.toString('latin1', 4, 4 + type.length) === type
  );
}

const WITH_OPTIONS = /(?:^|\s)((?:ssh-|ecdsa-|sk-)[a-z0-9@.-]+ [^\r\n]*)\n?$/;

/** Whether a string is a line of an authorized_keys file: a public key, perhaps after options. */
export function isAuthorizedKey(text: string): boolean {
  return isPublicKey(WITH_OPTIONS.exec(text)?.[1] ?? '');
}
