import type { TerraformResourceLifecycle } from 'cdktf';
import type { Construct } from 'constructs';

import { setStateAddress } from '../terraform/state-address';
import { readFromFile, UserDataFile } from '../terraform/user-data';
import { ComputeInstance } from './bindings/compute/compute-instance';
import type { ComputeInstanceSecondaryDisk } from './bindings/compute/compute-instance-disks';
import { checkZone } from './full-zone';
import type { YandexMachineProps, YandexSavings } from './machine-props';
import { ANY_ADDRESS, BOOT_DISK_SIZE } from './machine-props';

/** The metadata service issues no token. */
const CLOSED = 2;
const OPEN = 1;

const METADATA = { 'serial-port-enable': '1' };

/**
 * Creates the machine of a host.
 *
 * The machine is destroyed only with `replacing`, not for a newer image or different user data. The plan fails for any
 * other change that would destroy it.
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
    hostname: host,
    zone: subnet.zone,
    platformId: props.platform ?? 'standard-v3',
    resources: { cores: props.cores, memory: props.memory, coreFraction: props.coreFraction },
    schedulingPolicy: preemptible === undefined ? undefined : { preemptible },
    bootDisk: {
      initializeParams: {
        imageId: props.imageId,
        size: props.bootDiskSize ?? BOOT_DISK_SIZE,
        type: props.diskType ?? 'network-ssd',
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
    metadata: { ...METADATA, ...(userData === undefined ? {} : { 'user-data': userData }) },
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

const IMAGE = 'boot_disk[0].initialize_params[0].image_id';
const PLACE = ['zone', 'network_interface[0].subnet_id', 'network_interface[0].ip_address'];

// Only a new machine gets user data. Updating an existing one would restore a config that has been erased.
const REPLACED: TerraformResourceLifecycle = { ignoreChanges: ['metadata'] };
const KEPT: TerraformResourceLifecycle = { preventDestroy: true, ignoreChanges: ['metadata', IMAGE] };
const KEPT_IN_PLACE: TerraformResourceLifecycle = { ...KEPT, ignoreChanges: ['metadata', IMAGE, ...PLACE] };

/** The arguments of a Terraform override that removes the user data from a machine. */
export const WITHOUT_USER_DATA = { metadata: METADATA, lifecycle: { ignore_changes: [IMAGE, ...PLACE] } };

function userDataOf(scope: Construct, { host, userData, userDataFile }: YandexMachineProps): string | undefined {
  if (userDataFile !== undefined) return readFromFile(userDataFile);
  if (userData === undefined) return undefined;
  const path = `${host}.user-data`;
  new UserDataFile(scope, 'UserData', path, userData);
  return readFromFile(path);
}
