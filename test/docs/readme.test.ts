import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const readme = readFileSync(join(__dirname, '../../README.md'), 'utf8');

describe('README.md', () => {
  it('its one-line cluster is that of the quick start, which has golden output', () => {
    const [, line] = /`(new MultiMasterCluster\(.*?\))`/.exec(readme) ?? [];
    expect(readFileSync(join(__dirname, '../../examples/quick-start/main.ts'), 'utf8')).toContain(`\n${line};\n`);
  });

  it('its two commands are package scripts', () => {
    const { scripts } = JSON.parse(readFileSync(join(__dirname, '../../package.json'), 'utf8')) as {
      scripts: Record<string, string>;
    };
    expect(readme).toContain('npm ci && npm run synth');
    expect(readme).toContain('npm ci && npm test');
    for (const name of ['build', 'synth', 'test', 'bench']) expect(scripts[name]).toBeDefined();
  });
});
