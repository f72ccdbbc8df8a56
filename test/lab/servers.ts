/** The file server and the image registry at a lab's gateway. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';

import { must, until } from '../judges/run';
import { judge } from '../judges/shared';
import { sha256 } from './cache';
import { startDaemon } from './daemon';
import { link, write } from './files';
import { listImages } from './images';
import type { Image } from './images';
import { inNamespace } from './network';
import type { Network } from './network';
import { buildDownloads } from './releases';
import type { LabRelease } from './releases';

const OCI = 'application/vnd.oci.image';

export class Servers {
  /** The folder that the file server serves. */
  public readonly files: string;
  /** The root folder of the registry's storage. */
  public readonly storage: string;
  /** The `mirror` for `KubernetesPrograms.release`. */
  public readonly releaseMirror: string;
  /** The `mirrors` for a container runtime. */
  public readonly registryMirrors: readonly { registry: string; mirror: string; plainHttp: true }[];

  public constructor(
    private readonly folder: string,
    private readonly network: Network,
  ) {
    this.files = join(folder, 'files');
    this.storage = folder;
    this.releaseMirror = `http://${network.gateway}/release`;
    this.registryMirrors = ['registry.k8s.io', 'ghcr.io', 'docker.io'].map((registry) => ({
      registry,
      mirror: `${network.gateway}:5000`,
      plainHttp: true,
    }));
  }

  public async start(): Promise<void> {
    const { gateway, namespace } = this.network;
    const config = join(this.folder, 'registry.yaml');
    const storage = { filesystem: { rootdirectory: this.storage } };
    write(config, JSON.stringify({ version: '0.1', http: { addr: `${gateway}:5000` }, storage }));
    mkdirSync(this.files, { recursive: true });
    const commands = {
      registry: [judge('docker-registry'), 'serve', config],
      files: [judge('busybox'), 'httpd', '-f', '-vv', '-p', `${gateway}:80`, '-h', this.files],
    };
    for (const [name, command] of Object.entries(commands)) {
      startDaemon('ip', inNamespace(namespace, ...command), join(this.folder, `${name}.log`));
    }
    await until(`the servers listen (logs: ${this.folder})`, async () => {
      const sockets = await must('ip', inNamespace(namespace, 'ss', '-Hlnt'));
      return sockets.includes(':80 ') && sockets.includes(':5000 ');
    });
  }

  /** Serves the binaries and the images of a Kubernetes release. */
  public async publish(release: LabRelease): Promise<void> {
    link(join(this.files, `release/v${release}/bin/linux/amd64`), await buildDownloads(release));
    for (const image of await listImages(release)) this.addImage(image);
  }

  /** Serves an image. It writes into the registry's storage, so that layers can be links into the cache instead of uploaded copies. */
  public addImage({ name, tag, layers, entrypoint, command, user }: Image): void {
    const storage = join(this.storage, 'docker/registry/v2');
    const repository = join(storage, 'repositories', name);
    const blobFile = (hash: string): string => join(storage, 'blobs/sha256', hash.slice(0, 2), hash, 'data');
    const register = (path: string, hash: string): void => write(join(repository, path, 'link'), `sha256:${hash}`);
    const describe = (type: string, hash: string, size: number) => {
      register(`_layers/sha256/${hash}`, hash);
      return { mediaType: `${OCI}.${type}`, digest: `sha256:${hash}`, size };
    };

    const parts = layers.map(({ archive, hash, size }) => {
      link(blobFile(hash), archive);
      return describe('layer.v1.tar', hash, size);
    });
    const config = JSON.stringify({
      architecture: 'amd64',
      os: 'linux',
      config: { Env: ['PATH=/usr/local/bin:/bin'], Entrypoint: entrypoint, Cmd: command, User: user },
      rootfs: { type: 'layers', diff_ids: parts.map(({ digest }) => digest) },
    });
    const manifest = JSON.stringify({
      schemaVersion: 2,
      mediaType: `${OCI}.manifest.v1+json`,
      config: describe('config.v1+json', sha256(config), config.length),
      layers: parts,
    });
    for (const content of [config, manifest]) write(blobFile(sha256(content)), content);
    register(`_manifests/revisions/sha256/${sha256(manifest)}`, sha256(manifest));
    register(`_manifests/tags/${tag}/current`, sha256(manifest));
  }
}
