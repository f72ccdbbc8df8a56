/** What the rest of a program says about Deckhouse's etcd archive, and about the Pods that read it. */
import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { fieldAt, stringAt } from '../core/schema/fields-at';
import { constructsBeside } from './cluster-scope';
import { renderedObjectOf } from './rules/engine/object-of-construct';

/** The settings of control-plane-manager that a copy of the archive depends on. */
export interface ArchiveSettings {
  /** The archive's folder on the masters. */
  readonly hostPath: string;
  /** When the archive is made. Undefined for Deckhouse's default, which is daily at midnight. */
  readonly schedule: string | undefined;
  readonly encryptsSecrets: boolean;
  /** In bytes. Without a setting it depends on the masters' memory, so this is the largest that Deckhouse chooses. */
  readonly etcdQuota: number;
}

/** The settings in a construct's cluster, with Deckhouse's defaults. */
export function archiveSettingsOf(scope: IConstruct): ArchiveSettings {
  const settings = fieldAt(manifestBeside(scope, 'ModuleConfig', 'control-plane-manager'), 'spec', 'settings');
  return {
    hostPath: stringAt(settings, 'etcd', 'backup', 'hostPath')?.replace(/(?<!\/)\/+$/, '') ?? '/var/lib/etcd',
    schedule: stringAt(settings, 'etcd', 'backup', 'cronSchedule'),
    encryptsSecrets: fieldAt(settings, 'apiserver', 'encryptionEnabled') === true,
    etcdQuota: Number(fieldAt(settings, 'etcd', 'maxDbSize') ?? 8 * 2 ** 30),
  };
}

/** Whether Deckhouse's Pod Security policy allows host paths in a namespace, as far as the program shows. */
export function admitsHostPaths(scope: IConstruct, namespace: string): boolean {
  if (/^(?:kube-system$|d8-)/.test(namespace)) return true;
  const engine = fieldAt(manifestBeside(scope, 'ModuleConfig', 'admission-policy-engine'), 'spec');
  if (fieldAt(engine, 'enabled') === false) return true;
  const policy =
    stringAt(manifestBeside(scope, 'Namespace', namespace), 'metadata', 'labels', 'security.deckhouse.io/pod-policy') ??
    stringAt(engine, 'settings', 'podSecurityStandards', 'defaultPolicy');
  return policy?.toLowerCase() === 'privileged';
}

function manifestBeside(scope: IConstruct, kind: string, name: string): unknown {
  const found = constructsBeside(scope).find(
    (one) => ApiObject.isApiObject(one) && one.kind === kind && one.name === name,
  );
  return found && renderedObjectOf(found)?.manifest;
}
