/** haproxy checks a TLS server in the same way before and after an import, in whatever order the lines were written. */
import { readFileSync, writeFileSync } from 'node:fs';
import type { Server } from 'node:https';
import { createServer } from 'node:https';
import { connect } from 'node:net';
import { join } from 'node:path';
import { text as readAll } from 'node:stream/consumers';

import { checkFiles } from '../../../lib/existing/check/check-files';
import { Inventory } from '../../../lib/existing/inventory';
import { generateProgram } from '../../../lib/tools/import/imported-program';
import { TestCa } from '../../judges/certificates';
import { freePorts } from '../../judges/loopback';
import { Programs } from '../../judges/programs';
import { until } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { cases, randomNumbers } from '../../support/seed';

const HTTP = ['option httpchk GET /readyz', 'http-check expect status 200'];
const CONNECT = ['option httpchk', 'http-check connect ssl', 'http-check send meth GET uri /readyz', HTTP[1]!];
// The checks that guides recommend.
const CHECKS = [
  HTTP,
  HTTP,
  CONNECT,
  ['option ssl-hello-chk'],
  ['option tcp-check'],
  ['option httpchk GET /readyz'],
  [],
];
const ADDITIONS = [
  ...['option ssl-hello-chk', 'option tcp-check', 'option httpchk GET /failing', 'http-check expect status 500'],
  ...['http-check connect', 'http-check send meth GET uri /failing', 'tcp-check connect', 'balance roundrobin'],
  ...['default-server check-ssl', 'default-server no-check', 'default-server rise 1'],
];
const AT_ONCE = 10;

function randomSection(random: (limit: number) => number): string[] {
  const lines = [...CHECKS[random(CHECKS.length)]!];
  for (let n = random(3); n > 0; n--) lines.splice(random(lines.length + 1), 0, ADDITIONS[random(ADDITIONS.length)]!);
  if (random(3) === 0) lines.splice(random(lines.length + 1), 0, ...lines.splice(random(lines.length), 1));
  return lines;
}

