// The process of dhctl in a container of the docker stand-in. `dhctl-commands.ts` decides what it does, over a socket.
const { spawnSync } = require('node:child_process');
const { readFileSync, rmSync, writeFileSync } = require('node:fs');
const { connect } = require('node:net');
const { join } = require('node:path');
const { createInterface } = require('node:readline');
const { isatty } = require('node:tty');

const lab = join(__dirname, '..');
const socket = connect(join(lab, 'dhctl.socket'));
const send = (message) => socket.write(`${JSON.stringify(message)}\n`);

function edit({ program, text }) {
  const file = join(lab, 'edited.yaml');
  writeFileSync(file, text);
  const { status } = spawnSync(program, [file], { stdio: 'inherit' });
  send(status === 0 ? { reply: readFileSync(file, 'utf8') } : {});
  rmSync(file);
}

send({ args: process.argv.slice(2), env: process.env, isTerminal: isatty(0) });
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => send({ signal }));
createInterface({ input: socket }).on('line', (line) => {
  const { print, ask, editor, exit } = JSON.parse(line);
  if (print !== undefined) writeFileSync(1, print);
  if (ask) process.stdin.once('data', (typed) => send({ reply: String(typed).trim() }));
  if (editor !== undefined) edit(editor);
  if (exit !== undefined) process.exit(exit);
});
socket.on('close', () => process.exit(1));
