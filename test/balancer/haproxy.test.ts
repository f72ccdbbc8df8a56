import { App, Chart } from 'cdk8s';

import { ApiServerBalancer, Haproxy } from '../../lib/balancer';
import { findingsOf } from '../support/findings';
import { BAD_HAPROXY, RIGHT } from './bad-models';
import { refusals } from '../support/errors';

describe('Haproxy', () => {
  it('writes sections in haproxy’s own words', () => {
    const text = new Haproxy({
      ...RIGHT,
      global: { log: [{ target: '/dev/log', facility: 'local0' }], daemon: true, maxconn: 1000 },
      stats: { refresh: '10s' },
    }).toString();
    expect(text).toMatchSnapshot();
  });

  it('writes the document’s own keywords, apart from those that do not work', () => {
    const text = new Haproxy({
      global: {
        log: [
          { target: '/dev/log', facility: 'local0' },
          { target: '/dev/log', facility: 'local1', level: 'notice' },
        ],
        daemon: true,
      },
      defaults: {
        mode: 'http',
        log: 'global',
        option: { httplog: true, dontlognull: true, redispatch: true },
        retries: 1,
        timeout: {
          ...{ 'http-request': '10s', queue: '20s', connect: '5s', client: '20s', server: '20s' },
          ...{ 'http-keep-alive': '10s', check: '10s', tunnel: '1h' },
        },
      },
      frontends: [
        { name: 'apiserver', bind: ['*:8443'], mode: 'tcp', option: { tcplog: true }, default_backend: 'apiserver' },
      ],
      backends: [
        {
          name: 'apiserver',
          mode: 'tcp',
          httpchk: [{ uri: '/healthz', status: 200, ssl: true }],
          balance: 'roundrobin',
          'default-server': { check: true, verify: 'none' },
          server: [{ name: 'master01', address: '10.150.0.161', port: 6443 }],
        },
      ],
    }).toString();
    expect(text).toContain(
      '    option http' + 'chk\n    http-check connect ssl\n    http-check send meth GET uri /healthz\n',
    );
    expect(text).toContain('    server master01 10.150.0.161:6443\n');
  });

  it.each(BAD_HAPROXY.map((bad) => [bad.title, bad] as const))('refuses %s', (_, { make, faults }) => {
    expect(refusals(make)).toEqual(faults);
  });

  it('says all faults at once', () => {
    const make = () =>
      new Haproxy({
        ...RIGHT,
        frontends: [{ name: 'x', bind: [':1', '*:1'], default_backend: 'y', option: { httplog: true } }],
      });
    expect(refusals(make)).toEqual([
      'KV6004 frontends[0].bind[1]',
      'KV6005 frontends[0].option.httplog',
      'KV6003 frontends[0].default_backend',
      'KV6015 frontends[0].option.httplog',
    ]);
  });

  it('takes extra lines that no field covers', () => {
    const [backend] = RIGHT.backends!;
    const extra = ['stick-table type ip size 1m', 'no option allbackups', 'description "a b # c"'];
    const text = new Haproxy({ ...RIGHT, backends: [{ ...backend!, extra }] }).toString();
    expect(text).toContain('    stick-table type ip size 1m\n    no option allbackups\n    description "a b # c"\n');
  });

  it('takes a check of its own in place of httpchk', () => {
    const [backend] = RIGHT.backends!;
    const { httpchk: _, ...rest } = backend!;
    const extra = ['option httpchk GET /readyz'];
    expect(() => new Haproxy({ ...RIGHT, backends: [{ ...rest, extra }] })).not.toThrow();
  });

  it('takes a tunnel timeout of 10 minutes, and none where connections may be silent for longer', () => {
    const timeout = { connect: '5s', client: '10m', server: '1h' };
    expect(() => new Haproxy({ ...RIGHT, defaults: { timeout } })).not.toThrow();
    expect(
      () => new Haproxy({ ...RIGHT, defaults: { timeout: { ...timeout, client: '20s', tunnel: '10m' } } }),
    ).not.toThrow();
  });

  describe('an option that one section turns off', () => {
    const defaults = { ...RIGHT.defaults, mode: 'http' as const, option: { forwardfor: true, dontlognull: true } };
    const [frontend] = RIGHT.frontends;
    const [backend] = RIGHT.backends!;
    const tcp = { mode: 'tcp' as const, option: { forwardfor: false } };
    const web = { name: 'web', bind: [':80'] };

    it('is in the others, because haproxy has no line for it', () => {
      const frontends = [{ ...frontend!, ...tcp }, web];
      const text = new Haproxy({ ...RIGHT, defaults, frontends, backends: [{ ...backend!, ...tcp }] }).toString();
      expect(text).toMatchSnapshot();
      expect(text).not.toContain('no option');
    });

    it('stays in the defaults while nobody turns it off', () => {
      const text = new Haproxy({ ...RIGHT, defaults, frontends: [frontend!, web] }).toString();
      expect(text.match(/.*option forwardfor$/gm)).toEqual(['    option forwardfor']);
      expect(text.indexOf('option forwardfor')).toBeLessThan(text.indexOf('frontend api'));
    });

    it('is replaced by what a section has of its own', () => {
      const log = [{ target: 'stdout', format: 'raw' as const, facility: 'daemon' as const }];
      const frontends = [
        { ...frontend!, option: { tcplog: false } },
        { name: 'web', bind: [':80'], mode: 'http' as const, option: { httplog: true } },
        { name: 'other', bind: [':81'] },
      ];
      const backends = [backend!, { ...backend!, name: 'off', httpchk: undefined, option: { 'ssl-hello-chk': false } }];
      const option = { tcplog: true, 'ssl-hello-chk': true };
      const own = { ...RIGHT.defaults, log, option };
      const text = new Haproxy({ ...RIGHT, defaults: own, frontends, backends }).toString();
      const sections = text
        .split(/^(?=\S)/m)
        .map((section) => [section.slice(0, section.indexOf('\n')), section.match(/option \S+$/gm) ?? []]);
      expect(Object.fromEntries(sections)).toEqual({
        global: [],
        defaults: [],
        'frontend api': [],
        'frontend web': ['option httplog'],
        'frontend other': ['option tcplog'],
        'backend masters': ['option httpchk'],
        'backend off': [],
      });
    });

    it('keeps the line for those that haproxy can negate', () => {
      const frontends = [{ ...frontend!, mode: 'http' as const, option: { dontlognull: false } }];
      expect(new Haproxy({ ...RIGHT, defaults, frontends }).toString()).toContain('    no option dontlognull\n');
    });
  });
});

