import { defineFinding } from '../../core/errors/finding-type';

/** Codes for contents that a machine fetches on its first boot. */
export const FETCHING = {
  unverified: defineFinding('machine', {
    code: 'KV5647',
    level: 'warning',
    title: 'a machine downloads contents without verifying them',
    explanation:
      'The file at the URL may change, and anybody who can write there, or intercept the connection, can replace ' +
      'it. A machine that is installed later would then differ from the others.',
    fix: 'set `sha512` or `sha256`, or acknowledge it with a reason',
    source: 'kvorum',
  }),
  badHeader: defineFinding('machine', {
    code: 'KV5648',
    level: 'error',
    title: 'a request header is invalid',
    explanation:
      'Ignition sends headers only with http and https. Credentials must be secrets, because everybody could read ' +
      'them in the output.',
    fix: 'use https, and pass credentials as SecretValue',
    source: 'Ignition: cannot use HTTP headers with this source scheme; kvorum',
  }),
  openSecret: defineFinding('machine', {
    code: 'KV5649',
    level: 'warning',
    title: 'a machine sends a secret without encryption',
    explanation: 'Anybody between the machine and the server can read the header, and use it.',
    fix: 'use https, or acknowledge it with a reason',
    source: 'RFC 6750, 5.3',
  }),
  needsFlatcar: defineFinding('machine', {
    code: 'KV5659',
    level: 'error',
    title: "an extension of Flatcar's bakery is used on another system",
    explanation: 'The extensions of the bakery rely on the directory layout and the systemd units of Flatcar.',
    fix: 'use MachineOs.flatcar(), or choose another source for the software',
    source: 'flatcar/sysext-bakery',
  }),
} as const;
