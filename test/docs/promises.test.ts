import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const root = join(__dirname, '../..');

describe('SECURITY.md', () => {
  const security = readFileSync(join(root, 'SECURITY.md'), 'utf8');
  const promises = security.split('\n').filter((line) => /^\|.*`test\//.test(line));

  it.each(promises.map((line) => [line.split('|')[1]!.trim(), line]))('refers to an existing test: %s', (_, line) => {
    for (const [, file, title] of line.matchAll(/`(test\/[^`]+)`(?:: "([^"]+)")?/g)) {
      expect([file, existsSync(join(root, file!))]).toEqual([file, true]);
      if (title !== undefined) expect(readFileSync(join(root, file!), 'utf8')).toContain(title);
    }
  });

  it('makes promises', () => {
    expect(promises.length).toBeGreaterThan(15);
  });
});

it('the library loads no module that opens connections or starts processes', () => {
  const sources = readdirSync(join(root, 'lib'), { recursive: true, encoding: 'utf8' }).filter((path) =>
    path.endsWith('.ts'),
  );
  // What commands start. SECURITY.md names each.
  const started = {
    'cli/commands/verify.ts': 'runbooks/status.sh',
    'tools/system/shell.ts': 'Runs a shell command line',
    'tools/project/earlier-program.ts': "spawnSync('git'",
    'tools/project/program-digest.ts': "spawnSync('git'",
    'tools/system/kubectl.ts': "spawnSync('kubectl'",
    'tools/kubeconfig/kubeconfig-file.ts': "spawnSync('kubectl'",
    'tools/kubeconfig/admin-credentials.ts': 'KVORUM_SSH',
    'tools/apply/run-command.ts': 'Runs a command in this process',
    'tools/apply/master-session.ts': 'An SSH connection',
    'core/secrets/named-command.ts': 'a command that the program specifies',
  };
  for (const [path, what] of Object.entries(started)) {
    sources.splice(sources.indexOf(path), 1);
    expect(readFileSync(join(root, 'lib', path), 'utf8')).toContain(what);
  }
  const loaded = sources.flatMap((path) => {
    const text = readFileSync(join(root, 'lib', path), 'utf8');
    // `fetch` is a global function.
    const globals = [...text.matchAll(/(?:await|return|new|[=(,]) *(?:globalThis\.)?(fetch|WebSocket|eval)\(/g)];
    const named = [...text.matchAll(/(?:from |require\(|import\()'((?:node:)?[\w/]+)'/g)];
    return [...globals, ...named].map(([, name]) => name!).filter((name) => !name.startsWith('cdk'));
  });
  expect([...new Set(loaded)].sort()).toEqual(
    [
      ...['constructs', 'ignore', 'node:buffer', 'node:crypto', 'node:fs', 'node:module', 'node:os', 'node:path'],
      ...['node:path/posix', 'node:url', 'node:util', 'node:worker_threads', 'node:zlib'],
    ].sort(),
  );
});
