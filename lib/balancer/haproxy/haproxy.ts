import type { Construct } from 'constructs';

import { Findings } from '../../core/errors/findings';
import { hasMark } from '../../core/mark';
import { OutputFile } from '../../core/output/output-file';
import { checkedOnce } from '../own-props';
import type { BalancerAdvice } from './advice';
import { configurationAdvice } from './advice';
import { configurationText, STATS_BIND } from './lines';
import type { HaproxyProps } from './sections';
import { PROPS } from './tables';
import { validateConfiguration } from './validate';
import { effectiveOptions } from './validate-server';

const ALL_ADDRESSES = ['', '*', '0.0.0.0'];
const MARK = Symbol.for('kvorum/Haproxy');

/**
 * A configuration for haproxy 2.6 and later, as data: its sections, with haproxy's keywords as keys. It rejects
 * settings that haproxy rejects or warns about, and settings that would prevent a failover.
 */
export class Haproxy {
  /** Whether `x` is a Haproxy, including one from another copy of the library. */
  public static isHaproxy(x: unknown): x is Haproxy {
    return hasMark(x, MARK);
  }

  private readonly props: HaproxyProps;
  private readonly text: string;

  /**
   * @throws KV12xx for values that haproxy cannot parse, KV6001 to KV6014 for a configuration that it rejects, or that
   * does not fail over.
   */
  public constructor(props: HaproxyProps) {
    this.props = checkedOnce(PROPS, props, validateConfiguration);
    this.text = configurationText(this.props);
    Object.defineProperty(this, MARK, { value: true });
  }

  /** The text of haproxy.cfg. */
  public toString(): string {
    return this.text;
  }

  /**
   * Writes the configuration to a file in the output folder.
   *
   * @param scope The parent construct.
   * @param id Its id.
   * @param path The path below the output folder, for example `lab/haproxy.cfg`.
   * @returns The file.
   */
  public writeTo(scope: Construct, id: string, path: string): OutputFile {
    const file = new OutputFile(scope, id, { path, content: this.text });
    for (const { type, details } of this._advice()) Findings.of(file).report(type, details);
    return file;
  }

  /** @internal */
  public _ports(): readonly number[] {
    return this._binds().map((bind) => Number(bind.split(':').at(-1)));
  }

  /** @internal */
  public _binds(): readonly string[] {
    const { frontends, stats } = this.props;
    return [...frontends.flatMap(({ bind }) => bind), ...(stats === undefined ? [] : [stats.bind ?? STATS_BIND])];
  }

  /**
   * Where the frontends accept clients. One without an address listens on all.
   *
   * @internal
   */
  public _listeners(): readonly { readonly address?: string; readonly port: number }[] {
    return this.props.frontends
      .flatMap(({ bind }) => bind)
      .map((bind) => {
        const [address = '', port] = bind.split(':');
        return { port: Number(port), ...(!ALL_ADDRESSES.includes(address) && { address }) };
      });
  }

  /**
   * The number of open files that haproxy needs: two for each connection, and some for listeners, checks and threads.
   * Without `maxconn`, haproxy derives it from the limit.
   *
   * @internal
   */
  public _openFiles(): number {
    return 2 * (this.props.global?.maxconn ?? 8000) + 1024;
  }

  /** @internal */
  public _caFiles(): readonly string[] {
    const { defaults = {}, backends = [] } = this.props;
    const files = backends.flatMap((backend) =>
      backend.server.flatMap((server) => effectiveOptions(server, backend, defaults)['ca-file'] ?? []),
    );
    return [...new Set(files)].sort();
  }

  /** @internal */
  public _advice(): readonly BalancerAdvice[] {
    return configurationAdvice(this.props);
  }
}
