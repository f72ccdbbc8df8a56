import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { newFolder, removeFolder } from '../support/folders';
import { kvorum as run } from './kvorum';

const folder = newFolder();
afterAll(() => removeFolder(folder));

function file(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

const kvorum = (...args: readonly string[]) => run('audit', ...args);

const HEAD = 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n';
const QUIET = HEAD.replace('rules:', 'omitStages: [RequestReceived]\nrules:');
const good = file('good.yaml', `${QUIET}- level: None\n  nonResourceURLs: [/healthz*]\n- level: Metadata\n`);
const refused = file('refused.yaml', `${HEAD}- level: metadata\n`);
const ignored = file('ignored.yaml', `${HEAD}- level: Metadata\n  usergroups: [a]\n`);
const unknown = file('unknown.yaml', `${HEAD}- level: Metadata\n  group: [a]\n`);
const warned = file('warned.yaml', `${QUIET}- level: Metadata\n  resources: [{resources: [pods]}]\n`);
const anyGroup = file('any-group.yaml', `${HEAD}- level: Metadata\n  resources: [{group: "*"}]\n`);
const listed = file('listed.yaml', `${QUIET}- level: Metadata\n  verbs: [list]\n`);

describe('kvorum audit check', () => {
  it('prints nothing and exits with 0 for a valid policy', () => {
    expect(kvorum('check', good)).toEqual({ code: 0, out: '', err: '' });
    expect(kvorum('check', good, '--kubernetes', '1.36', '--deckhouse=1.76')).toEqual({ code: 0, out: '', err: '' });
  });

  it('prints findings with their positions and exits with 1', () => {
    const { code, err } = kvorum('check', refused);
    expect(code).toBe(1);
    expect(err).toContain(`${refused}:4:10: error KV4005: the level does not exist`);
    expect(err).toContain('4 | - level: metadata\n  |          ^^^^^^^^\n');
    expect(err).toMatch(/1 error, 0 warnings\n$/);
  });

  it('exits with 0 when there are only warnings', () => {
    expect(kvorum('check', warned)).toMatchObject({ code: 0, err: expect.stringContaining('0 errors, 1 warning') });
  });

  it("reports only the API server's verdict with --as-server", () => {
    expect(kvorum('check', ignored).code).toBe(1);
    expect(kvorum('check', ignored, '--as-server')).toEqual({ code: 0, out: '', err: '' });
    expect(kvorum('check', refused, '--as-server').code).toBe(1);
    expect(kvorum('check', anyGroup, '--as-server').code).toBe(1);
    expect(kvorum('check', anyGroup, '--as-server', '--kubernetes', '1.36').code).toBe(0);
  });

  it('checks how Deckhouse handles a policy', () => {
    expect(kvorum('check', unknown, '--deckhouse', '1.76')).toMatchObject({
      code: 1,
      err: expect.stringContaining('KV3901'),
    });
    expect(kvorum('check', unknown, '--deckhouse', '1.76').err).not.toContain('KV4101');
    // The verdict of the server is that of the server: what the hook says before is not part of it.
    expect(kvorum('check', unknown, '--deckhouse', '1.76', '--as-server').code).toBe(0);
    expect(kvorum('check', anyGroup, '--deckhouse', '1.76', '--as-server').code).toBe(1);
    expect(kvorum('check', listed, '--deckhouse', '1.76').err).toContain('every list, metadata');
    expect(kvorum('check', listed, '--deckhouse', '1.76', '--no-built-in-rules').err).toBe('');
    // 1.77 runs Kubernetes 1.34 unless somebody says another one.
    expect(kvorum('check', anyGroup, '--deckhouse', '1.77').code).toBe(1);
    expect(kvorum('check', anyGroup, '--deckhouse', '1.77', '--kubernetes', '1.36').code).toBe(0);
  });

  it('omits acknowledged findings, and reports an unused acknowledgement', () => {
    expect(kvorum('check', warned, '--acknowledge', 'KV4211=shells are logged elsewhere')).toEqual({
      code: 0,
      out: '',
      err: '',
    });
    expect(kvorum('check', good, '--acknowledge', 'KV4211=a', '--deckhouse', '1.76').err).toContain('KV1004');
    for (const text of ['KV4211', 'KV4211=', 'KV9999=a', 'KV4005=a']) {
      expect(kvorum('check', good, '--acknowledge', text)).toMatchObject({ code: 64, out: '' });
    }
  });

  it('warns about a rule that matches no request, which the API server accepts', () => {
    const dead = file('dead.yaml', `${QUIET}- level: None\n  users: ["system:nodes"]\n- level: Metadata\n`);
    expect(kvorum('check', dead)).toMatchObject({ code: 0, err: expect.stringContaining('warning KV4212') });
  });

  it('fails on warnings if requested', () => {
    expect(kvorum('check', warned, '--level', 'warning').code).toBe(1);
    expect(kvorum('check', warned, '--level', 'error').code).toBe(0);
    expect(kvorum('check', good, '--level', 'warning').code).toBe(0);
  });

  it.each([
    [[]],
    [['check']],
    [['check', good, good]],
    [['check', good, '--kubernetes', 'new']],
    [['check', good, '--deckhouse', '2.0']],
    [['check', good, '--strict']],
    [['frobnicate']],
    [['explain', good]],
    [['explain', good, '--verb', 'get']],
    [['explain', good, '--verb', 'get', '--resource', 'pods', '--url', '/x']],
    [['explain', good, '--verb', 'get', '--url', '/x', '--namespace', 'a']],
  ])('exits with 64 for %j', (args) => {
    const { code, err } = kvorum(...args);
    expect(code).toBe(64);
    expect(err).not.toBe('');
  });

  it('prints machine-readable output', () => {
    const { code, out, err } = kvorum('check', refused, '--json');
    expect([code, err]).toEqual([1, '']);
    expect(JSON.parse(out)).toEqual([expect.objectContaining({ code: 'KV4005', file: refused, line: 4, column: 10 })]);
    expect(kvorum('check', good, '--json')).toEqual({ code: 0, out: '[]\n', err: '' });
    const request = ['--verb', 'get', '--resource', 'pods', '--json'];
    expect(JSON.parse(kvorum('explain', good, ...request).out)).toMatchObject({ level: 'Metadata', rule: 1, line: 7 });
  });

  it('exits with 1 for a file that cannot be read', () => {
    expect(kvorum('check', '/nowhere.yaml')).toEqual({
      code: 1,
      out: '',
      err: 'kvorum: /nowhere.yaml cannot be read: ENOENT\n',
    });
  });

  it('prints its usage', () => {
    for (const args of [['--help'], ['check', '-h'], ['explain', '--help']]) {
      expect(kvorum(...args)).toMatchObject({ code: 0, out: expect.stringContaining('Usage: kvorum audit') });
    }
  });
});

describe('kvorum audit explain', () => {
  it('shows what is logged, and which rule matches', () => {
    const shell = [
      '--verb',
      'create',
      '--resource',
      'pods/exec',
      '--namespace',
      'shop',
      '--user',
      'a',
      '--group',
      'b',
      '--group',
      'c',
    ];
    expect(kvorum('explain', good, ...shell)).toEqual({
      code: 0,
      out: `level:      Metadata\nomitStages: RequestReceived\nrule:       rules[1], ${good}:7:3\n`,
      err: '',
    });
    expect(kvorum('explain', good, '--verb', 'get', '--url', '/healthz').out).toContain('rules[0]');
    expect(kvorum('explain', warned, '--verb', 'get', '--resource', 'nodes').out).toContain(
      'no rule matches this request',
    );
  });

  it('reads a policy as the server does, including what the server ignores', () => {
    expect(kvorum('explain', ignored, '--verb', 'get', '--resource', 'pods').out).toContain('Metadata');
    expect(kvorum('explain', refused, '--verb', 'get', '--resource', 'pods')).toMatchObject({ code: 1, out: '' });
  });
});
