import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

import { freshFolder, textsBelow } from '../support/folders';
import { checkout } from './built';

const command = join(checkout, 'build/cli/main.js');
const root = freshFolder();

function kvorum(...args: readonly string[]) {
  return spawnSync(process.execPath, [command, 'secrets', ...args], { encoding: 'utf8' });
}

describe('kvorum secrets, as a command', () => {
  it('creates secrets, and checks them without any library', () => {
    const lab = join(root(), 'lab');
    expect(kvorum('init', lab)).toMatchObject({ status: 0, stderr: '' });
    const program = `
      process.argv = [process.argv[0], 'kvorum', 'secrets', 'check', ${JSON.stringify(lab)}];
      require(${JSON.stringify(command)});
      process.stdout.write(JSON.stringify(Object.keys(require.cache)));`;
    const { stdout, status } = spawnSync(process.execPath, ['-e', program], { encoding: 'utf8' });
    expect(status).toBe(0);
    const loaded = JSON.parse(stdout.slice(stdout.lastIndexOf('['))) as string[];
    expect(loaded.filter((file) => file.includes('node_modules'))).toEqual([]);
  });

  it('resumes after being killed', () => {
    const lab = join(root(), 'lab');
    const program = `
      const fs = require('node:fs');
      const { linkSync } = fs;
      fs.linkSync = (from, to) => {
        linkSync(from, to);
        if (to === ${JSON.stringify(join(lab, 'pki/ca.key'))}) process.kill(process.pid, 'SIGKILL');
      };
      process.argv = [process.argv[0], 'kvorum', 'secrets', 'init', ${JSON.stringify(lab)}, '--algorithm', 'RSA-4096'];
      require(${JSON.stringify(command)});`;
    expect(spawnSync(process.execPath, ['-e', program]).signal).toBe('SIGKILL');
    const before = textsBelow(join(lab, 'pki'));
    expect(before).toHaveProperty(['ca.key']);
    expect(before).not.toHaveProperty(['sa.pub']);

    expect(kvorum('init', lab)).toMatchObject({ status: 0, stderr: '' });
    expect(textsBelow(join(lab, 'pki'))).toMatchObject(before);
    expect(kvorum('check', lab)).toMatchObject({ status: 0, stderr: '' });
    expect(readdirSync(lab).sort()).toEqual(['.gitignore', 'bootstrap-token', 'encryption-key', 'pki']);
  });
});
