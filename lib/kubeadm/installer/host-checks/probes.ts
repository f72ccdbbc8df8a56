import { fullImageName, IMAGE_PATTERN, tagOf } from '../../../core/values/image-name';
import type { HostDownload } from '../../../machine/downloads/downloads';
import { backupImages } from '../../configuration/etcd-backup';
import { clusterImages } from '../../hosts/images';
import type { ClusterPlan } from '../../props/cluster-plan';
import { containerdDownloads, toolDownloads } from '../../props/runtime/runtime-downloads';
import type { RegistryMirror } from '../../props/runtime/runtime-options';
import { exemptDestinations } from '../../props/runtime/runtime-proxy';

/** An image that stands for all images from its registry. */
export interface RegistryProbe {
  /** Its name, with the registry. */
  readonly image: string;
  /** Whether the cluster needs it to start. Otherwise only backups do. */
  readonly isRequired: boolean;
  /** The URLs to try, in the runtime's order: the mirrors, then the registry. */
  readonly urls: readonly string[];
}

/** A file that stands for all downloads from its folder. */
export type DownloadProbe = Pick<HostDownload, 'architecture' | 'target' | 'url'>;

/** One image from each registry that the hosts pull from. */
export function registryProbes(plan: ClusterPlan): readonly RegistryProbe[] {
  const { kubernetesVersion, imageRepository, toolImage, runtime } = plan.props;
  const { mirrors = [] } = runtime._source.options;
  const ofBackups = [...backupImages(plan.input, plan.props), ...(toolImage === undefined ? [] : [toolImage])];
  const images = [
    // A mirror that was filled for another version lacks this one.
    ...kubernetesVersion.images(imageRepository).filter((image) => image.includes('/kube-apiserver:')),
    ...clusterImages(plan).filter((image) => !ofBackups.includes(image)),
    ...ofBackups,
  ].filter((image) => IMAGE_PATTERN.pattern.test(image) && referenceOf(image) !== undefined);
  return firstOfEach(images, registryOf).map((image) => {
    const registry = registryOf(image);
    const repository = fullImageName(image)
      .slice(registry.length + 1)
      .replace(/[:@].*/, '');
    const manifest = `${repository}/manifests/${referenceOf(image)}`;
    const server = registry === 'docker.io' ? 'registry-1.docker.io' : registry;
    const copies = mirrors.filter((mirror) => mirror.registry === registry);
    return {
      image: fullImageName(image),
      isRequired: !ofBackups.includes(image),
      urls: [...copies.map((mirror) => mirrorUrl(mirror, manifest)), `https://${server}/v2/${manifest}`],
    };
  });
}

function registryOf(image: string): string {
  return fullImageName(image).replace(/\/.*/, '');
}

function referenceOf(image: string): string | undefined {
  return image.split('@')[1] ?? tagOf(image);
}

/** The probe sends no password, so a mirror with a login is only asked whether it is a registry. */
function mirrorUrl({ registry, mirror, plainHttp, login }: RegistryMirror, manifest: string): string {
  const [host, ...path] = mirror.split('/');
  const api = `${plainHttp === true ? 'http' : 'https'}://${host}/v2/`;
  return login === undefined ? `${api}${[...path, manifest].join('/')}?ns=${registry}` : api;
}

/** One file from each folder that the hosts download Kubernetes and the runtime from. */
export function downloadProbes({ props, hosts }: ClusterPlan): readonly DownloadProbe[] {
  const source = props.runtime._source;
  const os = hosts[0]?.machine?.os;
  const downloads = [
    ...props.programs._downloads(props.kubernetesVersion),
    ...(source.type === 'release' ? containerdDownloads(source.options) : []),
    ...(source.type === 'package' || os === undefined ? [] : toolDownloads(source.options, os)),
  ];
  // A user or a query can be a credential, and apply.sh is not a secret file.
  const open = downloads.filter(({ url }) => /^https?:\/\/[^/@]+\/[^?]*$/.test(url));
  return firstOfEach(open, ({ architecture, url }) => `${architecture} ${url.slice(0, url.lastIndexOf('/'))}`);
}

/** The servers among these URLs that the hosts reach without the program's proxy, in the syntax of curl. */
export function serversWithoutProxy({ props, hosts }: ClusterPlan, urls: readonly string[]): readonly string[] {
  const servers = new Set(urls.map((url) => /\/\/([^/:]+)/.exec(url)?.[1]));
  const inCluster = hosts
    .flatMap(({ name, address }) => [name, address.ifFixed ?? name])
    .filter((one) => servers.has(one));
  // Unlike the runtime, curl knows neither wildcards nor ports.
  const given = exemptDestinations(props.runtime._source.options).map((entry) => entry.replace(/^\*(?=\.)|:\d+$/g, ''));
  return [...new Set(['localhost', '127.0.0.1', ...inCluster, ...given])];
}

function firstOfEach<T>(items: readonly T[], keyOf: (item: T) => string): readonly T[] {
  return items.filter((item, i) => items.findIndex((other) => keyOf(other) === keyOf(item)) === i);
}
