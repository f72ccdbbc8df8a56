// Makes few files of the library: 250 small modules cost a program 50 ms at its start. Declarations come from the compiler.
//
// What the root needs, what only some modules need, and what the modules apart need are separate chunks, which the
// entries share: there is one copy of every class, and a program reads no more than its part. The command has a separate
// file: a check in a hook does not wait for the whole library to be read.
import { build, transform } from 'esbuild';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = resolve(fileURLToPath(import.meta.url), '../..');
const output = join(root, 'build');
const { bin, exports, dependencies, peerDependencies, peerDependenciesMeta } = JSON.parse(
  readFileSync(join(root, 'package.json'), 'utf8'),
);
const subpaths = Object.values(exports).flatMap((target) => target.default ?? []);
const modules = subpaths.flatMap((file) => /^\.\/build\/(\w+)\/index\.js$/.exec(file)?.[1] ?? []);

/** The file of a module that its subpath exports: that with the names of former releases, where it has some. */
const entryOf = (module) => (existsSync(join(root, `lib/former/${module}.ts`)) ? `former/${module}` : module);

const options = {
  absWorkingDir: root,
  outdir: output,
  outbase: 'lib',
  chunkNames: 'chunks/[hash]',
  bundle: true,
  write: false,
  format: 'esm',
  platform: 'node',
  target: 'node20',
  external: Object.keys({ ...dependencies, ...peerDependencies }),
  legalComments: 'none',
  loader: { '.sh': 'text' },
  logLevel: 'warning',
};

// A file that is required at its first use, and not imported, is an entry: many programs never load it. So is each subpath that
// loads such a file at once, or a package that not everybody has.
const { metafile } = await build({
  ...options,
  metafile: true,
  entryPoints: ['lib/index.ts', ...modules.map((module) => `lib/${module}/index.ts`)],
});
const importsOf = (file, kind) => (metafile.inputs[file]?.imports ?? []).filter((one) => one.kind === kind);
const lazy = new Set(
  Object.keys(metafile.inputs)
    .flatMap((file) => importsOf(file, 'require-call').map(({ path }) => path))
    .filter((path) => path.startsWith('lib/')),
);
const optional = Object.keys(peerDependenciesMeta);
function loadsAtOnce(file, seen = new Set()) {
  if (lazy.has(file) || optional.includes(file)) return true;
  if (seen.has(file)) return false;
  seen.add(file);
  return importsOf(file, 'import-statement').some(({ path }) => loadsAtOnce(path, seen));
}
const apart = modules.filter((module) => loadsAtOnce(`lib/${module}/index.ts`));
// All files of the command are two levels below the package, where lib/tools/package-manifest.ts expects to be.
const outOf = (file) => file.slice('lib/'.length, -'.ts'.length).replace('cli/commands/', 'cli/');
// `kvorum import` synthesizes programs, so it needs the whole library, and shares its chunks.
const IMPORT = 'lib/cli/commands/import.ts';
const entries = new Set([...lazy, ...apart.map((module) => `lib/${module}/index.ts`), IMPORT]);

/** Leaves a file that is required at its first use in the output of its entry. */
const outside = (files) => ({
  name: 'outside',
  setup: ({ onResolve }) =>
    onResolve({ filter: /^\./ }, ({ kind, path, resolveDir }) => {
      if (kind !== 'require-call') return undefined;
      const target = relative(root, join(resolveDir, path));
      const file = [`${target}.ts`, `${target}/index.ts`].find((one) => files.has(one));
      return file === undefined ? undefined : { path: `#build/${outOf(file)}.js`, external: true };
    }),
});

/** Only the modules that are asked for by their subpaths: one file, that each of them takes its names from. */
const allModules = {
  name: 'all-modules',
  setup: ({ onResolve, onLoad }) => {
    onResolve({ filter: /^modules$/ }, () => ({ path: join(root, 'lib/modules.ts'), namespace: 'modules' }));
    onLoad({ filter: /.*/, namespace: 'modules' }, () => ({
      contents: modules
        .filter((module) => !apart.includes(module))
        .map((module) => `export * as ${module} from './${entryOf(module)}';\n`)
        .join(''),
      resolveDir: join(root, 'lib'),
    }));
  },
};
// Most folders have none of these formats, so `check` and `import` load each checker only if they need it.
const CHECKERS = [
  'lib/existing/check/balancers.ts',
  'lib/existing/check/machine-configs.ts',
  'lib/kubeadm/existing/validate-document.ts',
];
const library = await build({
  ...options,
  splitting: true,
  entryPoints: [
    { in: 'lib/index.ts', out: 'index' },
    { in: 'modules', out: 'modules' },
    ...[...entries].map((file) => ({ in: file, out: outOf(file) })),
  ],
  plugins: [allModules, outside(new Set([...entries, ...CHECKERS]))],
});

