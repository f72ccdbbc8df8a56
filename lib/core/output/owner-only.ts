/**
 * The key under which a construct in a Terraform stack stores the path of a file that it writes next to the stack and
 * that only the owner may read. It is needed because cdktf does not preserve file modes.
 */
export const OWNER_ONLY = Symbol.for('kvorum/ownerOnlyFile');
