import type { TerraformResourceLifecycle } from 'cdktf';
import { Construct } from 'constructs';

import { pathOf } from '../core/construct-path';
import type { Diagnostic } from '../core/errors/diagnostic';
import { Findings } from '../core/errors/findings';
import { orRollback } from '../core/errors/rollback';
import { checkProps } from '../core/schema/props';
import { atMostOneOf, flag, integer, object, optional } from '../core/schema/schema';
import { setStateAddress } from '../terraform/state-address';
import { ComputeDisk } from './bindings/compute/compute-disk';
import type { ComputeInstance } from './bindings/compute/compute-instance';
import { CLOUD } from './codes';
import { DISK_STEP } from './facts/disks';
import type { YandexZone } from './facts/zones';
import { makeMachine } from './machine';
import type { MasterInstanceProps } from './machine-props';
import { DISK_TYPE, ETCD, MACHINE_FIELDS, validateMachine, validateStep } from './machine-props';
import { checkMasters } from './masters-together';

const PROPS = object<MasterInstanceProps>(
  {
    ...MACHINE_FIELDS,
    etcdDiskSize: optional(integer({ min: 1, unit: 'GB' })),
    replacingDisk: optional(flag()),
  },
  [atMostOneOf('userData', 'userDataFile')],
);

const LEAST_ETCD_DISK = 32;

/**
 * A master in Yandex Cloud: a machine, and a separate etcd disk that outlives it.
 *
 * It creates a ComputeInstance and a ComputeDisk in the stack of its scope. Give each master a separate stack, because
 * Terraform changes everything in a stack at once. No plan destroys either of them, except for the machine with
 * `replacing`. On the machine, the disk is `/dev/disk/by-id/virtio-etcd`.
 */
export class MasterInstance extends Construct {
  /** The etcd disk on the machine. */
  public static readonly etcdDevice = '/dev/disk/by-id/virtio-etcd';

  /** Host name. */
  public readonly host: string;
  /** Address of the machine. */
  public readonly address: string;
  /** Zone of the machine. */
  public readonly zone: YandexZone;
  private readonly instance: ComputeInstance;

  /** @throws KV12xx, KV7002, KV7003, KV7102, KV7110, KV7111 with all problems in one error. */
  public constructor(scope: Construct, id: string, props: MasterInstanceProps) {
    const given = checkProps(pathOf(scope, id), PROPS, props, validateMaster);
    super(scope, id);
    this.host = given.host;
    this.address = given.address;
    this.zone = given.subnet.zone;
    this.instance = orRollback(this, () => this.make(given));
    checkMasters(this, given);
  }

  /** ID of the machine in the cloud. */
  public get instanceId(): string {
    return this.instance.id;
  }

  /**
   * The public address of the machine, if it has one.
   *
   * @internal
   */
  public get _publicAddress(): string {
    return this.instance.networkInterface.get(0).natIpAddress;
  }

  private make(props: MasterInstanceProps): ComputeInstance {
    const { cluster, host, subnet, labels, diskType = DISK_TYPE } = props;
    const size = etcdDiskSizeOf(props);
    const disk = new ComputeDisk(this, 'EtcdDisk', {
      name: `${cluster}-${host}${ETCD}`,
      zone: subnet.zone,
      type: diskType,
      size,
      labels,
      lifecycle: lifecycleOf(props),
    });
    setStateAddress(disk, `${host}${ETCD}`);
    if (size < LEAST_ETCD_DISK) {
      const details = {
        message: 'the disk is too small to be fast enough for etcd',
        given: `${size} GB`,
        allowed: `at least ${LEAST_ETCD_DISK} GB`,
      };
      Findings.of(this).report(CLOUD.etcdDisk, { ...details, property: 'etcdDiskSize' });
    }
    return makeMachine(this, props, [{ diskId: disk.id, deviceName: 'etcd', autoDelete: false }]);
  }
}

function lifecycleOf({ replacing, replacingDisk, keepsPlace }: MasterInstanceProps): TerraformResourceLifecycle {
  return {
    preventDestroy: !(replacing === true && replacingDisk === true),
    ...(keepsPlace === true && replacing !== true ? { ignoreChanges: ['zone'] } : {}),
  };
}

/** The size of the etcd disk, in GB. */
export function etcdDiskSizeOf({
  etcdDiskSize,
  diskType,
}: Pick<MasterInstanceProps, 'etcdDiskSize' | 'diskType'>): number {
  return etcdDiskSize ?? (validateStep(diskType, LEAST_ETCD_DISK, '').length > 0 ? DISK_STEP : LEAST_ETCD_DISK);
}

function validateMaster(props: MasterInstanceProps): readonly Diagnostic[] {
  return [...validateMachine(props), ...validateStep(props.diskType, etcdDiskSizeOf(props), 'etcdDiskSize')];
}
