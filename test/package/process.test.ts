import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { itOnLinux } from '../judges/shared';
import { checkout, run } from './built';
import { newFolder, removeFolder } from '../support/folders';

// The compiled library as a process: what a shell sees of it.

let folder: string;
beforeEach(() => (folder = newFolder()));
afterEach(() => removeFolder(folder));

const root = join(checkout, 'build/index.js');
const main = join(checkout, 'build/cli/main.js');
const program = (text: string): string =>
  `const { ClusterApp, Findings, OutputFile, SecretValue } = require(${JSON.stringify(root)});\n${text}`;
const shell = (script: string): ReturnType<typeof run> => run('bash', ['-c', `set -o pipefail; ${script}`], folder);

test('an uncaught error prints under the name of its class', () => {
  const { status, stderr } = run(
    'node',
    ['-e', program("new OutputFile(new ClusterApp(), 'x', { path: '../x', content: '' });")],
    folder,
  );
  expect(status).toBe(1);
  expect(stderr).toMatch(/^KvorumError: KV1401 \[x path\]/m);
  expect(stderr).not.toContain('_KvorumError');
  expect(stderr.trimStart()).toMatch(/^KvorumError/);
  expect(stderr).not.toContain(join(checkout, 'build'));
});

test.each([
  ['language: typescript', true],
  ['app: [node, main.js]', true],
  ['app: "true"', false],
])('plan says that cdk8s.yaml has no usable app: %s', (text, isSaid) => {
  const { status, stderr } = shell(`echo '${text}' > cdk8s.yaml; node '${main}' plan`);
  expect([status, stderr.includes('cdk8s.yaml has no `app`')]).toEqual([1, isSaid]);
});

test('classes have their own names in messages', () => {
  const text = "console.log(SecretValue.name); new OutputFile(SecretValue.fromEnv('X').constructor, 'x');";
  expect(run('node', ['-e', program(text)], folder).stdout).toBe('SecretValue\n');
});

test('codes are explained without any other package', () => {
  const text = `process.argv = [process.argv[0], 'kvorum', 'explain', '2002'];
    require(${JSON.stringify(main)});
    process.stdout.write(JSON.stringify(Object.keys(require.cache)));`;
  const { status, stdout } = run('node', ['-e', text], folder);
  expect(status).toBe(0);
  expect(stdout).toMatch(/^KV2002 \(error\)/);
  const loaded = JSON.parse(stdout.slice(stdout.lastIndexOf('['))) as string[];
  expect(loaded.map((file) => file.slice(checkout.length + 1)).sort()).toEqual(
    ['bundle/codes.js', 'bundle/kvorum.js', 'cli/main.js'].map((name) => join('build', name)),
  );
});

test('a reader that closes the pipe early does not fail the command', () => {
  expect(shell(`node '${main}' explain | head -1`)).toEqual({
    status: 0,
    stdout: expect.stringMatching(/^KV1001 .*\n$/),
    stderr: '',
  });
  expect(shell(`node '${main}' explain | true`)).toEqual({ status: 0, stdout: '', stderr: '' });
});

itOnLinux('an output that takes no text is one, in a word and not in a stack', () => {
  const { status, stderr } = shell(`node '${main}' explain > /dev/full`);
  expect(status).toBe(1);
  expect(stderr).toMatch(/^kvorum: the output cannot be written: ENOSPC.*\n$/);
  expect(shell(`node '${main}' frobnicate 2> /dev/full`).status).toBe(1);
});

itOnLinux('a warning that cannot be printed does not stop the synth', () => {
  const text = program("const app = new ClusterApp(); Findings.of(app).acknowledge('KV1504', 'why'); app.synth();");
  expect(run('bash', ['-c', 'node -e "$PROGRAM" 2> /dev/full'], folder, { PROGRAM: text }).status).toBe(0);
  const report = JSON.parse(readFileSync(join(folder, 'kvorum.out/report.json'), 'utf8')) as { warnings: unknown[] };
  expect(report.warnings).toHaveLength(1);
});
