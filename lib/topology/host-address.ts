import { CORE } from '../core/errors/codes';
import { KvorumError, raise } from '../core/errors/error';
import { show } from '../core/errors/format';
import { hasMark } from '../core/mark';
import { Ipv4 } from '../core/values/ip';

/**
 * When the address of a host is known.
 * - `fixed`: at synth. Any file can contain it.
 * - `after-apply`: after the machine was created. Until then, a token of the tool that creates it is used.
 * - `none`: never, as far as the program knows.
 */
export type HostAddressState = 'fixed' | 'after-apply' | 'none';

const HOST_ADDRESS = Symbol.for('kvorum/HostAddress');

/**
 * The address of a host in the cluster network.
 *
 * Most files need a fixed address: an address that is known only after apply cannot be in a certificate, or in the
 * config of another machine. So infrastructures return one of the three states, and code that needs a fixed address
 * calls `ClusterContext.fixedAddressOf`, which rejects the other two with an error that names the host.
 */
export class HostAddress {
  /** The infrastructure does not know the address: the cloud or a person assigns it later. */
  public static readonly NONE = new HostAddress('none', undefined);

  /** Whether `x` is a `HostAddress`, also one from another copy of the library. */
  public static isHostAddress(x: unknown): x is HostAddress {
    return hasMark(x, HOST_ADDRESS);
  }

  /**
   * An address that is known at synth.
   *
   * @param address IPv4, for example 10.0.0.10.
   * @throws KV1301 for a string that is not an IPv4 address.
   */
  public static fixed(address: string): HostAddress {
    Ipv4.parse(address);
    return new HostAddress('fixed', address);
  }

  /**
   * An address that is known after the machine is created.
   *
   * @param token The string that the tool replaces with the address, for example a cdktf token.
   * @throws KV1203 for anything but a non-empty string.
   */
  public static afterApply(token: string): HostAddress {
    if (typeof token === 'string' && token !== '') return new HostAddress('after-apply', token);
    const details = { message: 'the token is not a string', given: show(token), allowed: 'a token' };
    return raise(new KvorumError(CORE.wrongType, undefined, details));
  }

  private constructor(
    /** Whether it is fixed, known after apply, or none. */
    public readonly state: HostAddressState,
    private readonly text: string | undefined,
  ) {
    Object.defineProperty(this, HOST_ADDRESS, { value: true });
  }

  /** The address if it is fixed; otherwise undefined. */
  public get ifFixed(): string | undefined {
    return this.state === 'fixed' ? this.text : undefined;
  }

  /** The address or its token; undefined if there is none. For files of the tool that resolves the token. */
  public get value(): string | undefined {
    return this.text;
  }

  /** For JSON and YAML: same as `value`. */
  public toJSON(): string | undefined {
    return this.text;
  }

  /** For display: the address, `known after apply`, or `none`. */
  public toString(): string {
    return this.state === 'after-apply' ? 'known after apply' : (this.text ?? 'none');
  }
}
