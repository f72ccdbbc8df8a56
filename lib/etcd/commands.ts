import { KvorumError, raise } from '../core/errors/error';
import { ETCD } from './codes';
import type { EtcdVersion } from './version';

/**
 * The member that a restore creates. Without it, the peer URL would be http://localhost:2380, and no other member could
 * join.
 */
export interface RestoredMember {
  /** Name of the member. */
  readonly name: string;
  /** Peer URL of the member. */
  readonly peerUrl: string;
  /** All members of the restored cluster, `NAME=URL,...`. */
  readonly initialCluster: string;
  /**
   * The token of the restored cluster. A new one keeps members of the old cluster out.
   */
  readonly token: string;
}

/** Options of a restore. */
export interface SnapshotRestoreOptions {
  /** The snapshot file. */
  readonly snapshot: string;
  /** The data directory. It must not exist yet: 3.4 rejects even an empty one, and a failed attempt leaves a partial one. */
  readonly dataDir: string;
  /** The member to create. */
  readonly member: RestoredMember;
  /**
   * Whether the file is a copy of a member's `db`, which has no hash. It is restored without a check.
   *
   * @default false
   */
  readonly withoutHash?: boolean;
  /**
   * Raises the revision by this number and marks everything before it as compacted, so that watchers start over.
   *
   * Since 3.5.
   *
   * @default - none
   */
  readonly bumpRevision?: number;
}

/**
 * The command that restores a snapshot into a directory.
 *
 * @throws KV4504 for a bump before 3.5.
 */
export function restoreCommand(version: EtcdVersion, options: SnapshotRestoreOptions): readonly string[] {
  const { snapshot, dataDir, member, withoutHash = false, bumpRevision } = options;
  if (bumpRevision !== undefined && !version.bumpsRevision) {
    raise(
      new KvorumError(ETCD.notSupported, undefined, {
        message: `${version.name} does not support bumpRevision, which was added in 3.4.27 and 3.5.10`,
        property: 'bumpRevision',
        given: version.name,
        allowed: 'etcd 3.5 and later',
      }),
    );
  }
  return [
    version.snapshotTool,
    'snapshot',
    'restore',
    snapshot,
    `--data-dir=${dataDir}`,
    `--name=${member.name}`,
    `--initial-cluster=${member.initialCluster}`,
    `--initial-advertise-peer-urls=${member.peerUrl}`,
    `--initial-cluster-token=${member.token}`,
    ...(withoutHash ? ['--skip-hash-check'] : []),
    // Each of the two flags needs the other.
    ...(bumpRevision === undefined ? [] : [`--bump-revision=${bumpRevision}`, '--mark-compacted']),
  ];
}

/**
 * Like `restoreCommand`, for a Pod. Kubernetes' own images of etcd 3.5 lack etcdutl, but their etcdctl can still restore.
 *
 * @param restoreImage The image that the user has chosen for its restore program.
 */
export function restoreInPod(
  version: EtcdVersion,
  restoreImage: string | undefined,
  options: SnapshotRestoreOptions,
): readonly string[] {
  const command = restoreCommand(version, options);
  return restoreImage === undefined && !version.isAtLeast('3.6') ? command.with(0, 'etcdctl') : command;
}

/** A restored store that is served for reading, on loopback. */
export interface ServedStore {
  /** The data directory of a restore. */
  readonly dataDir: string;
  /** The member name with which it was restored. */
  readonly member: RestoredMember;
  /** TCP port for clients. */
  readonly clientPort: number;
  /**
   * The certificate of the server, and the CA of allowed clients. On loopback of a node, every local process could read
   * the store without them.
   *
   * @default - none: loopback of a Pod with its own network is private
   */
  readonly serverFiles?: ClientFiles;
}

/** The command that serves a restored store. */
export function serveCommand({ dataDir, member, clientPort, serverFiles }: ServedStore): readonly string[] {
  const client = `${serverFiles === undefined ? 'http' : 'https'}://127.0.0.1:${clientPort}`;
  return [
    'etcd',
    `--name=${member.name}`,
    `--data-dir=${dataDir}`,
    `--listen-client-urls=${client}`,
    `--advertise-client-urls=${client}`,
    `--listen-peer-urls=${member.peerUrl}`,
    `--initial-advertise-peer-urls=${member.peerUrl}`,
    `--initial-cluster=${member.initialCluster}`,
    // This flag is ignored if there is data. Without data, the member looks for peers and gives up, so it never serves
    // an empty store.
    '--initial-cluster-state=existing',
    ...(serverFiles === undefined
      ? []
      : [
          `--cert-file=${serverFiles.certFile}`,
          `--key-file=${serverFiles.keyFile}`,
          `--trusted-ca-file=${serverFiles.caFile}`,
          '--client-cert-auth=true',
        ]),
  ];
}

/** The TLS files of one side of a connection. */
export interface ClientFiles {
  /** The CA of the other side, PEM. */
  readonly caFile: string;
  /** The certificate of this side, PEM. */
  readonly certFile: string;
  /** The key of the certificate, PEM. */
  readonly keyFile: string;
}

/** The command that saves a snapshot of one member. etcd rejects more than one endpoint. */
export function saveCommand(endpoint: string, files: ClientFiles, snapshot: string): readonly string[] {
  return [
    'etcdctl',
    `--endpoints=${endpoint}`,
    `--cacert=${files.caFile}`,
    `--cert=${files.certFile}`,
    `--key=${files.keyFile}`,
    'snapshot',
    'save',
    snapshot,
  ];
}
