/**
 * The key under which a construct in a Terraform stack holds the path of a file that it writes beside the stack, and that
 * only its owner may read. cdktf hands files on without their modes.
 */
export const OWNER_ONLY = Symbol.for('kvorum/ownerOnlyFile');
