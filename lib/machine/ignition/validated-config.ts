import type { Report } from '../report/report';

/** The result of validating a config. */
export class ValidatedConfig {
  /** @internal */
  public constructor(
    /** Why Ignition rejects the config; undefined if it is accepted. */
    public readonly failure: string | undefined,
    /** The findings. */
    public readonly report: Report,
    /** The spec of the config, for example 3.4.0; undefined if the config is rejected. */
    public readonly version: string | undefined,
  ) {}

  /** Whether Ignition accepts the config. */
  public get isValid(): boolean {
    return this.failure === undefined;
  }
}
