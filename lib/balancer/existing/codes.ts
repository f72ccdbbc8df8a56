import { defineFinding } from '../../core/errors/finding-type';

/** Codes for hand-written configurations. */
export const BALANCER_FILE = {
  helloInTls: defineFinding('balancer', {
    code: 'KV6031',
    level: 'error',
    advice: true,
    title: 'health checks send an SSL hello inside a TLS connection',
    explanation:
      'With `check-ssl`, the API server gets the hello of `option ssl-hello-chk` as an invalid request. Every such server is marked as down.',
    fix: 'replace `option ssl-hello-chk` with `option httpchk GET /readyz`',
    source: 'measured with haproxy 2.6 and kube-apiserver 1.34',
  }),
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
  badForm: defineFinding('balancer', {
    code: 'KV6053',
    level: 'error',
    title: 'haproxy or keepalived cannot read the form in which its configuration is saved',
    explanation:
      'Neither reads UTF-16, a byte order mark, non-breaking spaces, or lines that end with a carriage return alone. haproxy also needs a final line feed.',
    fix: 'save the file as UTF-8 without a byte order mark, and end each line with a line feed',
    source: 'haproxy -c; keepalived -t',
  }),
  invalidAddress: defineFinding('balancer', {
    code: 'KV6117',
    level: 'error',
    advice: true,
    title: 'a virtual address or a peer of keepalived is not a valid IP address',
    explanation:
      'keepalived logs the line and runs without the address, or with a prefix of one address. It does not resolve names.',
    fix: 'write one IP address on each line, without commas',
    source: 'keepalived -t',
  }),
  strictMode: defineFinding('balancer', {
    code: 'KV6118',
    level: 'error',
    advice: true,
    title: 'strict mode makes the virtual address unreachable',
    explanation:
      'With `vrrp_strict`, keepalived adds firewall rules that drop packets to the virtual address. `accept` prevents that only in VRRP 3.',
    fix: 'remove `vrrp_strict` and `strict_mode`',
    source: 'keepalived.conf(5), vrrp_strict; measured with 2.2.7: connections time out',
  }),
  differentAddresses: defineFinding('balancer', {
    code: 'KV6119',
    level: 'warning',
    title: 'hosts of one virtual router have different virtual addresses',
    explanation:
      'keepalived may drop VRRP advertisements with other addresses, so that both hosts become master. An address that only one host has does not fail over.',
    fix: 'use the same `virtual_ipaddress` block on all hosts, or another `virtual_router_id` for another cluster',
    source: 'acassen/keepalived#1515',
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
      'keepalived drops VRRP advertisements with another router id, password, version or interval, and unicast ones reach only the listed peers. Both hosts then hold the address.',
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
