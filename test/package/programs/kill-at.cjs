// Preloaded: kills its own process at a change on disk, KILL_AT, with KILL_SIGNAL. Prints the number of changes to the file
// COUNT_TO. At the change PAUSE_AT it prints `ready`, and waits until its standard input is closed.
const fs = require('node:fs');

const at = Number(process.env.KILL_AT ?? 0);
const changes = [
  'openSync',
  'writeFileSync',
  'fchmodSync',
  'fsyncSync',
  'mkdirSync',
  'chmodSync',
  'renameSync',
  'unlinkSync',
  'rmdirSync',
];

function waitForEndOfInput() {
  try {
    fs.readSync(0, Buffer.alloc(1));
  } catch (error) {
    // A signal with a handler can interrupt the read.
    if (error.code !== 'EINTR') throw error;
  }
}

let count = 0;
for (const name of changes) {
  const original = fs[name];
  fs[name] = (...args) => {
    if (name === 'openSync' && (args[1] === undefined || args[1] === 'r')) return original(...args);
    count += 1;
    if (count === Number(process.env.PAUSE_AT)) {
      fs.writeSync(1, 'ready\n');
      waitForEndOfInput();
    }
    if (count === at) {
      if (name === 'writeFileSync') {
        const content = Buffer.from(args[1]);
        fs.writeSync(args[0], content.subarray(0, content.length >> 1));
      }
      process.kill(process.pid, process.env.KILL_SIGNAL);
      // The signal may take a moment.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
    }
    return original(...args);
  };
}
process.on('exit', () => {
  if (process.env.COUNT_TO) fs.writeFileSync(process.env.COUNT_TO, String(count));
});
