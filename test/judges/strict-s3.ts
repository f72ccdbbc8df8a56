/** A proxy for MinIO that rejects what MinIO lets pass, but AWS or Yandex Cloud forbid. */
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

import type { BucketKind } from './minio';

export class StrictS3 {
  /** @param actions All that the keys' policies allow, such as `s3:GetObject`. */
  public static async start(target: string, bucket: BucketKind, actions: readonly string[]): Promise<StrictS3> {
    const proxy = new StrictS3(target, bucket, actions);
    await once(proxy.server.listen(0, '127.0.0.1'), 'listening');
    return proxy;
  }

  /** The requests that it has rejected, each with the reason. */
  public readonly rejected: string[] = [];
  /** Each upload waits for it. */
  public beforeUpload: ((path: string) => Promise<void>) | undefined;
  private readonly server = createServer((incoming, response) => void this.serve(incoming, response));

  private constructor(
    private readonly target: string,
    private readonly bucket: BucketKind,
    private readonly actions: readonly string[],
  ) {}

  public get url(): string {
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  public stop(): void {
    this.server.close().closeAllConnections();
  }

  private async serve(incoming: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method, headers, url: path = '' } = incoming;
    const reason = this.findViolation(incoming);
    if (reason !== undefined) {
      this.rejected.push(`${method} ${path}: ${reason}`);
      response.writeHead(403).end(`<Error><Code>AccessDenied</Code><Message>${reason}</Message></Error>`);
      return;
    }
    if (method === 'PUT') await this.beforeUpload?.(path);
    // The header Host stays, because it is signed.
    const outgoing = request(this.target, { method, path, headers, agent: false }, (answer) => {
      answer.pipe(response.writeHead(answer.statusCode!, answer.rawHeaders));
    });
    outgoing.on('error', () => response.destroy());
    response.on('close', () => outgoing.destroy());
    incoming.pipe(outgoing);
  }

  private findViolation({ method, headers, url = '' }: IncomingMessage): string | undefined {
    const { pathname, searchParams: query } = new URL(url, this.target);
    const isUpload = method === 'PUT' && /^\/[^/]+\/./.test(pathname);
    // AWS also takes its newer checksums. Yandex Cloud's manual names only this one.
    if (isUpload && this.bucket === 'locked' && headers['content-md5'] === undefined) {
      return 'an upload to a bucket with a default retention period needs Content-MD5';
    }
    // MinIO lets the right for an object count for its versions too.
    const needed = [
      query.has('versions') && 's3:ListBucketVersions',
      query.has('versionId') && (method === 'DELETE' ? 's3:DeleteObjectVersion' : 's3:GetObjectVersion'),
    ].find((action) => action !== false && !this.actions.includes(action));
    return needed ? `the key lacks ${needed}` : undefined;
  }
}
