import { cloudPlace } from '../changes/lock/cloud-place';
import { ownerOf, serializeOwner } from '../changes/owner';
import { FileContent, OutputFile } from '../core/output/output-file';
import { isDhctlInfrastructure } from '../deckhouse/dhctl/dhctl-infrastructure';
import type { ClusterContext } from '../roles/cluster-context';
import type { ClusterDescription } from '../roles/cluster-description';
import type { IInfrastructure } from '../roles/roles';
import { IDENTITY_FILE } from '../runbooks/script/identity';
import { recordedFields } from './record';

/** Writes the file by which the scripts and the commands tell their cluster from others with the same name. */
export function writeIdentity(
  { chart, folder, deployed, _hasRunbooks }: ClusterContext,
  infrastructure: IInfrastructure | undefined,
  describe: () => readonly ClusterDescription[],
): void {
  const owner = deployed === undefined ? { identity: undefined, masters: [] } : ownerOf(deployed);
  // In a cloud, bootstrap.sh reads it too.
  if (!isDhctlInfrastructure(infrastructure) && (serializeOwner(owner) === '' || _hasRunbooks === false)) return;
  const content = FileContent.lazy(() => {
    const fields = deployed?.fields ?? recordedFields(describe());
    return serializeOwner(owner, cloudPlace({ fields }));
  });
  new OutputFile(chart, IDENTITY_FILE, { path: `${folder}/runbooks/${IDENTITY_FILE}`, content });
}
