import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { isIpAddress } from '../../core/values/host';
import { CLUSTER } from '../facts/codes/cluster';
import type { Flag } from './component';

/** The flags with which a component listens on an address, or advertises it as its own. */
const OWN_ADDRESS =
  /^(?:(?:bind|advertise)-address|listen-(?:client|client-http|peer|metrics)-urls|advertise-client-urls|initial-advertise-peer-urls)$/;
const ON_EVERY_HOST = /^(?:0\.0\.0\.0|127\..*|[0:]+1?)$/;

/**
 * Reports a flag that several masters share, but that has the address of a single host.
 *
 * @param endpoint The host of the API endpoint. API servers may advertise it.
 */
export function validateSharedFlag({ name, value }: Flag, property: string, endpoint: string): readonly Diagnostic[] {
  if (!OWN_ADDRESS.test(name) || (name === 'advertise-address' && value === endpoint)) return [];
  const address = value
    .split(',')
    .map((one) => /^\w+:\/\/\[?(.*?)\]?(?::\d+)?\/?$/.exec(one)?.[1] ?? one)
    .find((one) => isIpAddress(one) && !ON_EVERY_HOST.test(one));
  if (address === undefined) return [];
  const message = `--${name} has the address ${address} of one host, but all masters get this flag`;
  const fix = name.includes('advertise')
    ? 'remove the flag: kubeadm sets it to the address of each master'
    : 'use 0.0.0.0 or 127.0.0.1, or set the address of each master with a kubeadm patch';
  return [problem(CLUSTER.addressOfOneHost, property, message, { given: value, fix })];
}

/** The same for the `extraArgs` of a program, by their property. */
export function findAddressesOfOneHost(
  { masters, endpoint }: { readonly masters: readonly unknown[]; readonly endpoint: { readonly host: string } },
  flags: Readonly<Record<string, Readonly<Record<string, string | readonly string[]>> | undefined>>,
): readonly Diagnostic[] {
  if (masters.length < 2) return [];
  return Object.entries(flags).flatMap(([at, extraArgs = {}]) =>
    Object.entries(extraArgs).flatMap(([name, values]) =>
      validateSharedFlag({ name, value: [values].flat().join() }, `${at}.${name}`, endpoint.host),
    ),
  );
}
