// Prints how fast the library is, as ratios: npm run bench -- [ROUNDS] [GROUP...]
//
// Both sides of a row run in turns on one machine, so a slow machine slows both. Sides that are said to write the same have to
// write the same bytes. Nothing fails by time.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';

import { measure } from './measure.mjs';

const words = process.argv.slice(2);
const rounds = Number(words.find((word) => /^\d+$/.test(word)) ?? 7);
const few = Math.min(rounds, 3);

function row(what, ours, theirs, aim, by = 'cpu') {
  const unit = by === 'memory' ? 'MB' : 'ms';
  const amount = (value) => `${value.toFixed(0)} ${unit}`;
  const cells = [what, amount(ours[by]), amount(theirs[by]), (ours[by] / theirs[by]).toFixed(2), aim];
  process.stdout.write(`| ${cells.join(' | ')} |\n`);
}

function sameBytes(...samples) {
  const digests = new Set(samples.map((s) => s.digest));
  if (digests.size !== 1) throw new Error('the two sides wrote different bytes');
}

const run = (file, ...args) => ({ file: `${file}.cjs`, args: args.map(String) });

const GROUPS = {
  start() {
    const cache = mkdtempSync(join(tmpdir(), 'kvorum-compiled-'));
    const sides = {
      plain: run('quick-start'),
      cached: run('compile-cache', cache),
      hello: run('hello-world'),
      floor: run('requires-only'),
    };
    // The first run fills the cache.
    measure({ cached: sides.cached }, 1);
    const { plain, cached, hello, floor } = measure(sides, 3 * rounds);
    rmSync(cache, { recursive: true });
    row('quick start of `kvorum init` / hello-world of cdk8s-plus', cached, hello, 'at most 0.2 s more');
    row('quick start / hello-world of cdk8s-plus', plain, hello, '-');
    row('quick start / requiring constructs and cdk8s', plain, floor, '-');
  },

  charts() {
    const { ours, yaml, less, stock } = measure(
      { ours: run('ours', 1000), yaml: run('yaml', 1000), less: run('ours', 100), stock: run('stock', 1000) },
      few,
    );
    sameBytes(ours, yaml, stock);
    row('1,000 charts of 10 objects / the yaml library alone', ours, yaml, 'at most 0.6');
    row('1,000 charts of 10 objects / cdk8s.App', ours, stock, 'below 1');
    row('1,000 charts / 100', ours, less, 'at most 11');
    const { chain, plain } = measure({ chain: run('ours', 200, 'chain'), plain: run('ours', 200) }, rounds);
    row('200 charts that depend on each other / the same without dependencies', chain, plain, 'at most 2');
  },

  clusters() {
    const { ours, yaml, less } = measure(
      { ours: run('fleet', 1000), yaml: run('fleet', 1000, 'yaml'), less: run('fleet', 100) },
      few,
    );
    sameBytes(ours, yaml);
    row('1,000 clusters of 13 nodes / the yaml library alone', ours, yaml, 'at most 4');
    row('1,000 clusters / 100', ours, less, 'at most 11');
  },

  hosts() {
    const { workers, fewWorkers, groups, fewGroups } = measure(
      {
        workers: run('hosts', 4000),
        fewWorkers: run('hosts', 400),
        groups: run('hosts', 4000, 'groups'),
        fewGroups: run('hosts', 400, 'groups'),
      },
      few,
    );
    row('4,000 static workers with runbooks / 400', workers, fewWorkers, 'at most 11');
    row('4,000 node groups with runbooks / 400', groups, fewGroups, 'at most 11');
  },

  files() {
    for (const [what, file, less, more] of [
      ['files in folders of their own', 'files', 1000, 10_000],
      ['labs of 13 machines', 'labs', 10, 100],
    ]) {
      const { first, again, fewer } = measure(
        { first: run(file, more, 'first'), again: run(file, more, 'second'), fewer: run(file, less, 'first') },
        few,
      );
      const [many, some] = [more, less].map((count) => count.toLocaleString('en'));
      row(`${many} ${what}: the second synth / the first`, again, first, 'at most 1.5');
      row(`${many} ${what} / ${some}`, first, fewer, 'at most 11');
    }
  },

  balancers() {
    const { library, templates, less } = measure(
      {
        library: run('balancers', 1000, 'library'),
        templates: run('balancers', 1000, 'templates'),
        less: run('balancers', 100, 'library'),
      },
      few,
    );
    sameBytes(library, templates);
    row('balancers of 1,000 clusters / template strings that write the same', library, templates, 'at most 1.3');
    row('balancers of 1,000 clusters / 100', library, less, 'at most 11');
  },

  yandex() {
    const { library, plain } = measure(
      { library: run('yandex', 100, 'library'), plain: run('yandex', 100, 'plain') },
      few,
    );
    sameBytes(library, plain);
    row('100 clusters in Yandex Cloud / resources of cdktf that write the same', library, plain, 'at most 1.3');
    const loaded = measure(
      { library: run('yandex-requires', 'library'), plain: run('yandex-requires', 'plain') },
      rounds,
    );
    row('requiring `kvorum/yandex`, cdktf and cdk8s / only the last two', loaded.library, loaded.plain, '-');
  },

  kubeadm() {
    const lab = mkdtempSync(join(tmpdir(), 'kvorum-lab-'));
    const program = fileURLToPath(new URL('cases/kubeadm.cjs', import.meta.url));
    const { status, stderr } = spawnSync(process.execPath, [program, '10'], { cwd: lab, encoding: 'utf8' });
    if (status !== 0) throw new Error(stderr);
    const { cluster, configs, hundred, thousand } = measure(
      {
        cluster: run('kubeadm', 10),
        configs: run('kubeadm', 'configs', join(lab, 'kvorum.out')),
        hundred: run('kubeadm', 97),
        thousand: run('kubeadm', 997),
      },
      few,
    );
    rmSync(lab, { recursive: true });
    row('kubeadm cluster of 13 hosts / transpiling their configs', cluster, configs, 'at most 1.3');
    row('kubeadm cluster of 1,000 hosts / 100', thousand, hundred, 'at most 11');
  },

  installer() {
    const { hundred, thousand } = measure(
      { hundred: run('kubeadm', 97, 'installer'), thousand: run('kubeadm', 997, 'installer') },
      few,
    );
    row('kubeadm cluster of 1,000 Debian hosts / 100', thousand, hundred, 'at most 11');
  },

  runbooks() {
    for (const count of [1, 30]) {
      const { full, without } = measure(
        { full: run('runbooks', count), without: run('runbooks', count, 'without') },
        count === 1 ? 3 * rounds : few,
      );
      const what = count === 1 ? 'a kubeadm cluster' : `${count} kubeadm clusters`;
      row(`${what} with runbooks / without`, full, without, 'at most 1.1');
    }
  },

  audit() {
    const { ours, yaml } = measure({ ours: run('audit-check'), yaml: run('audit-yaml') }, rounds);
    row('audit policy of 200 rules, 100 times: every check / js-yaml reading it', ours, yaml, 'below 5');
    const { many, some } = measure({ many: run('audit-rules', 8000), some: run('audit-rules', 800) }, rounds);
    row('audit policy of 8,000 rules / 800', many, some, 'at most 11');
    const { command, floor } = measure({ command: run('audit-command'), floor: run('yaml-only') }, 3 * rounds);
    row('`kvorum audit check` / requiring js-yaml, by the clock', command, floor, 'at most 0.2 s more', 'wall');
  },

  check() {
    const { ours, yaml } = measure({ ours: run('check-command'), yaml: run('check-yaml') }, 3 * rounds);
    row('`kvorum check` of 1,000 files / js-yaml reading them, whole processes', ours, yaml, 'below 3');
  },

  plan() {
    const { command, program } = measure({ command: run('plan', 1), program: run('plan', 1, 'program') }, rounds);
    row('`kvorum plan` of ten hosts / its program alone, by the clock', command, program, 'at most 1 s more', 'wall');
    const { many, some } = measure({ many: run('plan', 1000), some: run('plan', 100) }, few);
    row('`kvorum plan` of 1,000 clusters / 100, by the clock', many, some, 'at most 11', 'wall');
  },

  butane() {
    for (const state of ['cold', 'warm']) {
      const { never, yaml, auto, spawn } = measure(
        {
          never: run('butane', 'hosts', 1000, 'never', state),
          yaml: run('butane-yaml', 'hosts', 1000, state),
          auto: run('butane', 'hosts', 1000, 'auto', state),
          spawn: run('butane-spawn', 1000),
        },
        rounds,
      );
      const what = state === 'cold' ? '1,000 Butane configs' : '1,000 Butane configs after 3,000 others';
      row(`${what}, nothing compressed / js-yaml reading them`, never, yaml, 'at most 4');
      row(`${what}, compressed / starting \`/bin/true\` 1,000 times, by the clock`, auto, spawn, 'at most 0.2', 'wall');
    }
    const { large, small, ours, yaml } = measure(
      {
        // By code that is warm, or the smaller one would take longer for a byte.
        large: run('butane', 'large', 10_000_000, 'never', 'warm'),
        small: run('butane', 'large', 1_000_000, 'never', 'warm'),
        ours: run('butane', 'large', 10_000_000, 'never'),
        yaml: run('butane-yaml', 'large', 10_000_000),
      },
      few,
    );
    row('Butane config of 10 MB / 1 MB', large, small, 'at most 11');
    row("Butane config of 10 MB: most memory / js-yaml's", ours, yaml, 'at most 2', 'memory');
    const { command, floor } = measure({ command: run('butane-command'), floor: run('yaml-only') }, 3 * rounds);
    row('`kvorum butane` / requiring js-yaml, by the clock', command, floor, 'at most 0.2 s more', 'wall');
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
