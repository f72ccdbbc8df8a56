import { defineFinding } from '../core/errors/finding-type';

/** Codes for existing files. */
export const EXISTING = {
  unreadable: defineFinding('existing', {
    code: 'KV9001',
    level: 'error',
    title: 'a file or folder cannot be read',
    explanation: 'A relative path starts at the working folder.',
    fix: 'correct the path, or the permissions',
    source: 'the file system',
  }),
  syntax: defineFinding('existing', {
    code: 'KV9002',
    level: 'error',
    title: 'a file is not YAML or JSON that kubectl reads',
    explanation: 'kubectl splits a file at lines of `---`, and reads each part as YAML 1.1 or JSON.',
    fix: 'correct the syntax at this place',
    source: 'kubectl',
  }),
  noIdentity: defineFinding('existing', {
    code: 'KV9003',
    level: 'error',
    title: 'an object has no apiVersion, kind or name',
    explanation: 'kubectl needs all three to apply an object.',
    fix: 'add the missing field',
    source: 'kubectl',
  }),
  lostText: defineFinding('existing', {
    code: 'KV9004',
    level: 'warning',
    title: 'a part of a document is lost when it is read',
    explanation:
      'The last of two equal keys wins, text after the end of a document is dropped, and huge numbers are rounded.',
    fix: 'remove one of the keys, or put --- between two objects',
    source: 'kubectl',
  }),
  twice: defineFinding('existing', {
    code: 'KV9005',
    level: 'warning',
    title: 'the files define an object twice',
    explanation:
      'The one that is applied last wins. The files may belong to several clusters, or be Kustomize patches.',
    fix: 'remove one, or give the files of one cluster; for Kustomize, use the output of `kubectl kustomize`',
    source: 'kvorum',
  }),
  plainSecret: defineFinding('existing', {
    code: 'KV9006',
    level: 'warning',
    title: 'a file holds a secret in plain text',
    explanation:
      'Everybody who can read the repository or its history has the secret. `Manifests` writes it to secret files only.',
    fix: 'rotate the secret, and encrypt the file or use a secret store; with `Manifests`, write <secret:env:NAME>',
    source: 'kvorum',
  }),
  oldApiVersion: defineFinding('existing', {
    code: 'KV9007',
    level: 'warning',
    title: 'an object has an API version whose fields are unknown',
    explanation:
      'The library knows the versions that releases since 1.66 store. The object is passed on without a check.',
    fix: 'take the object from the cluster, which converts it: kubectl get KIND NAME -o yaml',
    source: 'kvorum',
  }),
  notRendered: defineFinding('existing', {
    code: 'KV9008',
    level: 'error',
    title: 'a manifest file is a template, or is encrypted',
    explanation: 'Its objects would be missing from the output, and a tool that prunes would delete them.',
    fix: 'render or decrypt the file first, or name only the other files',
    source: 'kvorum',
  }),
  noObject: defineFinding('existing', {
    code: 'KV9009',
    level: 'error',
    title: 'the object that was asked for is missing, or is not unique',
    explanation: 'Objects are found by kind and name, and by namespace if several have that name.',
    fix: 'correct the kind or the name, or add the namespace',
    source: 'kvorum',
  }),
  notManifest: defineFinding('existing', {
    code: 'KV9010',
    level: 'warning',
    title: 'a document among the manifests is not a Kubernetes object',
    explanation:
      'Audit policies and dhctl, kubeadm and Kustomize files cannot be applied, so `Manifests` leaves them out.',
    fix: 'move it out of the folder; `kvorum import` converts such files',
    source: 'kvorum',
  }),
  tooLarge: defineFinding('existing', {
    code: 'KV9011',
    level: 'error',
    title: 'the input is too large to be read',
    explanation:
      'All files together may have 64 MiB of text and 2,000,000 keys and values, and their aliases may repeat 16 MiB of text. More would exhaust the memory of a small CI runner.',
    fix: 'read fewer or smaller files at once, or leave some out with --exclude',
    source: 'kvorum',
  }),
};
