import { defineFinding } from '../../core/errors/finding-type';

/** Codes for hand-written configurations. */
export const BALANCER_FILE = {
  haproxySyntax: defineFinding('balancer', {
    code: 'KV6050',
    level: 'error',
    title: 'haproxy cannot read a line of its configuration',
    explanation: 'haproxy does not start, and a reload keeps the old configuration.',
    fix: 'correct the line',
    source: 'haproxy -c',
  }),
  misspelled: defineFinding('balancer', {
    code: 'KV6051',
    level: 'warning',
    title: 'a keyword of haproxy or keepalived looks misspelled',
    explanation: 'The library does not know every keyword, but this one is very close to one that it knows.',
    fix: 'correct the keyword',
    source: 'kvorum',
  }),
  tolerated: defineFinding('balancer', {
    code: 'KV6052',
    level: 'warning',
    title: 'an existing configuration has a problem that would be an error in a new one',
    explanation:
      'haproxy and keepalived run with it, so it is written as it is. The message names the code of the problem.',
    fix: 'correct it in a change of its own, after the program has taken over the file',
    source: 'kvorum',
  }),
  keepalivedSyntax: defineFinding('balancer', {
    code: 'KV6150',
    level: 'error',
    title: 'the braces of a keepalived configuration do not match',
    explanation: 'keepalived takes the lines that follow for part of another block, and ignores them.',
    fix: 'add or remove a brace',
    source: 'keepalived -t',
  }),
  deafPeers: defineFinding('balancer', {
    code: 'KV6151',
    level: 'error',
    title: "two hosts of a virtual address ignore each other's VRRP advertisements",
    explanation:
      'keepalived drops VRRP advertisements with another router id or password. Both hosts then hold the address.',
    fix: 'use the same router id and password on all hosts of the address',
    source: 'keepalived',
  }),
  neverMoves: defineFinding('balancer', {
    code: 'KV6152',
    level: 'warning',
    title: 'a failing script does not move the virtual address',
    explanation:
      'A weight moves the address only without nopreempt, and only if it exceeds the gap between the priorities.',
    fix: 'remove the weight: then the host gives up the address when the script fails',
    source: 'keepalived',
  }),
};