describe('advice about a configuration, where it is written', () => {
  function codes(haproxy: Haproxy): readonly string[] {
    const app = new App();
    haproxy.writeTo(new Chart(app, 'lab'), 'haproxy', 'lab/haproxy.cfg');
    return findingsOf(app).map(({ code }) => code);
  }
  const [backend] = RIGHT.backends!;

  it('checks that do not verify', () => {
    expect(codes(new Haproxy(RIGHT))).toEqual(['KV6010']);
    const server = { check: true, verify: 'required' as const, 'ca-file': '/etc/kubernetes/pki/ca.crt' };
    expect(codes(new Haproxy({ ...RIGHT, backends: [{ ...backend!, 'default-server': server }] }))).toEqual([]);
  });

  it('checks that read no HTTP, or are not made', () => {
    const { httpchk: _, ...blind } = backend!;
    expect(codes(new Haproxy({ ...RIGHT, backends: [blind] }))).toEqual(['KV6011']);
    expect(codes(new Haproxy({ ...RIGHT, backends: [{ ...backend!, 'default-server': { verify: 'none' } }] }))).toEqual(
      ['KV6011'],
    );
    const option = { 'ssl-hello-chk': true };
    expect(codes(new Haproxy({ ...RIGHT, backends: [{ ...blind, option }] }))).toEqual(['KV6011']);
    const extra = ['option httpchk GET /'];
    expect(codes(new Haproxy({ ...RIGHT, backends: [{ ...blind, extra }] }))).toEqual(['KV6030']);
    const withTls = [...extra, 'http-check connect ssl'];
    expect(codes(new Haproxy({ ...RIGHT, backends: [{ ...blind, extra: withTls }] }))).toEqual([]);
  });

  it('a frontend and a backend of one name, which haproxy 3.3 refuses', () => {
    const [frontend] = RIGHT.frontends;
    const named = (name: string) => [{ ...backend!, name }];
    const frontends = [{ ...frontend!, default_backend: 'api' }];
    expect(codes(new Haproxy({ ...RIGHT, frontends, backends: named('api') }))).toEqual(['KV6016', 'KV6010']);
    const ofStats = { ...RIGHT, frontends: [{ ...frontend!, default_backend: 'stats' }], backends: named('stats') };
    expect(codes(new Haproxy({ ...ofStats, stats: {} }))).toEqual(['KV6016', 'KV6010']);
    expect(codes(new Haproxy(ofStats))).toEqual(['KV6010']);
  });

  it('statistics that everyone can read', () => {
    expect(codes(new Haproxy({ ...RIGHT, stats: { bind: ':9000' } }))).toEqual(['KV6010', 'KV6012']);
    expect(codes(new Haproxy({ ...RIGHT, stats: {} }))).toEqual(['KV6010']);
  });
});

describe('ApiServerBalancer', () => {
  const servers = ['161', '162', '163'].map((i) => ({ name: `master${i}`, address: `10.150.0.${i}` }));

  it('asks each API server in two steps, and says whether one is healthy', () => {
    const balancer = new ApiServerBalancer({ servers, port: 8443, ca: '/etc/kubernetes/pki/ca.crt' });
    expect(balancer.haproxy.toString()).toMatchSnapshot();
    expect(balancer.healthUrl).toBe('http://127.0.0.1:8404/healthz');
  });

  it('gives no frontend the name of a backend', () => {
    const text = new ApiServerBalancer({ servers, port: 8443, stats: {} }).haproxy.toString();
    const names = [...text.matchAll(/^(?:frontend|backend) (.*)$/gm)].map(([, name]) => name);
    expect(names).toEqual(['kube-apiserver', 'health', 'api-servers', 'stats']);
  });

  it('listens where it is told', () => {
    const text = new ApiServerBalancer({
      servers,
      port: 8443,
      bind: '127.0.0.1',
      healthPort: 9404,
      stats: {},
    }).haproxy.toString();
    expect(text).toContain('    bind 127.0.0.1:8443\n');
    expect(text).toContain('    bind 127.0.0.1:9404\n');
    expect(text).toContain('frontend stats\n    bind 127.0.0.1:8405\n');
  });

  it.each([
    ['no servers', { servers: [] }, ['KV6207 servers']],
    ['the port of the health page', { port: 8404 }, ['KV6201 port']],
    ['itself as a server', { servers: [{ name: 'a', address: '127.0.0.1', port: 8443 }] }, ['KV6201 servers[0]']],
    ['a server without a name', { servers: [{ address: '10.0.0.1' }] }, ['KV1202 servers[0].name']],
    ['a CA with a space', { ca: '/etc/a b' }, ['KV1206 ca']],
    ['an unknown prop', { verify: false }, ['KV1201 verify']],
  ])('refuses %s', (_, change, faults) => {
    expect(refusals(() => new ApiServerBalancer({ servers, port: 8443, ...change } as never))).toEqual(faults);
  });
});
