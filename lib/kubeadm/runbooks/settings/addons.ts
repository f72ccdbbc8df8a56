import { BashSource } from '../../../core/output/bash-source';
import { quoteBashWord } from '../../../core/output/bash-word';
import { isPlain } from '../../../core/schema/type-guards';
import { BashFile } from '../../../runbooks/bash-file';
import type { Step } from '../../../runbooks/step';
import { extractBashMessages, text } from '../../../runbooks/text';
import type { ClusterVersion } from '../../facts/kubeadm-api';
import { ADMIN_CONFIG } from '../../facts/paths';
import { ROLLBACK_CHECKS, ROLLBACK_VALUES } from '../steps/api-server-rollback';
import { printInitConfiguration } from '../steps/manifest-settings';
import type { AddonSettings, DnsSettings } from './accepted';
import source from './addons.sh';
import corefile from './corefile.sh';

const BASH = new BashFile(source);
const COREFILE = new BashSource(corefile);

const EDIT_COREFILE = COREFILE.definition('edit_corefile');
const FUNCTIONS = { read_addon: BASH.definition('read_addon'), differing_keys: BASH.definition('differing_keys') };
/** What kubeadm gives a new cluster. */
const DNS_REPLICAS = 2;

/** An add-on that the cluster has. */
interface Addon {
  readonly name: 'kube-proxy' | 'coredns';
  /** The value of its Pods' label `k8s-app`. */
  readonly label: string;
  /** Whether the program has settings for it. */
  readonly hasSettings: boolean;
  /** Lines for a master that compare it with those settings. */
  readonly plan: string;
}

/** The settings that only `accepted` has go back to their defaults. */
function listAddons(cluster: ClusterVersion, wanted: AddonSettings, accepted = wanted): readonly Addon[] {
  return [
    ...(wanted.kubeProxy === undefined ? [] : [kubeProxy(cluster, wanted.kubeProxy, accepted.kubeProxy ?? {})]),
    ...(wanted.coreDns === undefined ? [] : [coreDns(wanted.coreDns, accepted.coreDns ?? {})]),
  ];
}

function kubeProxy(cluster: ClusterVersion, wanted: object, accepted: object): Addon {
  const toWord = (patch: object): string => quoteBashWord(Object.keys(patch).length === 0 ? '' : JSON.stringify(patch));
  const plan = BASH.lines('plan_kube_proxy', {
    ...FUNCTIONS,
    this_host: printInitConfiguration(cluster),
    fields: toWord(wanted),
    names: toWord(resetPatch(wanted)),
    accepted_names: toWord(resetPatch(accepted)),
  });
  return { name: 'kube-proxy', label: 'kube-proxy', hasSettings: Object.keys(wanted).length > 0, plan };
}

/** The merge patch that removes these fields. The mode is always written, because the default of Kubernetes changes. */
function resetPatch(fields: object): object {
  const reset = (name: string, value: unknown): unknown =>
    isPlain(value) ? resetPatch(value) : name === 'mode' ? 'iptables' : null;
  const sorted = Object.entries(fields).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(sorted.map(([name, value]) => [name, reset(name, value)]));
}

function coreDns(wanted: DnsSettings, accepted: DnsSettings): Addon {
  const namesOf = (settings: DnsSettings): string =>
    [...zonesOf(settings).keys(), ...(settings.replicas === undefined ? [] : ['REPLICAS'])].join(' ');
  const plan = BASH.lines('plan_coredns', {
    ...FUNCTIONS,
    ...dnsValues(wanted),
    names: quoteBashWord(namesOf(wanted)),
    accepted_names: quoteBashWord(namesOf(accepted)),
  });
  return { name: 'coredns', label: 'kube-dns', hasSettings: namesOf(wanted) !== '', plan };
}

/** The servers of each zone, in alphabetical order. */
function zonesOf({ stubDomains, upstreamServers }: DnsSettings): ReadonlyMap<string, readonly string[]> {
  const zones = Object.entries({ ...stubDomains, ...(upstreamServers && { '.': upstreamServers }) });
  return new Map(zones.toSorted(([a], [b]) => (a < b ? -1 : 1)));
}

function dnsValues(settings: DnsSettings): Readonly<Record<string, string | number>> {
  const zones = [...zonesOf(settings)].map(([zone, servers]) => `${zone}=${servers.join()}`).join(' ');
  return { edit_corefile: EDIT_COREFILE, zones: quoteBashWord(zones), replicas: settings.replicas ?? DNS_REPLICAS };
}

function hasDnsSettings(settings: DnsSettings): boolean {
  return zonesOf(settings).size > 0 || settings.replicas !== undefined;
}

/** POSIX sh for the master that has just created the cluster. Empty without settings. */
export function setUpCoreDns(settings: DnsSettings = {}): string {
  return hasDnsSettings(settings)
    ? COREFILE.body('set_up_coredns', { ...dnsValues(settings), kubeconfig: ADMIN_CONFIG })
    : '';
}

/** Lines for a master that add the settings to kubeadm's manifest of CoreDNS in `$new/all`. Empty without settings. */
export function editDnsManifest(settings: DnsSettings = {}): string {
  return hasDnsSettings(settings) ? COREFILE.body('edit_dns_manifest', dnsValues(settings)) : '';
}

/** What the steps need to know of a cluster. */
type Cluster = ClusterVersion & { readonly masterNames: readonly string[] };

/** The steps that change the settings of the add-ons. One whose Pod does not start is rolled back, and the script stops. */
export function configureAddons(cluster: Cluster, wanted: AddonSettings, accepted: AddonSettings): readonly Step[] {
  const fallback = BASH.lines('stop_after_failure', ROLLBACK_CHECKS);
  return listAddons(cluster, wanted, accepted).map((addon) => ({ ...configureAddon(cluster, addon), fallback }));
}

/** The steps that bring back the settings which a snapshot or an upgrade may lack. A failure is only a warning. */
export function keepAddonSettings(cluster: Cluster, accepted: AddonSettings): readonly Step[] {
  const fallback = BASH.lines('warn_after_failure');
  return listAddons(cluster, accepted)
    .filter(({ hasSettings }) => hasSettings)
    .map((addon) => ({ ...configureAddon(cluster, addon), fallback, messages: extractBashMessages(fallback) }));
}

function configureAddon({ masterNames }: Cluster, { name, label, plan }: Addon): Step {
  return {
    ...BASH.step('configure_addon', { ...ROLLBACK_VALUES, label, plan }),
    kind: `configure_${name.replace('-', '_')}`,
    id: name,
    title: text('{addon} has the settings of the program', { addon: name }),
    hosts: masterNames.slice(0, 1),
    expect: text('If its ConfigMap has changed, its Pods were replaced, one at a time.'),
    look: `kubectl -n kube-system get configmap ${name} -o yaml`,
    seconds: 900,
    back: text(
      'settings with which a Pod does not start are rolled back automatically; the old ones are also in /var/lib/kvorum/manifests-before',
    ),
    effects: [],
  };
}

/** Lines for `status.sh` on a master, which print how the add-ons differ from the settings. */
export function askForAddons(cluster: ClusterVersion, accepted: AddonSettings): string {
  return listAddons(cluster, accepted)
    .map(({ plan }) => BASH.lines('ask_for_addon', { plan }))
    .join('\n');
}
