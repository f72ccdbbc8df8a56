import type { KvorumError } from '../../core/errors/error';
import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, fieldsAt, omitKeys, stringAt } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import { secretsOfObject } from '../../existing/secrets/object-secrets';
import type { SourceObject } from '../../existing/source-object';
import { flagMap, flagsAt } from '../../kubeadm/existing/documents';
import { findUnsupportedFolders, foldersOf } from '../../kubeadm/existing/folders';
import { knownVersion } from '../../kubeadm/existing/validate-document';
import { CLUSTER } from '../../kubeadm/facts/codes/cluster';
import type { ExistingHost } from '../../roles/existing-hosts-props';
import { takePolicy } from './audit-policy';
import type { Draft, ImportInput } from './draft';
import { IncompleteClusterError, unlessEmpty } from './draft';
import { newOf, staticCall } from './expression';
import { importedMasters, importedWorkers, reportUnlistedNodes } from './hosts';
import { importNodeRegistration } from './node-registration';
import { isHostConfiguration } from './node-settings';
import { withPodEdits } from './static-pods';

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
  const known = knownVersion(version);
  if (known === undefined)
    throw new IncompleteClusterError(
      `the library does not know Kubernetes ${version}; if the cluster has another version by now, pass it with --kubernetes`,
    );
  if (version.split('.').length < 3)
    throw new IncompleteClusterError(
      'the patch version of Kubernetes is unknown: import again with --kubernetes 1.MINOR.PATCH',
    );
  const masters = importedMasters(draft);
  const workers = importedWorkers(draft).map(({ host }) => host);
  requireLayout(source.value, masters);
  requireKnownNames(draft, source);
  requireNoSecret(source);
  const configuration = normalConfiguration(withPodEdits(draft, draft.take(source), known, masters));
  const { etcd, kubernetesVersion: _version, ...fields } = configuration;
  const apiServer = unlessEmpty(omitKeys(fieldsAt(fields, 'apiServer'), 'timeoutForControlPlane'));
  const folders = {
    certificatesDir: stringAt(fields, 'certificatesDir'),
    localEtcd: { dataDir: stringAt(etcd, 'local', 'dataDir') },
  };
  for (const { given, allowed } of findUnsupportedFolders(foldersOf(folders)))
    draft.warn(`There will be no runbooks: the cluster uses ${given}, and they need ${allowed}.`);
  const { endpoints, ...clientFiles } = fieldsAt(etcd, 'external');
  const policyPath = stringAt(apiServer, 'extraArgs', 'audit-policy-file');
  const audit = policyPath === undefined ? undefined : takePolicy(draft);
  if (policyPath !== undefined && audit === undefined)
    draft.notes.push(`The audit policy is not in the program: copy ${policyPath} from a master, and import it, too.`);
  const patches = draft.input.objects
    .filter(isHostConfiguration)
    .sort((a, b) => a.kind.localeCompare(b.kind, 'en'))
    .map(({ value }) => stringAt(value, 'patches', 'directory'))
    .find(Boolean);
  reportUnlistedNodes(draft, [...masters, ...workers]);
  if (workers.length === 0)
    draft.warn(
      'The program has no workers. If the cluster has some, upgrades skip them: import again with --worker NAME=ADDRESS for each, or with --context.',
    );
  return {
    replicas: masters.length,
    audit,
    etcd: endpoints && { external: newOf('EtcdConnection', { endpoints, clientFiles: unlessEmpty(clientFiles) }) },
    distribution: newOf('ExistingKubeadm', {
      kubernetesVersion: staticCall('KubernetesVersion', 'of', version),
      ...fields,
      apiServer,
      localEtcd: fieldAt(etcd, 'local'),
      patches,
      nodeRegistration: importNodeRegistration(draft, { masters, workers }),
    }),
    infrastructure: newOf('ExistingHosts', { masters, workers: unlessEmpty(workers) }),
  };
}

/** Describes a value that `ExistingKubeadm` rejects by its place in the file; undefined if the error is about no such value. */
export function describeRejectedValue({ inventory }: ImportInput, error: KvorumError): string | undefined {
  const source = inventory.find('kubeadm.k8s.io', 'ClusterConfiguration');
  const property = error.property.replace(/^distribution\./, '').replace(/^localEtcd/, 'etcd.local');
  const [field = ''] = property.split(/[.[ ]/);
  if (source?.value[field] === undefined || error.given === '' || error.allowed === '') return undefined;
  const place = source.file.placeOf(source.spanOf(property));
  const hint = /[\da-f]::|::[\da-f]|(?::[\da-f]{1,4}){7}/i.test(error.given) ? 'IPv6 in' : 'this value of';
  return `${place}: kvorum does not support ${hint} ${property}: ${error.given}. It supports ${error.allowed}`;
}

/** The synth rejects the same, but in the terms of a program that does not exist yet. */
function requireLayout(configuration: Fields, masters: readonly ExistingHost[]): void {
  const names = masters.map(({ name }) => name).join(', ');
  if (![1, 3, 5, 7].includes(masters.length))
    throw new IncompleteClusterError(
      `the input has ${masters.length} masters (${names}), and kvorum supports 1, 3, 5 or 7: if the list is incomplete, name each master with --master; otherwise add or remove a master first`,
    );
  if (masters.length > 1 && !stringAt(configuration, 'controlPlaneEndpoint'))
    throw new IncompleteClusterError(
      `the ClusterConfiguration has no controlPlaneEndpoint, but there are ${masters.length} masters (${names}): import the ConfigMap kubeadm-config of the cluster, or add the address of the load balancer to the file`,
    );
}

/** The lock and the runbooks hold the whole configuration, and are committed. */
function requireNoSecret(source: SourceObject): void {
  const [secret] = secretsOfObject(source);
  if (secret === undefined) return;
  throw new IncompleteClusterError(
    `${source.file.placeOf(source.spanOf(secret.property))}: ${secret.property} holds a secret, which the lock would record in plain text: move it to a kubeadm patch on the masters, and import again`,
  );
}

/** Names the line of a flag or a feature gate that `ExistingKubeadm` would reject. */
function requireKnownNames({ input }: Draft, source: SourceObject): void {
  const unknown = input.verdict.problems.find(
    ({ object, type, details }) =>
      object === source &&
      (type === CLUSTER.badGate || (type === CLUSTER.unknownFlag && !details.property?.startsWith('etcd.'))),
  );
  if (unknown === undefined) return;
  const { file, span, details } = unknown;
  throw new IncompleteClusterError(
    `${file.placeOf(span)}: ${details.message}. Correct the file, or pass the version of the cluster with --kubernetes`,
  );
}
