import type { FilledBackupProps } from '../backup/backup-props';
import type { ClientFiles, RestoredMember } from '../commands';
import { restoreInPod, serveCommand } from '../commands';
import type { ContainerSpec, VolumeMount } from '../jobs/pod';
import { WORK } from '../jobs/pod';

/** The certificates of the member. */
export const PKI: VolumeMount = { name: 'pki', mountPath: '/pki', readOnly: true };
/** The snapshot, as the member has saved it. */
export const SNAPSHOT = `${WORK.mountPath}/snapshot.db`;

const DATA_DIR = `${WORK.mountPath}/restored`;

/** Where the restored store is. */
export interface RestoredStore {
  /** The member that it is restored as. */
  readonly member: RestoredMember;
  /** TCP port on loopback. */
  readonly clientPort: number;
  /** The TLS files that it is served with. @default - plain http */
  readonly serverFiles?: ClientFiles;
}

function storeAt(clientPort: number, serverFiles?: ClientFiles): RestoredStore {
  const peerUrl = `http://127.0.0.1:${clientPort + 1}`;
  const member = { name: 'restored', peerUrl, initialCluster: `restored=${peerUrl}`, token: 'kvorum-backup' };
  return { member, clientPort, serverFiles };
}

/**
 * The restored store in the Pod's own network, where nothing else can reach it and no ports conflict. From there, the
 * real member is reached at the node's address, not on loopback.
 */
export const IN_POD = storeAt(2379);
/**
 * The restored store in the node's network. There, etcd's usual ports are taken, and other processes must not be able
 * to read the store.
 */
export const ON_HOST = storeAt(12379, {
  caFile: `${PKI.mountPath}/ca.crt`,
  certFile: `${PKI.mountPath}/server.crt`,
  keyFile: `${PKI.mountPath}/server.key`,
});
/** The same for a drill, which may run at the same time as a backup. */
export const DRILL_ON_HOST = storeAt(12381, ON_HOST.serverFiles);

/** Restores the snapshot, and serves it until the Pod ends. */
export function restoredStore(
  { version, image, restoreImage }: FilledBackupProps,
  store: RestoredStore,
): readonly ContainerSpec[] {
  const { member, serverFiles } = store;
  const restore = restoreInPod(version, restoreImage, { snapshot: SNAPSHOT, dataDir: DATA_DIR, member });
  const serve = serveCommand({ dataDir: DATA_DIR, ...store });
  const volumeMounts = serverFiles === undefined ? [WORK] : [WORK, PKI];
  return [
    { name: 'restore', image: restoreImage ?? image, command: restore, volumeMounts: [WORK] },
    // Restart policy Always makes it a sidecar: it runs next to the later containers, and does not keep the Pod from
    // completing.
    { name: 'serve', image, command: serve, volumeMounts, more: { restartPolicy: 'Always' } },
  ];
}
