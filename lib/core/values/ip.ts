import type * as IpAddr from 'ipaddr.js';

import { CORE } from '../errors/codes';
import { KvorumError, raise } from '../errors/error';
import { show } from '../errors/format';
import type { StringSchema } from '../schema/schema';

const OCTET = '(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)';
const ADDRESS = `${OCTET}(\\.${OCTET}){3}`;
const LENGTH = '(3[0-2]|[12]?\\d)';

/** The IPv4 address format, for schemas. */
export const IPV4_FORM: Omit<StringSchema, 'type'> = {
  pattern: new RegExp(`^${ADDRESS}$`),
  form: 'an IPv4 address, for example 10.0.0.10',
};

/** The IPv4 network format, for schemas. Host bits are allowed. */
export const NETWORK_FORM: Omit<StringSchema, 'type'> = {
  pattern: new RegExp(`^${ADDRESS}/${LENGTH}$`),
  form: 'an IPv4 network, for example 10.0.0.0/8',
};

/** The format of an IPv4 address or network, for schemas. */
export const ADDRESS_OR_NETWORK_FORM: Omit<StringSchema, 'type'> = {
  pattern: new RegExp(`^${ADDRESS}(/${LENGTH})?$`),
  form: 'an IPv4 address or network, for example 10.0.0.1 or 10.0.0.0/8',
};

/** An IPv4 address. */
export class Ipv4 {
  /** Whether a string is an IPv4 address: four decimal numbers from 0 to 255, without leading zeros. */
  public static isValid(text: unknown): text is string {
    return typeof text === 'string' && IPV4_FORM.pattern?.test(text) === true;
  }

  /**
   * Parses an address.
   *
   * @param text For example `10.0.0.10`.
   * @throws KV1301 when it is not an address.
   */
  public static parse(text: string): Ipv4 {
    if (!Ipv4.isValid(text)) {
      raise(
        new KvorumError(CORE.badIp, undefined, {
          message: 'the value is not an IPv4 address',
          given: show(text),
          allowed: 'for example 10.0.0.10',
        }),
      );
    }
    return new Ipv4(ipv4ToNumber(library().parse(text)));
  }

  /** @internal */
  public static _of(value: number): Ipv4 {
    return new Ipv4(value);
  }

  private constructor(private readonly value: number) {}

  /** The address as a number, 0 to 4294967295. */
  public toNumber(): number {
    return this.value;
  }

  /** The address as a string, for example `10.0.0.10`. */
  public toString(): string {
    return [24, 16, 8, 0].map((bits) => Math.floor(this.value / 2 ** bits) % 256).join('.');
  }
}

/** An IPv4 network in canonical form: the address has no host bits. */
export class Cidr {
  /** Whether a string is a canonical IPv4 network. */
  public static isValid(text: unknown): text is string {
    return Cidr.lenient(text)?.toString() === text;
  }

  /**
   * Parses a network.
   *
   * @param text For example `10.0.0.0/16`.
   * @throws KV1302 when it is not a network, or has host bits.
   */
  public static parse(text: string): Cidr {
    const network = Cidr.lenient(text);
    if (network?.toString() === text) return network;
    return raise(
      new KvorumError(CORE.badCidr, undefined, {
        message: network === undefined ? 'the value is not an IPv4 network' : 'the network has host bits',
        given: show(text),
        allowed: network === undefined ? 'for example 10.0.0.0/16' : network.toString(),
      }),
    );
  }

  /**
   * Parses a network and ignores its host bits; undefined if the string is not a network.
   *
   * @param text For example `10.0.0.1/16`, which means `10.0.0.0/16`.
   */
  public static lenient(text: unknown): Cidr | undefined {
    if (typeof text !== 'string' || NETWORK_FORM.pattern?.test(text) !== true) return undefined;
    const prefix = Number(text.slice(text.indexOf('/') + 1));
    return new Cidr(ipv4ToNumber(library().networkAddressFromCIDR(text)), prefix);
  }

  private constructor(
    private readonly first: number,
    /** Length of the prefix, 0 to 32. */
    public readonly prefix: number,
  ) {}

  /** The first address. */
  public get network(): Ipv4 {
    return Ipv4._of(this.first);
  }

  /** The number of addresses. */
  public get size(): number {
    return 2 ** (32 - this.prefix);
  }

  /** Whether the network contains an address, or all of another network. */
  public contains(other: Ipv4 | Cidr): boolean {
    const [from, size] = other instanceof Cidr ? [other.first, other.size] : [other.toNumber(), 1];
    return from >= this.first && from + size <= this.first + this.size;
  }

  /** Whether the two networks have an address in common. */
  public overlaps(other: Cidr): boolean {
    return this.contains(other) || other.contains(this);
  }

  /**
   * Splits the network into subnets of equal size, in order.
   *
   * @param prefix The prefix length of the subnets.
   * @throws KV1307 if it is not longer than the network's prefix, or there would be more than 65536 subnets.
   */
  public split(prefix: number): readonly Cidr[] {
    if (!Number.isInteger(prefix) || prefix <= this.prefix || prefix > Math.min(32, this.prefix + 16)) {
      raise(
        new KvorumError(CORE.badSplit, undefined, {
          message: `${this.toString()} cannot be split into parts of /${prefix}`,
          allowed:
            this.prefix === 32
              ? 'nothing: the network is a single address'
              : `/${this.prefix + 1} to /${Math.min(32, this.prefix + 16)}`,
        }),
      );
    }
    const size = 2 ** (32 - prefix);
    return Array.from({ length: 2 ** (prefix - this.prefix) }, (_, i) => new Cidr(this.first + i * size, prefix));
  }

  /** The network as a string, for example `10.0.0.0/16`. */
  public toString(): string {
    return `${this.network.toString()}/${this.prefix}`;
  }
}

function ipv4ToNumber(address: IpAddr.IPv4): number {
  return address.toByteArray().reduce((sum, octet) => sum * 256 + octet, 0);
}

// Loaded on first use, so that a program without addresses starts faster.
function library(): typeof IpAddr.IPv4 {
  // eslint-disable-next-line @typescript-eslint/no-require-imports
  return (require('ipaddr.js') as typeof IpAddr).IPv4;
}

/**
 * Why an IPv4 address cannot be assigned to a host in any network.
 *
 * @returns The kind of address, for example `a loopback address`. Undefined if a host can have it.
 */
export function notOfHosts(address: string): string | undefined {
  if (!Ipv4.isValid(address)) return undefined;
  const [first = 0, second = 0] = address.split('.').map(Number);
  if (first === 0) return 'a reserved address (0.0.0.0/8)';
  if (first === 127) return 'a loopback address';
  if (first === 169 && second === 254) return 'a link-local address';
  if (address === '255.255.255.255') return 'the broadcast address';
  if (first >= 240) return 'a reserved address';
  return first >= 224 ? 'a multicast address' : undefined;
}
