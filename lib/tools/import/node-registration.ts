import { isDeepStrictEqual } from 'node:util';

import { ANY_TARGET, checkSchema } from '../../core/schema/check-schema';
import type { Fields } from '../../core/schema/fields-at';
import { scalarText } from '../../core/schema/fields-at';
import { secretsInText } from '../../core/secrets/secrets-in-text';
import { Ipv4 } from '../../core/values/ip';
import { flagMap } from '../../kubeadm/existing/documents';
import { NODE_REGISTRATIONS } from '../../kubeadm/runbooks/node-registration';
import type { ExistingHost } from '../../roles/existing-hosts-props';
import type { Draft } from './draft';
import { unlessEmpty } from './draft';
import type { NodeSettings } from './node-settings';
import {
  CONTROL_PLANE_TAINT,
  isForMaster,
  isHostConfiguration,
  settingsOfDocument,
  settingsOfNode,
} from './node-settings';
import { isMasterNode, isNode } from './nodes';

type Role = 'masters' | 'workers';

/** One flag, taint or other value of a host. */
interface Setting {
  /** Its name in the report. The value is not shown, because it may be a secret. */
  readonly label: string;
  /** A `KubeadmNodeRegistration` with only this setting. */
  readonly props: Fields;
  /** Why no other host can have it. */
  readonly obstacle?: string | undefined;
}

