import type { TerminalStyle } from '../../core/terminal/style';
import { styleOf } from '../../core/terminal/style';
import { formatTable } from '../../core/terminal/table';
import type { ClusterMap } from '../../picture/cluster-map';
import { buildClusterMap } from '../../picture/cluster-map';
import { computeLosses, unplacedHosts } from '../../picture/losses';
import { renderTopologySvg } from '../../picture/topology-svg';
import type { SynthesizedCluster } from '../../tools/project/deployed-clusters';
import {
  clustersBelow,
  rejectOnlyConstructs,
  selectClusters,
  synthesizedClusters,
} from '../../tools/project/deployed-clusters';
import { programOf } from '../../tools/project/output-places';
import { parseTimeout } from '../../tools/project/planned-apps';
import { planProgram } from '../../tools/project/run-program';
import { CommandError, UsageError } from '../../tools/system/errors';
import type { TextSink } from '../../tools/system/text-sink';
import { printableSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';

/** Prints the failures that a program's clusters survive, or a diagram of one cluster. */
export function printGraph(
  { positionals, values }: Args<'graph'>,
  out: TextSink,
  err: TextSink,
): number | Promise<number> {
  if (values.svg === true && values.json === true) throw new UsageError('--svg and --json exclude each other');
  const show = (clusters: readonly SynthesizedCluster[]): number => {
    printableSink(out).write(
      renderGraph(
        clusters.map(({ name, wanted }) => buildClusterMap(name, wanted)),
        values,
        styleOf(out),
      ),
    );
    return EXIT.ok;
  };
  const seconds = parseTimeout(values.timeout);
  const program = programOf(values);
  if (program === undefined) return show(synthesizedClusters(values, positionals));
  return planProgram(program, { folder: '.', seconds }, err, (apps) => {
    const folders = apps.map(({ folder }) => folder);
    rejectOnlyConstructs(folders);
    return show(selectClusters(folders.flatMap(clustersBelow), positionals));
  });
}

function renderGraph(
  maps: readonly ClusterMap[],
  { svg, json }: Args<'graph'>['values'],
  style: TerminalStyle,
): string {
  const [first, ...others] = maps;
  if (first === undefined) throw new CommandError('the program has no MultiMasterCluster');
  if (json === true)
    return `${JSON.stringify(
      maps.map((map) => ({ cluster: map.name, losses: computeLosses(map) })),
      undefined,
      2,
    )}\n`;
  if (svg !== true) return maps.map((map) => renderLossTable(map, style)).join('\n');
  if (others.length > 0)
    throw new UsageError(
      `the program has several clusters; name one of the clusters: ${maps.map(({ name }) => name).join(', ')}`,
    );
  return renderTopologySvg(first);
}

function renderLossTable(map: ClusterMap, style: TerminalStyle): string {
  const rows = computeLosses(map).map(({ sort, name, outcome, note }) => ({
    cells: [sort === 'zone' ? `zone ${name}` : name, outcome, note],
  }));
  const unplaced = unplacedHosts(map);
  return [
    `${map.name} (${map.platform}) as the program describes it, after the loss of`,
    ...formatTable(rows, style).map((row) => `  ${row}`),
    ...(unplaced.length === 0
      ? []
      : [
          `It may not survive the loss of a zone. For these hosts no zone is known: ${unplaced.map(({ name }) => name).join(', ')}.`,
        ]),
    '',
  ].join('\n');
}
