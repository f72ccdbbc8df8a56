import { posix } from 'node:path';

import { readSource } from '../../audit/reader/source';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import type { SecretValue } from '../../core/secrets/secret-value';
import type { SourceNode } from '../../yaml/kubernetes/node';
import { CLUSTER } from '../facts/codes/cluster';
import type { ApiServerFile, KubeadmProps } from '../props/kubeadm-props';
import { AUTHENTICATION_FLAG } from './authentication';
import type { ComponentSettings } from './component';
import { STABLE_SINCE, validateLateFormat } from './late-formats';
import { validateMissingFlag } from './missing-flags';

/** The paths that the kubelet and joining hosts request without credentials. */
const PROBED = ['/livez', '/readyz'];
const OPEN_PROBES = 'anonymous: { enabled: true, conditions: [{ path: /livez }, { path: /readyz }] }';

/** The folders that kubeadm mounts automatically. */
const MOUNTED = [
  '/etc/kubernetes/pki',
  '/etc/ssl/certs',
  '/etc/pki',
  '/etc/ca-certificates',
  '/usr/share/ca-certificates',
  '/usr/local/share/ca-certificates',
];

/** The fields in which a configuration refers to other files, by kind. */
const REFERENCES: ReadonlyMap<unknown, readonly string[]> = new Map([
  [
    'AdmissionConfiguration',
    ['plugins.path', 'plugins.configuration.kubeConfigFile', 'plugins.configuration.imagePolicy.kubeConfigFile'],
  ],
  ['WebhookAdmissionConfiguration', ['kubeConfigFile']],
  ['AuthorizationConfiguration', ['authorizers.webhook.connectionInfo.kubeConfigFile']],
  ['EgressSelectorConfiguration', ['egressSelections.connection.transport.uds.udsName']],
  [
    'Config',
    [
      'clusters.cluster.certificate-authority',
      'users.user.client-certificate',
      'users.user.client-key',
      'users.user.tokenFile',
    ],
  ],
  // The configuration of ImagePolicyWebhook has no kind.
  [undefined, ['imagePolicy.kubeConfigFile']],
]);

/** Reports files and flags that would keep the API server from becoming ready. */
export function validateApiServerFile(
  { files = [], extraArgs, kubernetesVersion }: KubeadmProps,
  { flags }: ComponentSettings,
): readonly Diagnostic[] {
  const all = { ...Object.fromEntries(flags.map(({ name, value }) => [name, value])), ...extraArgs?.apiServer };
  const has = (flag: string): boolean => Object.hasOwn(all, flag);
  const excluded = (property: string, by: string, fix: string): Diagnostic =>
    problem(
      CLUSTER.ownedFlag,
      `distribution.${property}`,
      `the API server does not start if this is combined with ${by}`,
      { fix },
    );
  const ofAuthorization = (flag: string, property: string): readonly Diagnostic[] =>
    has('authorization-config') && /^authorization-(?:mode$|webhook-)/.test(flag)
      ? [excluded(property, 'authorization-config', 'leave the flag out, and list the authorizers in that file')]
      : [];
  const ofFiles = files.flatMap(({ flag = '', content }, i) => {
    if (flag.startsWith('oidc-') && has(AUTHENTICATION_FLAG)) {
      const fix = `set oidc.ca, or put the CA into issuer.certificateAuthority of your own file for ${AUTHENTICATION_FLAG}`;
      return [excluded(`files[${i}].flag`, AUTHENTICATION_FLAG, fix)];
    }
    const closed = flag === AUTHENTICATION_FLAG && typeof content === 'string' ? closedProbes(content) : [];
    if (closed.length === 0) return ofAuthorization(flag, `files[${i}].flag`);
    const message = `probes of ${closed.join(' and ')} would get 401, because the file does not allow them anonymously`;
    return [problem(CLUSTER.anonymous, `distribution.files[${i}].content`, message, { fix: `write ${OPEN_PROBES}` })];
  });
  return [
    ...ofFiles,
    ...Object.keys(extraArgs?.apiServer ?? {}).flatMap((flag) => ofAuthorization(flag, `extraArgs.apiServer.${flag}`)),
    ...validateMissingFlag(all, (flag) => {
      const i = files.findIndex((file) => file.flag === flag);
      return i === -1 ? `distribution.extraArgs.apiServer.${flag}` : `distribution.files[${i}].flag`;
    }),
    ...files.flatMap((file, i) => validateVersion(file, `distribution.files[${i}].content`, kubernetesVersion.minor)),
  ];
}

