// Prints how fast the library is, as ratios: npm run bench -- [ROUNDS] [GROUP...]
//
// Both sides of a row run in turns on one machine, so a slow machine slows both. Sides that are said to write the same have to
// write the same bytes. Nothing fails by time.
import { mkdtempSync, rmSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';

import { measure } from './measure.mjs';

const words = process.argv.slice(2);
const rounds = Number(words.find((word) => /^\d+$/.test(word)) ?? 7);
const few = Math.min(rounds, 3);

function row(what, ours, theirs, aim, by = 'cpu') {
  const amount = (value) => `${value.toFixed(0)} ms`;
  const cells = [what, amount(ours[by]), amount(theirs[by]), (ours[by] / theirs[by]).toFixed(2), aim];
  process.stdout.write(`| ${cells.join(' | ')} |\n`);
}

const run = (file, ...args) => ({ file: `${file}.cjs`, args: args.map(String) });

/** A row that shows whether ten times the input takes more than ten times as long. */
function growth(what, file, count, ...args) {
  const { many, some } = measure({ many: run(file, count, ...args), some: run(file, count / 10, ...args) }, few);
  row(`${count.toLocaleString('en')} ${what} / a tenth of them`, many, some, 'at most 11');
}

const GROUPS = {
  start() {
    const cache = mkdtempSync(join(tmpdir(), 'kvorum-compiled-'));
    const sides = { ours: run('compile-cache', cache), hello: run('hello-world') };
    // The first run fills the cache.
    measure({ ours: sides.ours }, 1);
    const { ours, hello } = measure(sides, 3 * rounds);
    rmSync(cache, { recursive: true });
    row('quick start of `kvorum init` / hello-world of cdk8s-plus', ours, hello, 'at most 0.2 s more');
  },

  charts() {
    const { ours, stock } = measure({ ours: run('ours', 1000), stock: run('stock', 1000) }, few);
    if (ours.digest !== stock.digest) throw new Error('the two sides wrote different bytes');
    row('1,000 charts of 10 objects / cdk8s.App', ours, stock, 'below 1');
  },

  check() {
    const { ours, yaml } = measure({ ours: run('check-command'), yaml: run('check-yaml') }, 3 * rounds);
    row('`kvorum check` of 1,000 files / js-yaml reading them', ours, yaml, 'below 3');
  },

  plan() {
    const { command, program } = measure({ command: run('plan', 1), program: run('plan', 1, 'program') }, rounds);
    row('`kvorum plan` of ten hosts / its program alone, by the clock', command, program, 'at most 1 s more', 'wall');
    const { many, some } = measure({ many: run('plan', 1000), some: run('plan', 100) }, few);
    row('`kvorum plan` of 1,000 clusters / a tenth of them, by the clock', many, some, 'at most 11', 'wall');
  },

  growth() {
    growth('charts that depend on each other', 'ours', 2000, 'chain');
    growth('files that an earlier synth has written', 'files', 10_000, 'second');
    growth('static Deckhouse workers', 'hosts', 4000);
    growth('Deckhouse node groups', 'hosts', 4000, 'groups');
    growth('kubeadm hosts with Debian', 'kubeadm', 1000, 'installer');
    growth('kubeadm hosts with Ignition', 'kubeadm', 1000);
  },
};

const chosen = words.filter((word) => !/^\d+$/.test(word));
const unknown = chosen.find((name) => !Object.hasOwn(GROUPS, name));
if (unknown !== undefined) throw new Error(`there is no group ${unknown}, only ${Object.keys(GROUPS).join(', ')}`);
process.stdout.write('| what | this | against | ratio | aim |\n|---|---|---|---|---|\n');
for (const name of chosen.length === 0 ? Object.keys(GROUPS) : chosen) GROUPS[name]();
process.stdout.write(
  `\nmedians of ${few} to ${3 * rounds} runs; ${cpus().length} cores, ${cpus()[0]?.model ?? 'unknown'}, Node ${process.version}\n`,
);