describeConformance('the health checks of an imported haproxy.cfg', { judges: ['haproxy', 'openssl'] }, () => {
  let programs: Programs;
  let server: Server;
  let port = 0;

  beforeAll(async () => {
    programs = new Programs('imported');
    const { cert, key } = await (await TestCa.make(programs.folder)).sign('apiserver', ['DNS:kubernetes']);
    server = createServer({ cert: readFileSync(cert), key: readFileSync(key) }, ({ url }, response) => {
      response.writeHead(url === '/readyz' ? 200 : 500).end();
    });
    [port = 0] = await freePorts(1);
    await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  });
  afterAll(async () => {
    await programs.stop();
    await new Promise((resolve) => server.close(resolve));
  });

  /** The frontend and the statistics listen on placeholders, which `observe` replaces. */
  function configuration(defaults: readonly string[], own: readonly string[], tls: string, isListen: boolean): string {
    return [
      ...[
        'global',
        'stats socket /SOCKET',
        'defaults',
        'timeout connect 20s',
        'timeout client 1h',
        'timeout server 1h',
      ],
      ...['timeout check 20s', 'default-server check inter 20s verify none', ...defaults],
      ...(isListen
        ? ['listen apiserver', 'bind 127.0.0.1:1']
        : ['frontend clients', 'bind 127.0.0.1:1', 'default_backend apiserver', 'backend apiserver']),
      ...own.map((line) => (line === 'server' ? `server a 127.0.0.1:${port} ${tls}` : line)),
      '',
    ].join('\n');
  }

  /** The state of the server and the result of its first check, such as `UP L7OK`. */
  async function observe(name: string, text: string): Promise<string> {
    const [file, socket] = [join(programs.folder, `${name}.cfg`), join(programs.folder, `${name}.sock`)];
    const [own] = await freePorts(1);
    writeFileSync(file, text.replace('/SOCKET', socket).replace('127.0.0.1:1\n', `127.0.0.1:${own}\n`));
    programs.start(name, judge('haproxy'), ['-db', '-f', file]);
    let state = '';
    await until(`${name} has checked its server`, async () => {
      if (programs.ended(name) !== undefined) return true;
      const client = connect(socket);
      client.write('show stat\n');
      const rows = (await readAll(client).catch(() => '')).split('\n').map((row) => row.split(','));
      const row = rows.find(([, proxy]) => proxy === 'a');
      state = ['status', 'check_status', 'check_code'].map((key) => row?.[rows[0]!.indexOf(key)] ?? '').join(' ');
      return /^no check|^(?:UP|DOWN)\S* (?:\S+ )?(?:L\d|SOCKERR)/.test(state);
    });
    if (programs.ended(name) !== undefined) return 'rejected';
    await programs.kill(name);
    // A count or a star marks a check in progress. Node closes or resets a connection without TLS, whichever comes first.
    return state
      .replace(/ \d\/\d| \*/g, '')
      .replace(/^DOWN (?:L4CON|L6RSP|L7RSP).*/, 'DOWN without an answer')
      .trim();
  }

  async function compare(name: string, content: string) {
    const inventory = new Inventory([{ name: 'haproxy.cfg', content }]);
    const verdict = checkFiles(inventory);
    const { trial } = generateProgram({ name: 'a', inventory, objects: [], verdict, masters: [] });
    const written = trial.text('a/files/haproxy.cfg')!;
    const before = await observe(`${name}-before`, content);
    const isModel = written !== content;
    const after = isModel && before !== 'rejected' ? await observe(`${name}-after`, written) : before;
    const codes = verdict.problems.map(({ type }) => type.code);
    const hasError = verdict.problems.some(({ type }) => type.level === 'error');
    return {
      content,
      before,
      after,
      isModel,
      hasError,
      isSaidDown: codes.includes('KV6030') || codes.includes('KV6031'),
    };
  }

  it('keeps the hello that follows an HTTP check', async () => {
    const content = configuration([], [...HTTP, 'option ssl-hello-chk', 'server'], '', false);
    expect(await compare('guide', content)).toMatchObject({ before: 'UP L6OK', after: 'UP L6OK', isSaidDown: false });
  });

  it('needs no TLS for a last connection without a request', async () => {
    const content = configuration([], [...CONNECT, 'http-check connect', 'server'], '', false);
    expect(await compare('last', content)).toMatchObject({ before: 'UP L4OK', after: 'UP L4OK', isSaidDown: false });
  });

  it('keeps two requests in a row, which haproxy cannot send', async () => {
    const send = 'http-check send meth GET uri /failing';
    const content = configuration([], [send, send, ...HTTP, 'server'], 'check-ssl', false);
    expect(await compare('twice', content)).toMatchObject({ before: 'DOWN SOCKERR', after: 'DOWN SOCKERR' });
  });

  it.each([
    ['connect', ['http-check connect'], 'UP L4OK'],
    ['send', ['http-check connect', 'http-check send meth GET'], 'DOWN without an answer'],
  ])('lose the request of the defaults to the rules of a backend: %s', async (name, own, state) => {
    const result = await compare(name, configuration(HTTP, [...own, 'server'], '', false));
    expect(result).toMatchObject({ before: state, after: state, isSaidDown: state.startsWith('DOWN') });
  });

  it('are the same for random orders of lines, and `check` is right about them', async () => {
    const random = randomNumbers();
    const texts = Array.from({ length: cases(240) }, () => {
      const own = randomSection(random);
      own.splice(random(4) === 0 ? random(own.length + 1) : own.length, 0, 'server');
      return configuration(
        random(3) === 0 ? randomSection(random) : [],
        own,
        random(2) === 0 ? 'check-ssl' : '',
        random(4) === 0,
      );
    });
    const results = [];
    for (let i = 0; i < texts.length; i += AT_ONCE)
      results.push(...(await Promise.all(texts.slice(i, i + AT_ONCE).map((text, j) => compare(`${i + j}`, text)))));

    expect(results.filter(({ before, after }) => before !== after)).toEqual([]);
    expect(results.filter(({ before, isSaidDown }) => isSaidDown && before.startsWith('UP'))).toEqual([]);
    expect(results.filter(({ before, hasError }) => hasError && before !== 'rejected')).toEqual([]);
    // An import that kept every file would prove nothing.
    const modeled = results.filter(({ isModel }) => isModel).map(({ after }) => after);
    expect(modeled).toEqual(expect.arrayContaining(['UP L4OK', 'UP L6OK', 'UP L7OK 200', 'DOWN without an answer']));
  }, 600_000);
});
