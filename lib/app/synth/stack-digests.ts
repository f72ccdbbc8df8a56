import { join, relative } from 'node:path';

import type { IConstruct } from 'constructs';

import { digestOf } from '../../core/digest';
import { markedClusterOf } from '../../topology/cluster-mark';
import { nameOf } from '../../topology/cluster-name';
import { STACK_DIGEST_FILE, STACK_LIST_FILE } from '../../topology/stack-list';
import type { OutputPlaces } from '../writer/output';
import { PendingFile } from './pending-file';

/**
 * The files by which `apply.sh` and `kvorum accept` notice stacks of another synth: a digest in each stack of a cluster,
 * and a list of them among the cluster's files. `cdktf synth` writes only the stacks.
 */
export function stackDigestFiles(
  stacks: readonly IConstruct[],
  pending: readonly PendingFile[],
  places: OutputPlaces,
): readonly PendingFile[] {
  const filesOfStacks = Map.groupBy(
    pending.filter(({ folder }) => folder === 'terraform'),
    ({ path }) => path.split('/')[1],
  );
  const digestOfStack = ({ node }: IConstruct): string =>
    digestOf(JSON.stringify((filesOfStacks.get(node.id) ?? []).map((file) => [file.path, file.publicHash()])), 16);
  return [...Map.groupBy(stacks, markedClusterOf)].flatMap(([cluster, own]) => {
    if (cluster === undefined) return [];
    const path = nameOf(cluster);
    const folder = relative(join(places.files, path), join(places.terraform, 'stacks'));
    const list = (): string =>
      [`# ${folder}`, ...own.map((stack) => `${stack.node.id} ${digestOfStack(stack)}`)].join('\n');
    return [
      textFile('files', `${path}/${STACK_LIST_FILE}`, cluster, list),
      ...own.map((stack) =>
        textFile('terraform', `stacks/${stack.node.id}/${STACK_DIGEST_FILE}`, stack, () => digestOfStack(stack)),
      ),
    ];
  });
}

function textFile(folder: 'files' | 'terraform', path: string, source: IConstruct, line: () => string): PendingFile {
  const produce = (): string => `${line()}\n`;
  return new PendingFile({ folder, path, kind: 'file', mode: 0o644, sources: [source], secrets: [], produce });
}
