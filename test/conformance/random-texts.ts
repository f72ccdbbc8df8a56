import * as fc from 'fast-check';

const ipv4 = fc.tuple(fc.nat(255), fc.nat(255), fc.nat(255), fc.nat(255)).map((parts) => parts.join('.'));
const base64 = fc.base64String({ minLength: 4, maxLength: 40 });
const bundles = fc.constantFrom(['*'], ['ubuntu-lts', 'debian'], ['astra']);
/** A name. */
export const text = fc.stringMatching(/^[a-z][a-z0-9-]{0,10}[a-z0-9]$/);
const publicKey = fc.constant('ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGPbIRbpwIrMCUWJZNZmAtKqbVnYYzVbb3oVSECPjVKt');
/** Texts by the names of their fields, where a table does not say enough about them. */
export const TEXTS = {
  address: ipv4,
  caBundle: base64,
  bundles,
  email: text.map((name) => `${name}@example.com`),
  password: fc.constant(`$2y$10$${'a'.repeat(53)}`),
  passwordHash: fc.constant('$6$salt$hash'),
  sshPublicKey: publicKey,
  sshPublicKeys: publicKey.map((key) => [key]),
};
