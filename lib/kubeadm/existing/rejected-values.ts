import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { show } from '../../core/errors/format';
import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, fieldsAt, itemsAt, scalarText, stringAt } from '../../core/schema/fields-at';
import { DnsName } from '../../core/values/dns-name';
import { GO_DURATION_FORM } from '../../core/values/duration';
import { isIpAddress } from '../../core/values/host';
import { KUBEADM_FILE } from './codes';
import { flagsAt, lastValues } from './documents';

/** A format that kubeadm requires of a string. */
interface Format {
  readonly accepts: (text: string) => boolean;
  readonly allowed: string;
  /** Whether messages must not repeat the value. */
  readonly isSecret?: boolean;
}

const matching = (pattern: RegExp, allowed: string): Format => ({ accepts: (text) => pattern.test(text), allowed });
const among = (...values: readonly string[]): Format => ({
  accepts: (text) => values.includes(text),
  allowed: values.join(', '),
});

/** kubeadm also accepts leading zeros, and IPv4 addresses inside IPv6 ones. */
function isAddress(text: string): boolean {
  const [, prefix = '', ipv4] = /^(.*:)?(\d+(?:\.\d+){3})$/.exec(text) ?? [];
  if (ipv4 === undefined) return isIpAddress(text);
  return ipv4.split('.').every((part) => Number(part) < 256) && (prefix === '' || isIpAddress(`${prefix}0:0`));
}

const isPort = (text: string): boolean => /^\+?\d+$/.test(text) && Number(text) >= 1 && Number(text) <= 65535;
const isHost = (text: string): boolean => isAddress(text) || isName(text);
// Unlike DNS, kubeadm does not limit the length of a label.
const isName = (text: string): boolean =>
  text.length <= 253 &&
  text.split('.').every((label) => DnsName.isLabel(label.replace(/(?<=^.{31})[a-z\d-]+(?=.{31}$)/, '')));

function isEndpoint(text: string): boolean {
  const [, bracketed, plain, port = ''] = /^(?:\[([^\]]*)\]|([^:]*)):([^:]*)$/.exec(text) ?? [];
  return isHost(bracketed ?? plain ?? text) && (port === '' || isPort(port));
}

