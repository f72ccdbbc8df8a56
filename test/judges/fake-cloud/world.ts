/** The state of the fake cloud at one moment: see world.go. */
import { existsSync, readFileSync } from 'node:fs';

const GIGABYTE = 2 ** 30;

/** A resource in the JSON form of the cloud's API. */
export interface Resource {
  readonly id: string;
  readonly kind: string;
  readonly name?: string;
  readonly [field: string]: any;
}

export interface Disk {
  readonly id: string;
  /** A boot disk has none. */
  readonly name: string | undefined;
  /** In GB. */
  readonly size: number;
  readonly imageId: string | undefined;
}

export interface Instance {
  readonly id: string;
  /** Its name in the cloud, such as `prod-master-0`. */
  readonly name: string;
  readonly hostname: string;
  readonly status: 'RUNNING' | 'STOPPED';
  readonly privateAddress: string;
  readonly publicAddress: string | undefined;
  readonly subnetId: string;
  readonly securityGroupIds: readonly string[];
  readonly cores: number;
  /** In GB. */
  readonly memory: number;
  readonly bootDisk: Disk;
  /** By device name, such as `etcd`. */
  readonly secondaryDisks: Readonly<Record<string, Disk>>;
  readonly userData: string | undefined;
}

/** Sizes are in GB. A missing quota is unlimited. */
export type Quotas = Readonly<
  Partial<Record<'machines' | 'runningMachines' | 'cores' | 'memory' | 'disks' | 'ssd', number>>
>;

/** An operation that runs until a test ends it. */
export interface Operation {
  readonly id: string;
  /** As in the journal. */
  readonly entry: string;
}

export class World {
  /** Each change in order, such as `Stop Instance prod-master-0` or `REFUSED Update Instance prod-master-0 resourcesSpec`. */
  public readonly journal: readonly string[];
  /** The oldest first. */
  public readonly resources: readonly Resource[];
  /** The content of the files in Object Storage, by `BUCKET/KEY`. */
  public readonly files: Readonly<Record<string, string>>;
  public readonly quotas: Quotas;
  /** Those that are held. */
  public readonly operations: readonly Operation[];

  public constructor(file: string) {
    const saved = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
    const files = Object.entries<string>(saved.files ?? {});
    this.journal = saved.journal ?? [];
    this.resources = Object.values<Resource>(saved.resources ?? {}).sort((a, b) => serialOf(a) - serialOf(b));
    this.files = Object.fromEntries(files.map(([name, content]) => [name, Buffer.from(content, 'base64').toString()]));
    this.quotas = saved.quotas ?? {};
    this.operations = Object.values<Operation & { isDone: boolean }>(saved.operations ?? {}).filter(
      ({ isDone }) => !isDone,
    );
  }

  public get instances(): readonly Instance[] {
    return this.all('Instance').map((instance) => this.describeInstance(instance));
  }

  public get disks(): readonly Disk[] {
    return this.all('Disk').map(describeDisk);
  }

  /** The resources of a kind, such as `Subnet` or `NetworkLoadBalancer`. */
  public all(kind: string): readonly Resource[] {
    return this.resources.filter((resource) => resource.kind === kind);
  }

  /** The only resource of a kind that has this ID, name or host name. */
  public find(kind: string, key: string): Resource {
    const found = this.all(kind).filter(({ id, name, hostname }) => [id, name, hostname].includes(key));
    if (found.length !== 1) throw new Error(`the fake cloud has ${found.length} matches for ${kind} ${key}`);
    return found[0]!;
  }

  /** @param key Its ID, name or host name. */
  public instance(key: string): Instance {
    return this.describeInstance(this.find('Instance', key));
  }

  /** @param key Its ID or name. */
  public disk(key: string): Disk {
    return describeDisk(this.find('Disk', key));
  }

  private describeInstance(instance: Resource): Instance {
    const { subnetId, securityGroupIds, primaryV4Address } = instance.networkInterfaces[0];
    const attachments: readonly { deviceName?: string; diskId: string }[] = instance.secondaryDisks ?? [];
    return {
      id: instance.id,
      name: instance.name ?? '',
      hostname: instance.hostname,
      status: instance.status,
      privateAddress: primaryV4Address.address,
      publicAddress: primaryV4Address.oneToOneNat?.address,
      subnetId,
      securityGroupIds: securityGroupIds ?? [],
      cores: Number(instance.resources.cores),
      memory: Number(instance.resources.memory) / GIGABYTE,
      bootDisk: this.disk(instance.bootDisk.diskId),
      secondaryDisks: Object.fromEntries(
        attachments.map((one) => [one.deviceName ?? one.diskId, this.disk(one.diskId)]),
      ),
      userData: instance.metadata?.['user-data'],
    };
  }
}

const serialOf = ({ id }: Resource): number => Number(id.slice(3));

function describeDisk({ id, name, size, sourceImageId }: Resource): Disk {
  return { id, name, size: Number(size) / GIGABYTE, imageId: sourceImageId };
}
