import { BashFile } from '../../../runbooks/bash-file';
import type { Step } from '../../../runbooks/step';
import { STATIC_POD } from '../../../runbooks/cluster';
import { archiveTo, missingKeys } from '../../../runbooks/steps/backup';
import { ensureOwnKubeconfig } from '../../../runbooks/steps/kubeconfig';
import { text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import { CERTIFICATE_IN, SIGN_AGAIN } from '../renew-certificates';
import source from './old-keys.sh';

// Steps for a restore on new masters. They have their own CA, which neither the snapshot nor the old workers trust.
// The old keys are put back before the restore stops anything.

const BASH = new BashFile(source);
const SURVIVOR = ['$survivor'];

/** Lines that set `old_archive`. */
export const FIND_ARCHIVE = BASH.lines('find_archive', { missing_keys: missingKeys({ places: STATIC_POD }) });

/** Compares the master's CA with the snapshot's, and fetches the old keys if they differ. Fails if they cannot be found. */
export function findOldKeys({ etcd }: DeckhouseRunbookCluster): Step {
  return {
    ...BASH.step('find_old_keys', { tool: etcd.snapshotTool }),
    id: 'keys',
    title: text('The master has the CA of the snapshot, or the old keys are available'),
    hosts: SURVIVOR,
    expect: text(
      'The directory has the file `same` (the CAs match) or the old keys. The keys are taken from `kubernetes.tar` next to the snapshot or, failing that, from the Secret `d8-pki` in the snapshot.',
    ),
    look: 'ls /var/lib/kvorum/keys-*',
    seconds: 600,
    back: text('remove /var/lib/kvorum/keys-* on the master'),
    effects: [],
    isHarmless: true,
  };
}

/** Installs the old keys while the control plane is stopped, and signs the master's certificates with them. */
export function putOldKeys(): Step {
  const values = {
    archive: archiveTo('"$restored/kubernetes.part"'),
    certificate_in: CERTIFICATE_IN,
    sign_again: SIGN_AGAIN,
  };
  return {
    ...BASH.step('put_old_keys', values),
    id: 'keys-back',
    title: text('The master has the keys of the snapshot'),
    hosts: SURVIVOR,
    expect: text(
      '`OK`. If the keys were replaced, the former files are in `kubernetes.tar` next to the old etcd data.',
    ),
    look: 'openssl verify -CAfile /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/apiserver.crt',
    seconds: 120,
    back: text('unpack kubernetes.tar from the folder of the old etcd data, and move that data back'),
    effects: [],
  };
}

/** Gives the operator a kubeconfig for the old CA, if the keys were replaced. */
export function takeOldCa(): Step {
  const step = ensureOwnKubeconfig();
  return {
    ...step,
    kind: 'take_old_ca',
    question: BASH.lines('is_take_old_ca'),
    commands: [...step.commands, ...BASH.commandsOf('use_new_kubeconfig')],
  };
}
