import { Worker } from 'node:worker_threads';

import { toPrintable } from '../../core/errors/printable';
import { CLEAR_LINE, MAX_SILENCE_MS } from './progress';

// A worker's process.stderr goes through the main thread, so it writes to the descriptor.
const REPORTER = `
  let timer;
  require('node:worker_threads').parentPort.on('message', (wait) => {
    clearInterval(timer);
    if (wait !== null) timer = setInterval(() => require('node:fs').writeSync(2, wait.line), wait.intervalMs);
  });`;

let reporter: Worker | undefined;

/** Runs a call that blocks this thread and its timers. If it takes long, another thread prints what it waits for. */
export function waitBlocking<T>(subject: string, call: () => T, intervalMs = MAX_SILENCE_MS): T {
  reporter ??= startReporter();
  const line = `${process.stderr.isTTY ? CLEAR_LINE : ''}Waiting for ${toPrintable(subject)}\n`;
  reporter.postMessage({ line, intervalMs });
  try {
    return call();
  } finally {
    reporter.postMessage(null);
  }
}

function startReporter(): Worker {
  const worker = new Worker(REPORTER, { eval: true, execArgv: [] });
  // A closed standard error must not fail the command.
  worker.on('error', () => undefined).unref();
  return worker;
}
