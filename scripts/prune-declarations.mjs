// Removes the declarations that no export of the package refers to. The compiler writes one for every source file.
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import ts from 'typescript';

import { root } from './digest.mjs';

const { exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const reachable = new Set(Object.values(exports).flatMap(({ types }) => (types ? [join(root, types)] : [])));
// The loop also visits what it adds.
for (const file of reachable) {
  for (const { fileName } of ts.preProcessFile(readFileSync(file, 'utf8')).importedFiles) {
    if (!fileName.startsWith('.')) continue;
    const target = join(dirname(file), fileName);
    reachable.add(existsSync(`${target}.d.ts`) ? `${target}.d.ts` : join(target, 'index.d.ts'));
  }
}

const build = join(root, 'build');
for (const name of readdirSync(build, { recursive: true })) {
  const file = join(build, name);
  if (!file.endsWith('.d.ts') || reachable.has(file)) continue;
  rmSync(file);
  rmSync(`${file}.map`);
}
