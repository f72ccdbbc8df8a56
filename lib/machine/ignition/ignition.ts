import type { Report } from '../report/report';
import type { CheckedInput } from './checked-input';
import { checkInput, mergeInputs, verdictOn } from './checked-input';
import type { IgnitionConfig } from './ignition-config';
import type { ValidatedConfig } from './validated-config';

/** Options of `Ignition.merge`. */
export interface MergeOptions {
  /**
   * Indents the JSON.
   *
   * @default false
   */
  readonly pretty?: boolean;
}

/** Ignition configs: JSON of the specs 3.0.0 to 3.6.0. */
export class Ignition {
  /**
   * Validates a config, with the messages of `ignition-validate`.
   *
   * @param config A string, the bytes of a file, or an object.
   */
  public static validate(config: string | Uint8Array | IgnitionConfig): ValidatedConfig {
    return verdictOn(checkInput(config));
  }

  /**
   * Merges one config into another, as Ignition does at boot: the child wins, field by field; lists are concatenated;
   * files, users, units and other entries with the same key are merged. The result has the newer spec of the two.
   *
   * @param parent The base config.
   * @param child The config that overrides it.
   */
  public static merge(
    parent: string | Uint8Array | IgnitionConfig,
    child: string | Uint8Array | IgnitionConfig,
    options: MergeOptions = {},
  ): MergedConfig {
    const first = checkInput(parent);
    const second = checkInput(child);
    for (const [name, input] of Object.entries<CheckedInput>({ parent: first, child: second })) {
      const { failure } = input.checked;
      if (failure !== undefined) return new MergedConfig(`the ${name}: ${failure}`, undefined, verdictOn(input).report);
    }
    const merged = mergeInputs(first, second, options.pretty === true);
    const { failure, report } = verdictOn(merged);
    return new MergedConfig(failure, failure === undefined ? merged.document.text : undefined, report);
  }
}

/** The result of merging two configs. */
export class MergedConfig {
  /** @internal */
  public constructor(
    /** Why the merge failed; undefined on success. */
    public readonly failure: string | undefined,
    /** The JSON of the merged config, with a trailing newline; undefined on failure. */
    public readonly json: string | undefined,
    /** The findings of the rejected config, or else of the merged one. */
    public readonly report: Report,
  ) {}

  /** The merged config as an object; undefined if there is none. */
  public get config(): IgnitionConfig | undefined {
    return this.json === undefined ? undefined : (JSON.parse(this.json) as IgnitionConfig);
  }
}
