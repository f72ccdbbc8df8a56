// Builds the library and the command into one file, so that the package has one copy of each class. The subpaths and the
// command are small files that take their part from it. A source file runs only when one of them needs it.
import { build } from 'esbuild';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, posix } from 'node:path';

import { root } from './digest.mjs';

// Two levels below the package, where lib/tools/package-manifest.ts expects to be.
const BUNDLE = 'build/bundle/kvorum.js';

// cdktn is the successor of cdktf, with the same classes. Bundlers accept a missing package only if it is required in a try block.
const CDKTF_OR_CDKTN = `"use strict";
try {
  module.exports = require("cdktf");
} catch (first) {
  if (first.code !== "MODULE_NOT_FOUND") throw first;
  try {
    module.exports = require("cdktn");
  } catch (second) {
    throw second.code === "MODULE_NOT_FOUND" ? first : second;
  }
}
`;

// Node keeps what it has compiled. In the temporary folder, which is the default, other users could replace it.
const COMMAND = `#!/usr/bin/env node
"use strict";
const modules = /^.*[\\\\/]node_modules(?=[\\\\/])/.exec(__dirname);
if (modules) require("node:module").enableCompileCache(modules[0] + "/.cache/kvorum");
require("../bundle/kvorum.js").load["cli/start"]().start();
`;

/** @type {import('esbuild').Plugin} */
const generatedFiles = {
  name: 'generated-files',
  setup({ onResolve }) {
    onResolve({ filter: /^cdktf$/ }, () => ({ path: './cdktf.js', external: true }));
    // The modules that define the codes load cdk8s, and `kvorum explain` must work without it.
    onResolve({ filter: /^\.\.\/all-codes$/ }, () => ({ path: './codes.js', external: true }));
  },
};

/** @type {(path: string, text: string, mode?: number) => void} */
function write(path, text, mode) {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text, { mode });
}

const { bin, exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
/** @type {{ file: string, source: string }[]} */
const subpaths = Object.values(exports)
  .filter(({ types }) => types !== undefined)
  .map(({ types, default: file }) => ({ file, source: types.slice('./build/'.length, -'.d.ts'.length) }));
// scripts/docs.mjs reads the loaded codes through core/index.
const loaders = [...subpaths.map(({ source }) => source), 'core/index', 'cli/start', 'cli/all-codes'].map(
  (source) => `"${source}": () => require("./${source}")`,
);

await build({
  absWorkingDir: root,
  stdin: {
    contents: `"use strict";\nexport const load = {\n${loaders.join(',\n')}\n};`,
    resolveDir: join(root, 'lib'),
  },
  outfile: BUNDLE,
  bundle: true,
  format: 'cjs',
  platform: 'node',
  target: 'node26',
  packages: 'external',
  // esbuild renames classes, and messages contain class names.
  keepNames: true,
  loader: { '.sh': 'text' },
  logLevel: 'warning',
  plugins: [generatedFiles],
});
write('build/bundle/cdktf.js', CDKTF_OR_CDKTN);
write(bin.kvorum, COMMAND, 0o755);

const { load } = createRequire(import.meta.url)(join(root, BUNDLE));
const codes = JSON.stringify(load['cli/all-codes']().allCodes());
write('build/bundle/codes.js', `"use strict";\nconst codes = ${codes};\nexports.allCodes = () => codes;\n`);

// An ES module can import only those names that Node finds in the text of a file.
for (const { file, source } of subpaths) {
  const lines = [
    '"use strict";',
    'Object.defineProperty(exports, "__esModule", { value: true });',
    `const { load } = require("./${posix.relative(posix.dirname(file), BUNDLE)}");`,
    // A program can acknowledge only the codes of loaded modules. It may acknowledge those of a subpath that it does not import.
    ...(source === 'index' ? [] : ['load["cli/all-codes"]();']),
    `const own = load["${source}"]();`,
    ...Object.keys(load[source]()).map((name) => `exports.${name} = own.${name};`),
  ];
  write(file, `${lines.join('\n')}\n`);
}
