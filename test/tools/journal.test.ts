import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { ClusterOutput } from '../../lib/tools/apply/cluster-output';
import { Journal } from '../../lib/tools/apply/journal';
import { freshFolder } from '../support/folders';

const folder = freshFolder();

function open(lockPath: string, ...addresses: readonly string[]): Journal {
  const hosts = Object.fromEntries(addresses.map((address) => [address, { role: 'master', address }]));
  return new Journal({ folder: folder(), lockPath, wanted: { hosts, fields: {} } } as unknown as ClusterOutput);
}

describe('the journal of an unfinished apply', () => {
  beforeEach(() => open('site one.json', '192.0.2.1', '192.0.2.2').set('todo', 'hosts'));

  it('stops a cluster with another lock and other masters', () => {
    expect(() => open('site two.json', '192.0.2.3')).toThrow(
      /another cluster, with the masters 192.0.2.1, 192.0.2.2\./,
    );
  });

  it.each([
    ['the lock is renamed', 'renamed.json', '192.0.2.2'],
    ['all addresses are corrected', 'site one.json', '192.0.2.3'],
  ])('is continued after %s', (_, lock, address) => {
    expect(open(lock, address).unfinished).toEqual(['hosts']);
  });

  it('is continued if 0.4.0 has written it', () => {
    writeFileSync(join(folder(), 'apply.journal'), 'format 1\ndone machines\ntodo create\n');
    expect(open('site two.json', '192.0.2.3').unfinished).toEqual(['create']);
  });
});
