export { EtcdVersion } from './version';
export type { SnapshotTool } from './version';
export { restoreCommand, saveCommand, serveCommand } from './commands';
export type { ClientFiles, RestoredMember, ServedStore, SnapshotRestoreOptions } from './commands';
export { EtcdRestorePod } from './restore/restore-pod';
export type { EtcdRestorePodProps } from './restore/restore-pod';

// Backups.
export { AgeEncryption } from './backup/age-encryption';
export type { AgeEncryptionProps } from './backup/age-encryption';
export { EtcdBackup } from './backup/backup';
export type { ControlPlaneFiles, EtcdBackupProps, RestoreDrill } from './backup/backup-props';
export type { CronJobAlerts, EtcdCronJobProps } from './jobs/cron-job-props';
export type { CopyRetention, IOffClusterCopy, Transport } from './backup/off-cluster';
export { RcloneRemote } from './backup/rclone-remote';
export type { RcloneRemoteProps } from './backup/rclone-remote';
export { ResticRepository } from './backup/restic-repository';
export type { ResticRepositoryProps } from './backup/restic-repository';
export type { ContainerSpec, VolumeMount } from './jobs/pod';

// Maintenance of a running etcd.
export { EtcdAlerts } from './alerts';
export type { EtcdAlertsProps } from './alerts';
export { EtcdDefragmentation } from './jobs/defragmentation';
export type { EtcdDefragmentationProps } from './jobs/defragmentation';

// External etcd.
export { EtcdConnection } from './connection';
export type { EtcdConnectionProps, KubeadmExternalEtcd } from './connection';
export { ExternalEtcd } from './external/external';
export type { EtcdLoadBalancer, ExternalEtcdMember, ExternalEtcdProps } from './external/external';
export { EtcdMember } from './external/member';
export type { MemberSettings } from './external/member';
export { MemberForm } from './external/member-form';
export type { StaticPodFormProps, SystemdFormProps } from './external/member-form';
