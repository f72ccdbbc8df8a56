// Writes the declarations that the package's exports refer to. It does not check types: `npm run types` does.
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';

import { root } from './digest.mjs';

// An import would first scan the whole compiler for its exported names.
/** @type {typeof import('typescript')} */
const ts = createRequire(import.meta.url)('typescript');

/** @type {(diagnostics: readonly import('typescript').Diagnostic[]) => void} */
function failOn(diagnostics) {
  if (diagnostics.length > 0) throw new Error(ts.formatDiagnostics(diagnostics, ts.createCompilerHost({})));
}

const host = { ...ts.sys, onUnRecoverableConfigFileDiagnostic: (diagnostic) => failOn([diagnostic]) };
const { options, fileNames, errors } = ts.getParsedCommandLineOfConfigFile(
  join(root, 'tsconfig.build.json'),
  { noCheck: true },
  host,
);
failOn(errors);

const { exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
/** @type {Set<string>} */
const sources = new Set(
  Object.values(exports).flatMap(({ types }) =>
    types === undefined ? [] : join(root, 'lib', `${types.slice('./build/'.length, -'.d.ts'.length)}.ts`),
  ),
);
const program = ts.createProgram([...sources, ...fileNames.filter((name) => name.endsWith('.d.ts'))], options);

/** @type {{ path: string, text: string }[]} */
const outputs = [];
// The loop also visits what it adds.
for (const source of sources) {
  const { diagnostics } = program.emit(program.getSourceFile(source), (path, text) => {
    outputs.push({ path, text });
    if (!path.endsWith('.d.ts')) return;
    for (const { fileName } of ts.preProcessFile(text).importedFiles) {
      if (!fileName.startsWith('.')) continue;
      const target = join(dirname(source), fileName);
      sources.add(existsSync(`${target}.ts`) ? `${target}.ts` : join(target, 'index.ts'));
    }
  });
  failOn(diagnostics);
}

// Two test workers may do this at once, so no file is ever half written. The root is last: if it exists, all others do.
const staging = join(root, `temp/declaration-${process.pid}`);
mkdirSync(dirname(staging), { recursive: true });
for (const { path, text } of outputs.reverse()) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(staging, text);
  renameSync(staging, path);
}
