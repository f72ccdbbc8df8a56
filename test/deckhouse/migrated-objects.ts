/** The objects that the migration of Deckhouse 1.78 prepares for a cluster in Yandex Cloud. */
import { PUBLIC_KEY } from './keys';

export const PROVIDER = { cloudID: 'b1g0example0cloud000', folderID: 'b1g0example0folder00' };
export const NODES = {
  layout: 'Standard',
  sshPublicKey: PUBLIC_KEY,
  nodeNetworkCIDR: '192.0.2.0/24',
  existingNetworkID: 'enp0example0network0',
  zones: ['ru-central1-a', 'ru-central1-d', 'ru-central1-e'],
};
/** The suffix is the start of the SHA-256 of the group's name. */
export const CLASSES = { master: 'master-fc613b4dfd67', 'front-end': 'front-end-46e8bf80dc1b' };

const SPEC = {
  cores: 4,
  memory: 8192,
  imageID: 'fd80example0image000',
  platformID: 'standard-v3',
  diskType: 'network-ssd',
};

export function migratedObjects(classes = CLASSES): any[] {
  const object = (kind: string, name: string, spec: object, version = 'v1') => ({
    apiVersion: `deckhouse.io/${version}`,
    kind,
    metadata: { name },
    spec,
  });
  const group = (name: keyof typeof CLASSES, count: number, zones: string[], more = {}) => {
    const classReference = { kind: 'YandexInstanceClass', name: classes[name] };
    const cloudInstances = { classReference, minPerZone: count, maxPerZone: count, zones };
    return [
      object('NodeGroup', name, { nodeType: 'CloudPermanent', cloudInstances, ...more }),
      object('YandexInstanceClass', classes[name], { ...SPEC }),
    ];
  };
  const parameters = { ...NODES, dhcpOptions: {}, withNATInstance: { natInstanceResources: {} } };
  const settings = { provider: { parameters: PROVIDER }, nodes: { parameters } };
  const labels = { 'node-role.kubernetes.io/control-plane': '', 'node-role.kubernetes.io/master': '' };
  return [
    object('ModuleConfig', 'cloud-provider-yandex', { enabled: true, version: 2, settings }, 'v1alpha1'),
    ...group('master', 3, NODES.zones, { nodeTemplate: { labels } }),
    ...group('front-end', 1, ['ru-central1-a']),
  ];
}
