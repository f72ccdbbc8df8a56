import { Duration } from '../../core/values/duration';
import { saveCommand } from '../commands';
import { controlPlaneNode } from '../jobs/cron-job';
import type { ContainerSpec, VolumeMount } from '../jobs/pod';
import { container, HOST_IP, hostPath, scriptContainer, WORK } from '../jobs/pod';
import type { RestoredStore } from '../restore/restored-store';
import { DRILL_ON_HOST, IN_POD, ON_HOST, PKI, restoredStore, SNAPSHOT } from '../restore/restored-store';
import type { FilledBackupProps } from './backup-props';
import { DRILL_DEFAULTS } from './backup-props';
import type { BackupStep } from './backup-script';
import { backupScript } from './backup-script';
import type { Transport } from './off-cluster';

const BACKUPS: VolumeMount = { name: 'backups', mountPath: '/backups' };
const IDENTITY: VolumeMount = { name: 'identity', mountPath: '/identity', readOnly: true };
const KEYS: VolumeMount = { name: 'control-plane', mountPath: '/control-plane/pki', readOnly: true };
const ENCRYPTION_CONFIG: VolumeMount = {
  name: 'encryption-config',
  mountPath: '/control-plane/encryption-config.yaml',
  readOnly: true,
};
const CLIENT_CA: VolumeMount = { name: 'client-ca', mountPath: '/client/ca.crt', readOnly: true };
const CLIENT_CERTIFICATE: VolumeMount = { name: 'client-certificate', mountPath: '/client/tls.crt', readOnly: true };
const CLIENT_KEY: VolumeMount = { name: 'client-key', mountPath: '/client/tls.key', readOnly: true };
const ENCRYPTED = `${WORK.mountPath}/out/snapshot.db.age`;

type Spec = Readonly<Record<string, unknown>>;

/** The Pod that saves, verifies, stores, prunes and copies. If a container fails, the later ones do not run. */
export function backupPod(props: FilledBackupProps, cluster: string | undefined): Spec {
  const { encryption, offCluster, hostNetwork } = props;
  const member = memberAccess(props);
  const store = hostNetwork ? ON_HOST : IN_POD;
  const transport: Transport = {
    container: 'copy-off-cluster',
    folder: `${WORK.mountPath}/out`,
    volumeMounts: [WORK],
    temporary: `${WORK.mountPath}/tmp`,
    label: props.name,
    cluster,
  };
  const prune = script(props, 'prune', [WORK, BACKUPS]);
  const pod = podOf(
    props,
    [
      ...member.containers,
      script(props, 'prepare', [WORK, BACKUPS, PKI]),
      saveContainer(props),
      ...restoredStore(props, store),
      script(props, 'verify', [WORK, { ...BACKUPS, readOnly: true }, PKI], store),
      ...(encryption === undefined
        ? []
        : [encryption.encrypt(SNAPSHOT, ENCRYPTED, [WORK]), ...controlPlaneContainers(props)]),
      script(props, 'store', [WORK, BACKUPS]),
      // The copy comes last: otherwise a broken storage would let the node's disk fill up, and stop its backups too.
      ...(offCluster === undefined ? [] : [prune, ...offCluster.copyTo(transport)]),
    ],
    offCluster === undefined ? prune : script(props, 'report', [WORK]),
    [hostPath(BACKUPS, props.hostPath, 'DirectoryOrCreate'), ...member.volumes, ...controlPlaneVolumes(props)],
  );
  return hostNetwork ? { ...pod, hostNetwork } : pod;
}

/** What gives a Pod the volume `PKI`, with the files for its member. */
function memberAccess(props: FilledBackupProps): {
  readonly containers: readonly ContainerSpec[];
  readonly volumes: readonly Spec[];
} {
  if (props.external === undefined) return { containers: [], volumes: [hostPath(PKI, props.pkiPath, 'Directory')] };
  const { caFile, certFile, keyFile } = props.external.clientFiles;
  return {
    containers: [script(props, 'connect', [{ ...PKI, readOnly: false }, CLIENT_CA, CLIENT_CERTIFICATE, CLIENT_KEY])],
    volumes: [
      { name: PKI.name, emptyDir: { medium: 'Memory', sizeLimit: '1Mi' } },
      hostPath(CLIENT_CA, caFile, 'File'),
      hostPath(CLIENT_CERTIFICATE, certFile, 'File'),
      hostPath(CLIENT_KEY, keyFile, 'File'),
    ],
  };
}

function saveContainer(props: FilledBackupProps): ContainerSpec {
  const { external, endpoint, image } = props;
  if (external !== undefined) return script(props, 'save', [WORK, PKI]);
  const files = {
    caFile: '/pki/ca.crt',
    certFile: '/pki/healthcheck-client.crt',
    keyFile: '/pki/healthcheck-client.key',
  };
  const command = saveCommand(endpoint, files, SNAPSHOT);
  return { name: 'save', image, command, volumeMounts: [WORK, PKI], more: { env: [HOST_IP] } };
}

