/** The releases that a channel brings, on a real API server, and the part of Deckhouse that installs an approved one. */
import { until } from '../run';
import type { StaticPlatform } from './static-platform';

const TEXT = { type: 'string' };
const KIND = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'deckhousereleases.deckhouse.io' },
  spec: {
    group: 'deckhouse.io',
    scope: 'Cluster',
    names: { plural: 'deckhousereleases', singular: 'deckhouserelease', kind: 'DeckhouseRelease' },
    versions: [
      {
        ...{ name: 'v1alpha1', served: true, storage: true, subresources: { status: {} } },
        schema: {
          openAPIV3Schema: {
            type: 'object',
            properties: {
              approved: { type: 'boolean', default: false },
              spec: { type: 'object', properties: { version: TEXT } },
              status: { type: 'object', properties: { phase: TEXT, message: TEXT } },
            },
          },
        },
      },
    ],
  },
};

/** Subscribes the cluster to a release channel. */
export async function setChannel(platform: StaticPlatform, releaseChannel: string): Promise<void> {
  const config = { apiVersion: 'deckhouse.io/v1alpha1', kind: 'ModuleConfig', metadata: { name: 'deckhouse' } };
  await platform.kubectl(['apply', '--filename=-'], { ...config, spec: { version: 1, settings: { releaseChannel } } });
}

/** A release that the channel has brought waits for an approval. Without a channel, Deckhouse does not look for one. */
export async function bringRelease(platform: StaticPlatform, version: string): Promise<void> {
  const channel = ['get', 'moduleconfig', 'deckhouse', '--ignore-not-found', '-o', 'jsonpath={..releaseChannel}'];
  if ((await platform.kubectl(channel)) === '') throw new Error(`no release channel brings ${version}`);
  await platform.kubectl(['apply', '--filename=-'], KIND);
  await platform.kubectl(['wait', '--for=condition=Established', `crd/${KIND.metadata.name}`]);
  const release = { apiVersion: 'deckhouse.io/v1alpha1', kind: 'DeckhouseRelease', metadata: { name: version } };
  await platform.kubectl(['apply', '--filename=-'], { ...release, spec: { version } });
  await setPhase(platform, version, 'Pending', 'waiting for manual approval');
}

/** Installs it once it is approved. */
export async function installRelease(platform: StaticPlatform, version: string): Promise<void> {
  const approved = ['get', 'deckhouserelease', version, '-o', 'jsonpath={.approved}'];
  await until(`${version} is approved`, async () => (await platform.kubectl(approved)) === 'true');
  await platform.useControlPlaneNodes();
  await setPhase(platform, version, 'Deployed', '');
}

async function setPhase(platform: StaticPlatform, version: string, phase: string, message: string): Promise<void> {
  const patch = JSON.stringify({ status: { phase, message } });
  await platform.kubectl([
    'patch',
    'deckhouserelease',
    version,
    '--subresource=status',
    '--type=merge',
    `--patch=${patch}`,
  ]);
}
