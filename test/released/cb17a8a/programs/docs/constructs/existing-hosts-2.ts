import { readFileSync } from 'node:fs';

import { ExistingHosts } from 'kvorum';

export function hostsFromTerraform(file = 'masters.json'): ExistingHosts {
  const addresses = JSON.parse(readFileSync(file, 'utf8')) as Record<string, string>;
  return new ExistingHosts({ masters: Object.entries(addresses).map(([name, address]) => ({ name, address })) });
}
