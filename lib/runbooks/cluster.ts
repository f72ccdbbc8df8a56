import type { EtcdVersion } from '../etcd/version';
import type { RunbookHost } from './host';
import type { RunbookText } from './text';
import { text } from './text';

/** The places of etcd on a host. */
export interface EtcdPlaces {
  /** The data directory. */
  readonly dataDir: string;
  /** Files of a client: the CA. */
  readonly ca: string;
  /** Its certificate. */
  readonly certificate: string;
  /** Its key. */
  readonly key: string;
  /** TCP port for clients. */
  readonly clientPort: number;
  /** TCP port for the other members. */
  readonly peerPort: number;
}

const PKI = '/etc/kubernetes/pki/etcd';

/** The places of an etcd that is a static Pod. */
export const STATIC_POD: EtcdPlaces = {
  dataDir: '/var/lib/etcd',
  ca: `${PKI}/ca.crt`,
  certificate: `${PKI}/healthcheck-client.crt`,
  key: `${PKI}/healthcheck-client.key`,
  clientPort: 2379,
  peerPort: 2380,
};

/** The questions of `status.sh` that only one platform asks. Lines for bash. */
export interface StatusParts {
  /** The columns of its table between those of etcd and the days that certificates last. */
  readonly columns: readonly string[];
  /** Lines for a host. Each prints a word and its value. */
  readonly questions: string;
  /** Lines for each host that judge its answers. */
  readonly verdict: string;
  /** Lines that judge all answers together. */
  readonly afterwards: string;
  /**
   * Two functions. `renewal` says what to do about certificates of `$host` that have ended, or soon will; `put_back PROGRAM`, what starts
   * a program there as it is planned.
   */
  readonly renewal: string;
}

/** The parts of scripts that depend on the platform. */
export interface ScriptParts {
  /** Folders on a host with more programs, as `PATH` has them; undefined for none. */
  readonly programs: string | undefined;
  /**
   * Commands with which a host tells its own name and address, where only the API knows the addresses; undefined if the program
   * does.
   */
  readonly itself: { readonly name: string; readonly address: string } | undefined;
  /** A sentence at the top of each runbook; undefined for none. */
  readonly notice?: RunbookText | undefined;
  /** The parts of `status.sh`. */
  readonly status: StatusParts;
}

/**
 * The notice for a cluster whose release is newer than the runbooks know; undefined for any other.
 *
 * @param newest The newest minor version of the product that they know.
 */
export function newerReleaseNotice(product: string, version: string, newest: number): RunbookText | undefined {
  if (Number(version.split('.')[1]) <= newest) return undefined;
  return text(
    'Written for {product} {known}, the newest release that this version of kvorum knows. Read the release notes of {version} first.',
    { product, known: `1.${newest}`, version },
  );
}

/** Everything that runbooks know of a cluster. */
export interface ClusterData {
  readonly name: string;
  readonly etcd: EtcdVersion;
  readonly masters: readonly RunbookHost[];
  readonly workers: readonly RunbookHost[];
  readonly places: EtcdPlaces;
  /** The unit of systemd that runs etcd; undefined if it is a static Pod of a master. */
  readonly unit?: string | undefined;
  /** The URLs of an etcd that is not on the masters; undefined if each master has a member. */
  readonly etcdServers?: readonly string[] | undefined;
  /** The name of a host that has an etcd member and no API server; undefined if there is none. */
  readonly arbiter?: string | undefined;
  readonly parts: ScriptParts;
}

/**
 * A cluster as its runbooks see it: its hosts, its versions, and where things are on them. Plain data without secrets. Each platform
 * has its own class.
 */
export abstract class RunbookCluster {
  /** The name of the cluster. */
  public readonly name: string;
  /** The version of etcd. */
  public readonly etcd: EtcdVersion;
  /** The masters, and the etcd arbiter as the last one where there is one; or the machines of an external etcd. */
  public readonly masters: readonly RunbookHost[];
  /** The other hosts. */
  public readonly workers: readonly RunbookHost[];
  /** Where etcd has its things on a host. */
  public readonly places: EtcdPlaces;
  /** The unit of etcd; undefined if it is a static Pod. */
  public readonly unit: string | undefined;
  /** The URLs of an etcd that is not on the masters, for its API servers; undefined if each master has a member. */
  public readonly etcdServers: readonly string[] | undefined;
  /** The name of the etcd arbiter; undefined if there is none. */
  public readonly arbiter: string | undefined;
  /** The parts of scripts that depend on the platform. */
  public readonly parts: ScriptParts;

  protected constructor({ name, etcd, masters, workers, places, unit, etcdServers, arbiter, parts }: ClusterData) {
    this.name = name;
    this.etcd = etcd;
    this.masters = masters;
    this.workers = workers;
    this.places = places;
    this.unit = unit;
    this.etcdServers = etcdServers;
    this.arbiter = arbiter;
    this.parts = parts;
  }

  /** What only the platform knows, as plain data. */
  protected abstract platform(): Readonly<Record<string, unknown>>;

  /** Whether the hosts with etcd are masters of a Kubernetes cluster. */
  public get hasKubernetes(): boolean {
    return this.unit === undefined;
  }

  /** Whether `masters` carry the etcd members. */
  public get hasEtcd(): boolean {
    return this.etcdServers === undefined;
  }

  /** The names of all masters, and of the etcd arbiter. */
  public get masterNames(): readonly string[] {
    return this.masters.map(({ name }) => name);
  }

  /** The names of the masters without the etcd arbiter, which has no API server. */
  public get mastersWithApi(): readonly string[] {
    return this.masterNames.filter((name) => name !== this.arbiter);
  }

  /** A host by its name; undefined when there is none. */
  public host(name: string): RunbookHost | undefined {
    return [...this.masters, ...this.workers].find((host) => host.name === name);
  }

  /** The URL of a member for the other members. The address may be a variable of the shell. */
  public peerUrl(address: string): string {
    return `https://${address}:${this.places.peerPort}`;
  }

  /** The cluster as plain data, always in the same order: equal clusters have equal JSON. */
  public toJSON(): Readonly<Record<string, unknown>> {
    const { name, etcd, masters, workers, places, unit, etcdServers } = this;
    const plain = (hosts: readonly RunbookHost[]): readonly RunbookHost[] =>
      hosts.map((host) => ({ name: host.name, address: host.address }));
    return {
      ...{ name, etcd: etcd.version, ...this.platform(), unit },
      ...{ masters: plain(masters), workers: plain(workers), places, etcdServers },
    };
  }
}
