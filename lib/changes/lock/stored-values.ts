import { digestOf } from '../../core/digest';

/**
 * The strings that the library stores in locks as values. They look like text, but they are identifiers: a lock is compared with
 * them, so they must never change. To change what users read, edit the labels below.
 */
export const STORED = {
  /** The option is not set. */
  none: 'none',
  stackedEtcd: 'on the masters',
  externalEtcd: 'outside the cluster',
  /** The API servers use this endpoint of an external etcd. */
  usedEndpoint: 'used',
  /** The API servers answer anonymous requests only on their health endpoints. */
  healthOnly: 'health checks only',
  /** The disk has the size of its image. */
  imageSize: 'as the image',
  cloudBalancer: 'cloud load balancer',
  externalBalancer: 'external load balancer',
} as const;

/** The stored value for a libvirt storage pool. */
export function storedPool(name: string, path: string): string {
  return `${name} in ${path}`;
}

/** The stored value for a secret that is not in the program. Its source may be a path, which a lock must not contain. */
export function storedSecretSource(placeholder: string): string {
  return `secret ${digestOf(placeholder, 8)}`;
}

/** The stored obstacle for a node group whose containerd gets files from a NodeGroupConfiguration. */
export function storedRuntimeObstacle(configuration: string, folder: string): string {
  return `refused while NodeGroupConfiguration ${configuration} writes to ${folder}: remove that first, and the files on the nodes`;
}

const RUNTIME_OBSTACLE = /^refused while NodeGroupConfiguration (\S+) writes to (\S+): /;

/** Labels by property. Other properties hold users' values, which are shown unchanged even if they equal an identifier. */
const VALUE_LABELS: readonly { readonly property: RegExp; readonly value: string; readonly label: string }[] = [
  { property: /^(?:audit|replacing)$/, value: STORED.none, label: 'none' },
  { property: /^etcd$/, value: STORED.stackedEtcd, label: 'on the masters' },
  { property: /^etcd$/, value: STORED.externalEtcd, label: 'outside the cluster' },
  { property: /^etcd\.external /, value: STORED.usedEndpoint, label: 'used' },
  { property: /^rootDiskSize$/, value: STORED.imageSize, label: 'size of the image' },
];

const BALANCER_LABELS: ReadonlyMap<string, string> = new Map([
  [STORED.cloudBalancer, 'cloud load balancer'],
  [STORED.externalBalancer, 'external load balancer'],
]);

/** The value of a property as the plan shows it. */
export function valueLabel(property: string, value: unknown): unknown {
  return VALUE_LABELS.find((row) => row.value === value && row.property.test(property))?.label ?? value;
}

/** The name of a route's load balancer as pictures and tables show it. Other strategies store the name itself. */
export function balancerLabel(balancer: string): string {
  return BALANCER_LABELS.get(balancer) ?? balancer;
}

/** An obstacle as the plan shows it. Other strategies store the message itself. */
export function obstacleLabel(obstacle: string): string {
  const [, configuration, folder] = RUNTIME_OBSTACLE.exec(obstacle) ?? [];
  if (configuration === undefined) return obstacle;
  return `refused while NodeGroupConfiguration ${configuration} writes to ${folder}: first remove it, and its files on the nodes`;
}
