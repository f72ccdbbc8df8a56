import type { ShapeFault } from '../../core/errors/diagnostic';
import { fieldAt } from '../../core/schema/fields-at';
import { DeckhouseRelease } from '../../deckhouse/release';
import { typedModule } from '../../deckhouse/settings/raw';
import type * as Kubeadm from '../../kubeadm/existing/document-faults';
import { describingRelease } from '../deckhouse-object';
import type { Inventory } from '../inventory';
import { EMBEDDED } from '../inventory';
import { misspelledKindFaults } from '../misspelled-kinds';
import { plainSecretFaults } from '../object-secrets';
import { withoutRepeats } from '../repeated-objects';
import type { ObjectPlace, SourceObject } from '../source-object';
import { policyFaults, policyFileOf } from './audit';
import type * as Balancers from './balancers';
import { assumedObjects, objectFaults, treeFaults } from './deckhouse';
import type * as MachineConfigs from './machine-configs';
import type { KnownVersion } from './versions';
import { deckhouseOf, kubernetesOf } from './versions';

/** What the files cannot tell. */
export interface CheckOptions {
  readonly deckhouse?: string | undefined;
  readonly kubernetes?: string | undefined;
  /** The identities of objects that are only in the cluster. */
  readonly exists?: readonly string[] | undefined;
}

/** The result of a check of files. */
export interface FilesVerdict {
  readonly deckhouse: KnownVersion | undefined;
  readonly kubernetes: KnownVersion;
  readonly faults: readonly ShapeFault<ObjectPlace>[];
  /** The number of objects and configurations that were checked. */
  readonly checked: number;
  /** The objects that the files refer to, and that are taken to exist. */
  readonly assumed: readonly string[];
  /** What was not checked, a line for each reason. */
  readonly leftAlone: readonly string[];
}

// Most folders have none of these, and a hook should not wait for their tables.
/* eslint-disable @typescript-eslint/no-require-imports */
const kubeadm = (): typeof Kubeadm => require('../../kubeadm/existing/document-faults') as typeof Kubeadm;
const balancers = (): typeof Balancers => require('./balancers') as typeof Balancers;
const machineConfigs = (): typeof MachineConfigs => require('./machine-configs') as typeof MachineConfigs;
/* eslint-enable @typescript-eslint/no-require-imports */

/** Why the files of a format are not read. */
export const UNREAD_FORMATS = [
  ['template', 'templates, which have to be rendered first'],
  ['encrypted', 'encrypted files'],
  ['unknown', 'files with other content'],
] as const;

/** Runs every check that the library has over the files of one cluster. */
export function checkFiles(inventory: Inventory, options: CheckOptions = {}): FilesVerdict {
  const { objects } = inventory;
  const deckhouse = deckhouseOf(inventory, options.deckhouse);
  const kubernetes = kubernetesOf(inventory, options.kubernetes, deckhouse);
  const release = deckhouse && DeckhouseRelease.of(deckhouse.version);
  const { unique, faults: repeated } = withoutRepeats(objects);
  const assumed = assumedObjects(objects);
  const ofKubeadm = new Set(
    objects.filter(
      ({ group, kind, value }) =>
        (['kubeadm.k8s.io', 'kubelet.config.k8s.io'].includes(group) || kind === 'Pod') &&
        kubeadm().isKnownDocument(value),
    ),
  );
  const machines = (['butane', 'ignition'] as const).flatMap((format) =>
    inventory.filesOf(format).map((file) => machineConfigs().machineConfigFaults(file, format)),
  );
  const balancerFiles = inventory.filesOf('haproxy').length + inventory.filesOf('keepalived').length;
  const ofBalancers = balancerFiles === 0 ? undefined : balancers().balancerVerdict(inventory);
  const own = objects.filter(({ identity }) => !Object.hasOwn(EMBEDDED, identity));
  const unknown = own.filter(
    (object) =>
      !(release && describingRelease(object, release)) && !ofKubeadm.has(object) && policyFileOf(object) === undefined,
  );
  const faults = [
    ...inventory.faults,
    ...repeated,
    ...own.flatMap(plainSecretFaults),
    ...unknown.flatMap((object) => misspelledKindFaults(object).map((one) => object.placed(one))),
    ...(release === undefined
      ? []
      : [
          ...objects.flatMap((object) => objectFaults(object, release).faults.map((one) => object.placed(one))),
          ...treeFaults(unique, release, [...assumed, ...(options.exists ?? [])]),
        ]),
    ...policyFaults(inventory, kubernetes.version, deckhouse?.version),
    ...[...ofKubeadm].flatMap((object) =>
      kubeadm()
        .documentFaults(object.value, kubernetes.version)
        .map((one) => object.placed(one)),
    ),
    ...podAddressFaults([...ofKubeadm]),
    ...objects
      .filter(({ group }) => group === 'apiserver.config.k8s.io')
      .flatMap((object) =>
        kubeadm()
          .serverFileFaults(object.value, kubernetes.version)
          .map((one) => object.placed(one)),
      ),
    ...machines.flat(),
    ...(ofBalancers?.faults ?? []),
  ];
  const leftAlone = [
    ...named(
      'kinds whose fields are unknown',
      unknown.map(({ kind, table, group, apiVersion }) =>
        table !== undefined || group === 'kubeadm.k8s.io' ? `${kind} of ${apiVersion}` : kind,
      ),
    ),
    ...named(
      'fields other than the masters, zones, node network and secrets',
      objects.filter(({ table }) => table?.isOpen === true).map(({ kind }) => kind),
    ),
    ...named(
      'settings of the modules',
      objects.filter(hasUnknownSettings).map(({ name }) => name),
    ),
    ...(ofKubeadm.size > 0 && kubeadm().knownVersion(kubernetes.version) === undefined
      ? [`flags and feature gates of Kubernetes ${kubernetes.version}`]
      : []),
    ...(ofBalancers?.leftAlone ?? []),
    ...UNREAD_FORMATS.flatMap(([format, what]) =>
      named(
        what,
        inventory.filesOf(format).map(({ name }) => name),
      ),
    ),
  ];
  const checked = own.length - unknown.length + machines.length + balancerFiles;
  return { deckhouse, kubernetes, faults, checked, assumed, leftAlone };
}

function podAddressFaults(objects: readonly SourceObject[]): readonly ShapeFault<ObjectPlace>[] {
  if (objects.length === 0) return [];
  const byValue = new Map(objects.map((object) => [object.value, object]));
  return kubeadm()
    .podAddressFaults([...byValue.keys()])
    .map(([document, found]) => byValue.get(document)!.placed(found));
}

function hasUnknownSettings({ kind, name, value }: SourceObject): boolean {
  return kind === 'ModuleConfig' && typedModule(name) === undefined && fieldAt(value, 'spec', 'settings') !== undefined;
}

function named(what: string, names: readonly string[]): readonly string[] {
  return names.length === 0 ? [] : [`${what}: ${[...new Set(names)].sort().join(', ')}`];
}

/** The versions of a check and where they come from, a line each. */
export function versionLines({ deckhouse, kubernetes }: FilesVerdict): readonly string[] {
  return Object.entries({ Deckhouse: deckhouse, Kubernetes: kubernetes }).flatMap(([name, known]) =>
    known === undefined ? [] : [`${name} ${known.version}: ${known.origin}`],
  );
}
