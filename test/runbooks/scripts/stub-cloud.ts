/** A Deckhouse cluster in a cloud on stub hosts, for the dhctl stand-in. Its objects are files in `cloud/`. */
import { rmSync } from 'node:fs';

import { load } from 'js-yaml';

import type { Cloud, KnownMaster, MasterSettings } from '../../judges/deckhouse/dhctl-commands';
import { hosts } from '../shapes';
import type { StubHosts } from './stub-hosts';

/** `merge PATCH` patches the document on standard input, and `get PATH` prints a field of it. Documents are stored as JSON. */
const JSON_TOOL = `
const [action, value] = process.argv.slice(2);
const merge = (old, patch) => patch?.constructor !== Object ? patch
  : { ...old, ...Object.fromEntries(Object.entries(patch).map(([key, one]) => [key, merge(old?.[key], one)])) };
const document = JSON.parse(require('fs').readFileSync(0, 'utf8'));
const result = action === 'merge' ? merge(document, JSON.parse(value)) : value.split('.').reduce((one, key) => one?.[key], document);
process.stdout.write(JSON.stringify(result) ?? '');
`;

const KUBECTL = `*'get deployment deckhouse '*/version*) cat "$LAB/cloud/version" ;;
*'get deployment deckhouse '*/edition*) printf EE ;;
*'get deployment terraform-auto-converger '*) cat "$LAB/cloud/converger" 2> /dev/null || true ;;
*'get --raw /version' | *'get --raw /readyz') ;;
*'get lease d8-converge-lock '*) cat "$LAB/cloud/lease" 2> /dev/null || true ;;
*'get moduleconfig terraform-manager '*autoConvergerEnabled*) if [ -e "$LAB/cloud/paused" ]; then printf false; fi ;;
*'get moduleconfig terraform-manager '*annotations*) cat "$LAB/cloud/paused" 2> /dev/null || true ;;
*'get moduleconfig terraform-manager '*) echo moduleconfig/terraform-manager ;;
*'patch moduleconfig terraform-manager '*:false*) all=$* && all=\${all#*converger?:?} && printf %s "\${all%%\\"*}" > "$LAB/cloud/paused" ;;
*'patch moduleconfig terraform-manager '*) rm "$LAB/cloud/paused" ;;
*'get secret d8-provider-cluster-configuration '*' -o name') if [ -e "$LAB/cloud/secret" ]; then echo secret/old; fi ;;
*'get secret d8-provider-cluster-configuration '*) base64 < "$LAB/cloud/secret" ;;
*'patch --local '*' -o yaml') all=$* && all=\${all#*--patch=} && node "$LAB/cloud/json.cjs" merge "\${all% -o yaml}" ;;
*'patch --local '*) all=$* && all=\${all#*jsonpath=??} && node "$LAB/cloud/json.cjs" get "\${all%?}" ;;
*'get moduleconfig cloud-provider-yandex '*cloudID*) cat "$LAB/cloud/cloud-id" 2> /dev/null || true ;;
*'get nodegroup master '*classReference*) if [ -e "$LAB/cloud/objects" ]; then printf YandexInstanceClass/master-a1; else printf /; fi ;;
*'get nodegroup master '*) for end in min max; do node "$LAB/cloud/json.cjs" get "spec.cloudInstances.\${end}PerZone" < "$LAB/cloud/objects"; echo; done | xargs ;;
*'get YandexInstanceClass/master-a1 '*) node "$LAB/cloud/json.cjs" get spec < "$LAB/cloud/objects" ;;
*'patch nodegroup master '* | *'patch YandexInstanceClass/master-a1 '* | *'patch moduleconfig cloud-provider-yandex '*)
  all=$* && all=$(node "$LAB/cloud/json.cjs" merge "\${all#*--patch=}" < "$LAB/cloud/objects") && echo "$all" > "$LAB/cloud/objects" ;;
*'get nodes -l node-role.kubernetes.io/control-plane -o name') sed 's#^\\([^ ]*\\) .*#node/\\1#' "$LAB/nodes" ;;
*'get node master-'*) all=$* && name=\${all#*get node } && read -r name address < <(grep "^\${name%% *} " "$LAB/nodes") || exit 0
  if [[ $all = *'-o name' ]]; then echo "node/$name"
  elif [[ $all = *ExternalIP* || $all = *'addresses[*]'* ]]; then echo "192.0.2.\${address##*.}"
  else echo "True $address"; fi ;;`;

