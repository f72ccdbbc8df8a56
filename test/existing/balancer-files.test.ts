/** What `check` and `import` make of a single haproxy.cfg or keepalived.conf. */
import { checkFiles } from '../../lib/existing/check/check-files';
import { Inventory } from '../../lib/existing/inventory';
import { addBalancers } from '../../lib/tools/import/balancers';
import { lineDifferences } from '../../lib/tools/import/compare-objects';
import { Draft } from '../../lib/tools/import/draft';
import { HAPROXY, KEEPALIVED } from './samples';

const inventoryOf = (texts: readonly string[]): Inventory =>
  new Inventory(texts.map((content, i) => ({ name: `${i}.conf`, content })));
const check = (...texts: readonly string[]) => checkFiles(inventoryOf(texts));
const codes = (...texts: readonly string[]): string[] => check(...texts).problems.map(({ type }) => type.code);
const unchecked = (...texts: readonly string[]) => check(...texts).unchecked.filter(({ names }) => names.length > 0);

function imported(text: string): Draft {
  const inventory = inventoryOf([text]);
  const draft = new Draft({ name: 'a', inventory, objects: [], verdict: checkFiles(inventory), masters: [] });
  addBalancers(draft);
  return draft;
}

const lines = (text: string): string => text.replaceAll('; ', '\n');
const TOP = HAPROXY.slice(0, HAPROXY.indexOf('backend api\n  option'));
const backend = (own: string, defaults = ''): string =>
  lines(`${TOP.replace('frontend', `${defaults}\nfrontend`)}backend api\n${own}\n`);
const frontend = (own: string): string => lines(HAPROXY.replace('  bind', `${own}\n  bind`));
const instance = (own: string): string => lines(KEEPALIVED.replace('  track_script', `${own}\n  track_script`));

const SERVER = 'server a 10.7.0.10:6443 check';
const TLS = 'check-ssl verify required ca-file /ca.crt';
const HTTP = 'option httpchk GET /readyz; http-check expect status 200';

