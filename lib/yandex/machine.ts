import type { TerraformResourceLifecycle } from 'cdktf';
import type { Construct } from 'constructs';

import { setStateAddress } from '../terraform/state-address';
import { readFromFile, UserDataFile } from '../terraform/user-data';
import { ComputeInstance } from './bindings/compute/compute-instance';
import type { ComputeInstanceSecondaryDisk } from './bindings/compute/compute-instance-disks';
import { checkZone } from './full-zone';
import type { YandexMachineProps, YandexSavings } from './machine-props';
import { ANY_ADDRESS, BOOT_DISK_SIZE, DISK_TYPE, PLATFORM } from './machine-props';

/** The metadata service issues no token. */
const CLOSED = 2;
const OPEN = 1;

const SERIAL_CONSOLE = 'serial-port-enable';

/**
 * Creates the machine of a host.
 *
 * The machine is destroyed only with `replacing`, not for a newer image, another boot disk size or host name, or
 * different user data. The plan fails for any other change that would destroy it.
 *
 * @param scope The construct of the host. The machine is its child `Resource`.
 * @param secondaryDisk Disks that are created separately.
 */
export function makeMachine(
  scope: Construct,
  props: YandexMachineProps & YandexSavings,
  secondaryDisk?: readonly ComputeInstanceSecondaryDisk[],
): ComputeInstance {
  const { cluster, host, subnet, serviceAccountId, placementGroupId, publicAddress, preemptible } = props;
  const userData = userDataOf(scope, props);
  checkZone(scope, subnet.zone, 'subnet');
  const instance = new ComputeInstance(scope, 'Resource', {
    name: `${cluster}-${host}`,
    hostname: props.hostname ?? host,
    zone: subnet.zone,
    platformId: props.platform ?? PLATFORM,
    resources: { cores: props.cores, memory: props.memory, coreFraction: props.coreFraction },
    schedulingPolicy: preemptible === undefined ? undefined : { preemptible },
    bootDisk: {
      initializeParams: {
        imageId: props.imageId,
        size: props.bootDiskSize ?? BOOT_DISK_SIZE,
        type: props.diskType ?? DISK_TYPE,
      },
    },
    secondaryDisk,
    networkInterface: [
      {
        subnetId: subnet.id,
        ipAddress: props.address,
        securityGroupIds: props.securityGroupIds,
        nat: publicAddress === undefined ? undefined : true,
        natIpAddress: publicAddress === ANY_ADDRESS ? undefined : publicAddress,
      },
    ],
    metadata: {
      [SERIAL_CONSOLE]: props.serialConsole === true ? '1' : '0',
      ...(userData === undefined ? {} : { 'user-data': userData }),
    },
    metadataOptions: { gceHttpToken: serviceAccountId === undefined ? CLOSED : OPEN },
    placementPolicy: placementGroupId === undefined ? undefined : { placementGroupId },
    serviceAccountId,
    labels: props.labels,
    allowStoppingForUpdate: true,
    lifecycle: props.replacing === true ? REPLACED : props.keepsPlace === true ? KEPT_IN_PLACE : KEPT,
  });
  setStateAddress(instance, host);
  return instance;
}

// The provider cannot change these in place, and would also replace a machine whose boot disk was grown in the console.
const BOOT_DISK = ['image_id', 'size'].map((name) => `boot_disk[0].initialize_params[0].${name}`);
const PLACE = ['zone', 'network_interface[0].subnet_id', 'network_interface[0].ip_address'];

// Only a new machine gets user data. Updating an existing one would restore a config that has been erased.
const ALWAYS_IGNORED = ['metadata', 'hostname'];
const REPLACED: TerraformResourceLifecycle = { ignoreChanges: ALWAYS_IGNORED };
const KEPT: TerraformResourceLifecycle = { preventDestroy: true, ignoreChanges: [...ALWAYS_IGNORED, ...BOOT_DISK] };
const KEPT_IN_PLACE: TerraformResourceLifecycle = {
  ...KEPT,
  ignoreChanges: [...ALWAYS_IGNORED, ...BOOT_DISK, ...PLACE],
};

/** The arguments of a Terraform override that removes the user data from a machine. Its serial console stays as it is. */
export const WITHOUT_USER_DATA = {
  metadata: { [SERIAL_CONSOLE]: '0' },
  lifecycle: { ignore_changes: [`metadata["${SERIAL_CONSOLE}"]`, 'hostname', ...BOOT_DISK, ...PLACE] },
};

function userDataOf(scope: Construct, { host, userData, userDataFile }: YandexMachineProps): string | undefined {
  if (userDataFile !== undefined) return readFromFile(userDataFile);
  if (userData === undefined) return undefined;
  const path = `${host}.user-data`;
  new UserDataFile(scope, 'UserData', path, userData);
  return readFromFile(path);
}
