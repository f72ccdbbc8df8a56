import type { ClusterRecord, RecordedHost } from '../changes/lock/cluster-record';
import type { Contents } from '../changes/lock/contents';
import type { GeneratedValues } from '../changes/lock/generated-values';
import { withShownValues } from '../changes/lock/shown-values';
import { withUnknown } from '../changes/lock/unknown-parts';
import { LIBRARY_VERSION } from '../core/version';
import type { ClusterContext } from '../roles/cluster-context';
import type { ClusterDescription } from '../roles/cluster-description';
import type { ConfiguredHost, HostPlan } from '../roles/plans';
import { generatedValuesOf } from './generated-values';
import { importedObjects } from './imported-objects';
import { OutputDigests } from './output-digests';
import { recordedMachines, recordedServices } from './recorded-machines';
import { digestsOfFiles, recordedObjects, recordedStacks, sortsOf } from './recorded-output';
import { unsentObjects } from './unsent-objects';
import { hideGeneratedValues, writtenObjects } from './written-objects';

/** The input for a cluster's record: a cluster whose strategies are bound. */
export interface RecordedCluster {
  /** The owner of its charts, stacks and files. */
  readonly context: ClusterContext;
  /** The name of its distribution. */
  readonly platform: string;
  /** Its hosts. */
  readonly hosts: HostPlan;
  /** Maps the names in the lock to their new names. */
  readonly moved: Readonly<Record<string, string>> | undefined;
  /** Its machine configs. */
  readonly machines: readonly ConfiguredHost[];
  /** Gets what its strategies record in the lock. */
  readonly describe: () => readonly ClusterDescription[];
}

/** Builds the lock record of a cluster as the program describes it. During a synth, it includes patches. */
export function recordOf({ context, platform, hosts, machines, moved, describe }: RecordedCluster): ClusterRecord {
  const descriptions = describe();
  const { version, kubernetes } = descriptions.find((one) => one.version !== undefined) ?? {};
  const held = mergeHeldValues(descriptions);
  const fields = recordedFields(descriptions);
  const generated = generatedValuesOf(context);
  hideGeneratedValues(context.chart, generated);
  const objects = recordedObjects(writtenObjects(context.chart), held);
  const stacks = recordedStacks(context);
  const network = descriptions.find((one) => one._network !== undefined)?._network;
  const imported = importedObjects(context, descriptions.find((one) => one._mayBeImported)?._mayBeImported);
  const services = recordedServices(machines);
  const digests = new OutputDigests(context.deployed, descriptions);
  const defaulted = descriptions.flatMap(({ _defaulted = [] }) => _defaulted);
  const { path } = context.chart.node;
  const { _manifestsFolder: manifestsFolder = '.' } = context;
  const record: ClusterRecord = {
    library: LIBRARY_VERSION,
    tracked: {
      ...(Object.assign({}, ...descriptions.map(({ tracked }) => tracked)) as ClusterRecord['tracked']),
      ...sortsOf(stacks),
    },
    ...(defaulted.length > 0 && { defaulted }),
    ...(context.folder !== path && { construct: path }),
    ...(manifestsFolder !== '.' && { manifestsFolder }),
    platform,
    ...(version === undefined ? {} : { version }),
    ...(kubernetes === undefined ? {} : { kubernetes }),
    masters: context.masters,
    ...(moved === undefined ? {} : { moved }),
    hosts: recordedHosts(hosts),
    route: Object.assign({}, ...descriptions.map(({ route }) => route)) as ClusterRecord['route'],
    fields,
    held,
    objects: {
      ...objects.objects,
      ...stacks.objects,
      ...digestsOfFiles(context, machines, (key, content) => digests.ofObject(key, content)),
      ...Object.fromEntries(
        machines.map(({ host, config }) => [
          `machine/${host.name}`,
          digests.ofObject(`machine/${host.name}`, config.toButane()),
        ]),
      ),
    },
    contents: withoutFields({ ...objects.contents, ...stacks.contents }, fields),
    ...(objects.secretObjects && { secretObjects: objects.secretObjects }),
    ...listGenerated(generated, objects.objects),
    ...(network === undefined ? {} : { network }),
    unsent: unsentObjects(context, network, imported),
    ...(imported === undefined ? {} : { imported }),
    ...(machines.length === 0 ? {} : { machines: recordedMachines(machines, digests) }),
    ...(services.length === 0 ? {} : { services }),
  };
  return withUnknown(
    withShownValues(record, [...objects.shown, ...descriptions.flatMap(({ _shown = [] }) => _shown)]),
    descriptions.flatMap(({ _unknown = [] }) => _unknown),
  );
}

/** The hosts as the lock records them. */
export function recordedHosts({ hosts }: HostPlan): ClusterRecord['hosts'] {
  return Object.fromEntries(
    hosts.map(({ name, role, address, zone }): [string, RecordedHost] => [
      name,
      {
        role,
        ...(address.ifFixed === undefined ? {} : { address: address.ifFixed }),
        ...(zone === undefined ? {} : { zone }),
      },
    ]),
  );
}

/** The fields that all strategies record. */
export function recordedFields(descriptions: readonly ClusterDescription[]): ClusterRecord['fields'] {
  return Object.assign({}, ...descriptions.map((one) => one.fields)) as ClusterRecord['fields'];
}

/** The lock may list objects that have left the program. */
function listGenerated(all: GeneratedValues, objects: ClusterRecord['objects']): Pick<ClusterRecord, 'generated'> {
  const entries = Object.entries(all).filter(([key]) => Object.hasOwn(objects, key));
  return entries.length === 0 ? {} : { generated: Object.fromEntries(entries) };
}

/** Several strategies may hold something back for the same runbook. */
function mergeHeldValues(descriptions: readonly ClusterDescription[]): ClusterRecord['held'] {
  const all: Record<string, Readonly<Record<string, unknown>>> = {};
  for (const [runbook, values] of descriptions.flatMap(({ held = {} }) => Object.entries(held))) {
    all[runbook] = { ...all[runbook], ...values };
  }
  return all;
}

/** Removes the paths from `contents` whose values are already recorded in `fields`. */
export function withoutFields(contents: Readonly<Record<string, Contents>>, fields: object): ClusterRecord['contents'] {
  return Object.fromEntries(
    Object.entries(contents).map(([object, places]) => [
      object,
      Object.fromEntries(Object.entries(places).filter(([place]) => !Object.hasOwn(fields, `${object} ${place}`))),
    ]),
  );
}
