import { SIGNING_CA_FILE } from '../facts/paths';
import type { ClusterPlan } from '../props/cluster-plan';
import type { ComponentSettings } from './component';
import { fileFlag, mergeSettings, plainFlags } from './component';
import { hasOwnFlag } from './hardened-components';

/**
 * The flags that must not get the chain of an intermediate CA. The signer exits unless its file has exactly one certificate, and
 * each certificate in a client CA file is a trusted root. The program's own flags take precedence.
 */
export function signingCaSettings(
  { hasSigningCa, props }: ClusterPlan,
  component: 'apiServer' | 'controllerManager',
): ComponentSettings {
  const names = [
    ...(props.clientCa === 'signing' ? ['client-ca-file'] : []),
    ...(hasSigningCa && component === 'controllerManager' ? ['cluster-signing-cert-file'] : []),
  ].filter((name) => !hasOwnFlag(props, component, name));
  if (names.length === 0) return mergeSettings([]);
  // The file is among the hosts' CAs, which another runbook renews.
  const { mounts } = fileFlag(undefined, 'signing-ca', SIGNING_CA_FILE, '');
  return { ...plainFlags(Object.fromEntries(names.map((name) => [name, SIGNING_CA_FILE]))), mounts };
}
