import { BashSource } from '../../core/output/bash-source';
import type { IMachinePart } from '../../machine/config/machine';
import { INIT_FILE, JOIN_FILES, JOIN_UNITS, RECORD, RECORD_SCRIPT } from '../facts/paths';
import { DESCRIBE_FILES } from '../runbooks/host-state/describe-files';
import source from './record.sh';

const BASH = new BashSource(source);

/**
 * The script with which a host records what was delivered to it.
 *
 * @param programs The directory of kubectl.
 */
export function renderRecordScript(programs: string): string {
  // A member no longer reads these, and some of them are removed.
  const unrecorded = [...JOIN_FILES, INIT_FILE, ...JOIN_UNITS.map((unit) => `/etc/systemd/system/${unit}`)];
  const values = { programs, record: RECORD, describe_files: DESCRIBE_FILES, unrecorded: unrecorded.join("' | '") };
  return `#!/bin/bash\n${BASH.body('script', values)}\n`;
}

/** The part that delivers that script. */
export function recordScript(programs: string): IMachinePart {
  const contents = renderRecordScript(programs);
  return {
    name: 'delivery-record',
    bind: (machine) => machine.addFile({ path: RECORD_SCRIPT, contents, mode: 0o644, overwrite: true }),
  };
}
