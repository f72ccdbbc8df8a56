// Compares `kvorum diff` of 600 ConfigMaps with one `kubectl get` of them, against a real API server, by the clock.
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

import { ApiServer } from '../test/judges/kubernetes/apiserver';
import { judge } from '../test/judges/shared';

const OBJECTS = 600;
const ROUNDS = 5;
const checkout = resolve(__dirname, '..');
const PROGRAM = `const { ApiObject, Chart } = require(${JSON.stringify(join(checkout, 'node_modules/cdk8s'))});
const { ClusterApp } = require(${JSON.stringify(join(checkout, 'build'))});
const app = new ClusterApp();
const chart = new Chart(app, 'maps');
for (let i = 0; i < ${OBJECTS}; i++) {
  const metadata = { name: 'map-' + i, namespace: 'default' };
  new ApiObject(chart, metadata.name, { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { number: String(i) } });
}
app.synth();
`;

/** Runs a command in the server's folder, and returns the milliseconds that it took. */
function timed({ folder, kubeconfig }: ApiServer, [command, ...args]: readonly string[]): number {
  const PATH = `${dirname(judge('kubectl'))}:${process.env.PATH}`;
  const env = { ...process.env, PATH, KUBECONFIG: kubeconfig, KUBECACHEDIR: join(folder, 'cache') };
  const begin = performance.now();
  const { status, stderr } = spawnSync(command!, args, { cwd: folder, env, encoding: 'utf8', maxBuffer: Infinity });
  if (status !== 0) throw new Error(`${command} ${args.join(' ')} ended with ${status}:\n${stderr}`);
  return performance.now() - begin;
}

function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)]!;
}

async function main(): Promise<void> {
  const server = await ApiServer.start();
  try {
    writeFileSync(join(server.folder, 'cdk8s.yaml'), 'app: node main.cjs\n');
    writeFileSync(join(server.folder, 'main.cjs'), PROGRAM);
    timed(server, [process.execPath, 'main.cjs']);
    timed(server, ['kubectl', 'apply', '--server-side', '-f', 'dist']);
    const kvorum = [process.execPath, join(checkout, 'build/cli/main.js')];
    const sides = [
      [...kvorum, 'diff'],
      ['kubectl', 'get', 'configmaps', '--show-managed-fields', '-o', 'json'],
      [process.execPath, 'main.cjs'],
    ];
    const rounds = Array.from({ length: ROUNDS }, () => sides.map((side) => timed(server, side)));
    const [diff = 0, list = 0, program = 0] = sides.map((_, i) => median(rounds.map((round) => round[i]!)));
    const row = (what: string, against: number): string =>
      `| ${what} | ${diff.toFixed(0)} ms | ${against.toFixed(0)} ms | ${(diff / against).toFixed(2)} |\n`;
    process.stdout.write('| what | this | against | ratio |\n|---|---|---|---|\n');
    process.stdout.write(row(`\`kvorum diff\` of ${OBJECTS} objects / one \`kubectl get\` of their kind`, list));
    process.stdout.write(row('the same / that `kubectl get` and the program, which `diff` has to run', list + program));
  } finally {
    await server.stop();
  }
}

void main();