/** What the codes mean, as data: the modules that define them need packages that whoever asks may not have. */
const codesAsData = {
  name: 'codes-as-data',
  setup: ({ onLoad }) =>
    onLoad({ filter: /\blib[/\\]cli[/\\]all-codes\.ts$/ }, async () => {
      const made = await build({ ...options, format: 'cjs', entryPoints: ['lib/cli/all-codes.ts'] });
      const module = { exports: {} };
      const run = new Function('module', 'exports', 'require', '__dirname', made.outputFiles[0].text);
      run(module, module.exports, createRequire(join(root, 'package.json')), join(output, 'cli'));
      return {
        contents: `const codes = ${JSON.stringify(module.exports.allCodes())};\nexport const allCodes = () => codes;`,
      };
    }),
};
// These commands have files of their own: no other one reads the codes, the rules or the constructs.
const CHECK = 'lib/cli/commands/check.ts';
const large = ['lib/cli/commands/explain.ts', CHECK, ...CHECKERS];
const command = await build({
  ...options,
  entryPoints: [
    { in: 'lib/cli/start.ts', out: 'cli/commands' },
    ...large.filter((file) => file !== CHECK).map((file) => ({ in: file, out: outOf(file) })),
  ],
  plugins: [outside(new Set([...large, IMPORT, 'lib/i18n/ru/codes/index.ts'])), codesAsData],
});

// `check` also starts by itself: reading the file of the other commands would take a tenth of its time.
const onlyCheck = {
  name: 'only-check',
  setup: ({ onResolve }) =>
    onResolve({ filter: /^\.\// }, ({ kind, path, importer }) =>
      kind === 'require-call' && importer === join(root, 'lib/cli/run.ts') && path !== './commands/check'
        ? { path: '#build/cli/commands.js', external: true }
        : undefined,
    ),
};
const check = await build({
  ...options,
  outdir: undefined,
  outfile: join(output, 'cli/check.js'),
  stdin: {
    contents: "export { check } from './commands/check';\nexport { start } from './start';",
    resolveDir: join(root, 'lib/cli'),
  },
  plugins: [onlyCheck, outside(new Set([...large.filter((file) => file !== CHECK), 'lib/i18n/ru/codes/index.ts']))],
});

const pathFrom = (file, to) => `./${relative(dirname(file), to)}`.replace('./../', '../');

// esbuild leaves comments out, and one of them is a switch of the runtime: see raise() in lib/core/errors/error.ts.
function withSwitch(code) {
  return code.replace(/(function raise\(error\) {\n\s+throw error;)/, '$1 // node-do-not-add-exception-line');
}

// esbuild gives a class that names itself a second name, `KvorumError = class _KvorumError`, and errors print under
// that one. (Its option keepNames would also rename every function each time that it is made, at a tenth of a synth.)
function withOwnNames(code) {
  const doubled = [...code.matchAll(/\b(\w+) = class _\1\b/g)].map(([, name]) => name);
  return doubled.length === 0 ? code : code.replace(new RegExp(`\\b_(${doubled.join('|')})\\b`, 'g'), '$1');
}

// Of the names that files give each other, esbuild makes two getters each, and asks them again at each use. A short program
// runs before the compiler has warmed up, and pays for that. No file requires one that is not complete yet, so it can
// take the names once.
function withPlainNames(code) {
  const imports = /^import \{([^}]*)\} from ("\.[^"]+");$/gm;
  const exports = /^export \{([^}]*)\};$/gm;
  const mark = 'Object.defineProperty(exports, "__esModule", { value: true });';
  return code
    .replace(imports, (_, names, file) => `const {${names.replaceAll(' as ', ': ')}} = require(${file});`)
    .replace(exports, (_, names) => mark + names.replace(/([\w$]+)(?: as ([\w$]+))?,?/g, giveName));
}
const giveName = (_, own, name = own) => `exports.${name} = ${own};`;

// The sources import cdktf. The package falls back to its successor, which has the same classes. Bundlers accept a missing
// package only if it is required in a try block.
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

// esbuild splits ES modules only: each file becomes one of CommonJS afterwards. What an ES module requires goes through a
// function of esbuild's, which bundlers of programs do not look through.
const codes = new Map([[join(output, 'cdktf.js'), CDKTF_OR_CDKTN]]);
for (const { path, text } of [...library.outputFiles, ...command.outputFiles, ...check.outputFiles]) {
  const { code } = await transform(withPlainNames(text), { format: 'cjs', platform: 'node', target: 'node20' });
  const plain = code.replace(/\b__require\(/g, 'require(').replaceAll('require("cdktf")', 'require("#build/cdktf.js")');
  const placed = plain.replace(/"#build\/([^"]+)"/g, (_, file) => JSON.stringify(pathFrom(path, join(output, file))));
  codes.set(path, withOwnNames(withSwitch(placed)));
}
if (![...codes.values()].some((code) => code.includes('node-do-not-add-exception-line'))) {
  throw new Error('raise() is not found in the output: its comment would be lost');
}
for (const [path, code] of codes) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, code);
}

// Every other subpath becomes a few lines that name its exports, so that ES modules can import them by name.
const all = createRequire(import.meta.url)(join(output, 'modules.js'));
for (const module of modules) {
  const file = join(output, module, 'index.js');
  if (codes.has(file)) continue;
  const lines = Object.keys(all[module])
    .sort()
    .map((name) => `exports.${name} = own.${name};\n`);
  const header = '"use strict";\nObject.defineProperty(exports, "__esModule", { value: true });\n';
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `${header}const own = require("../modules.js").${module};\n${lines.join('')}`);
}
// An installed command starts in a quarter less time when Node 22 or later keeps what it has compiled. In the temporary folder,
// which is Node's default, others could put code for it.
const main = `#!/usr/bin/env node
"use strict";
const modules = /^.*[\\\\/]node_modules(?=[\\\\/])/.exec(__dirname);
if (modules) require("node:module").enableCompileCache?.(modules[0] + "/.cache/kvorum");
(process.argv[2] === "check" ? require("./check.js") : require("./commands.js")).start();
`;
writeFileSync(join(root, bin.kvorum), main, { mode: 0o755 });
