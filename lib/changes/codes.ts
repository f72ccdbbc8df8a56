import { defineFinding } from '../core/errors/finding-type';

/** Codes for the lock, and for changes to running clusters. */
export const CHANGES = {
  badLock: defineFinding('operations', {
    code: 'KV8501',
    level: 'error',
    title: 'the lock cannot be read',
    explanation:
      'kvorum.lock.json says how the clusters are deployed. Without it nobody could tell what a change of the program does to them.',
    fix: 'restore the file from the last commit that was deployed; `kvorum accept` writes it, and nobody else should',
    source: 'kvorum',
  }),
  newerLock: defineFinding('operations', {
    code: 'KV8502',
    level: 'error',
    title: 'the lock was written by a newer version of the library',
    explanation: 'It may hold what this version does not know, and would lose.',
    fix: 'update the library to the version that your colleagues use',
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
    title: 'a cluster that runs does not take the change',
    explanation:
      'Some fields are read once, when a cluster or an object is made. A later change is refused by the platform, or leaves the cluster without its network or its data.',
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
      'What would apply it by itself is written as the cluster has it now. So it can be merged and applied at any time. The new form is written once `kvorum accept` has seen that the runbook is done. Acknowledge it only to carry the change out by other means: then the new form is written at once.',
    fix: 'run the runbook, then run `kvorum accept`',
    source: 'kvorum',
  }),
  openRun: defineFinding('operations', {
    code: 'KV8514',
    level: 'warning',
    title: 'a runbook has begun and has not ended',
    explanation:
      'Its script stays as it was when the run began, whatever the program says since: another script may do the rest in another way.',
    fix: 'go on with the script of that run until it ends',
    source: 'kvorum',
  }),
  unknownCluster: defineFinding('operations', {
    code: 'KV8513',
    level: 'warning',
    title: 'the lock has a cluster that the program does not have',
    explanation:
      'A cluster of the program has the same masters, so it probably has a new name. Until the program says so, its changes are not compared with the lock.',
    fix: 'say its new name in `moved` of the cluster',
    source: 'kvorum',
  }),
  fewerMasters: defineFinding('operations', {
    code: 'KV8515',
    level: 'warning',
    title: 'a cluster without a lock has fewer masters than at the last synth',
    explanation:
      'Whoever applies the output may remove the masters at once, without a look at whether the others are healthy. With a lock, they stay until a runbook has removed them one at a time.',
    fix: 'revert the change, run `kvorum accept --adopt`, and make the change again',
    source: 'kvorum',
  }),
  otherKey: defineFinding('operations', {
    code: 'KV8516',
    level: 'error',
    title: 'a key is not the one that the running cluster has',
    explanation:
      'The lock has digests of the CAs, of the key of service accounts, and of the key that encrypts Secrets. A host with other keys could not join the cluster, or read its data.',
    fix: 'restore the key from where the cluster was made, or from /etc/kubernetes of a master; if the cluster was re-created, run `kvorum accept --forget` with its name',
    source: 'kvorum',
  }),
} as const;