interface MigratedObjects {
  readonly spec: { readonly imageID: string; readonly cloudInstances: { readonly minPerZone: number } };
}

export class StubCloud implements Cloud {
  /** What has happened to machines, in order. */
  public readonly changes: string[] = [];
  private readonly known = new Map<string, KnownMaster>();

  /** @param version The running Deckhouse version. */
  public constructor(
    private readonly world: StubHosts,
    replicas: number,
    version: string,
  ) {
    world.override('kubectl', KUBECTL);
    world.keep('cloud/json.cjs', JSON_TOOL);
    world.keep('cloud/version', version);
    const masterNodeGroup = { replicas, instanceClass: { cores: 4, imageID: 'old' } };
    const provider = { serviceAccountJSON: 'cloud-key' };
    world.keep('cloud/secret', JSON.stringify({ kind: 'YandexClusterConfiguration', provider, masterNodeGroup }));
    for (const { name, address } of hosts(5)) world.write(address, 'var/lib/bashible/discovered-node-name', name);
    for (const { name } of hosts(replicas)) this.known.set(name, { image: 'old', exists: true });
    this.publish();
  }

  /** Whether the hourly converge is disabled. */
  public get isPaused(): boolean {
    return this.world.find('cloud/paused') !== undefined;
  }

  /** Moves the settings to the objects of 1.78, which share one document here. */
  public migrate(keepsSecret: boolean): void {
    const cloudInstances = { minPerZone: this.known.size, maxPerZone: this.known.size };
    this.world.keep('cloud/objects', JSON.stringify({ spec: { imageID: 'old', cloudInstances } }));
    if (!keepsSecret) this.world.remove('cloud/secret');
  }

  public nameOf(index: number): string {
    return `master-${index + 1}`;
  }

  public readConfiguration(): Promise<string> {
    return Promise.resolve(this.world.find('cloud/secret')!);
  }

  public writeConfiguration(text: string): Promise<void> {
    return Promise.resolve(this.world.keep('cloud/secret', JSON.stringify(load(text))));
  }

  /** After a migration, the image in the old Secret is ignored, but its number of masters wins. */
  public settings(): Promise<MasterSettings> {
    const read = (name: string): unknown => JSON.parse(this.world.find(`cloud/${name}`) ?? '{}');
    const { masterNodeGroup: old } = read('secret') as { masterNodeGroup?: MasterSettings };
    const { spec } = read('objects') as Partial<MigratedObjects>;
    if (spec === undefined) return Promise.resolve(old!);
    return Promise.resolve({ replicas: old?.replicas ?? spec.cloudInstances.minPerZone, instanceClass: spec });
  }

  public masters(): Promise<ReadonlyMap<string, KnownMaster>> {
    return Promise.resolve(this.known);
  }

  public create(name: string, image: string): Promise<void> {
    this.changes.push(`create ${name}`);
    this.known.set(name, { image, exists: true });
    return Promise.resolve(this.publish());
  }

  public destroy(name: string): Promise<void> {
    this.changes.push(`destroy ${name}`);
    this.known.set(name, { ...this.known.get(name)!, exists: false });
    return Promise.resolve(this.publish());
  }

  public forget(name: string): Promise<void> {
    this.known.delete(name);
    return Promise.resolve();
  }

  public isLocked(): Promise<boolean> {
    const [renewed = ''] = this.world.find('cloud/lease')?.split(' ') ?? [];
    return Promise.resolve(Date.now() - Date.parse(renewed) < 300_000);
  }

  public setLock(isHeld: boolean, renewed = new Date()): Promise<void> {
    if (isHeld) this.world.keep('cloud/lease', `${renewed.toISOString().replace('Z', '000Z')} 300`);
    else rmSync(this.world.path('cloud/lease'));
    return Promise.resolve();
  }

  /** Shows the machines that exist as hosts, etcd members and nodes. */
  private publish(): void {
    const running = hosts(5).filter(({ name }) => this.known.get(name)?.exists);
    for (const { name, address } of hosts(5)) {
      const master = this.known.get(name);
      this.world.power(address, master?.exists === true);
      this.world.write(address, 'installed', master?.image === 'old' ? '0' : '2000000000');
    }
    this.world.knowMembers(running);
    this.world.keep('nodes', running.map(({ name, address }) => `${name} ${address}\n`).join(''));
  }
}
