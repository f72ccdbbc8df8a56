import { KvorumError, raise } from '../../core/errors/error';
import { show } from '../../core/errors/format';
import { hasMark } from '../../core/mark';
import type { Schema } from '../../core/schema/schema';
import { instance } from '../../core/schema/schema';
import { Cidr, Ipv4 } from '../../core/values/ip';
import { CLOUD } from '../codes';
import type { YandexZone } from '../facts/zones';

/** The addresses that the cloud reserves at the start of a subnet: the network, the gateway, DNS. */
const FIRST = 3;

const MARK = Symbol.for('kvorum/YandexSubnet');

/** A subnet: one range of addresses in one zone. */
export class YandexSubnet {
  /** @internal */
  public static _of(zone: YandexZone, id: string, cidr: string): YandexSubnet {
    return new YandexSubnet(zone, id, Cidr.parse(cidr));
  }

  private constructor(
    /** Its zone. */
    public readonly zone: YandexZone,
    /** Its id in the cloud. */
    public readonly id: string,
    /** Its range of addresses. */
    public readonly cidr: Cidr,
  ) {
    Object.defineProperty(this, MARK, { value: true });
  }

  /**
   * An address in the subnet.
   *
   * @param number Its index in the range, from 3: `10` is 10.0.0.10 in 10.0.0.0/24.
   * @throws KV7102 if the subnet has no such address, or the cloud reserves it.
   */
  public address(number: number): string {
    if (Number.isInteger(number) && number >= FIRST && number < this.cidr.size - 1) {
      return Ipv4._of(this.cidr.network.toNumber() + number).toString();
    }
    const message = `${this.cidr.toString()} does not have this address`;
    const allowed = `${FIRST} to ${this.cidr.size - 2}`;
    return raise(new KvorumError(CLOUD.hostAddress, undefined, { message, given: show(number), allowed }));
  }

  /** Whether a machine can use an address in this subnet. */
  public hasFree(address: string): boolean {
    if (!Ipv4.isValid(address)) return false;
    const place = Ipv4.parse(address).toNumber() - this.cidr.network.toNumber();
    return place >= FIRST && place < this.cidr.size - 1;
  }
}

/** The schema of a subnet. It also accepts one from another copy of the library. */
export const SUBNET: Schema<YandexSubnet> = instance('a subnet of a YandexNetwork', (value) => hasMark(value, MARK));
