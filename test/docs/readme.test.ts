import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { blocksOf } from './page';
import { runProgram } from './program';

const readme = readFileSync(join(__dirname, '../../README.md'), 'utf8');

describe('README.md', () => {
  const firstScreen = blocksOf(readme.split('\n').slice(0, 35).join('\n'));
  const [, program, output] = firstScreen;

  it('its first screen has the commands, a program and its output', () => {
    expect(firstScreen.map(({ language }) => language)).toEqual(['sh', 'ts', 'yaml']);
  });

  it('its first program is the quick start, which has golden output', () => {
    expect(program!.text).toBe(readFileSync(join(__dirname, '../../examples/quick-start/main.ts'), 'utf8'));
  });

  it('that program writes the shown lines to the named file', () => {
    const [, file = ''] = /`(dist\/.+?)`/.exec(readme) ?? [];
    const { files, error } = runProgram(program!.text, 'real');
    expect(error).toBeUndefined();
    expect(`\n${files.get(file)}`).toContain(`\n${output!.text}`);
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
