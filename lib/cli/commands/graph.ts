import { aligned } from '../../changes/change-report';
import type { ClusterMap } from '../../picture/cluster-map';
import { mapOf } from '../../picture/cluster-map';
import { lossesOf, unplacedHosts } from '../../picture/losses';
import { topologySvg } from '../../picture/topology-svg';
import type { SynthesizedCluster } from '../../tools/project/deployed-clusters';
import { clustersBelow, clustersNamed, synthesizedClusters } from '../../tools/project/deployed-clusters';
import { secondsOf } from '../../tools/project/planned-apps';
import { programOf } from '../../tools/project/program';
import { planProgram } from '../../tools/project/run-program';
import { CommandError, UsageError } from '../../tools/system/errors';
import type { TextSink } from '../../tools/system/text-sink';
import { readable } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';

/** Prints the failures that a program's clusters survive, or a diagram of one cluster. */
export function graph({ words, values }: Args<'graph'>, out: TextSink, err: TextSink): number | Promise<number> {
  if (values.svg === true && values.json === true) throw new UsageError('--svg and --json exclude each other');
  const show = (clusters: readonly SynthesizedCluster[]): number => {
    readable(out).write(
      pageOf(
        clusters.map(({ name, wanted }) => mapOf(name, wanted)),
        values,
      ),
    );
    return EXIT.ok;
  };
  const seconds = secondsOf(values.timeout);
  const program = values.output === undefined ? programOf('.') : undefined;
  if (program === undefined) return show(synthesizedClusters(values, words));
  return planProgram(program, { folder: '.', seconds }, err, (apps) =>
    show(
      clustersNamed(
        apps.flatMap(({ folder }) => clustersBelow(folder)),
        words,
      ),
    ),
  );
}

function pageOf(maps: readonly ClusterMap[], { svg, json }: Args<'graph'>['values']): string {
  const [first, ...others] = maps;
  if (first === undefined) throw new CommandError('the program has no MultiMasterCluster');
  if (json === true)
    return `${JSON.stringify(
      maps.map((map) => ({ cluster: map.name, losses: lossesOf(map) })),
      undefined,
      2,
    )}\n`;
  if (svg !== true) return maps.map(tableOf).join('\n');
  if (others.length > 0) throw new UsageError(`name one of the clusters: ${maps.map(({ name }) => name).join(', ')}`);
  return topologySvg(first);
}

function tableOf(map: ClusterMap): string {
  const rows = lossesOf(map).map(({ sort, name, outcome, note }) => [
    sort === 'zone' ? `zone ${name}` : name,
    outcome,
    note,
  ]);
  const unplaced = unplacedHosts(map);
  return [
    `${map.name} (${map.platform}) as the program describes it, after the loss of`,
    ...aligned(rows).map((row) => `  ${row}`),
    ...(unplaced.length === 0
      ? []
      : [
          `It may not survive the loss of a zone. For these hosts no zone is known: ${unplaced.map(({ name }) => name).join(', ')}.`,
        ]),
    '',
  ].join('\n');
}
