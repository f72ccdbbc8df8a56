/**
 * A placeholder for your public SSH key. It is well-formed, so previews and tests accept it, but a real synth fails
 * with KV1580.
 */
export const SSH_KEY_PLACEHOLDER =
  'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIPlaceholderReplaceItWithYourOwnPublicKey000 placeholder';

/** The public keys that earlier releases used in `kvorum init` programs, examples and the manual. */
export const EXAMPLE_SSH_KEYS: readonly string[] = [
  'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGPbIRbpwIrMCUWJZNZmAtKqbVnYYzVbb3oVSECPjVKt',
  'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFTHIhdBR+hO4szyahwdyen/5CysSTPVxcr2Vj1ziq5F',
];
