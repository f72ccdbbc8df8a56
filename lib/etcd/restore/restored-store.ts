import type { FilledBackupProps } from '../backup/backup-props';
import type { ClientFiles, RestoredMember } from '../commands';
import { restoreCommand, serveCommand } from '../commands';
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
  /** By which it is served with TLS. @default - plain http */
  readonly serverFiles?: ClientFiles;
}

function storeAt(clientPort: number, serverFiles?: ClientFiles): RestoredStore {
  const peerUrl = `http://127.0.0.1:${clientPort + 1}`;
  const member = { name: 'restored', peerUrl, initialCluster: `restored=${peerUrl}`, token: 'kvorum-backup' };
  return { member, clientPort, serverFiles };
}

/**
 * In the Pod's own network: nothing else reaches it, and it does not get in the way. That is why the member is reached by the
 * node's address and not by loopback of the node.
 */
export const IN_POD = storeAt(2379);
/** In the network of the node: the ports of etcd are taken, and other processes of the node must not read it. */
export const ON_HOST = storeAt(12379, {
  caFile: `${PKI.mountPath}/ca.crt`,
  certFile: `${PKI.mountPath}/server.crt`,
  keyFile: `${PKI.mountPath}/server.key`,
});

/** Restores the snapshot, and serves it until the Pod ends. */
export function restoredStore(
  { version, image, restoreImage }: FilledBackupProps,
  store: RestoredStore,
): readonly ContainerSpec[] {
  const { member, serverFiles } = store;
  const restore = restoreCommand(version, { snapshot: SNAPSHOT, dataDir: DATA_DIR, member });
  const serve = serveCommand({ dataDir: DATA_DIR, ...store });
  const volumeMounts = serverFiles === undefined ? [WORK] : [WORK, PKI];
  return [
    { name: 'restore', image: restoreImage, command: restore, volumeMounts: [WORK] },
    // Restart policy Always makes it a sidecar: it runs next to the later containers, and does not keep the Pod from
    // completing.
    { name: 'serve', image, command: serve, volumeMounts, more: { restartPolicy: 'Always' } },
  ];
}
