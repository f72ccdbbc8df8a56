import { existsSync, readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

import { validateSshKey } from '../../machine/entries/ssh-key';
import { UsageError } from '../system/errors';
import type { Ask } from '../system/question';

const USUAL_FILES = ['id_ed25519.pub', 'id_ecdsa.pub', 'id_rsa.pub'].map((name) => `~/.ssh/${name}`);
const LATER = 'later';
const MAX_BYTES = 16_384;

/** Asks for the file of a public key until one is valid. Undefined if the user wants to add it later. */
export function askForSshKey(ask: Ask): string | undefined {
  const usual = USUAL_FILES.find((file) => existsSync(expandHome(file))) ?? LATER;
  let question = `which file has your public SSH key (or "${LATER}")?`;
  for (let answer = ask(question, usual, undefined); answer !== LATER; answer = ask(question, LATER, undefined)) {
    try {
      return readSshKey(answer);
    } catch (e) {
      if (!(e instanceof UsageError)) throw e;
      question = `${e.message}. Which file?`;
    }
  }
  return undefined;
}

/**
 * Reads a public SSH key.
 *
 * @throws UsageError if the file is missing, or contains anything else.
 */
export function readSshKey(file: string): string {
  const path = expandHome(file);
  const known = existsSync(path) ? statSync(path) : undefined;
  const reject = (reason: string): UsageError =>
    new UsageError(`${JSON.stringify(file)} is not a public SSH key: ${reason}`);
  if (known?.isFile() !== true) throw reject('there is no such file');
  if (known.size > MAX_BYTES) throw reject('the file is too large');
  const key = readFileSync(path, 'utf8').trim();
  const [problem] = validateSshKey('', key);
  if (problem !== undefined) throw reject(problem.details.message);
  return key;
}

function expandHome(file: string): string {
  return file.startsWith('~/') ? join(homedir(), file.slice(2)) : file;
}
