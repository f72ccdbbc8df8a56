import { isDeepStrictEqual } from 'node:util';

import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, fieldsAt, itemsAt, omitKeys, stringAt } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import { isControlPlanePod } from '../../existing/repeated-objects';
import type { SourceObject } from '../../existing/source-object';
import { COMPONENT_OF, componentOfPod, flagsAt } from '../../kubeadm/existing/documents';
import { findManualEdits, flagMap } from '../../kubeadm/existing/edited-flags';
import { knownVersion } from '../../kubeadm/existing/validate-document';
import { takePolicy } from './audit-policy';
import type { Draft } from './draft';
import { IncompleteClusterError, unlessEmpty } from './draft';
import { newOf, staticCall } from './expression';
import { importedMasters, nodesOf } from './hosts';

/** Normalizes a ClusterConfiguration of any version: flags become maps, and empty fields are removed. */
export function normalConfiguration(document: Fields): Fields {
  return Object.fromEntries(
    Object.entries(document).flatMap(([key, given]) => {
      const value =
        key === 'extraArgs'
          ? unlessEmpty(flagMap(flagsAt(document, key)))
          : isPlain(given)
            ? unlessEmpty(normalConfiguration(given))
            : given;
      return value === undefined || value === '' ? [] : [[key, value]];
    }),
  );
}

/**
 * The props of a `MultiMasterCluster` with `ExistingKubeadm`.
 *
 * @throws IncompleteClusterError
 */
export function kubeadmCluster(draft: Draft, source: SourceObject): Fields {
  const { version } = draft.input.verdict.kubernetes;
  if (knownVersion(version) === undefined)
    throw new IncompleteClusterError(
      `the library does not know Kubernetes ${version}; if the cluster has another version by now, pass it with --kubernetes`,
    );
  if (version.split('.').length < 3)
    throw new IncompleteClusterError(
      'the patch version of Kubernetes is unknown: import again with --kubernetes 1.MINOR.PATCH',
    );
  const masters = importedMasters(draft);
  const workers = nodesOf(draft)
    .filter(({ isMaster }) => !isMaster)
    .map(({ host }) => host);
  const { etcd, kubernetesVersion: _version, ...fields } = normalConfiguration(draft.take(source));
  const components = Object.fromEntries(
    Object.values(COMPONENT_OF).map((name) => [
      name,
      withEdits(draft, source.value, name, omitKeys(fieldsAt(fields, name), 'timeoutForControlPlane')),
    ]),
  );
  const { endpoints, ...clientFiles } = fieldsAt(etcd, 'external');
  const policyPath = stringAt(components, 'apiServer', 'extraArgs', 'audit-policy-file');
  const audit = policyPath === undefined ? undefined : takePolicy(draft);
  if (policyPath !== undefined && audit === undefined)
    draft.notes.push(`The audit policy is not in the program: copy ${policyPath} from a master, and import it, too.`);
  const patches = stringAt(
    draft.input.inventory.find('kubeadm.k8s.io', 'InitConfiguration')?.value,
    'patches',
    'directory',
  );
  return {
    replicas: masters.length,
    audit,
    etcd: endpoints && { external: newOf('EtcdConnection', { endpoints, clientFiles: unlessEmpty(clientFiles) }) },
    distribution: newOf('ExistingKubeadm', {
      kubernetesVersion: staticCall('KubernetesVersion', 'of', version),
      ...fields,
      ...components,
      localEtcd: fieldAt(etcd, 'local'),
      patches,
    }),
    infrastructure: newOf('ExistingHosts', { masters, workers: unlessEmpty(workers) }),
  };
}

/** Adds to a component the settings that all its static Pods have but the configuration lacks. */
function withEdits(draft: Draft, configuration: Fields, name: string, component: Fields): Fields | undefined {
  const pods = draft.open.filter(
    (object) => isControlPlanePod(object) && componentOfPod(object.value)?.component === name,
  );
  const edits = pods.map((pod) => findManualEdits(draft.redacted(pod), configuration));
  const flags = Object.entries(edits[0]?.extraArgs ?? {}).filter(([flag, value]) =>
    edits.every(({ extraArgs }) => isDeepStrictEqual(extraArgs[flag], value)),
  );
  const volumes = (edits[0]?.extraVolumes ?? []).filter((volume) =>
    edits.every(({ extraVolumes }) => extraVolumes.some((one) => isDeepStrictEqual(one, volume))),
  );
  const extraArgs = { ...fieldsAt(component, 'extraArgs'), ...Object.fromEntries(flags) };
  pods.forEach((pod, i) => {
    draft.leaveOut(pod, 'kubeadm writes it from the configuration; its flags and volumes were read');
    const own = Object.keys(edits[i]!.extraArgs).filter((flag) => !flags.some(([common]) => common === flag));
    const running = flagMap(componentOfPod(pod.value)!.flags);
    const absent = Object.keys(extraArgs).filter((flag) => !Object.hasOwn(running, flag));
    if (own.length > 0)
      draft.notes.push(
        `${pod.identity} differs from the other masters in --${own.join(', --')}. The program does not have its values.`,
      );
    if (absent.length > 0)
      draft.notes.push(`${pod.identity} runs without --${absent.join(', --')}, which the configuration has.`);
  });
  return unlessEmpty({
    ...component,
    extraArgs: unlessEmpty(extraArgs),
    extraVolumes: unlessEmpty([...itemsAt(component, 'extraVolumes'), ...volumes]),
  });
}
