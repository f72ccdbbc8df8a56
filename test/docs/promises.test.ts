import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';

const root = join(__dirname, '../..');

describe('the security pages', () => {
  const pages = ['SECURITY.md', 'docs/contributing/security-guarantees.md'];
  const security = pages.map((page) => readFileSync(join(root, page), 'utf8')).join('\n');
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

const RISKY_GLOBALS = /^(?:fetch|WebSocket|EventSource|eval)$/;

/** The packages and Node modules that a source file loads, and the globals with which it could do without them. */
function dependenciesOf(source: string): readonly string[] {
  const names: string[] = [];
  const addModule = (name: ts.Node): void => void names.push(ts.isStringLiteralLike(name) ? name.text : '(computed)');
  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) {
      if (node.moduleSpecifier !== undefined) addModule(node.moduleSpecifier);
    } else if (ts.isExternalModuleReference(node)) {
      addModule(node.expression);
    } else if (ts.isCallExpression(node) || ts.isNewExpression(node)) {
      const callee = node.expression.getText(file).replace(/^(?:globalThis|global|process)\./, '');
      if (callee === 'require' || callee === 'import') addModule(node.arguments![0]!);
      if (callee === 'getBuiltinModule') addModule(node.arguments![0]!);
      else if (RISKY_GLOBALS.test(callee)) names.push(callee);
    }
    ts.forEachChild(node, visit);
  };
  const file = ts.createSourceFile('source.ts', source, ts.ScriptTarget.ES2022);
  visit(file);
  return names.filter((name) => !name.startsWith('.'));
}

it.each([
  ["import a from '@scope/http-client.js';", ['@scope/http-client.js']],
  ["import 'cdk-other'; export * from 'node:net';", ['cdk-other', 'node:net']],
  ["require('node-fetch'); import(name);", ['node-fetch', '(computed)']],
  ['void globalThis.fetch(url); new WebSocket(url);', ['fetch', 'WebSocket']],
  ["import a from './a'; a.fetch(); // from 'node:net'", []],
])('%s depends on %j', (source, names) => {
  expect(dependenciesOf(source)).toEqual(names);
});

it('the library loads no module that opens connections or starts processes', () => {
  const allowed = [
    ...['@peculiar/asn1-schema', '@peculiar/asn1-x509', 'cdk8s', 'cdktf', 'constructs', 'ignore', 'ipaddr.js'],
    ...['node:buffer', 'node:crypto', 'node:fs', 'node:module', 'node:os', 'node:path', 'node:path/posix'],
    ...[
      'node:events',
      'node:querystring',
      'node:stream',
      'node:timers/promises',
      'node:url',
      'node:util',
      'node:worker_threads',
      'node:zlib',
    ],
  ];
  const TUNNEL = 'tools/apply/access/api-tunnel.ts';
  const PROXY = 'tools/apply/access/api-proxy.ts';
  // SECURITY.md names the ports that these files open or try.
  const usePorts = [PROXY, 'tools/system/listening.ts'];
  // SECURITY.md names the processes that these files start.
  const startProcesses = [
    'core/secrets/named-command.ts',
    PROXY,
    TUNNEL,
    'tools/apply/access/master-session.ts',
    'tools/apply/tasks/manifest-objects.ts',
    'tools/apply/tasks/run-command.ts',
    'tools/kubeconfig/admin-credentials.ts',
    'tools/kubeconfig/kubeconfig-file.ts',
    'tools/kubeconfig/local-files.ts',
    'tools/package-manifest.ts',
    'tools/project/earlier-program.ts',
    'tools/project/program-digest.ts',
    'tools/system/kubectl.ts',
    'tools/system/shell.ts',
    'tools/system/ssh.ts',
  ];
  const others = readdirSync(join(root, 'lib'), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts'))
    .flatMap((path) =>
      dependenciesOf(readFileSync(join(root, 'lib', path), 'utf8'))
        .filter((name) => !allowed.includes(name))
        .map((name) => `${path}: ${name}`),
    );
  expect([...new Set(others)].sort()).toEqual(
    [
      ...startProcesses.map((path) => `${path}: node:child_process`),
      ...usePorts.map((path) => `${path}: node:net`),
      `${PROXY}: node:http`,
      // It could download a `$ref`, but never gets one.
      'tools/modules/render-module.ts: json-schema-to-typescript',
    ].sort(),
  );
});