const PATH = matching(/^\//, 'an absolute path');
const NAME: Format = { accepts: isName, allowed: 'a DNS name in lower case' };
const ADDRESS: Format = {
  accepts: (text) => isAddress(text) && !/^(?:127\.|::1$)/.test(text),
  allowed: 'an IP address of the host, other than loopback',
};
const PORT: Format = { accepts: (text) => text === '0' || isPort(text), allowed: '1 to 65535' };
const DURATION = matching(GO_DURATION_FORM.pattern, 'a duration with its unit, for example 24h');
const SAN: Format = {
  accepts: (text) => isAddress(text) || isName(text.toLowerCase().replace(/^\*\./, '')),
  allowed: 'an IP address or a DNS name, without a port',
};
const REPOSITORY = matching(
  /^(?:[A-Za-z\d.-]+|\[[\dA-Fa-f:]+\]|[a-z\d._-]+)(?::\d+)?(?:\/[a-z\d](?:[a-z\d._-]*[a-z\d])?)*$/,
  'a registry with an optional path, for example registry.example.org/k8s',
);
const TOKEN: Format = {
  ...matching(/^[a-z\d]{6}\.[a-z\d]{16}$/, '6 and 16 lower-case letters or digits, with a dot between them'),
  isSecret: true,
};
const KEY: Format = { ...matching(/^[\da-f]{64}$/i, '64 hexadecimal digits'), isSecret: true };

const OF_NODE: Readonly<Record<string, Format>> = {
  'nodeRegistration.name': NAME,
  'nodeRegistration.imagePullPolicy': among('Always', 'IfNotPresent', 'Never'),
  'timeouts.*': DURATION,
};

/** The formats of values by kind and path. `*` stands for each item of a list, or each value of a map. */
const FORMATS: Readonly<Record<string, Readonly<Record<string, Format>>>> = {
  ClusterConfiguration: {
    controlPlaneEndpoint: {
      accepts: isEndpoint,
      allowed: 'a host with an optional port, such as api.example.org:6443',
    },
    kubernetesVersion: matching(
      /^(?:ci\/|release\/)?(?:v?(?:0|[1-9]\d*)(?:\.(?:0|[1-9]\d*)){2}(?:[-+][\w.+-]+)?|(?:latest|stable)(?:-[1-9](?:\.[1-9]\d?)?)?)$/,
      'a version with its patch level such as v1.34.3, or a label such as stable-1.34',
    ),
    imageRepository: REPOSITORY,
    'dns.imageRepository': REPOSITORY,
    'apiServer.certSANs.*': SAN,
    'apiServer.timeoutForControlPlane': DURATION,
    'etcd.local.imageRepository': REPOSITORY,
    'etcd.local.serverCertSANs.*': SAN,
    'etcd.local.peerCertSANs.*': SAN,
    'etcd.external.caFile': PATH,
    'etcd.external.certFile': PATH,
    'etcd.external.keyFile': PATH,
  },
  InitConfiguration: {
    ...OF_NODE,
    'localAPIEndpoint.advertiseAddress': ADDRESS,
    'localAPIEndpoint.bindPort': PORT,
    certificateKey: KEY,
    'bootstrapTokens.*.token': TOKEN,
    'bootstrapTokens.*.ttl': DURATION,
    'bootstrapTokens.*.usages.*': among('signing', 'authentication'),
    'bootstrapTokens.*.groups.*': matching(
      /^system:bootstrappers:[a-z\d:-]{0,255}[a-z\d]$/,
      'a group that starts with system:bootstrappers:',
    ),
  },
  JoinConfiguration: {
    ...OF_NODE,
    caCertPath: matching(/^\/.*\.crt$/, 'an absolute path that ends with .crt'),
    'controlPlane.localAPIEndpoint.advertiseAddress': ADDRESS,
    'controlPlane.localAPIEndpoint.bindPort': PORT,
    'controlPlane.certificateKey': KEY,
    'discovery.tlsBootstrapToken': TOKEN,
    'discovery.bootstrapToken.token': TOKEN,
    'discovery.bootstrapToken.apiServerEndpoint': matching(/^(?:\[.*\]|[^:]*):[^:]*$/, 'a host and a port'),
  },
};

/** Reports the values of a kubeadm document that `kubeadm config validate` rejects, and that its schema accepts. */
export function validateValue(document: Fields): readonly Diagnostic[] {
  const kind = scalarText(document.kind);
  const ofFormats = Object.entries(FORMATS[kind] ?? {}).flatMap(([path, format]) =>
    valuesAt(document, path.split('.'), '').flatMap(([property, value]) => validateFormat(property, value, format)),
  );
  const others =
    kind === 'ClusterConfiguration'
      ? [
          ...validateEtcd(document),
          ...validateSubnet(document, 'podSubnet'),
          ...validateSubnet(document, 'serviceSubnet'),
        ]
      : validateNode(document);
  return [...ofFormats, ...others, ...(kind === 'JoinConfiguration' ? validateDiscovery(document) : [])];
}

function valuesAt(value: unknown, [key, ...rest]: readonly string[], at: string): readonly [string, unknown][] {
  if (key === undefined || value === undefined) return value === undefined ? [] : [[at, value]];
  if (key === '*' && Array.isArray(value)) return value.flatMap((item, i) => valuesAt(item, rest, `${at}[${i}]`));
  const keys = key === '*' ? Object.keys(fieldsAt(value)) : [key];
  return keys.flatMap((one) => valuesAt(fieldAt(value, one), rest, at === '' ? one : `${at}.${one}`));
}

function validateFormat(property: string, value: unknown, format: Format): readonly Diagnostic[] {
  const text = scalarText(value);
  // An empty string means unset, and the schema reports values of other types.
  if (text === '' || format.accepts(text)) return [];
  const { allowed, isSecret = false } = format;
  const name = property.split('.').at(-1)!;
  return isSecret
    ? [rejected(property, `the ${name} has an invalid format`, { allowed })]
    : [rejected(property, `${show(text)} is not valid in ${name}`, { allowed })];
}

function rejected(property: string, message: string, more?: Parameters<typeof problem>[3]): Diagnostic {
  return problem(KUBEADM_FILE.rejected, property, message, more);
}

/** The problems whose condition is true. */
function failing(rules: readonly (readonly [boolean, string, string, string])[]): readonly Diagnostic[] {
  return rules.flatMap(([fails, property, message, fix]) => (fails ? [rejected(property, message, { fix })] : []));
}

function validateEtcd(document: Fields): readonly Diagnostic[] {
  const at = 'etcd.external';
  if (fieldAt(document, 'etcd', 'external') === undefined) return [];
  const external = fieldsAt(document, 'etcd', 'external');
  const [hasCa, hasCertificate, hasKey] = ['caFile', 'certFile', 'keyFile'].map((key) => !!stringAt(external, key));
  const url =
    hasCa === true || hasCertificate === true || hasKey === true
      ? matching(/^https:/i, 'an https URL, because there are certificates')
      : matching(/^[a-z][a-z\d+.-]*:/i, 'a URL such as https://10.0.0.20:2379');
  return [
    ...failing([
      [fieldAt(document, 'etcd', 'local') !== undefined, at, 'etcd is both local and external', 'remove one of them'],
      [hasCertificate !== hasKey, at, 'only one of certFile and keyFile is set', 'set both'],
      [hasCertificate === true && hasCa === false, at, 'certFile is set, but caFile is not', 'set caFile'],
    ]),
    ...itemsAt(external, 'endpoints').flatMap((one, i) => validateFormat(`${at}.endpoints[${i}]`, one, url)),
  ];
}

/** `validateSubnetSize` checks the size of a single IPv4 network. */
function validateSubnet(document: Fields, key: 'podSubnet' | 'serviceSubnet'): readonly Diagnostic[] {
  const property = `networking.${key}`;
  const text = stringAt(document, 'networking', key) ?? '';
  if (text === '') return [];
  const subnets = text.split(',').map((subnet) => {
    const [, address = '', prefix] = /^(.*)\/(\d+)$/.exec(subnet.trim()) ?? [];
    const bits = address.includes(':') ? 128 : 32;
    return { subnet, bits, prefix: Number(prefix), isValid: isAddress(address) && Number(prefix) <= bits };
  });
  const invalid = subnets.find(({ isValid }) => !isValid);
  const allowed = 'a network such as 10.244.0.0/16, or an IPv4 and an IPv6 network with a comma between them';
  if (invalid !== undefined) return [rejected(property, `${show(invalid.subnet)} is not a network`, { allowed })];
  if (new Set(subnets.map(({ bits }) => bits)).size < subnets.length)
    return [rejected(property, `${show(text)} has several networks of one IP family`, { allowed })];
  const flags = lastValues(flagsAt(document, 'controllerManager.extraArgs'));
  return subnets.flatMap(({ subnet, bits, prefix }) => {
    if (bits === 32 && subnets.length === 1) return [];
    const [family, usualMask] = bits === 32 ? ['ipv4', 24] : ['ipv6', 64];
    const mask = Number(flags[`node-cidr-mask-size-${family}`] ?? flags['node-cidr-mask-size'] ?? usualMask);
    const [widest, narrowest] = key === 'podSubnet' ? [mask - 16, Math.min(mask, bits - 4)] : [bits - 20, bits - 4];
    if (!(prefix < widest || prefix > narrowest)) return [];
    const message = `the network ${subnet} is too ${prefix < widest ? 'large' : 'small'}`;
    return [rejected(property, message, { allowed: `/${widest} to /${narrowest}` })];
  });
}

function validateNode(document: Fields): readonly Diagnostic[] {
  return itemsAt(document, 'bootstrapTokens').flatMap((token, i) => {
    const hasBoth = fieldAt(token, 'ttl') !== undefined && fieldAt(token, 'expires') !== undefined;
    return failing([[hasBoth, `bootstrapTokens[${i}].expires`, 'the token has both ttl and expires', 'remove one']]);
  });
}

function validateDiscovery(document: Fields): readonly Diagnostic[] {
  const at = 'discovery.bootstrapToken';
  const { bootstrapToken: token, file } = fieldsAt(document, 'discovery');
  const lacks = (key: string): boolean => token !== undefined && !fieldAt(token, key);
  const isUnverified = itemsAt(token, 'caCertHashes').length === 0 && lacks('unsafeSkipCAVerification');
  return failing([
    [
      token === undefined && file === undefined,
      'discovery',
      'discovery has neither bootstrapToken nor file',
      'set one',
    ],
    [
      token !== undefined && file !== undefined,
      'discovery',
      'discovery has both bootstrapToken and file',
      'remove one',
    ],
    [lacks('token'), at, 'bootstrapToken has no token', 'set it to the output of `kubeadm token create`'],
    [lacks('apiServerEndpoint'), at, 'bootstrapToken has no apiServerEndpoint', 'set the host and port of the API'],
    [isUnverified, at, 'bootstrapToken has no caCertHashes', 'add the hash of the cluster CA'],
  ]);
}

/** The only versions of the component configurations that kubeadm reads. */
const COMPONENT_VERSIONS: ReadonlyMap<unknown, string> = new Map([
  ['KubeletConfiguration', 'kubelet.config.k8s.io/v1beta1'],
  ['KubeProxyConfiguration', 'kubeproxy.config.k8s.io/v1alpha1'],
]);

/**
 * Reports what kubeadm rejects in a file as a whole, with the index of the document.
 *
 * @param text The text of the file.
 */
export function validateStream(text: string, documents: readonly Fields[]): readonly (readonly [number, Diagnostic])[] {
  const first = documents.findIndex(({ apiVersion }) => scalarText(apiVersion).startsWith('kubeadm.k8s.io/'));
  if (first < 0) return [];
  const seen = new Set<unknown>();
  const ofDocuments = documents.flatMap(({ kind, apiVersion }, i) => {
    const wanted = COMPONENT_VERSIONS.get(kind) ?? scalarText(apiVersion);
    const isRepeated = seen.has(kind) && (Object.hasOwn(FORMATS, scalarText(kind)) || COMPONENT_VERSIONS.has(kind));
    seen.add(kind);
    return failing([
      [wanted !== apiVersion, 'apiVersion', `kubeadm does not read ${show(apiVersion)}`, `write ${wanted}`],
      [isRepeated, 'kind', `the file has a second ${scalarText(kind)}`, 'merge them, or use one file for each host'],
    ]).map((found) => [i, found] as const);
  });
  const line = lineOfCommentDocument(text);
  if (line === undefined) return ofDocuments;
  const message = `the comment at line ${line} is a YAML document of its own, which kubeadm rejects`;
  return [[first, rejected('apiVersion', message, { fix: 'move the comment below the next ---' })], ...ofDocuments];
}

/** The first line of a document that has only comments. */
function lineOfCommentDocument(text: string): number | undefined {
  let comment: number | undefined;
  let hasContent = false;
  for (const [i, line] of [...text.split('\n'), '---'].entries()) {
    if (line.startsWith('---')) {
      if (!hasContent && comment !== undefined) return comment;
      [comment, hasContent] = [undefined, false];
    } else if (line.trimStart().startsWith('#')) comment ??= i + 1;
    else hasContent ||= line.trim() !== '';
  }
  return undefined;
}
