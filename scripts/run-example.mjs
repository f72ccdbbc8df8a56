// Runs an example in the working folder, so that its dist/ and kvorum.out/ appear there:
//   node scripts/run-example.mjs quick-start
// Without an argument, it runs the overview and lists what that wrote.
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

import { listOutput } from './list-output.mjs';

const root = resolve(fileURLToPath(import.meta.url), '../..');
// A package of its own is run with its own dependencies.
const isOwnPackage = (name) => existsSync(resolve(root, 'examples', name, 'package.json'));
const names = readdirSync(resolve(root, 'examples')).sort();
const examples = names.filter((name) => !isOwnPackage(name));
const example = process.argv[2] ?? 'overview';
// Under cdk8s or cdktf, a synth writes only some of the files in its report.
const listsOutput = process.argv[2] === undefined && !process.env.CDK8S_OUTDIR && !process.env.CDKTF_OUTDIR;
if (examples.includes(example)) {
  // The examples import the package by its name, as a user's program does: Node resolves it to this checkout.
  const main = resolve(root, 'examples', example, 'main.ts');
  const run = spawnSync(process.execPath, ['--require', resolve(root, 'scripts/run-typescript.cjs'), main], {
    stdio: 'inherit',
    // The list replaces the app's own summary. Warnings are still printed.
    env: listsOutput ? { ...process.env, KVORUM_QUIET: '1' } : process.env,
  });
  if (listsOutput && run.status === 0) {
    const folders = { manifests: 'dist', files: process.env.KVORUM_OUTDIR || 'kvorum.out', terraform: 'cdktf.out' };
    console.log([`examples/${example}/main.ts wrote:`, ...listOutput(folders)].join('\n  '));
  }
  process.exitCode = run.status ?? 1;
} else {
  const why = names.includes(example)
    ? `${example} is a package of its own: examples/${example}/README.md says how it is run`
    : `there is no example ${example}`;
  console.error(`run-example: ${why}.\nExamples that run here: ${examples.join(', ')}.`);
  process.exitCode = 2;
}
