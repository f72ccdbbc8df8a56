import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

const root = join(__dirname, '../..');

function runExample(name: string) {
  const script = join(root, 'scripts/run-example.mjs');
  const { status, stderr } = spawnSync(process.execPath, [script, name], { encoding: 'utf8' });
  return { status, stderr };
}

// That an example which is there does run is seen in test/package/determinism.test.ts.
describe('scripts/run-example.mjs', () => {
  const examples = readdirSync(join(root, 'examples'))
    .filter((name) => name !== 'company-platform')
    .sort();
  const list = `Examples that run here: ${examples.join(', ')}.\n`;

  it.each(['quick', '../examples/quick-start', ''])('lists the examples if %j does not exist', (name) => {
    expect(runExample(name)).toEqual({ status: 2, stderr: `run-example: there is no example ${name}.\n${list}` });
  });

  it('points to the instructions for the example that is a separate package', () => {
    expect(runExample('company-platform')).toEqual({
      status: 2,
      stderr: `run-example: company-platform is a package of its own: examples/company-platform/README.md says how it is run.\n${list}`,
    });
  });
});
