// Updates lib/kubeadm/facts/component-flags.ts from the binaries of the given Kubernetes versions, which scripts/judges.sh installs.
//
//   node scripts/component-flags.mjs 1.33 1.34
//
// The entries of other versions stay as they are. A flag is removed from a version only if its binary rejects the flag.
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';

import { format, resolveConfig } from 'prettier';

const require = createRequire(import.meta.url);
require('./run-typescript.cjs');
const FILE = require.resolve('../lib/kubeadm/facts/component-flags.ts');
const { COMPONENT_FLAGS } = require(FILE);
const { acceptedNames, listedNames } = require('../test/judges/kubernetes/component-flags.ts');
const { MINORS } = require('../test/judges/kubernetes/releases.ts');

/**
 * Groups names by the range of minor versions that have them, such as `31-32`.
 *
 * @param {ReadonlyMap<number, readonly string[]>} namesByMinor In ascending order of the versions.
 * @returns {Record<string, string[]>}
 */
function groupByRange(namesByMinor) {
  const ranges = {};
  for (const name of [...new Set([...namesByMinor.values()].flat())].sort()) {
    const minors = [...namesByMinor.keys()].filter((minor) => namesByMinor.get(minor).includes(name));
    if (minors.at(-1) - minors[0] !== minors.length - 1) {
      throw new Error(
        `${name} is in versions ${minors.join(', ')}, which is not a range: also update the missing ones`,
      );
    }
    (ranges[`${minors[0]}-${minors.at(-1)}`] ??= []).push(name);
  }
  return Object.fromEntries(Object.entries(ranges).sort(([a], [b]) => (a < b ? -1 : 1)));
}

const requested = process.argv.slice(2);
const supported = MINORS.map((minor) => `1.${minor}`);
if (requested.length === 0 || requested.some((version) => !supported.includes(version))) {
  console.error(`usage: node scripts/component-flags.mjs VERSION...\nversions: ${supported.join(' ')}`);
  process.exit(2);
}

const table = {};
for (const [section, ranges] of Object.entries(COMPONENT_FLAGS)) {
  const namesByMinor = new Map();
  for (const minor of MINORS) {
    const isRequested = requested.includes(`1.${minor}`);
    namesByMinor.set(minor, isRequested ? await acceptedNames(section, ranges, minor) : listedNames(ranges, minor));
  }
  table[section] = groupByRange(namesByMinor);
}

const source = `// Updated by scripts/component-flags.mjs. Flags that \`--help\` hides must be added by hand; the script keeps them if the
// binary accepts them.

/** The flags of the Kubernetes components, and the admission plugins, by the range of minor versions that have them. */
export const COMPONENT_FLAGS: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = ${JSON.stringify(table, undefined, 2)};
`;
writeFileSync(FILE, await format(source, { ...(await resolveConfig(FILE)), filepath: FILE }));
