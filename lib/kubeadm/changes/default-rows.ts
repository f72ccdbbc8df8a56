import type { Records } from '../../changes/compare/platform-rules';
import { isUnknown } from '../../changes/lock/unknown-parts';
import type { DraftRow } from '../../changes/target';
import { HARDENING_FIELD } from './describe-cluster';

/** A controller manager restarts with its API server, and the leading scheduler may lose its lease meanwhile. */
const API_SERVERS = 'restarts the API servers and their controllers, one master at a time';

/** What a change of each setting with a safe default restarts. */
const NOTES: Readonly<Record<string, string>> = {
  audit: API_SERVERS,
  certificateRenewal: 'changes a timer on the masters, and restarts nothing',
  clientCa: 'restarts the kubelets, the API servers and the controller managers, one at a time',
  drainWatches: API_SERVERS,
  signingCa: 'restarts the controller managers, one at a time, so that ca.crt can have a chain',
};

/** Whether a row is about a setting whose default a running cluster gets unasked. The program may also have changed it. */
export function mayBeNewDefault({ target, property = '' }: DraftRow): boolean {
  return target.name === 'kubeadm' && property !== 'clientCa' && Object.hasOwn(NOTES, property);
}

/** Names the restarts of these settings, which may arrive with a library update. */
export function reviseDefaultRows(rows: readonly DraftRow[], { before }: Records): readonly DraftRow[] {
  return rows.flatMap((row) => {
    const { target, property = '', after, note } = row;
    if (target.name !== 'kubeadm') return row;
    // The hardening of an adopted cluster was only assumed.
    if (property.startsWith('hardening.') && after === undefined && isUnknown(before, HARDENING_FIELD)) return [];
    return Object.hasOwn(NOTES, property) ? { ...row, note: note ?? NOTES[property] } : row;
  });
}
