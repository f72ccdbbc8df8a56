// Preloaded: a program that handles Ctrl-C itself, and has more to do after its synth.
const { setImmediate, setTimeout } = require('node:timers');

process.on('SIGINT', () => {
  process.stdout.write('own handler\n');
  process.exit(7);
});
// The timer starts after the synth, however long that takes.
setImmediate(() => setTimeout(() => undefined, 60_000));
