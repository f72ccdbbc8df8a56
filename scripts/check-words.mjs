// Rejects phrases that readers stumble over, in the source and the docs: node scripts/check-words.mjs [PATH...]
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** Each phrase, and what to write instead. */
const PHRASES = [
  ['anew', 'again, recreated'],
  ['for good', 'permanently'],
  ['one after the other', 'one at a time'],
  ['carr(?:y|ies|ied) (?:it |them |this |that )?out', 'run, apply'],
  ['(?:has|have) ended', 'has expired, has exited, has finished'],
  // Locks store the effect `changes the members of etcd`.
  ['(?<!changes the )members? of etcd', 'etcd member'],
  ['(?:clusters?|hosts?|masters?|runbooks?) of (?:kubeadm|Deckhouse)', 'kubeadm cluster, Deckhouse master'],
  ['(?:lies?|stands?) (?:in(?! for)|beside|twice)', 'is in, is next to, occurs twice'],
  // `mend` is also the released name of a step's effect.
  ["(?<!['`])mend(?:s|ed)?(?!:)", 'fix'],
  ['a text(?! (?:file|editor|block|format))', 'a string'],
  ['late values?', 'lazy value, token'],
  ['undefined where', 'undefined if'],
  ['takes? (?:it|the change|this) back|the way back', 'revert, rollback'],
  ['say \\\\?`kvorum', 'run `kvorum …`'],
  ['nobody (?:hears|knows|asks)', 'is unreachable, is unknown'],
].map(([phrase, instead]) => ({ pattern: new RegExp(`\\b(?:${phrase})\\b`, 'i'), instead }));

const DEFAULT_PATHS = ['lib', 'docs', 'examples', 'scripts', 'README.md', 'CONTRIBUTING.md', 'SECURITY.md'];
const SKIPPED = /(?:^|\/)(?:node_modules|golden|dist|preview|\w+\.out|check-words\.mjs)$|^docs\/(?:api|ru)$/;

function listFiles(path) {
  if (SKIPPED.test(path) || !existsSync(path)) return [];
  if (statSync(path).isDirectory()) return readdirSync(path).flatMap((name) => listFiles(join(path, name)));
  return /\.(?:ts|mjs|cjs|sh|md)$/.test(path) ? [path] : [];
}

const paths = process.argv.length > 2 ? process.argv.slice(2) : DEFAULT_PATHS;
for (const file of paths.flatMap(listFiles)) {
  for (const [index, line] of readFileSync(file, 'utf8').split('\n').entries()) {
    for (const { pattern, instead } of PHRASES) {
      const match = pattern.exec(line);
      if (match === null) continue;
      console.error(`${file}:${index + 1}: "${match[0]}": write ${instead}`);
      process.exitCode = 1;
    }
  }
}
