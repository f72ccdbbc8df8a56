import { chmodSync, mkdirSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';

import { FileTree } from 'kvorum/machine';

import { refusals } from '../../support/errors';
import { newFolder, removeFolder } from '../../support/folders';
import { configWith, fileOf, textOf } from '../machines';

describe('FileTree', () => {
  let folder: string;
  beforeEach(() => {
    folder = newFolder();
    mkdirSync(join(folder, 'etc/app/empty'), { recursive: true });
    writeFileSync(join(folder, 'etc/app/app.conf'), 'привет\n', { mode: 0o600 });
    writeFileSync(join(folder, 'etc/app/run.sh'), '#!/bin/sh\n');
    chmodSync(join(folder, 'etc/app/run.sh'), 0o700);
    writeFileSync(join(folder, 'etc/app/bytes'), Uint8Array.of(0, 255));
    symlinkSync('app.conf', join(folder, 'etc/app/link'));
  });
  afterEach(() => removeFolder(folder));

  it('has the files of a folder, and its links', () => {
    const config = configWith([new FileTree({ from: folder })]);
    expect(textOf(config, '/etc/app/app.conf')).toBe('привет\n');
    const modes = ['app.conf', 'run.sh'].map((name) => fileOf(config, `/etc/app/${name}`)?.mode);
    expect(modes).toEqual([0o644, 0o755]);
    expect(fileOf(config, '/etc/app/bytes')?.contents).toEqual({ source: 'data:;base64,AP8=' });
    expect(config.storage?.links).toEqual([{ path: '/etc/app/link', target: 'app.conf', overwrite: true }]);
    expect(config.storage?.directories).toBeUndefined();
    expect(
      fileOf(configWith([new FileTree({ from: join(folder, 'etc'), to: '/opt' })]), '/opt/app/run.sh'),
    ).toBeDefined();
  });

  it('reports everything that it cannot read', async () => {
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(join(folder, 'etc/socket'), resolve));
    writeFileSync(join(folder, 'a\nb'), '');
    try {
      expect(refusals(() => new FileTree({ from: folder }))).toEqual(['KV5793 from', 'KV5793 from']);
    } finally {
      await new Promise((resolve) => server.close(resolve));
    }
  });

  it('does not read a whole disk', () => {
    truncateSync(join(folder, 'etc/app/bytes'), 65 * 1024 ** 2);
    expect(() => new FileTree({ from: folder })).toThrow('more than 64 MiB');
  });

  it.each([
    ['nothing', 'there is no such folder'],
    ['etc/app/app.conf', 'it is not a folder'],
  ])('rejects %s', (name, says) => {
    expect(() => new FileTree({ from: join(folder, name) })).toThrow(`KV5793 [from]: ${says}`);
  });
});
