import type { IgnitionConfig } from '../ignition/ignition-config';
import type { Report } from '../report/report';

/** The result of a conversion. */
export class Transpiled {
  /** @internal */
  public constructor(
    /** The error message, as butane words it; undefined on success. */
    public readonly failure: string | undefined,
    /** The Ignition JSON, with a trailing newline; undefined on failure. */
    public readonly json: string | undefined,
    /** The findings. */
    public readonly report: Report,
  ) {}

  /** The config as an object; undefined if there is none. */
  public get config(): IgnitionConfig | undefined {
    return this.json === undefined ? undefined : (JSON.parse(this.json) as IgnitionConfig);
  }
}
