// Prints how many requests clients lose while something breaks: npm run bench:failover [RUNS [COLUMN...]]
//
// It takes up to half an hour, and needs root, Go, haproxy, keepalived and curl. It runs in namespaces of its own (see package.json),
// which end with it.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { cpus, loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';

import { COLUMNS } from './files.mjs';
import { Lab, prepare } from './lab.mjs';

const WATCHED = 70;
const [runs = 3, ...chosen] = process.argv.slice(2);
const names = Object.keys(COLUMNS).filter((name) => chosen.length === 0 || chosen.includes(name));

/** The faults in their order: seconds, what is done to the host that has the address, and what heals it. */
const FAULTS = {
  'the link of the host goes down': { seconds: 14, act: link('down') },
  'it comes back': { seconds: 45, act: link('up') },
  'haproxy is killed, and stays away': {
    seconds: 42,
    act: (lab, { name }) => lab.signal(`haproxy ${name}`, 'SIGKILL'),
    heal: (lab, { name }) => lab.startHaproxy(name),
    needs: 'address',
  },
  'haproxy and keepalived are stopped in order': {
    seconds: 10,
    act: (lab, { name }) => {
      lab.signal(`keepalived ${name}`, 'SIGTERM');
      lab.signal(`haproxy ${name}`, 'SIGTERM');
    },
    heal: (lab, { name }) => {
      lab.startHaproxy(name);
      lab.startKeepalived(name);
    },
    needs: 'address',
  },
  'the API server is killed': {
    seconds: 8,
    act: (lab, { master }) => lab.signal(`api ${master.name}`, 'SIGKILL'),
    heal: (lab, host) => lab.startMaster(host),
  },
  'the API server is stopped in order': {
    seconds: 10,
    act: (lab, { master }) => lab.signal(`api ${master.name}`, 'SIGTERM'),
    heal: (lab, host) => lab.startMaster(host),
  },
  'the API server answers 500 for 15 s': {
    seconds: 15,
    act: (lab, { master }) => lab.signal(`api ${master.name}`, 'SIGUSR1'),
    heal: (lab, { master }) => lab.signal(`api ${master.name}`, 'SIGUSR2'),
  },
};

function link(state) {
  return (_, { name }) => execFileSync('ip', ['-n', 'switch', 'link', 'set', name, state]);
}

const folder = mkdtempSync(join(tmpdir(), 'kvorum-failover-'));
prepare(folder);
for (const program of ['client', 'stub']) {
  execFileSync('go', ['build', '-o', join(folder, program), 'main.go'], {
    cwd: fileURLToPath(new URL(program, import.meta.url)),
    env: { ...process.env, CGO_ENABLED: '0', GO111MODULE: 'off' },
  });
}

const lost = Object.fromEntries(names.map((name) => [name, {}]));
const loads = [];
const note = (name, what, value) => {
  (lost[name][what] ??= []).push(value);
  loads.push(loadavg()[0]);
  process.stderr.write(`${name}: ${what}: ${value}\n`);
};

async function runOnce(name, isFirst) {
  const column = COLUMNS[name];
  const own = join(folder, name.replace(/\W+/g, '-'));
  mkdirSync(own, { recursive: true });
  for (const file of ['cert.pem', 'key.pem']) cpSync(join(folder, file), join(own, file));
  column.write(own, join(own, 'cert.pem'));
  const lab = new Lab(own, column, folder);
  try {
    await lab.start();
    if (isFirst) for (const value of await watched(lab)) note(name, `a watch that is silent for ${WATCHED} s`, value);
    let host;
    for (const [what, { seconds, act, heal, needs }] of Object.entries(FAULTS)) {
      if (needs === 'address' && lab.isLocal) continue;
      // What comes back is the host that was cut off, whoever has the address now.
      if (what !== 'it comes back') host = await lab.settle();
      note(name, what, await lab.lose(seconds, () => act(lab, host)));
      heal?.(lab, host);
    }
  } finally {
    await lab.stop();
  }
}

async function watched(lab) {
  const ended = await lab.watch(WATCHED);
  return ended.length === 0 ? ['kept'] : ended.map((seconds) => `cut after ${seconds} s`);
}

// The first process of a PID namespace gets no signal that it does not ask for.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(130));
for (let run = 0; run < Number(runs); run++) {
  for (const name of names) {
    // What the other runs have measured is worth printing; the table shows how many there were.
    await runOnce(name, run === 0).catch((error) => process.stderr.write(`${name}: ${error.message}\n`));
  }
}

function cell(values = []) {
  if (values.length === 0) return '-';
  if (typeof values[0] === 'string') return [...new Set(values)].join(', ');
  const sorted = [...values].sort((a, b) => a - b);
  return `${sorted[Math.floor(sorted.length / 2)]} (${sorted.join(', ')})`;
}

const rows = [...new Set(names.flatMap((name) => Object.keys(lost[name])))];
const table = [
  ['failed requests', ...names],
  ['---', ...names.map(() => '---')],
  ...rows.map((what) => [what, ...names.map((name) => cell(lost[name][what]))]),
];
for (const cells of table) process.stdout.write(`| ${cells.join(' | ')} |\n`);
process.stdout.write(
  `\nmedian (all runs); 40 requests a second; ${cpus().length} cores, load ${Math.min(...loads).toFixed(0)} to ${Math.max(...loads).toFixed(0)}, Node ${process.version}\n`,
);
rmSync(folder, { recursive: true, force: true });
process.exit(0);
