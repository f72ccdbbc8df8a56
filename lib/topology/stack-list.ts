/**
 * The file in a cluster's output folder that lists its stacks. The first line is `# FOLDER`, the relative path of the
 * stacks. Each other line is `STACK DIGEST`.
 */
export const STACK_LIST_FILE = 'stacks.txt';

/** The file in a stack's folder with the digest that the same synth has put into the list. */
export const STACK_DIGEST_FILE = 'kvorum-digest.txt';
