import type { ButaneConfig } from './config';
import type { TranspileOptions } from './transpile';
import { transpile } from './transpile';
import type { Transpiled } from './transpiled';

/** Converts Butane configs of the variants fcos, flatcar and fiot, in all versions that butane supports. */
export class Butane {
  /**
   * Converts a Butane config to an Ignition config, in this process and without the network. It reports the same
   * messages as `butane`, with correct positions, and never throws because of the contents of a config: check `failure`
   * and `report`.
   *
   * @param input A string, the bytes of a file, or a typed config. In a typed config, a field that the version does not
   * have is an error.
   */
  public static transpile(input: string | Uint8Array | ButaneConfig, options: TranspileOptions = {}): Transpiled {
    return transpile(input, options);
  }
}
