import type { HaproxyBackend, HaproxyFrontend, HaproxyProps, Keepalived } from '../../../lib/balancer';
import { ApiServerBalancer, Haproxy, VirtualAddress } from '../../../lib/balancer';
import type { Mulberry } from '../mulberry';

const TIMES = ['100ms', '500ms', '5s', '60s', '10m', '1h', '1d'];
const LONG = ['10m', '30m', '1h', '1d'];

/** A configuration of haproxy that is right, with any of the keywords of the model. */
export function randomHaproxy(random: Mulberry): Haproxy {
  return random.below(3) === 0 ? randomBalancer(random) : new Haproxy(randomProps(random));
}

function randomBalancer(random: Mulberry): Haproxy {
  const servers = Array.from({ length: 1 + random.below(7) }, (_, i) => ({
    name: `master${i}`,
    address: `10.150.0.${161 + i}`,
    ...(random.below(2) === 0 ? {} : { port: 6443 + random.below(3) }),
  }));
  return new ApiServerBalancer({
    servers,
    port: 8443 + random.below(10),
    ...maybe(random, 'bind', () => random.pick(['*', '127.0.0.1', '10.150.0.160'])),
    ...maybe(random, 'healthPort', () => 8404 + random.below(3)),
    ...maybe(random, 'stats', () => ({ bind: '127.0.0.1:9000', uri: '/', refresh: '10s' })),
    ...maybe(random, 'maxConnections', () => 100 + random.below(5000)),
    ...maybe(random, 'log', () => random.pick(['stdout', 'syslog'] as const)),
  }).haproxy;
}

function randomProps(random: Mulberry): HaproxyProps {
  const mode = random.pick(['tcp', 'http'] as const);
  const logs = random.below(2) === 0;
  const backends = Array.from({ length: 1 + random.below(3) }, (_, i) => randomBackend(random, i, mode));
  const frontends = Array.from({ length: 1 + random.below(3) }, (_, i) =>
    randomFrontend(random, i, mode, random.pick(backends).name),
  );
  return {
    ...(logs || random.below(2) === 0
      ? {
          global: {
            ...(logs
              ? {
                  log: [
                    { target: '/dev/log', facility: 'local0' as const },
                    { target: 'stdout', format: 'raw' as const, facility: 'daemon' as const, level: 'notice' as const },
                  ],
                }
              : {}),
            ...maybe(random, 'daemon', () => random.below(2) === 0),
            ...maybe(random, 'maxconn', () => 2000 + random.below(2000)),
            ...maybe(random, 'hard-stop-after', () => random.pick(TIMES)),
            ...maybe(random, 'spread-checks', () => random.below(51)),
            ...maybe(random, 'extra', () => ['nbthread 2', 'tune.bufsize 16384']),
          },
        }
      : {}),
    defaults: {
      mode,
      timeout: {
        ...{
          connect: random.pick(TIMES),
          client: random.pick(TIMES),
          server: random.pick(TIMES),
          tunnel: random.pick(LONG),
        },
        ...maybe(random, 'queue', () => random.pick(TIMES)),
        ...maybe(random, 'check', () => random.pick(TIMES)),
        ...maybe(random, 'client-fin', () => random.pick(TIMES)),
        ...maybe(random, 'server-fin', () => random.pick(TIMES)),
        ...maybe(random, 'http-request', () => random.pick(TIMES)),
        ...maybe(random, 'http-keep-alive', () => random.pick(TIMES)),
      },
      option: {
        ...maybe(random, 'dontlognull', () => random.below(2) === 0),
        ...maybe(random, 'redispatch', () => random.pick([true, false, 1, 3])),
        ...maybe(random, 'clitcpka', () => true),
        ...maybe(random, 'srvtcpka', () => true),
        ...(mode === 'http'
          ? {
              ...maybe(random, 'forwardfor', () => random.pick([true, { except: '127.0.0.0/8' }])),
              ...maybe(random, 'http-server-close', () => random.below(2) === 0),
              ...(logs ? maybe(random, 'httplog', () => true) : {}),
            }
          : logs
            ? maybe(random, 'tcplog', () => true)
            : {}),
      },
      ...(logs ? { log: 'global' as const } : {}),
      ...maybe(random, 'retries', () => random.below(5)),
      ...maybe(random, 'maxconn', () => 100 + random.below(1900)),
    },
    frontends,
    backends,
    ...maybe(random, 'stats', () => ({})),
  };
}