/** Archives and encrypts the control plane files. */
function controlPlaneContainers(props: FilledBackupProps): readonly ContainerSpec[] {
  const { encryption, controlPlaneFiles } = props;
  if (encryption === undefined || controlPlaneFiles === undefined) return [];
  const mounts = controlPlaneFiles.encryptionConfigPath === undefined ? [KEYS] : [KEYS, ENCRYPTION_CONFIG];
  const archive = `${WORK.mountPath}/control-plane.tar`;
  const encrypt = encryption.encrypt(archive, `${WORK.mountPath}/out/control-plane.tar.age`, [WORK]);
  return [script(props, 'collect', [WORK, ...mounts]), { ...encrypt, name: 'encrypt-control-plane' }];
}

function controlPlaneVolumes({ controlPlaneFiles }: FilledBackupProps): readonly Spec[] {
  if (controlPlaneFiles === undefined) return [];
  const { pkiPath = '/etc/kubernetes/pki', encryptionConfigPath } = controlPlaneFiles;
  return [
    hostPath(KEYS, pkiPath, 'Directory'),
    ...(encryptionConfigPath === undefined ? [] : [hostPath(ENCRYPTION_CONFIG, encryptionConfigPath, 'File')]),
  ];
}

/**
 * The Pod that restores the newest backup and compares it with its manifest. It also runs on a control-plane node,
 * which already has access to the unpacked Secrets.
 */
export function drillPod(props: FilledBackupProps, cluster: string | undefined): Spec {
  const { encryption, offCluster } = props;
  const transport: Transport = {
    container: 'fetch',
    folder: `${WORK.mountPath}/in`,
    volumeMounts: [WORK],
    temporary: WORK.mountPath,
    label: props.name,
    cluster,
    toolImage: props.toolImage,
  };
  const local = offCluster === undefined;
  const member = memberAccess(props);
  // To find its cluster's copies, the drill must reach the member in the same way as the backup.
  const hostNetwork = props.hostNetwork && !local;
  const store = hostNetwork ? DRILL_ON_HOST : IN_POD;
  const identity = encryption?.identity;
  const decrypt = identity && encryption.decrypt(ENCRYPTED, SNAPSHOT, `/identity/${identity.key}`, [WORK, IDENTITY]);
  const pod = podOf(
    props,
    [
      ...(local
        ? [script(props, 'fetch', [WORK, { ...BACKUPS, readOnly: true }])]
        : [...member.containers, script(props, 'identify', [WORK, PKI]), ...offCluster.fetchNewest(transport)]),
      script(props, 'check', [WORK]),
      ...(decrypt === undefined ? [] : [decrypt]),
      ...restoredStore(props, store),
    ],
    script(props, 'count', hostNetwork ? [WORK, PKI] : [WORK], store),
    [
      ...(local ? [hostPath(BACKUPS, props.hostPath, 'Directory')] : member.volumes),
      ...(identity === undefined
        ? []
        : [{ name: IDENTITY.name, secret: { secretName: identity.secretName, defaultMode: 0o400 } }]),
    ],
  );
  return hostNetwork ? { ...pod, hostNetwork } : pod;
}

function script(
  props: FilledBackupProps,
  step: BackupStep,
  volumeMounts: readonly VolumeMount[],
  { clientPort, serverFiles }: RestoredStore = IN_POD,
): ContainerSpec {
  const { external } = props;
  const { maxAge = DRILL_DEFAULTS.maxAge } = props.drill ?? {};
  const values: Readonly<Record<string, string | number>> = {
    WORK: WORK.mountPath,
    BACKUPS: BACKUPS.mountPath,
    PKI: PKI.mountPath,
    ...(external === undefined ? { ENDPOINT: props.endpoint } : { MEMBERS: external.endpoints.toSorted().join(' ') }),
    CLIENT_CA: CLIENT_CA.mountPath,
    CLIENT_CERTIFICATE: CLIENT_CERTIFICATE.mountPath,
    CLIENT_KEY: CLIENT_KEY.mountPath,
    MASTER_ADDRESS: '$(HOST_IP)',
    RESTORED: `${serverFiles === undefined ? 'http' : 'https'}://127.0.0.1:${clientPort}`,
    KEEP: props.keep,
    KEEP_DAYS: props.keepDays,
    CONTROL_PLANE_KEYS: KEYS.mountPath,
    ENCRYPTION_CONFIG: props.controlPlaneFiles?.encryptionConfigPath === undefined ? '' : ENCRYPTION_CONFIG.mountPath,
    MIN_FREE: props.minimumFree,
    ENCRYPTED: props.encryption === undefined ? 'no' : 'yes',
    MAX_AGE: Duration.parse(maxAge).seconds,
  };
  return scriptContainer(
    { name: step, image: props.toolImage, volumeMounts },
    backupScript(step, { isExternal: external !== undefined, isCopied: props.offCluster !== undefined }),
    values,
  );
}

function podOf(
  props: FilledBackupProps,
  init: readonly ContainerSpec[],
  main: ContainerSpec,
  volumes: readonly Spec[],
): Spec {
  const resources = { cpu: '100m', memory: '128Mi', memoryLimit: props.memoryLimit };
  return {
    ...controlPlaneNode(props.node),
    initContainers: init.map((spec) => container(spec, resources)),
    containers: [container(main, resources)],
    volumes: [{ name: WORK.name, emptyDir: { sizeLimit: props.workSize } }, ...volumes],
  };
}
