import { isDeepStrictEqual } from 'node:util';

import type { ButaneConfig } from '../butane/config';
import { transpile } from '../butane/transpile';
import type { Transpiled } from '../butane/transpiled';
import { withOtherContents } from './other-contents';

// zlib's output differs between Node versions.
const NEVER_COMPRESSED = { compress: 'never' } as const;

/**
 * Caches the last config of each name with its result, because a machine's files and its checks transpile the same
 * configs in a synth.
 *
 * Whole configs are compared, because lazy contents may differ at the next synth.
 */
export class LastTranspiled {
  private readonly last = new Map<string, { readonly config: ButaneConfig; readonly transpiled: Transpiled }>();

  /**
   * Transpiles a config, or returns the cached result.
   *
   * @param name The role of the config: the whole machine, or a layer.
   * @param config The config, with placeholders for secrets.
   */
  public of(name: string, config: ButaneConfig): Transpiled {
    const known = this.last.get(name);
    if (known !== undefined && isDeepStrictEqual(known.config, config)) return known.transpiled;
    const transpiled = transpileOnce(config);
    this.last.set(name, { config, transpiled });
    return transpiled;
  }

  /**
   * The JSON of a config that contains the secret values. It is not cached.
   *
   * @param name The role of the config, the same as for the config with placeholders.
   */
  public jsonWithSecrets(name: string, config: ButaneConfig): string | undefined {
    const { config: shown, transpiled } = this.last.get(name) ?? {};
    const json = transpiled?.json;
    const quick = shown === undefined || json === undefined ? undefined : withOtherContents(json, shown, config);
    return quick ?? transpileOnce(config).json;
  }
}

function transpileOnce(config: ButaneConfig): Transpiled {
  return transpile(config, NEVER_COMPRESSED);
}
