import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

import { API_SERVER_PORT, apiAddresses, masterAddresses, sshTarget } from '../../kubeconfig/api-addresses';
import type { SynthesizedCluster } from '../../project/deployed-clusters';
import { readKnownMachines } from '../../project/known-machines';
import { CommandError } from '../../system/errors';
import { isListening } from '../../system/listening';
import { gatewayCommand, jumpHostCommand } from '../../system/ssh';
import { lastLines, pause } from '../tasks/run-command';
import { ApiProxy } from './api-proxy';
import source from './api-tunnel.sh';

const RECONNECT_MS = 2000;

/**
 * A way through the program's jump host or a master in a cloud, for an API that this machine cannot reach. ssh opens no
 * port: its login is shared through a socket in a private folder.
 */
export class ApiTunnel {
  /**
   * Opens a tunnel that outlasts changes of the masters: to the jump host, or to whichever master answers.
   *
   * @returns Undefined if there is no such host, or if the API port answers without one.
   * @throws CommandError if ssh fails.
   */
  public static async openIfNeeded(cluster: SynthesizedCluster): Promise<ApiTunnel | undefined> {
    const masters = masterAddresses(cluster.wanted, cluster.name);
    if (masters[0] === undefined) return undefined;
    const target = sshTarget(cluster, masters[0]);
    const ofJumpHost = jumpHostCommand(target);
    const first = ofJumpHost ?? gatewayCommand(target);
    if (first === undefined) return undefined;
    const { apiAddress } = readKnownMachines(cluster.folder);
    if (ofJumpHost === undefined && apiAddress !== undefined && (await isListening(apiAddress, API_SERVER_PORT)))
      return undefined;
    const answers = await Promise.all(masters.map((address) => isListening(address, API_SERVER_PORT)));
    if (answers.includes(true)) return undefined;
    const socket = join(mkdtempSync(join(tmpdir(), 'kvorum-')), 'ssh');
    // Without the shared login, ssh must fail instead of connecting to the host that is named only as a formality.
    const shared = ['-F', '/dev/null', '-o', 'ProxyCommand=false', '-S', socket, 'tunnel', '-W'];
    const proxy = await ApiProxy.start([first[0]!, ...shared]);
    for (const { server } of apiAddresses(cluster.wanted, masters)) proxy.allow(server);
    const tunnel = new ApiTunnel(() => ofJumpHost ?? gatewayCommand(target) ?? first, socket, proxy);
    await tunnel.waitUntilOpen();
    return tunnel;
  }

  private child: ChildProcessWithoutNullStreams;
  private output = '';
  private state: 'opening' | 'open' | 'closed' = 'opening';

  private constructor(
    private readonly findCommand: () => readonly string[],
    private readonly socket: string,
    public readonly proxy: ApiProxy,
  ) {
    this.child = this.start();
  }

  public close(): void {
    this.state = 'closed';
    this.proxy.close();
    this.child.stdin.end();
    rmSync(dirname(this.socket), { recursive: true, force: true });
  }

  private start(): ChildProcessWithoutNullStreams {
    const [program = '', ...options] = this.findCommand();
    const forward = ['-N', '-M', '-S', this.socket, '-o', 'ControlPersist=no'];
    // A killed ssh leaves its socket.
    rmSync(this.socket, { force: true });
    // In a group of its own, Ctrl-C does not close the tunnel before the running step has exited.
    const child = spawn('bash', ['-c', source, 'kvorum', program, ...forward, ...options], {
      env: process.env,
      detached: true,
    });
    child.stderr.setEncoding('utf8').on('data', (text: string) => (this.output += text));
    child.stdin.on('error', () => undefined);
    child.on('close', () => {
      if (this.state === 'opening') this.state = 'closed';
      // A wait may take an hour, and must survive a network outage.
      setTimeout(() => {
        if (this.state === 'open') this.child = this.start();
      }, RECONNECT_MS).unref();
    });
    return child;
  }

  /** ssh creates its socket once it has logged in, and has its own time limit for that. */
  private async waitUntilOpen(): Promise<void> {
    for (let attempt = 0; !existsSync(this.socket); attempt++) {
      if (this.state === 'closed') {
        this.close();
        throw new CommandError(
          `cannot open a tunnel through the jump host: ${lastLines({ output: this.output }, 1).trim()}`,
        );
      }
      await pause(Math.min(attempt, 2));
    }
    this.state = 'open';
  }
}
