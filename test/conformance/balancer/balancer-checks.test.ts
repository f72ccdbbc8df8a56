/** What haproxy makes of the answers of an API server. */
import { readFileSync, writeFileSync } from 'node:fs';
import type { Server } from 'node:https';
import { createServer } from 'node:https';
import { join } from 'node:path';

import { ApiServerBalancer } from '../../../lib/balancer';
import { TestCa } from '../../judges/certificates';
import { freePorts, request } from '../../judges/loopback';
import { Programs } from '../../judges/programs';
import { until } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';

describeConformance("the balancer's health checks", { judges: ['haproxy', 'openssl'] }, () => {
  let programs: Programs;
  let server: Server;
  let health: string;
  let status = 200;

  beforeAll(async () => {
    programs = new Programs('balancer');
    const { folder } = programs;
    const ca = await TestCa.make(folder);
    // haproxy asks for the name that the certificate of every API server has.
    const { cert, key } = await ca.sign('apiserver', ['DNS:kubernetes']);
    server = createServer({ cert: readFileSync(cert), key: readFileSync(key) }, (_, response) => {
      response.writeHead(status).end();
    });
    const [port = 0, own = 0, healthPort = 0] = await freePorts(3);
    await new Promise<void>((resolve) => server.listen(own, '127.0.0.1', resolve));
    const { haproxy, healthUrl } = new ApiServerBalancer({
      ...{ servers: [{ name: 'master01', address: '127.0.0.1', port: own }], port, bind: '127.0.0.1' },
      ...{ healthPort, ca: ca.certificate },
    });
    health = healthUrl;
    const file = join(folder, 'haproxy.cfg');
    // Only root can become another user.
    writeFileSync(file, haproxy.toString().replace(/^ {4}(?:user|group) .*\n/gm, ''));
    programs.start('haproxy', judge('haproxy'), ['-db', '-f', file]);
  });
  afterAll(async () => {
    await programs.stop();
    await new Promise((resolve) => server.close(resolve));
  });

  it.each([
    ['is healthy', 200, 200],
    ['refuses anonymous requests, and is healthy', 401, 200],
    ['answers 500, and is not', 500, 503],
    ['is healthy again', 200, 200],
  ])('an API server that %s', async (_, answer, expected) => {
    status = answer;
    await new Promise((resolve) => setTimeout(resolve, 3000));
    await until(`the health page says ${expected}`, async () => (await request({ url: health })).status === expected);
  });
});
