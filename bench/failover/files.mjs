// The files of each column of the table.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ApiServerBalancer, VirtualAddress } from '../../build/balancer/index.js';

export const VIRTUAL_IP = '10.150.0.160';
export const HOSTS = [1, 2, 3].map((i) => ({
  name: `node${i + 2}`,
  address: `10.150.0.${i + 2}`,
  master: { name: `master0${i}`, address: `10.150.0.16${i}` },
}));

const servers = HOSTS.map(({ master }) => master);

/** haproxy and keepalived of this library, on the hosts of the masters. */
function ours(folder, ca) {
  const { haproxy } = new ApiServerBalancer({ servers, port: 8443, ca });
  const hosts = HOSTS.map(({ name, address: own }) => ({ name, address: own, interface: 'br0' }));
  const address = new VirtualAddress({ cluster: 'lab', address: VIRTUAL_IP, subnet: '10.150.0.0/24', hosts });
  for (const { name } of HOSTS) {
    mkdirSync(join(folder, name), { recursive: true });
    writeFileSync(join(folder, name, 'haproxy.cfg'), haproxy.toString());
    writeFileSync(join(folder, name, 'keepalived.conf'), address.keepalived(name).toString());
  }
}

/** haproxy of this library on the client's own host. */
function nodeLocal(folder, ca) {
  const { haproxy } = new ApiServerBalancer({ servers, port: 8443, bind: '127.0.0.1', ca });
  mkdirSync(join(folder, 'client'), { recursive: true });
  writeFileSync(join(folder, 'client', 'haproxy.cfg'), haproxy.toString());
}

/** The columns: how their files are written, where the client asks, and for how long nothing moves once all is well. */
export const COLUMNS = {
  'this library, virtual address': { write: ours, host: VIRTUAL_IP, quiet: 4 },
  'this library, node-local': { write: nodeLocal, host: '127.0.0.1', quiet: 3 },
};
