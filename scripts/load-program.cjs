// Runs the programs of a release in this process, as their users would. They import the package that contains their folder.
require('./run-typescript.cjs');
const { generateKeyPairSync } = require('node:crypto');
const { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } = require('node:fs');
const Module = require('node:module');
const { tmpdir } = require('node:os');
const { dirname, join } = require('node:path');

const FOLDERS = { outdir: 'dist', kvorumOutdir: 'kvorum.out', terraformOutdir: 'cdktf.out' };

const scratch = mkdtempSync(join(tmpdir(), 'kvorum-programs-'));
process.on('exit', () => rmSync(scratch, { recursive: true, force: true }));
process.env.HOME = join(scratch, 'home');
process.env.KVORUM_QUIET = '1';

// The programs on the pages read their secrets from these files.
const key = generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' });
for (const [path, text] of Object.entries({
  '.ssh/id_ed25519': key,
  '.ssh/kvorum-prod': key,
  '.config/yandex-cloud/key.json': '{}',
})) {
  mkdirSync(dirname(join(process.env.HOME, path)), { recursive: true });
  writeFileSync(join(process.env.HOME, path), text);
}

/** Creates the apps of the running program. Undefined if the program gets the real ClusterApp. */
let createApp;

const load = Module._load;
Module._load = (name, parent, ...rest) => {
  // TypeScript programs import each other by the names of their compiled files.
  const isSource = name.startsWith('./') && parent?.filename?.endsWith('.ts');
  const exported = load(isSource ? name.replace(/\.js$/, '.ts') : name, parent, ...rest);
  if (createApp === undefined || name !== 'kvorum') return exported;
  const { ClusterApp } = exported;
  const replaced = new Proxy(ClusterApp, {
    construct: (_, [props]) => createApp(ClusterApp, { ...FOLDERS, ...props }),
    get: (_, member) => (member === 'forTesting' ? (props) => createApp(ClusterApp, props) : ClusterApp[member]),
  });
  return new Proxy(
    {},
    {
      get: (_, member) => (member === 'ClusterApp' ? replaced : exported[member]),
      has: (_, member) => member in exported,
    },
  );
};

/** Whether a program is a folder with a main.ts, and not a single file. */
const isProject = (name) => /^(?:examples|init|import)\//.test(name);

/**
 * The programs in a folder.
 *
 * @returns For each: its name, such as `init/kubeadm-hosts`, its main file, and the top-level files and folders that it needs.
 */
function listPrograms(folder) {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));
  return files.sort().flatMap((file) => {
    const main = join(folder, file);
    if (!isProject(file)) return [{ name: file.replace(/\.ts$/, ''), main, sources: [main] }];
    if (!file.endsWith('/main.ts')) return [];
    return [
      { name: dirname(file), main, sources: readdirSync(dirname(main)).map((name) => join(dirname(main), name)) },
    ];
  });
}

/** Changes to a new working folder. The library does not let two apps of one process write to the same one. */
function enterNewFolder() {
  process.chdir(mkdtempSync(join(scratch, 'work-')));
}

/**
 * Runs a program in the working folder. Its apps write placeholders, because its secrets are not here. A program that a page
 * shows as an error (`// fails`) runs unchanged.
 *
 * @returns The codes of its error, or the whole error. Empty if it succeeded.
 */
function runProgram(file, create) {
  const { log } = console;
  console.log = () => undefined;
  const source = readFileSync(file, 'utf8');
  createApp = source.startsWith('// fails\n') ? undefined : create;
  // The README has a program for a chart that the reader already has.
  if (source.includes('declare const chart: Chart;')) {
    const { App, Chart } = Module.createRequire(file)('cdk8s');
    globalThis.chart = new Chart(new App(), 'chart');
  }
  let error = '';
  try {
    const program = new Module(file, null);
    program.filename = file;
    program.paths = Module._nodeModulePaths(dirname(file));
    process.mainModule = program;
    program.load(file);
  } catch (e) {
    const codes = [...new Set(String(e).match(/\bKV\d{4}(?=:| \[)/g) ?? [])];
    error = codes.length > 0 ? codes.sort().join(' ') : String(e);
  }
  console.log = log;
  return error;
}

module.exports = { enterNewFolder, listPrograms, runProgram };
