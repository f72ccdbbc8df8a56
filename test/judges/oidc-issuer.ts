/** An OpenID Connect issuer with a private CA, as far as an API server uses one. */
import type { ChildProcess } from 'node:child_process';
import { spawn } from 'node:child_process';
import type { KeyObject } from 'node:crypto';
import { generateKeyPairSync, sign } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { TestCa } from './certificates';

export class OidcIssuer {
  /**
   * @param folder For its certificates.
   * @param wrapper A command that runs it elsewhere, such as in a network namespace.
   */
  public static async start(
    folder: string,
    address = '127.0.0.1',
    wrapper: readonly string[] = [],
  ): Promise<OidcIssuer> {
    const authority = await TestCa.make(folder);
    const { cert, key } = await authority.sign('issuer', [`IP:${address}`]);
    const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    const jwks = JSON.stringify({ keys: [{ ...publicKey.export({ format: 'jwk' }), alg: 'RS256', use: 'sig' }] });
    const [command, ...args] = [
      ...wrapper,
      process.execPath,
      join(__dirname, 'oidc-server.cjs'),
      address,
      cert,
      key,
      jwks,
    ];
    const server = spawn(command, args, { stdio: ['ignore', 'pipe', 'inherit'] });
    const [port] = (await once(server.stdout, 'data')) as [Buffer];
    const url = `https://${address}:${port.toString().trim()}`;
    return new OidcIssuer(url, readFileSync(authority.certificate, 'utf8'), privateKey, server);
  }

  private constructor(
    public readonly url: string,
    /** The PEM text of its CA. */
    public readonly ca: string,
    private readonly key: KeyObject,
    private readonly server: ChildProcess,
  ) {}

  /** An ID token that is valid for an hour. */
  public token(claims: object): string {
    const parts = [{ alg: 'RS256' }, { iss: this.url, exp: Math.floor(Date.now() / 1000) + 3600, ...claims }];
    const signed = parts.map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.');
    return `${signed}.${sign('sha256', Buffer.from(signed), this.key).toString('base64url')}`;
  }

  public stop(): void {
    this.server.kill();
  }
}
