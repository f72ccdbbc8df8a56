import { isIP, isIPv6 } from 'node:net';

import { formatUrlHost, HOST_FORM, IPV6_FORM, isIpAddress, isSameHost } from '../../../lib/core/values/host';

const GROUPS = ['0', '1', 'fd00', 'ABCD', '12345', 'g', ''];

/** Every text of up to nine of these groups in a row, with `::` in each place, and a few of another kind. */
function texts(): readonly string[] {
  const made = ['::', ':::', '1::2::3', '::ffff:10.0.0.1', 'fe80::1%eth0', '10.0.0.1', '10.0.0.01', '1.2.3', ''];
  for (const group of GROUPS) {
    for (let before = 0; before <= 9; before += 1) {
      const left = Array<string>(before).fill(group).join(':');
      made.push(left);
      for (let after = 0; after + before <= 9; after += 1)
        made.push(`${left}::${Array<string>(after).fill('2').join(':')}`);
    }
  }
  return made;
}

describe('an IPv6 address', () => {
  // The form leaves out zones, and IPv4 addresses at the end.
  const plain = (text: string): boolean => isIPv6(text) && !/[%.]/.test(text);

  it('is valid exactly when Node accepts it', () => {
    const all = texts();
    expect(all.filter((text) => IPV6_FORM.pattern.test(text))).toEqual(all.filter(plain));
    expect(all.filter(plain).length).toBeGreaterThan(100);
    expect(all.filter((text) => !text.includes('%') && !text.includes('::ffff') && isIpAddress(text))).toEqual(
      all.filter((text) => !text.includes('%') && !text.includes('::ffff') && isIP(text) !== 0),
    );
  });

  it('is in brackets in a URL', () => {
    expect(['fd00::1', '10.0.0.1', 'a.example.org'].map(formatUrlHost)).toEqual([
      '[fd00::1]',
      '10.0.0.1',
      'a.example.org',
    ]);
  });

  it('is equal in every notation', () => {
    expect(isSameHost('fd00::1', 'FD00:0:0::0001')).toBe(true);
    expect(isSameHost('fd00::1', 'fd00::2')).toBe(false);
    expect(isSameHost('a', 'a')).toBe(true);
    expect(isSameHost('a', 'b')).toBe(false);
  });
});

it.each([
  ['10.0.0.10', true],
  ['fd00::10', true],
  ['etcd-0.example.org', true],
  ['4.example.org', true],
  ['10.0.0.300', false],
  ['10.0.0', false],
  ['fd00:::1', false],
  ['a_b', false],
  ['a:2379', false],
])('%s is a host address: %s', (text, is) => {
  expect(HOST_FORM.pattern.test(text)).toBe(is);
});
