import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { BashSource } from '../../core/output/bash-source';
import { ETCD } from '../codes';
import type { ContainerSpec, VolumeMount } from '../jobs/pod';
import { hostPath, scriptContainer } from '../jobs/pod';
import { buildShellScript } from '../jobs/shell-functions';
import type { EtcdRestorePodProps } from './restore-props';
import source from './restore.sh';
import { detectForm, validateSnapshotPath } from './snapshot-path';

/** The volume of the restored store. Fetched, decrypted and unpacked files are also stored there. */
export const STORE: VolumeMount = { name: 'store', mountPath: '/restore' };

const SNAPSHOT: VolumeMount = { name: 'snapshot', mountPath: '/snapshot/snapshot.db', readOnly: true };
const GIVEN: VolumeMount = { name: 'snapshot', mountPath: '/given', readOnly: true };
const IDENTITY: VolumeMount = { name: 'identity', mountPath: '/identity', readOnly: true };

type Volume = Readonly<Record<string, unknown>>;

/** How a snapshot gets into a restore Pod. */
export interface RestoreSource {
  /** The file that is restored. */
  readonly snapshot: string;
  /** The containers before the restore. */
  readonly steps: readonly ContainerSpec[];
  /** The restore container's mounts, in addition to the store. */
  readonly volumeMounts: readonly VolumeMount[];
  /** The volumes of all these containers, except the store. */
  readonly volumes: readonly Volume[];
}

/** The source of a restore Pod, for props that pass `validateSource`. */
export function restoreSource(props: EtcdRestorePodProps, cluster: string | undefined): RestoreSource {
  const { snapshotPath, offCluster, backupName: label = '', backupOwner: owner, toolImage } = props;
  if (snapshotPath === undefined) {
    const fetched = `${STORE.mountPath}/fetched`;
    const transport = { container: 'fetch', folder: fetched, volumeMounts: [STORE], temporary: STORE.mountPath };
    const fetch = offCluster?.fetchNewest({ ...transport, label, cluster, owner, toolImage }) ?? [];
    return prepareSource(props, { snapshot: fetched, steps: fetch, volumeMounts: [], volumes: [] }, true);
  }
  const { isFolder, isEncrypted, packing } = detectForm(snapshotPath);
  const isPlain = !isFolder && !isEncrypted && packing === undefined;
  const mount = isPlain ? SNAPSHOT : GIVEN;
  const volumes = [hostPath(mount, snapshotPath, isFolder ? 'Directory' : 'File')];
  const given: RestoreSource = { snapshot: mount.mountPath, steps: [], volumeMounts: [mount], volumes };
  return isPlain ? given : prepareSource(props, given, isFolder);
}

/** A source whose snapshot is checked, decrypted and unpacked. */
function prepareSource(props: EtcdRestorePodProps, source: RestoreSource, isFolder: boolean): RestoreSource {
  const { snapshotPath, backupName, toolImage, encryption, copiedDatabase = false } = props;
  const steps = [...source.steps];
  const volumes = [...source.volumes];
  // Files that need no conversion are only linked, so their original location must stay mounted.
  const volumeMounts = [STORE, ...source.volumeMounts];
  let { snapshot } = source;

  const runScript = (name: RestoreStep): void => {
    if (toolImage === undefined) return;
    const to = `${STORE.mountPath}/${name}ed`;
    const values = {
      FROM: snapshot,
      TO: to,
      GIVEN: snapshotPath ?? `the newest copy of ${backupName}`,
      ENCRYPTED: String(encryption !== undefined),
      COPIED: String(copiedDatabase),
    };
    steps.push(scriptContainer({ name, image: toolImage, volumeMounts }, restoreScript(name), values));
    snapshot = to;
  };

  if (isFolder) runScript('check');
  const identity = encryption?.identity;
  if (identity !== undefined && (isFolder || detectForm(snapshotPath ?? '').isEncrypted)) {
    const to = `${STORE.mountPath}/decrypted`;
    const key = `${IDENTITY.mountPath}/${identity.key}`;
    steps.push(encryption!.decrypt(snapshot, to, key, [...volumeMounts, IDENTITY]));
    volumes.push({ name: IDENTITY.name, secret: { secretName: identity.secretName, defaultMode: 0o400 } });
    snapshot = to;
  }
  runScript('unpack');
  return { ...source, snapshot, steps, volumes };
}

/** Validates a source: reports missing prerequisites, and a path that cannot provide a snapshot. */
export function validateSource(props: EtcdRestorePodProps): readonly Diagnostic[] {
  const { snapshotPath, encryption } = props;
  const needed = snapshotPath === undefined ? (['backupName', 'toolImage'] as const) : (['nodeName'] as const);
  const problems: Diagnostic[] = needed
    .filter((name) => props[name] === undefined)
    .map((property) => ({
      type: CORE.requiredField,
      details: { message: `the field ${property} is missing`, property, fix: `add ${property}` },
    }));
  if (encryption !== undefined && encryption.identity === undefined) {
    const details = {
      message: 'the Pod does not have a private key to decrypt the snapshot',
      property: 'encryption.identitySecretName',
    };
    problems.push({ type: ETCD.restoreCannotDecrypt, details });
  }
  return [...problems, ...(snapshotPath === undefined ? [] : validateSnapshotPath(snapshotPath, props))];
}

/** The script that a container runs before the restore. */
export type RestoreStep = 'check' | 'unpack';

const BASH = new BashSource(source);

/** The functions that each step calls. */
const FUNCTIONS: Readonly<Record<RestoreStep, readonly string[]>> = {
  check: [],
  unpack: ['part', 'names', 'databases'],
};

/** The script of a step. */
export function restoreScript(step: RestoreStep): string {
  const functions = FUNCTIONS[step].map((name) => BASH.definition(name));
  return buildShellScript('etcd-restore', functions, BASH.body(step));
}
