import type { Construct } from 'constructs';

import { OutputFile } from '../../core/output/output-file';
import { checkProps } from '../../core/schema/props';
import { configurationText } from '../haproxy/lines';
import type { HaproxyProps } from '../haproxy/sections';
import { PROPS } from '../haproxy/tables';
import { validateConfiguration } from '../haproxy/validate';
import { reportTolerated, validateFatal, validateInUse } from './tolerated';

/**
 * An haproxy configuration that is already in use. It takes the props of `Haproxy`, but problems that do not stop
 * haproxy, such as short timeouts, are warnings (KV6052). Once they are fixed, use `Haproxy`.
 */
export class ExistingHaproxy {
  private readonly props: HaproxyProps;

  /** @throws KV12xx for invalid props, KV60xx for settings that haproxy rejects. */
  public constructor(props: HaproxyProps) {
    this.props = checkProps('', PROPS, props, (given) => validateFatal(validateConfiguration(given)));
  }

  /**
   * Writes the configuration to a file in the output folder.
   *
   * @param scope The parent construct.
   * @param id Its id.
   * @param path The path below the output folder, for example `prod/haproxy.cfg`.
   * @returns The file.
   */
  public writeTo(scope: Construct, id: string, path: string): OutputFile {
    const file = new OutputFile(scope, id, { path, content: configurationText(this.props) });
    reportTolerated(file, validateInUse(this.props));
    return file;
  }
}
