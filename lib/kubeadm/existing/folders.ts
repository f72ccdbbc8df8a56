import { posix } from 'node:path';

import type { ClusterRecord } from '../../changes/lock/cluster-record';
import type { FindingDetails } from '../../core/errors/error';
import { stringAt } from '../../core/schema/fields-at';
import { PLAIN_PATH_PATTERN } from '../../core/schema/patterns';
import { CERTIFICATES, CERTIFICATES_FORM } from '../../runbooks/certificates-folder';
import { ETCD_DATA } from './configuration';
import type { ExistingKubeadmProps } from './props';

type FolderProps = Pick<ExistingKubeadmProps, 'certificatesDir' | 'localEtcd'>;

/** The folders of the certificates and of the etcd data, without trailing slashes. */
export interface ClusterFolders {
  readonly certificatesDir: string;
  readonly etcdDataDir: string;
}

/** The folders that the program sets. */
export function foldersOf({ certificatesDir = CERTIFICATES, localEtcd }: FolderProps): ClusterFolders {
  return {
    certificatesDir: posix.resolve(certificatesDir),
    etcdDataDir: posix.resolve(localEtcd?.dataDir ?? ETCD_DATA),
  };
}

/** The folders that the masters have: those in the lock, until a change is accepted. */
export function deployedFolders(props: FolderProps, deployed: ClusterRecord | undefined): ClusterFolders {
  if (deployed === undefined) return foldersOf(props);
  const recorded = (property: string): string | undefined => stringAt(deployed.fields, `kubeadm ${property}`, 'value');
  return foldersOf({
    certificatesDir: recorded('certificatesDir'),
    localEtcd: { dataDir: recorded('localEtcd.dataDir') },
  });
}

/** The folders for which there are no runbooks. */
export function findUnsupportedFolders({ certificatesDir, etcdDataDir }: ClusterFolders): readonly FindingDetails[] {
  const folders = [
    ['distribution.certificatesDir', certificatesDir, CERTIFICATES_FORM],
    ['distribution.localEtcd.dataDir', etcdDataDir, PLAIN_PATH_PATTERN],
  ] as const;
  return folders.flatMap(([property, given, { pattern, form: allowed }]) =>
    pattern.test(given)
      ? []
      : [{ message: `no runbooks are written, because they do not support ${given}`, property, given, allowed }],
  );
}