function randomFrontend(random: Mulberry, i: number, mode: 'tcp' | 'http', backend: string): HaproxyFrontend {
  return {
    name: `in-${i}`,
    bind: random.pick([[`:${8000 + i}`], [`127.0.0.1:${8100 + i}`, `*:${8200 + i}`]]),
    default_backend: backend,
    ...maybe(random, 'maxconn', () => 50 + random.below(50)),
    ...maybe(random, 'timeout', () => ({ client: random.pick(TIMES) })),
    ...maybe(random, 'clitcpka-idle', () => '15s'),
    ...maybe(random, 'clitcpka-intvl', () => '5s'),
    ...maybe(random, 'clitcpka-cnt', () => 3),
    ...maybe(random, 'option', () => ({
      'dontlog-normal': random.below(2) === 0,
      ...maybe(random, 'forwardfor', () => false),
      ...maybe(random, 'tcplog', () => false),
      ...maybe(random, 'httplog', () => false),
    })),
    ...(mode === 'http' ? maybe(random, 'monitor-uri', () => '/alive') : {}),
    ...(mode === 'http' ? maybe(random, 'monitor-fail', () => ({ nbsrv: backend, lt: 1 + random.below(3) })) : {}),
    ...maybe(random, 'extra', () => ['acl lab src 10.0.0.0/8']),
  };
}

function randomBackend(random: Mulberry, i: number, mode: 'tcp' | 'http'): HaproxyBackend {
  const check = random.below(4);
  return {
    name: `out-${i}`,
    ...maybe(random, 'balance', () =>
      random.pick(['roundrobin', 'static-rr', 'leastconn', 'first', 'source', 'random'] as const),
    ),
    ...maybe(random, 'srvtcpka-idle', () => '10s'),
    ...maybe(random, 'srvtcpka-intvl', () => '3s'),
    ...maybe(random, 'srvtcpka-cnt', () => 4),
    ...(check === 0 ? { httpchk: [{ uri: '/' }] } : {}),
    ...(check === 1
      ? {
          httpchk: [
            { ssl: true, sni: 'kubernetes', uri: '/livez', hdr: { Host: 'kubernetes' } },
            { ssl: true, uri: '/readyz?verbose', meth: 'HEAD' as const, status: 204, 'error-status': 'L7OKC' as const },
          ],
        }
      : {}),
    ...(check === 2 ? { option: { 'ssl-hello-chk': true } } : {}),
    ...(check === 3 ? { option: { 'ssl-hello-chk': false, forwardfor: false } } : {}),
    'default-server': {
      ...{ check: true, verify: 'none' as const, inter: '1s' },
      ...maybe(random, 'fastinter', () => '250ms'),
      ...maybe(random, 'downinter', () => '3s'),
      ...maybe(random, 'fall', () => 1 + random.below(4)),
      ...maybe(random, 'rise', () => 1 + random.below(4)),
      ...maybe(random, 'tcp-ut', () => '8s'),
      ...maybe(random, 'on-marked-down', () => 'shutdown-sessions' as const),
      ...maybe(random, 'on-error', () =>
        random.pick(['fastinter', 'fail-check', 'sudden-death', 'mark-down'] as const),
      ),
      ...maybe(random, 'error-limit', () => 1 + random.below(9)),
      ...maybe(random, 'observe', () =>
        mode === 'http' ? random.pick(['layer4', 'layer7'] as const) : ('layer4' as const),
      ),
    },
    server: Array.from({ length: 1 + random.below(4) }, (_, j) => ({
      ...{ name: `s${j}`, address: `10.0.${i}.${j + 1}`, port: 1 + random.below(65535) },
      ...maybe(random, 'weight', () => random.below(257)),
      ...maybe(random, 'backup', () => random.below(2) === 0),
      ...maybe(random, 'check', () => random.below(2) === 0),
    })),
  };
}

/** The configurations of keepalived for a random virtual address, and the interface of each. */
export function randomKeepalived(
  random: Mulberry,
): readonly { readonly keepalived: Keepalived; readonly interface: string }[] {
  const hosts = Array.from({ length: 1 + random.below(5) }, (_, i) => ({
    name: `node${i}`,
    address: `10.${random.below(2)}.0.${10 + i}`,
    interface: random.pick(['eth0', 'br0', 'ens192', 'bond0.100']),
  }));
  const address = new VirtualAddress({
    cluster: `cluster-${random.below(1000)}`,
    address: `10.0.0.${100 + random.below(100)}`,
    hosts: hosts.map((host, i) => ({ ...host, ...(hosts.length === 5 ? { priority: 254 - i } : {}) })),
    ...maybe(random, 'virtualRouterId', () => random.pick([1, 50, 52, 255])),
    ...maybe(random, 'healthPort', () => 9000),
    ...maybe(random, 'advertInterval', () => random.pick([0.01, 0.1, 0.3, 1, 2.55, 40])),
  });
  return hosts.map((host) => ({ keepalived: address.keepalived(host.name), interface: host.interface }));
}

function maybe<K extends string, V>(random: Mulberry, key: K, make: () => V): Readonly<Partial<Record<K, V>>> {
  return (random.below(2) === 0 ? {} : { [key]: make() }) as Readonly<Partial<Record<K, V>>>;
}
