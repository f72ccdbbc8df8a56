import { FileContent } from '../core/output/output-file';
import { toYaml } from '../core/output/yaml';
import { renderUserData } from '../machine/cloud-init/user-data';
import type { MachineConfig } from '../machine/config/machine-config';
import type { Domain } from './domain';

/** The files of a machine's NoCloud seed, by name. They contain no secret. `apply.sh` builds an ISO image from them. */
export function seedFiles(domain: Domain, config: MachineConfig): Readonly<Record<string, string | FileContent>> {
  return {
    'user-data': FileContent.lazy(() => renderUserData(config)),
    'meta-data': toYaml({ 'instance-id': domain.name, 'local-hostname': domain.host }),
    'network-config': FileContent.lazy(() => config._networkConfig()),
  };
}