describe('check', () => {
  it.each([
    [`option httpchk GET /readyz; ${SERVER}`, '', ['KV6030']],
    [`option httpchk GET /readyz; ${SERVER} ${TLS}`, '', []],
    [`option httpchk GET /readyz; ${SERVER} ssl ca-file /ca.crt`, '', []],
    [`option httpchk GET /readyz; ${SERVER} port 8080`, '', []],
    [`option httpchk; http-check expect status 400; ${SERVER}`, '', []],
    [`option httpchk; http-check connect; ${SERVER} ${TLS}`, '', ['KV6030']],
    [`${HTTP}; default-server ${TLS}; ${SERVER}`, '', []],
    [`${HTTP}; ${SERVER}; default-server ${TLS}`, '', ['KV6030']],
    [`${HTTP}; option ssl-hello-chk; ${SERVER}`, '', ['KV6006', 'KV6011']],
    [`option ssl-hello-chk; ${HTTP}; ${SERVER}`, '', ['KV6006', 'KV6030']],
    [`option ssl-hello-chk; ${SERVER}`, HTTP, ['KV6011']],
    [`option ssl-hello-chk; ${SERVER} ${TLS}`, '', ['KV6031']],
    [SERVER, HTTP, ['KV6030']],
    [`http-check connect; ${SERVER}`, HTTP, ['KV6011']],
    [`http-check connect; http-check send meth GET; ${SERVER}`, HTTP, ['KV6030']],
    [`${HTTP}; ${SERVER} check-ssl`, '', ['KV6009']],
    [`${HTTP}; ${SERVER} check-ssl verify none`, '', ['KV6010']],
    [`option tcp-check; ${SERVER}`, '', ['KV6011']],
    [`${HTTP}; ${SERVER} ${TLS}`, 'option http-server-close', []],
    [`${HTTP}; ${SERVER} ${TLS}; option forwardfor`, '', ['KV6005']],
  ])('a backend with "%s" and the defaults "%s" has %j', (own, defaults, expected) => {
    expect(codes(backend(own, defaults))).toEqual(expected);
  });

  it('advises to remove the hello before anything else', () => {
    expect(check(backend(`option ssl-hello-chk; ${SERVER}`)).problems[0]?.details.fix).toMatch(
      /^remove `option ssl-hello/,
    );
  });

  it.each([
    ['web', 443, []],
    ['k8s-ingress', 443, []],
    ['redis-master', 6379, []],
    ['masters', 443, ['KV6007', 'KV6011']],
    ['web', 16443, ['KV6007', 'KV6011']],
  ])('gives API server advice for the backend %s on port %d: %j', (name, port, expected) => {
    expect(codes(lines(`${HAPROXY}backend ${name}; timeout server 5s; server a 10.7.0.20:${port} check\n`))).toEqual(
      expected,
    );
  });

  it('finds a backend in a second file, but not in the file of another host', () => {
    expect(codes(TOP, HAPROXY.slice(TOP.length))).toEqual([]);
    expect(codes(TOP, HAPROXY)).toEqual(['KV6003']);
  });

  it.each([
    ['use_backend web if TRUE', ['KV6003']],
    ['use_backend %[req.ssl_sni]', []],
    ['acl a src 10.0.0.0/8; use_backend api if !a or LOCALHOST', []],
    ['use_backend api if a; acl a src 10.0.0.0/8', ['KV6050']],
    ['bind 8444', ['KV6050']],
    ['bind /run/api.sock; bind :::8444 v6only', []],
    ['option tcplg', ['KV6051']],
  ])('a frontend with "%s" has %j', (own, expected) => {
    expect(codes(frontend(own))).toEqual(expected);
  });

  it('speaks of lines, not of props', () => {
    const { problems } = check(
      lines(
        'defaults; option httplog; option forwardfor; frontend a; bind :1; monitor-uri /a; default_backend a; backend a; backend b; timeout server 1s; option httpchk; server a 10.7.0.1:6443 check check-ssl',
      ),
      KEEPALIVED.replace('77', '51').replace('interface eth0', ''),
      KEEPALIVED,
    );
    const fixes = problems.map(({ type, details }) => details.fix ?? type.fix);
    expect(new Set(fixes).size).toBeGreaterThan(8);
    expect(fixes.filter((fix) => /\w: (?:'|true|false)|timeout\.|monitor-fail|infrastructure/.test(fix))).toEqual([]);
  });

  it.each([
    ['weight -20', 'weight -20 reverse'],
    ['priority 110', 'priority 110# the higher one wins'],
    ['interface eth0', 'interface "eth0"'],
    ['priority 110', 'authentication { auth_pass <secret:env:A> }'],
    ['    alive', '    "alive"'],
    ['10.7.0.5/24', 'fd00::5/64 dev eth0'],
  ])('accepts %j as %j', (from, to) => {
    expect(codes(KEEPALIVED.replace(from, to))).toEqual([]);
  });

  it.each([
    ['virtual_ipaddress { 10.7.0.300 }', ['KV6117']],
    ['virtual_ipaddress { 10.7.0.6/42 }', ['KV6117']],
    ['unicast_peer { 10.7.0.2, 10.7.0.3 }', ['KV6117']],
    ['unicast_peer { 10.7.0.2 10.7.0.3 }', ['KV6117']],
    ['unicast_peer { lb2 }', ['KV6117']],
    ['unicast_peer { 10.7.0.2 min_ttl 2 }', []],
    ['unicast_src_ip lb1', ['KV6117']],
  ])('an instance with "%s" has %j', (own, expected) => {
    expect(codes(instance(own))).toEqual(expected);
  });

  it.each([
    ['', '', ['KV6118']],
    ['accept', '', ['KV6118']],
    ['accept; version 3', '', []],
    ['strict_mode off', '', []],
    ['priority 255', '', []],
    ['', 'vrrp_iptables', []],
  ])('vrrp_strict with "%s" and "%s" has %j', (own, global, expected) => {
    expect(codes(lines(`global_defs {; vrrp_strict; ${global}; }; ${instance(own)}`))).toEqual(expected);
  });

  it('lists unknown lines in one entry, and no ordinary ones', () => {
    const haproxy = lines(
      `global; chroot /var/lib/haproxy; stats socket /run/a.sock; wurfl-cache-size 1; ${backend(`${SERVER} maxconn 250; stats enable`, 'errorfile 400 /a.http')}`,
    );
    expect(unchecked(haproxy, instance('preempt_delay 5; lower_prio_no_advert'))).toEqual([
      { what: 'lines of haproxy and keepalived', names: ['0.conf:4', '1.conf:12'] },
    ]);
  });

  it.each([
    ['"/etc/keepalived/check.sh 8443"', ['/etc/keepalived/check.sh']],
    ['"/bin/bash /opt/check"', ['/opt/check']],
    ['"/usr/bin/killall -0 haproxy"', []],
  ])('names the script of %s as not checked and as left out', (command, expected) => {
    const text = KEEPALIVED.replace('"/bin/true"', command);
    expect(unchecked(text).flatMap(({ names }) => names)).toEqual(expected);
    expect([...imported(text).settled.values()]).toMatchObject(
      expected.map((subject) => ({ subject, result: 'left out' })),
    );
  });
});

describe('import', () => {
  const LOG = 'log stdout local0';

  it.each([
    [
      'the health check of backend api',
      backend(`${HTTP}; option ssl-hello-chk; ${SERVER}`),
      backend(`option ssl-hello-chk; ${SERVER}`),
    ],
    ['the health check of backend api', backend(`option tcp-check; ${HTTP}; ${SERVER}`), backend(`${HTTP}; ${SERVER}`)],
    [
      'the health check of backend api',
      backend(`option httpchk; http-check connect; http-check expect status 200; ${SERVER} ${TLS}`),
      backend(`option httpchk; http-check connect ssl; http-check expect status 200; ${SERVER} ${TLS}`),
    ],
    [
      'the health check of backend api',
      backend(`http-check expect status 401; ${SERVER}`, HTTP),
      backend(SERVER, HTTP),
    ],
    [
      'the servers of backend api',
      backend(`${SERVER}; server-template b 2 api.example.com:6443`),
      backend(`server-template b 2 api.example.com:6443; ${SERVER}`),
    ],
    [
      'the log format of frontend clients',
      frontend(`${LOG}; log-format %ci; option tcplog`),
      frontend(`${LOG}; option tcplog; log-format %ci`),
    ],
    [
      '`option clitcpka` of frontend clients',
      frontend('option tcpka; no option clitcpka'),
      frontend('no option clitcpka; option tcpka'),
    ],
    [
      'what reaches backend page',
      lines(`${frontend('use_backend page if FALSE')}listen page; bind :8404`),
      lines(`${frontend('use_backend page if FALSE')}listen page; bind :8404; server a 10.7.0.1:80`),
    ],
    [
      '`default_backend` of frontend web-clients',
      backend(`${SERVER}; listen web; bind :80; server a 10.7.0.1:80`, 'default_backend api'),
      backend(`${SERVER}; listen web; bind :80; server a 10.7.0.1:80`),
    ],
    ['`preempt` of vrrp_instance api', instance('preempt; nopreempt'), instance('nopreempt; preempt')],
    [
      '`weight` of vrrp_script alive',
      KEEPALIVED.replace('weight', 'weight 5 reverse\nweight'),
      KEEPALIVED.replace('-20', '-20 reverse'),
    ],
    [
      'the lines of global_defs that apply to vrrp_script alive',
      KEEPALIVED.replace('root', 'nobody'),
      `global_defs { script_user nobody }\n${KEEPALIVED}`,
    ],
    ['`track_script` of vrrp_instance api', KEEPALIVED.replace(/^([^]*?\}\n)([^]*)/, '$2$1'), KEEPALIVED],
  ])('keeps the file if the model would change %s (%#)', (subject, kept, modeled) => {
    expect(imported(kept).notes).toEqual([
      expect.stringMatching(new RegExp(`stays a file.*would change ${subject}\\.$`)),
    ]);
    expect(imported(modeled).notes).toEqual([]);
  });

  it.each([
    ['option tcp-check', 'option httpchk', 1],
    ['use_backend a if TRUE', 'use_backend b if TRUE', 1],
    ['tcp-check send a', 'tcp-check expect string b', 1],
    ['default-server inter 1s', 'server b 10.7.0.11:6443', 1],
    ['timeout server 1s', 'timeout server 2s', 1],
    ['defaults; retries 1', 'backend b', 5],
    ['timeout server 1s', 'retries 2', 0],
  ])('swapping "%s" and "%s" changes %d subjects', (a, b, count) => {
    const [before, after] = [`${a}; ${b}`, `${b}; ${a}`].map((text) => backend(`${SERVER}; ${text}`));
    expect(lineDifferences(before!, after!)).toEqual(Array(count).fill(expect.stringMatching(/^! this changes /)));
  });
});

it.each([
  ['k{{9x', 'keepalived'],
  ['{%7a{{Z}}', 'keepalived'],
  ['{{ password }}', 'template'],
  ['k8s{{suffix}}', 'template'],
  ['k{{9x; priority {{ priority }}', 'template'],
])('a file with the password %s has the format %s', (password, format) => {
  const { others } = inventoryOf([instance(`authentication {; auth_type PASS; auth_pass ${password}; }`)]);
  expect([...others.values()]).toEqual([format]);
});

it.each([
  ['one', 'the instance one is defined twice'],
  ['two', 'an earlier instance on the same interface also has the virtual router id 77'],
])('says what an instance named %s shares with an earlier one', (name, message) => {
  const named = (own: string): string =>
    KEEPALIVED.slice(KEEPALIVED.indexOf('vrrp_instance')).replace(/ \S+/, ` ${own}`);
  const found = check(named('one') + named(name)).problems.filter(({ type }) => type.code === 'KV6112');
  expect(found.map(({ details }) => details.message)).toEqual([message]);
});
