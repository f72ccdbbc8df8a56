import { defineFinding } from '../core/errors/finding-type';

/** Codes for the lock, and for changes to running clusters. */
export const CHANGES = {
  badLock: defineFinding('operations', {
    code: 'KV8501',
    level: 'error',
    title: 'the lock cannot be read',
    explanation:
      'kvorum.lock.json records how the clusters are deployed. Without it, the effect of a change to the program cannot be determined.',
    fix: 'restore the file from the last commit that was deployed, or run `kvorum accept --from-cluster`; only `kvorum accept` should write it',
    source: 'kvorum',
  }),
  newerLock: defineFinding('operations', {
    code: 'KV8502',
    level: 'error',
    title: 'the lock was written by a newer version of the library',
    explanation: 'It may contain data that this version does not support and would lose.',
    fix: 'run `npm install`, to get the version that your colleagues use',
    source: 'kvorum',
  }),
  secretInLock: defineFinding('operations', {
    code: 'KV8503',
    level: 'error',
    title: 'the lock holds a secret',
    explanation: 'The lock is committed, and everybody who can read the repository can read it.',
    fix: 'remove it from the file and from the history of the repository, and replace the secret everywhere',
    source: 'kvorum',
  }),
  refused: defineFinding('operations', {
    code: 'KV8511',
    level: 'error',
    title: 'the change is not possible in a running cluster',
    explanation:
      'Some fields are read only when a cluster or an object is created. A later change is rejected by the platform, or leaves the cluster without its network or its data.',
    // The lock may be wrong: a test cluster is re-created every week.
    advice: true,
    fix: 'revert the change',
    source: 'Deckhouse, Kubernetes',
  }),
  pending: defineFinding('operations', {
    code: 'KV8512',
    level: 'warning',
    title: 'a change waits for its runbook',
    explanation:
      'Objects that would trigger the change keep their current values, so the output can be merged and applied at any time. The new values are written after `kvorum accept` has recorded the finished runbook. Acknowledge this only to make the change by other means: the new values are then written immediately.',
    fix: 'run the runbook, then run `kvorum accept`',
    source: 'kvorum',
  }),
  notAccepted: defineFinding('operations', {
    code: 'KV8518',
    level: 'error',
    title: 'a change of single constructs has not been accepted',
    explanation:
      'The change wipes machines, changes the masters, or needs another version. A MultiMasterCluster would hold it back until its runbook is done. ' +
      'Single constructs have no runbooks, so nothing is written until the lock has the change. `kvorum plan` and `kvorum accept` still run the program.',
    fix: 'review `kvorum plan`, prepare the cluster, and run `kvorum accept`; or revert the change',
    source: 'kvorum',
  }),
  openRun: defineFinding('operations', {
    code: 'KV8514',
    level: 'warning',
    title: 'a runbook was started but not finished',
    explanation:
      'Its script is kept as it was when the run started, even if the program has changed: a new script might do the remaining steps differently. ' +
      'Only reconfigure-control-plane of `Kubeadm` follows the program, so it also rolls back a change that you have reverted.',
    fix: 'run the same script again until it finishes',
    source: 'kvorum',
  }),
  unknownCluster: defineFinding('operations', {
    code: 'KV8513',
    level: 'error',
    title: 'the lock has a cluster that the program does not have',
    explanation:
      'A cluster in the program has one of its host addresses, or its cloud prefix, so it was probably renamed. Without `moved`, its changes would not be compared with the lock, and nothing would be held back.',
    // Sites may use the same private addresses.
    advice: true,
    fix: "declare the new name in the cluster's `moved`",
    source: 'kvorum',
  }),
  otherLock: defineFinding('operations', {
    code: 'KV8520',
    level: 'error',
    title: 'a cluster is in a lock that the app does not read',
    explanation:
      'The program runs in another folder, names another lock, or uses a plain cdk8s.App. Nothing would be held back, so the output could remove masters or wipe machines. The synth looks for `*.lock.json` in the working folder, next to the program, and in their parents within the project.',
    advice: true,
    fix: "run the program in the project's folder, with a ClusterApp whose `lock` names that file",
    source: 'kvorum',
  }),
  fewerMasters: defineFinding('operations', {
    code: 'KV8515',
    level: 'warning',
    title: 'a cluster without a lock has fewer masters than at the last synth',
    explanation:
      'Applying the output may remove the masters immediately, without checking that the others are healthy. With a lock, they stay until a runbook has removed them one at a time.',
    fix: 'if the cluster is running, revert the change, run `kvorum accept --adopt`, and make the change again; if it was destroyed or never created, ignore this warning',
    source: 'kvorum',
  }),
  otherKey: defineFinding('operations', {
    code: 'KV8516',
    level: 'error',
    title: "a key differs from the running cluster's key",
    explanation:
      'The lock has digests of the CAs, of the key of service accounts, and of the key that encrypts Secrets. A host with other keys could not join the cluster, or read its data.',
    fix: 'restore the key from the secrets that the cluster was created with, or from /etc/kubernetes of a master; if the cluster was re-created, run `kvorum accept --forget` with its name',
    source: 'kvorum',
  }),
  otherCertificate: defineFinding('operations', {
    code: 'KV8517',
    level: 'warning',
    title: "a CA's certificate differs from the running cluster's",
    explanation:
      'A CA that is renewed with the same key and subject stays the same CA. But all nodes and kubeconfigs need its new certificate before the old one expires.',
    fix: 'run `kvorum apply`, which delivers it and restarts the control planes one at a time, or all at once if the old one has expired; if you have not renewed the CA, get the current secrets',
    source: 'kvorum',
  }),
} as const;