const PLACEHOLDER = /\$[{(A-Z_]|\{\{|<secret:/;

/** The prop `nodeRegistration`: what all hosts of a role have joined with. The report names the rest. */
export function importNodeRegistration(
  draft: Draft,
  hosts: Readonly<Record<Role, readonly ExistingHost[]>>,
): Fields | undefined {
  const gaps = Map.groupBy([...draft.input.kubelets], ([, { gap }]) => gap);
  const unread = [...gaps].flatMap(([gap, nodes]) =>
    gap === undefined ? [] : [`${gap} (${nodes.map(([name]) => name).join(', ')})`],
  );
  if (unread.length > 0)
    draft.warn(
      `Compare nodeRegistration with /var/lib/kubelet/kubeadm-flags.env. Some kubelets were not read: ${unread.join('; ')}.`,
    );
  return unlessEmpty({
    masters: importRole(draft, 'masters', hosts.masters),
    workers: importRole(draft, 'workers', hosts.workers),
  });
}

function importRole(draft: Draft, role: Role, hosts: readonly ExistingHost[]): Fields | undefined {
  const { objects, kubelets } = draft.input;
  const isMaster = role === 'masters';
  const nodes = objects
    .filter((object) => isNode(object) && isMasterNode(object) === isMaster)
    .map((node) => settingsOfNode(node, kubelets.get(node.name)));
  const documents = objects
    .filter((object) => isHostConfiguration(object) && isForMaster(object) === isMaster)
    .map(settingsOfDocument);
  // Files may be outdated, so they count only for what no Node shows.
  const sourcesOf = (key: keyof NodeSettings): readonly NodeSettings[] => {
    const live = nodes.filter((node) => node[key] !== undefined);
    return live.length > 0 ? live : documents;
  };
  const omitted = new Set<string>();
  const share = (key: keyof NodeSettings, split: (host: NodeSettings) => readonly Setting[]): readonly Fields[] =>
    findShared(sourcesOf(key), split, omitted);

  const flags = share('flags', (host) => splitFlags(host, hosts));
  const [socket] = share('criSocket', ({ criSocket }) =>
    criSocket === '' ? [] : [{ label: 'criSocket', props: { criSocket } }],
  );
  const checks = share('ignorePreflightErrors', ({ ignorePreflightErrors = [] }) =>
    ignorePreflightErrors.map((check) => ({
      label: `ignorePreflightErrors ${scalarText(check)}`,
      props: { ignorePreflightErrors: [check] },
    })),
  );
  const isDefault = (taint: Fields): boolean => isMaster && isDeepStrictEqual(taint, CONTROL_PLANE_TAINT);
  const taints = (['taints', 'startupTaints'] as const)
    .flatMap((key) => share(key, (host) => host[key]!.filter((taint) => !isDefault(taint)).map(settingOfTaint)))
    .flatMap((props) => props.taints);
  // A new master runs ordinary Pods only if all masters do.
  const untainted = sourcesOf('taints').filter((host) => !host.taints!.some(isDefault));
  const isTainted = isMaster && (untainted.length === 0 || untainted.length < sourcesOf('taints').length);
  if (isTainted && untainted.length > 0)
    draft.warn(`New masters get the control plane taint, unlike ${untainted.map(({ source }) => source).join(', ')}.`);

  if (omitted.size > 0)
    draft.warn(`New ${role} join without these, which nodeRegistration lacks: ${[...omitted].join('; ')}.`);
  if (hosts.length > 0 && kubelets.size === 0 && documents.length === 0)
    draft.notes.push(
      `The kubelet flags of the ${role} are unknown. If they have some, such as --node-ip, set nodeRegistration, or import again with --context.`,
    );
  return unlessEmpty({
    nodeIp: flags.find(({ nodeIp }) => nodeIp === true)?.nodeIp,
    ...socket,
    kubeletExtraArgs: unlessEmpty(
      Object.fromEntries(flags.flatMap((one) => Object.entries(one.kubeletExtraArgs ?? {}))),
    ),
    taints:
      taints.length === 0 && isTainted === isMaster
        ? undefined
        : [...(isTainted ? [CONTROL_PLANE_TAINT] : []), ...taints],
    ignorePreflightErrors: unlessEmpty(checks.flatMap((props) => props.ignorePreflightErrors)),
  });
}

/** The props of the settings that all hosts have, sorted by label. The others are added to `omitted`. */
function findShared(
  hosts: readonly NodeSettings[],
  split: (host: NodeSettings) => readonly Setting[],
  omitted: Set<string>,
): readonly Fields[] {
  const all = hosts.flatMap((host) => split(host).map((setting) => ({ ...setting, host })));
  const byLabel = [...Map.groupBy(all, ({ label }) => label)].sort(([a], [b]) => (a < b ? -1 : 1));
  return byLabel.flatMap(([label, settings]) => {
    const { props } = settings[0]!;
    const owners = [...new Set(settings.map(({ host }) => host))].map(({ source }) => source);
    const obstacle = [
      ...settings.map((setting) => setting.obstacle),
      owners.length < hosts.length && `only ${owners.join(', ')}`,
      settings.some((setting) => !isDeepStrictEqual(setting.props, props)) && 'the values differ',
      PLACEHOLDER.test(JSON.stringify(props)) && 'has a placeholder',
      checkSchema(NODE_REGISTRATIONS, { masters: props }, '', ANY_TARGET).length > 0 && 'not a supported value',
    ].find((reason) => typeof reason === 'string');
    if (obstacle === undefined) return [props];
    omitted.add(`${label} (${obstacle})`);
    return [];
  });
}

function settingOfTaint(taint: Fields): Setting {
  return { label: `taint ${scalarText(taint.key)}:${scalarText(taint.effect)}`, props: { taints: [taint] } };
}

function splitFlags({ name: node, flags = [] }: NodeSettings, hosts: readonly ExistingHost[]): readonly Setting[] {
  // A file often does not name its host.
  const named = hosts.filter(({ name }) => name === node);
  const candidates = named.length > 0 ? named : hosts;
  const ownWords = new Set([node, ...candidates.flatMap(({ name, address }) => [name, address])]);
  return Object.entries(flagMap(flags)).map(([name, value]) => {
    const label = `--${name}`;
    const values = [value].flat();
    const last = values.at(-1)!;
    if (name === 'node-ip' && !['0.0.0.0', '::'].includes(last)) {
      const isOwn = Ipv4.isValid(last) && (hosts.length === 0 || ownWords.has(last));
      const obstacle = last.includes(',') ? 'dual stack' : "not the host's address in the program";
      return { label, props: { nodeIp: true }, obstacle: isOwn ? undefined : obstacle };
    }
    const props = { kubeletExtraArgs: { [name]: value } };
    if (values.some((one) => secretsInText(`${label}=${one}`).length > 0))
      return { label, props, obstacle: 'holds a secret' };
    const words = values.flatMap((one) => one.split(/[^\w.-]+/)).map((word) => word.replace(/\.(?:crt|key|pem)$/, ''));
    const isOfHost = ['hostname-override', 'provider-id'].includes(name) || words.some((word) => ownWords.has(word));
    return { label, props, obstacle: isOfHost ? 'specific to a host' : undefined };
  });
}
