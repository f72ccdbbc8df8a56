export { ClusterShape } from './cluster-shape';
export type { DeckhousePlatform, DeckhouseShapeProps } from './cluster-shape';
export { Operation } from './operation';
export type { ReplaceMasterProps, ScaleMastersProps } from './operation';
export { filesOf, loginFileOf, runbooksOf } from './runbooks';

export { KubeadmRunbooks } from '../kubeadm/runbooks/kubeadm-runbooks';
export type {
  ChangeEtcdServersProps,
  KubeadmRemoveNodesProps,
  KubeadmScaleMastersProps,
  MoveHostsProps,
  UpgradeKubernetesProps,
} from '../kubeadm/runbooks/kubeadm-runbooks';
export type { HostUpdates } from '../kubeadm/runbooks/updates/host-updates';
export type { KubeadmRunbooksProps, KubeadmRunbooksProps as KubeadmShapeProps } from '../kubeadm/runbooks/cluster';
export type { PolicyOnMasters, ReconfigureControlPlaneProps } from '../kubeadm/runbooks/reconfigure-control-plane';
export type { RotateEncryptionKeyProps } from '../kubeadm/runbooks/encryption/rotate-encryption-key';
export { EtcdRunbooks } from '../etcd/runbooks/etcd-runbooks';
export type { EtcdScaleMastersProps, UpgradeEtcdProps } from '../etcd/runbooks/etcd-runbooks';
export type { EtcdRunbooksProps, EtcdRunbooksProps as ExternalEtcdShapeProps } from '../etcd/runbooks/cluster';
export { StaticDeckhouseRunbooks } from '../deckhouse/runbooks/static/static-deckhouse-runbooks';
export type {
  AdoptNodesProps,
  RemoveNodesProps,
  StaticScaleMastersProps,
} from '../deckhouse/runbooks/static/static-deckhouse-runbooks';
export { CloudDeckhouseRunbooks } from '../deckhouse/runbooks/cloud/cloud-deckhouse-runbooks';
export type { CloudScaleMastersProps, RebuildMastersProps } from '../deckhouse/runbooks/cloud/cloud-deckhouse-runbooks';
export { DeckhouseRunbooks } from '../deckhouse/runbooks/deckhouse-runbooks';
export type { AddNodesProps } from '../deckhouse/runbooks/static/add-nodes';
export type { UpgradeDeckhouseProps } from '../deckhouse/runbooks/deckhouse-runbooks';
export type { DeckhouseRunbooksProps } from '../deckhouse/runbooks/cluster';

export { Runbooks } from '../runbooks/runbooks';
export type { RunbookFile } from '../runbooks/file';
export type { RunbookHost, RunbookHost as ShapeHost } from '../runbooks/host';
export type { EtcdPlaces } from '../runbooks/cluster';
export type { Observed } from '../runbooks/observed';
export { Plan } from '../runbooks/plan';
export type { Refusal } from '../runbooks/refusal';
export type { CommandPlace, QuorumLine, RunbookCommand, RunbookCopy, Step } from '../runbooks/step';
export type { RunbookLanguage, RunbookText } from '../runbooks/text';
export type { Ailment } from '../runbooks/model/ailments';
export type { Effect } from '../runbooks/model/effects';
export type { UpgradedPart } from '../runbooks/model/situation';

export { CHANGES, ClusterChanges, Lock } from '../plan';
export type { Change, ChangeEffect, ChangeFinding } from '../changes/change';
export type { Delivery } from '../changes/delivery';
export type {
  Acceptance,
  ClusterRecord,
  RecordedField,
  RecordedHost,
  RecordedImages,
  Revision,
} from '../changes/lock/cluster-record';
export type { WrittenPlan } from '../changes/written-plan';
