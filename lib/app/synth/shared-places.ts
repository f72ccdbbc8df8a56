import { dirname, join } from 'node:path';

import type { IConstruct } from 'constructs';

import type { Finding } from '../../core';
import { asWarning } from '../../core/errors/finding-type';
import { claimsOf, nameOf, namingOf, shortNameOf } from '../../topology/cluster-name';
import { APP } from '../codes';
import type { OutputPlaces } from '../writer/output';
import { realPath } from '../writer/real-path';
import { manifestsFolderOf, namedClusters } from './manifests-folders';

/** A cluster, without a reference to its app. */
interface Holder {
  /** The folder of its files, which is the same in a second synth of the same cluster. */
  readonly id: string;
  readonly name: string;
  /** Its name in a message. */
  readonly label: string;
  readonly manifests: string;
  readonly isDeployed: boolean;
}

/** The manifests folders and the names that clusters have taken. */
export class SharedPlaces {
  /** A program may give each cluster its own app. */
  public static readonly OF_PROGRAM = new SharedPlaces();

  private readonly folders = new Map<string, Holder>();
  /** A cluster for each folder above a manifests folder. */
  private readonly below = new Map<string, Holder>();
  private readonly names = new Map<string, Holder>();

  /** Adds the clusters of an app, and reports what each shares with an earlier one. */
  public take(root: IConstruct, places: OutputPlaces): readonly Finding[] {
    const files = realPath(places.files);
    return namedClusters(root).flatMap((cluster) => {
      const name = nameOf(cluster);
      const holder = {
        id: join(files, name),
        name,
        label: `${cluster.node.path} (${join(places.files, name)})`,
        manifests: join(places.manifests, manifestsFolderOf(cluster)),
        isDeployed: namingOf(cluster)!.isDeployed,
      };
      return [...this.takeFolder(cluster, holder), ...this.takeNames(cluster, holder)];
    });
  }

  /** GitOps tools also read subfolders, so a folder inside another one is shared too. */
  private takeFolder(cluster: IConstruct, holder: Holder): readonly Finding[] {
    const own = realPath(holder.manifests);
    const above = foldersAbove(own);
    const other = [...[own, ...above].map((folder) => this.folders.get(folder)), this.below.get(own)].find(
      (one) => one !== undefined && one.id !== holder.id,
    );
    this.folders.getOrInsert(own, holder);
    for (const folder of above) this.below.getOrInsert(folder, holder);
    if (other === undefined) return [];
    const outer = other.manifests.length <= holder.manifests.length ? other : holder;
    const details = {
      message: `the manifests of ${other.name} and ${holder.name} are both in ${outer.manifests}, so kubectl or GitOps would mix them`,
      property: 'manifestsFolder',
      given: `${other.manifests}, ${holder.manifests}`,
      allowed: 'a separate folder for each cluster',
      fix:
        `set \`manifestsFolder: '${outer.name}'\` on ${outer.name}. If GitOps delivers ${outer.manifests}, change its path to ` +
        `${join(outer.manifests, outer.name)} in the same commit. To keep one folder, acknowledge this on the app`,
    };
    return [{ type: APP.clustersTogether, scope: cluster, details }];
  }

  private takeNames(cluster: IConstruct, holder: Holder): readonly Finding[] {
    const shared = claimsOf(cluster)
      .map(({ place, key }) => ({ place, other: this.names.getOrInsert(key, holder) }))
      .find(({ other }) => other.id !== holder.id);
    if (shared === undefined) return [];
    const { place, other } = shared;
    const fresh = [holder, other].find(({ isDeployed }) => !isDeployed);
    const details = {
      message: `the clusters ${other.label} and ${holder.label} use the same name in ${place}`,
      property: 'name',
      given: shortNameOf(cluster),
      allowed: 'a name that no other cluster uses there',
      fix:
        fresh === undefined
          ? 'both clusters are running, and keep their names: acknowledge this'
          : `give ${fresh.label} its own \`name\`, and its own \`prefix\` if it has one`,
    };
    return [{ type: fresh === undefined ? asWarning(APP.sharedName) : APP.sharedName, scope: cluster, details }];
  }
}

function foldersAbove(folder: string): readonly string[] {
  const parent = dirname(folder);
  return parent === folder ? [] : [parent, ...foldersAbove(parent)];
}
