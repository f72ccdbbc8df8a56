import type { Diagnostic } from '../../core/errors/diagnostic';
import { fieldAt } from '../../core/schema/fields-at';
import { DeckhouseRelease } from '../../deckhouse/release';
import { typedModule } from '../../deckhouse/settings/raw';
import type * as Kubeadm from '../../kubeadm/existing/validate-document';
import { describingRelease } from '../deckhouse-object';
import type { Inventory } from '../inventory';
import { EMBEDDED } from '../inventory';
import { validateMisspelledKind } from '../misspelled-kinds';
import { validatePlainSecret } from '../object-secrets';
import { withoutRepeats } from '../repeated-objects';
import type { ObjectPlace, SourceObject } from '../source-object';
import { policyFileOf, validatePolicy } from './audit';
import type * as Balancers from './balancers';
import { assumedObjects, validateObject, validateTree } from './deckhouse';
import type * as MachineConfigs from './machine-configs';
import type { KnownVersion } from './versions';
import { deckhouseOf, kubernetesOf } from './versions';

/** Information that is not in the files. */
export interface CheckOptions {
  readonly deckhouse?: string | undefined;
  readonly kubernetes?: string | undefined;
  /** The identities of objects that are only in the cluster. */
  readonly exists?: readonly string[] | undefined;
}

/** The result of checking files. */
export interface FilesVerdict {
  readonly deckhouse: KnownVersion | undefined;
  readonly kubernetes: KnownVersion;
  readonly problems: readonly Diagnostic<ObjectPlace>[];
  /** The number of objects and configurations that were checked. */
  readonly checked: number;
  /** The objects that the files refer to, and that are assumed to exist. */
  readonly assumed: readonly string[];
  /** What was not checked, one line per reason. */
  readonly leftAlone: readonly string[];
}

// Most folders have none of these, and a hook should not wait for their schemas to load.
/* eslint-disable @typescript-eslint/no-require-imports */
const kubeadm = (): typeof Kubeadm => require('../../kubeadm/existing/validate-document') as typeof Kubeadm;
const balancers = (): typeof Balancers => require('./balancers') as typeof Balancers;
const machineConfigs = (): typeof MachineConfigs => require('./machine-configs') as typeof MachineConfigs;
/* eslint-enable @typescript-eslint/no-require-imports */

/** Why the files of a format are not read. */
export const UNREAD_FORMATS = [
  ['template', 'templates, which have to be rendered first'],
  ['encrypted', 'encrypted files'],
  ['unknown', 'files with other content'],
] as const;

/** Runs all of the library's checks on the files of one cluster. */
export function checkFiles(inventory: Inventory, options: CheckOptions = {}): FilesVerdict {
  const { objects } = inventory;
  const deckhouse = deckhouseOf(inventory, options.deckhouse);
  const kubernetes = kubernetesOf(inventory, options.kubernetes, deckhouse);
  const release = deckhouse && DeckhouseRelease.of(deckhouse.version);
  const { unique, problems: repeated } = withoutRepeats(objects);
  const assumed = assumedObjects(objects);
  const ofKubeadm = new Set(
    objects.filter(
      ({ group, kind, value }) =>
        (['kubeadm.k8s.io', 'kubelet.config.k8s.io'].includes(group) || kind === 'Pod') &&
        kubeadm().isKnownDocument(value),
    ),
  );
  const machines = (['butane', 'ignition'] as const).flatMap((format) =>
    inventory.filesOf(format).map((file) => machineConfigs().validateMachineConfig(file, format)),
  );
  const balancerFiles = inventory.filesOf('haproxy').length + inventory.filesOf('keepalived').length;
  const ofBalancers = balancerFiles === 0 ? undefined : balancers().balancerVerdict(inventory);
  const own = objects.filter(({ identity }) => !Object.hasOwn(EMBEDDED, identity));
  const unknown = own.filter(
    (object) =>
      !(release && describingRelease(object, release)) && !ofKubeadm.has(object) && policyFileOf(object) === undefined,
  );
  const problems = [
    ...inventory.problems,
    ...repeated,
    ...own.flatMap(validatePlainSecret),
    ...unknown.flatMap((object) => validateMisspelledKind(object).map((one) => object.placed(one))),
    ...(release === undefined
      ? []
      : [
          ...objects.flatMap((object) => validateObject(object, release).problems.map((one) => object.placed(one))),
          ...validateTree(unique, release, [...assumed, ...(options.exists ?? [])]),
        ]),
    ...validatePolicy(inventory, kubernetes.version, deckhouse?.version),
    ...[...ofKubeadm].flatMap((object) =>
      kubeadm()
        .validateDocument(object.value, kubernetes.version)
        .map((one) => object.placed(one)),
    ),
    ...validatePodAddress([...ofKubeadm]),
    ...objects
      .filter(({ group }) => group === 'apiserver.config.k8s.io')
      .flatMap((object) =>
        kubeadm()
          .validateServerFile(object.value, kubernetes.version)
          .map((one) => object.placed(one)),
      ),
    ...machines.flat(),
    ...(ofBalancers?.problems ?? []),
  ];
  const leftAlone = [
    ...formatNameList(
      'kinds whose fields are unknown',
      unknown.map(({ kind, table, group, apiVersion }) =>
        table !== undefined || group === 'kubeadm.k8s.io' ? `${kind} of ${apiVersion}` : kind,
      ),
    ),
    ...formatNameList(
      'fields other than the masters, zones, node network and secrets',
      objects.filter(({ table }) => table?.isOpen === true).map(({ kind }) => kind),
    ),
    ...formatNameList(
      'settings of the modules',
      objects.filter(hasUnknownSettings).map(({ name }) => name),
    ),
    ...(ofKubeadm.size > 0 && kubeadm().knownVersion(kubernetes.version) === undefined
      ? [`flags and feature gates of Kubernetes ${kubernetes.version}`]
      : []),
    ...(ofBalancers?.leftAlone ?? []),
    ...UNREAD_FORMATS.flatMap(([format, what]) =>
      formatNameList(
        what,
        inventory.filesOf(format).map(({ name }) => name),
      ),
    ),
  ];
  const checked = own.length - unknown.length + machines.length + balancerFiles;
  return { deckhouse, kubernetes, problems, checked, assumed, leftAlone };
}

function validatePodAddress(objects: readonly SourceObject[]): readonly Diagnostic<ObjectPlace>[] {
  if (objects.length === 0) return [];
  const byValue = new Map(objects.map((object) => [object.value, object]));
  return kubeadm()
    .validatePodAddress([...byValue.keys()])
    .map(([document, found]) => byValue.get(document)!.placed(found));
}

function hasUnknownSettings({ kind, name, value }: SourceObject): boolean {
  return kind === 'ModuleConfig' && typedModule(name) === undefined && fieldAt(value, 'spec', 'settings') !== undefined;
}

function formatNameList(what: string, names: readonly string[]): readonly string[] {
  return names.length === 0 ? [] : [`${what}: ${[...new Set(names)].sort().join(', ')}`];
}

/** The versions used for a check and where they come from, one per line. */
export function versionLines({ deckhouse, kubernetes }: FilesVerdict): readonly string[] {
  return Object.entries({ Deckhouse: deckhouse, Kubernetes: kubernetes }).flatMap(([name, known]) =>
    known === undefined ? [] : [`${name} ${known.version}: ${known.origin}`],
  );
}
