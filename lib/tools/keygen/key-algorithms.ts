/** The key algorithms, named as in kubeadm's `encryptionAlgorithm`. The first is the default. */
export const KEY_ALGORITHMS = ['ECDSA-P256', 'ECDSA-P384', 'RSA-2048', 'RSA-3072', 'RSA-4096'] as const;

/** One of `KEY_ALGORITHMS`. */
export type KeyAlgorithm = (typeof KEY_ALGORITHMS)[number];
