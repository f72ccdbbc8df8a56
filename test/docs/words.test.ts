import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshFolder } from '../support/folders';

const folder = freshFolder();

function checkWords(text: string) {
  const file = join(folder(), 'page.md');
  writeFileSync(file, text);
  return spawnSync(process.execPath, [join(__dirname, '../../scripts/check-words.mjs'), file], { encoding: 'utf8' });
}

describe('the word check', () => {
  it('names the line, and what to write instead', () => {
    expect(checkWords('# Title\nRestart the members of etcd.\n')).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('page.md:2: "members of etcd": write etcd member'),
    });
  });

  it('accepts plain English, and a stored value', () => {
    const text = 'We recommend a text editor. The effect is `changes the members of etcd`.\n';
    expect(checkWords(text)).toMatchObject({ status: 0, stderr: '' });
  });
});