function validateVersion(
  { flag = '', content }: ApiServerFile,
  property: string,
  minor: number,
): readonly Diagnostic[] {
  if (typeof content !== 'string' || !STABLE_SINCE.has(flag)) return [];
  return validateLateFormat(flag, valuesAt(readSource(content).root, 'apiVersion')[0], property, minor);
}

/** A file's content. Secret content can only be checked when it is read. */
export function checkedContent({ flag, content }: ApiServerFile): string | SecretValue {
  if (flag !== AUTHENTICATION_FLAG || typeof content === 'string') return content;
  return content.checked((text) =>
    closedProbes(text).length === 0 ? undefined : 'a file that allows anonymous health probes (KV6606)',
  );
}

/** Reports paths that flags and files refer to but that are not mounted in the API server's Pod. */
export function findUnmountedFiles(
  { files = [], extraArgs }: KubeadmProps,
  { mounts }: ComponentSettings,
): readonly Diagnostic[] {
  const mounted = [...MOUNTED, ...mounts.map(({ mountPath }) => mountPath)];
  const ofFlags = Object.entries(extraArgs?.apiServer ?? {})
    .filter(([flag, value]) => /(?:file|config)$/.test(flag) && value.startsWith('/'))
    .map(([flag, path]) => ({ property: `extraArgs.apiServer.${flag}`, path }));
  const ofFiles = files.flatMap((file, i) =>
    referencesOf(file).map((path) => ({ property: `files[${i}].content`, path })),
  );
  return [...ofFlags, ...ofFiles]
    .filter(({ path }) => !mounted.some((folder) => `${path}/`.startsWith(`${folder}/`)))
    .map(({ property, path }) =>
      problem(CLUSTER.unmountedFile, `distribution.${property}`, 'the API server cannot read this path', {
        given: path,
      }),
    );
}

function referencesOf({ path, content }: ApiServerFile): readonly string[] {
  if (typeof content !== 'string') return [];
  const { root } = readSource(content);
  return (REFERENCES.get(valuesAt(root, 'kind')[0]) ?? [])
    .flatMap((place) => valuesAt(root, place))
    .flatMap((value) => (typeof value === 'string' && value !== '' ? [posix.resolve(posix.dirname(path), value)] : []));
}

function closedProbes(content: string): readonly string[] {
  const { root } = readSource(content);
  if (nodesAt(root, ['anonymous'])[0]?.type !== 'map') return [];
  if (valuesAt(root, 'anonymous.enabled')[0] !== true) return PROBED;
  const open = valuesAt(root, 'anonymous.conditions.path');
  return open.length === 0 ? [] : PROBED.filter((page) => !open.includes(page));
}

function valuesAt(root: SourceNode | undefined, place: string): readonly unknown[] {
  return nodesAt(root, place.split('.')).flatMap((node) => (node.type === 'scalar' ? [node.value] : []));
}

/** The nodes at a key path, descending into every list on the way. */
function nodesAt(node: SourceNode | undefined, keys: readonly string[]): readonly SourceNode[] {
  if (node === undefined) return [];
  if (node.type === 'list') return node.items.flatMap((item) => nodesAt(item, keys));
  if (keys.length === 0) return [node];
  return node.type === 'map' ? nodesAt(node.entries.find(({ key }) => key === keys[0])?.value, keys.slice(1)) : [];
}
