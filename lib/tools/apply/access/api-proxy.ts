import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { Worker } from 'node:worker_threads';

const LOOPBACK = '127.0.0.1';
const USER = 'kvorum';
const PORTS = 2 ** 16;

interface ProxySettings {
  readonly address: string;
  /** The header that a client must send. */
  readonly authorization: string;
  /** 1 for each port that may be reached. The memory is shared. */
  readonly ports: Uint8Array;
  readonly command: readonly string[];
}

/**
 * An HTTP proxy for kubectl on the loopback address. Other local users can connect to that address too, so it needs a
 * password that only this run has, and it only connects to the API's ports.
 */
export class ApiProxy {
  /** @param command Gets `HOST:PORT` as its last argument, and connects its input and output to that. */
  public static async start(command: readonly string[]): Promise<ApiProxy> {
    const password = randomBytes(24).toString('hex');
    const ports = new Uint8Array(new SharedArrayBuffer(PORTS));
    const authorization = `Basic ${btoa(`${USER}:${password}`)}`;
    const workerData: ProxySettings = { address: LOOPBACK, authorization, ports, command };
    // The main thread is blocked while it waits for kubectl.
    const worker = new Worker(`(${serve.toString()})()`, { eval: true, workerData });
    const [port] = (await once(worker, 'message')) as [number];
    worker.unref();
    return new ApiProxy(`http://${USER}:${password}@${LOOPBACK}:${port}`, worker, ports);
  }

  /** @param url The value for `proxy-url` of a kubeconfig. It has the password, so it must not be shown. */
  private constructor(
    public readonly url: string,
    private readonly worker: Worker,
    private readonly ports: Uint8Array,
  ) {}

  /** Allows connections to the port of an API's URL, on any host: a runbook may replace the masters. */
  public allow(server: string): void {
    const url = URL.parse(server);
    if (url !== null) Atomics.store(this.ports, Number(url.port || 443), 1);
  }

  public close(): void {
    void this.worker.terminate();
  }
}

/** Runs in a thread of its own, from its source text, so it can use nothing else of this file. */
function serve(): void {
  const threads = process.getBuiltinModule('node:worker_threads');
  const { address, authorization, ports, command } = threads.workerData as ProxySettings;
  const server = process.getBuiltinModule('node:http').createServer((_, response) => response.writeHead(405).end());
  server.on('connect', ({ url = '', headers }, client, head) => {
    client.on('error', () => client.destroy());
    const port = /^[\w[][\w.:\]-]*:(\d+)$/.exec(url)?.[1];
    if (headers['proxy-authorization'] !== authorization)
      return void client.end('HTTP/1.1 407 Password needed\r\n\r\n');
    if (ports[Number(port)] !== 1) return void client.end('HTTP/1.1 403 Not a port of the API\r\n\r\n');
    const [program = '', ...args] = [...command, url];
    const child = process.getBuiltinModule('node:child_process').spawn(program, args, {
      stdio: ['pipe', 'pipe', 'ignore'],
      detached: true,
    });
    child.on('error', () => client.destroy());
    child.stdin.on('error', () => client.destroy()).write(head);
    client.on('close', () => child.kill()).write('HTTP/1.1 200 OK\r\n\r\n');
    client.pipe(child.stdin);
    child.stdout.pipe(client);
  });
  server.listen(0, address, () => threads.parentPort!.postMessage((server.address() as AddressInfo).port));
}
