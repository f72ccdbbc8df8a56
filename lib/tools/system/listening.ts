import { once } from 'node:events';
import { connect } from 'node:net';

const CONNECT_MS = 3000;

/** Whether a TCP connection can be opened. */
export async function isListening(host: string, port: number): Promise<boolean> {
  const socket = connect({ host, port });
  try {
    await once(socket, 'connect', { signal: AbortSignal.timeout(CONNECT_MS) });
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}
