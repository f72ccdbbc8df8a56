/** Configurations that haproxy takes, and with which nobody reaches the API. */
import {
  ApiServerBalancer,
  BalancerPrograms,
  Haproxy,
  HaproxyService,
  KeepalivedService,
  VirtualAddress,
} from 'kvorum/balancer';
import { KernelParameters } from 'kvorum/machine';

import { MASTERS } from '../kubeadm/clusters';
import { codesFound, machineWith } from '../machine/machines';

test.each([
  [6443, [{ uri: '/readyz' }], ['KV6030']],
  [443, [{ uri: '/livez', ssl: true }, { uri: '/version' }], ['KV6030']],
  [6443, [{ uri: '/readyz', ssl: true }], []],
  [6443, [{ uri: '/', status: 400 }], []],
  [8080, [{ uri: '/healthz' }], []],
])('health checks of port %d with %j: %j', (port, httpchk, codes) => {
  const server = MASTERS.map((host) => ({
    ...host,
    port,
    check: true,
    verify: 'required' as const,
    'ca-file': '/etc/ca.crt',
  }));
  const haproxy = new Haproxy({
    defaults: { mode: 'tcp', timeout: { connect: '5s', client: '1m', server: '1m', tunnel: '1h' } },
    frontends: [{ name: 'api', bind: [':8443'], default_backend: 'servers' }],
    backends: [{ name: 'servers', httpchk, server }],
  });
  expect(haproxy._advice().map(({ type }) => type.code)).toEqual(codes);
});

test.each([
  [['option httpchk GET /healthz'], ['KV6030']],
  [['option httpchk GET /healthz', 'http-check connect ssl'], []],
  [['option httpchk GET /healthz', 'http-check connect port 8080'], []],
  [['option httpchk', 'http-check expect status 400'], []],
  [['option tcp-check'], []],
])('health checks in the extra lines %j: %j', (extra, codes) => {
  const server = MASTERS.map((host) => ({ ...host, port: 6443, check: true }));
  const haproxy = new Haproxy({
    defaults: { mode: 'tcp', timeout: { connect: '5s', client: '1m', server: '1m', tunnel: '1h' } },
    frontends: [{ name: 'api', bind: [':8443'], default_backend: 'servers' }],
    backends: [{ name: 'servers', extra, server }],
  });
  expect(haproxy._advice().map(({ type }) => type.code)).toEqual(codes);
});

test.each([
  ['10.150.0.160', undefined, ['KV5734']],
  ['10.150.0.160', 0, ['KV5734']],
  ['10.150.0.160', 1, []],
  ['10.150.0.161', undefined, []],
  ['*', undefined, []],
])('haproxy on %s with keepalived, ip_nonlocal_bind %s: %j', (bind, nonlocal, codes) => {
  const programs = BalancerPrograms.inImage();
  const { haproxy } = new ApiServerBalancer({ servers: MASTERS, port: 8443, bind, ca: '/etc/ca.crt' });
  const virtual = new VirtualAddress({
    cluster: 'lab',
    address: '10.150.0.160',
    hosts: MASTERS.map((host) => ({ ...host, interface: 'eth0' })),
  });
  const machine = machineWith(
    nonlocal === undefined ? [] : [new KernelParameters({ parameters: { 'net.ipv4.ip_nonlocal_bind': nonlocal } })],
  );
  machine.add(
    new KeepalivedService({ keepalived: virtual.keepalived('master01'), programs }),
    new HaproxyService({ haproxy, programs }),
  );
  expect(codesFound(machine)).toEqual(codes);
});
