/** The container images of a cluster. They have upstream's names and paths, but are made of the reference programs. */
import { readdirSync, realpathSync } from 'node:fs';
import { basename, join } from 'node:path';

import { must } from '../judges/run';
import { judge } from '../judges/shared';
import { buildLayer } from './layers';
import type { Layer } from './layers';
import { binaryOf, ETCD_IMAGES } from './releases';
import type { Binary, LabRelease } from './releases';

export interface Image {
  /** Its repository, without the registry: one registry mirrors all. */
  readonly name: string;
  readonly tag: string;
  readonly layers: readonly Layer[];
  readonly entrypoint?: readonly string[];
  readonly command?: readonly string[];
  readonly user?: string;
}

/** An image for test Pods. */
export const BUSYBOX_IMAGE = 'docker.io/library/busybox:lab';

// Not imported from the library, so that a wrong name or tag there fails to pull.
const FLANNEL_IMAGES = ['ghcr.io/flannel-io/flannel:v0.28.9', 'ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel3'];
/** An image with a shell and curl. */
export const CURL_IMAGE = 'docker.io/curlimages/curl:8.14.1';

const XTABLES = '/usr/lib/x86_64-linux-gnu/xtables';
const script = (name: string): string => join(__dirname, `${name}.sh`);

export async function listImages(release: LabRelease): Promise<readonly Image[]> {
  const list = await must(binaryOf(release, 'kubeadm'), [
    'config',
    'images',
    'list',
    `--kubernetes-version=${release}`,
  ]);
  const images: Image[] = [];
  for (const reference of [...list.trim().split('\n'), ...FLANNEL_IMAGES, CURL_IMAGE, BUSYBOX_IMAGE]) {
    const [name = '', tag = ''] = reference.slice(reference.indexOf('/') + 1).split(':');
    if (name !== 'etcd') images.push({ name, tag, ...(await buildImage(basename(name), release)) });
  }
  // The tag comes from the binaries, so a cluster that asks for another version fails to pull.
  for (const programs of ETCD_IMAGES[release]) {
    const [version] = /[\d.]+/.exec(await must(judge(programs.etcd), ['--version']))!;
    const files = Object.entries(programs).map(([name, one]) => [`usr/local/bin/${name}`, realpathSync(judge(one))]);
    images.push({
      name: 'etcd',
      tag: `${version}-0`,
      layers: [await buildLayer({ binaries: Object.fromEntries(files) })],
    });
  }
  return images;
}

async function buildImage(name: string, release: LabRelease): Promise<Omit<Image, 'name' | 'tag'>> {
  const withBinaries = (...names: readonly Binary[]): Promise<Layer> =>
    buildLayer({ binaries: Object.fromEntries(names.map((one) => [`usr/local/bin/${one}`, binaryOf(release, one)])) });
  const withShim = (binary: string): Promise<Layer> =>
    buildLayer({
      binaries: { [`opt/${name}`]: binary },
      files: { [`usr/local/bin/${name}`]: script(`shims/${name}`) },
    });

  switch (name) {
    case 'kube-apiserver':
    case 'kube-controller-manager':
    case 'kube-scheduler':
      return { layers: [await withBinaries(name)] };
    case 'kube-proxy':
      return { layers: [await busybox(), await iptables(), await withShim(binaryOf(release, name))] };
    case 'coredns':
      return { layers: [await busybox(), await withShim(judge(name))], entrypoint: ['/usr/local/bin/coredns'] };
    case 'flannel': {
      const binaries = { 'opt/bin/flanneld': judge('flanneld'), 'opt/bin/install-conf': judge('install-conf') };
      return { layers: [await busybox(), await iptables(), await buildLayer({ binaries })] };
    }
    case 'flannel-cni-plugin':
      return { layers: [await busybox(), await buildLayer({ files: { flannel: script('shims/flannel') } })] };
    case 'pause':
      return {
        layers: [await busybox(), await buildLayer({ files: { pause: script('pause') } })],
        entrypoint: ['/pause'],
      };
    case 'curl': {
      // Like upstream's, it does not run as root unless the Pod says so.
      const texts = { 'etc/passwd': 'root:x:0:0::/:/bin/sh\ncurl_user:x:100:101::/:/bin/sh\n' };
      const curl = await buildLayer({ binaries: { 'usr/local/bin/curl': judge('curl') }, texts });
      return { layers: [await busybox(), curl], entrypoint: ['curl'], user: 'curl_user' };
    }
    case 'busybox':
      return { layers: [await busybox()] };
    default:
      throw new Error(`the lab cannot build the image ${name}`);
  }
}

/** BusyBox with its applets in /bin. */
export async function busybox(): Promise<Layer> {
  const applets = (await must(judge('busybox'), ['--list'])).split('\n').filter((name) => !/^(busybox)?$/.test(name));
  return buildLayer({
    binaries: { 'bin/busybox': judge('busybox') },
    links: Object.fromEntries(applets.map((name) => [`bin/${name}`, 'busybox'])),
  });
}

/** This machine's iptables with the nft backend, nft and conntrack. */
function iptables(): Promise<Layer> {
  const commands = ['iptables', 'ip6tables'].flatMap((name) => [name, `${name}-save`, `${name}-restore`]);
  return buildLayer({
    binaries: {
      'usr/local/bin/xtables-nft-multi': '/usr/sbin/xtables-nft-multi',
      'usr/local/bin/nft': judge('nft'),
      'usr/local/bin/conntrack': judge('conntrack'),
      ...Object.fromEntries(readdirSync(XTABLES).map((name) => [join(XTABLES, name), join(XTABLES, name)])),
    },
    links: Object.fromEntries(commands.map((name) => [`usr/local/bin/${name}`, 'xtables-nft-multi'])),
  });
}
