/**
 * The key under which a construct in a Terraform stack stores the path of a file that only the owner may read. The
 * construct writes that file next to the stack. The key is needed because cdktf does not preserve file modes.
 */
export const OWNER_ONLY = Symbol.for('kvorum/ownerOnlyFile');
