import type { Diagnostic } from '../../core/errors/diagnostic';
import { fieldAt } from '../../core/schema/fields-at';
import { DeckhouseRelease } from '../../deckhouse/release';
import { typedModule } from '../../deckhouse/settings/raw';
import type * as Kubeadm from '../../kubeadm/existing/validate-document';
import { EXISTING } from '../codes';
import { describingRelease } from '../deckhouse-object';
import type { Inventory } from '../inventory';
import { EMBEDDED } from '../inventory';
import { validateMisspelledKind } from '../misspelled-kinds';
import { findRepeats, withoutRepeats } from '../repeated-objects';
import { validatePlainSecret } from '../secrets/object-secrets';
import type { ObjectPlace, SourceObject } from '../source-object';
import type { SourceText } from '../source-text';
import { policyFileOf, validatePolicy } from './audit';
import type * as Balancers from './balancers';
import { buildClusterModel } from './cluster-model';
import { validateCluster } from './cluster-rules';
import { assumedObjects, validateObject, validateTree } from './deckhouse';
import { isAboutMissingObject, withFileAdvice } from './file-advice';
import { checkKubeadmFiles } from './kubeadm-files';
import { isLive, isOnlyForFiles, unreadReferences } from './live-objects';
import type * as MachineConfigs from './machine-configs';
import { isAboutPlaceholder } from './placeholders';
import type { Unchecked } from './unchecked';
import { uncheckedFiles } from './unchecked';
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
  /** The problems of values that some tool has yet to replace. They are not among `problems`. */
  readonly ofPlaceholders: readonly Diagnostic<ObjectPlace>[];
  /** The number of objects and configurations that were checked. */
  readonly checked: number;
  /** The objects that the files refer to, and that are assumed to exist. */
  readonly assumed: readonly string[];
  /** What was not checked, by reason. */
  readonly unchecked: readonly Unchecked[];
}

// Most folders have none of these, and a hook should not wait for their schemas to load.
/* eslint-disable @typescript-eslint/no-require-imports */
const kubeadm = (): typeof Kubeadm => require('../../kubeadm/existing/validate-document') as typeof Kubeadm;
const balancers = (): typeof Balancers => require('./balancers') as typeof Balancers;
const machineConfigs = (): typeof MachineConfigs => require('./machine-configs') as typeof MachineConfigs;
/* eslint-enable @typescript-eslint/no-require-imports */

/** What every checker gets. */
interface CheckInput {
  readonly inventory: Inventory;
  readonly options: CheckOptions;
  readonly deckhouse: KnownVersion | undefined;
  readonly kubernetes: KnownVersion;
  /** The first definition of each object. */
  readonly unique: readonly SourceObject[];
  readonly assumed: FilesVerdict['assumed'];
}

/** What one checker has found. */
export interface CheckResult {
  readonly problems: readonly Diagnostic<ObjectPlace>[];
  /** The objects and files that it has checked. */
  readonly checked?: readonly (SourceObject | SourceText)[];
  readonly unchecked?: readonly Unchecked[];
}

const CHECKERS: readonly ((input: CheckInput) => CheckResult)[] = [
  checkSecrets,
  checkDeckhouse,
  checkAuditPolicies,
  checkKubeadm,
  checkMachineConfigs,
  checkBalancersAndCluster,
];

/** Runs all of the library's checks on the files of one cluster. */
export function checkFiles(inventory: Inventory, options: CheckOptions = {}): FilesVerdict {
  const deckhouse = deckhouseOf(inventory, options.deckhouse);
  const kubernetes = kubernetesOf(inventory, options.kubernetes, deckhouse);
  const { objects } = inventory;
  const ofFiles = objects.filter((object) => !isLive(object));
  // A file does not repeat a live object: applying it replaces that object.
  const { unique } = withoutRepeats([...ofFiles, ...objects.filter(isLive)]);
  const assumed = [...new Set([...assumedObjects(objects), ...unreadReferences(objects)])];
  const results = CHECKERS.map((checker) => checker({ inventory, options, deckhouse, kubernetes, unique, assumed }));
  const checked = new Set(results.flatMap((result) => result.checked ?? []));
  results.push(checkUnknownKinds(ownObjects(inventory).filter((object) => !checked.has(object))));

  const problems = [
    ...inventory.problems,
    ...findRepeats(ofFiles),
    ...results.flatMap((result) => result.problems),
  ].filter((problem) => !isOnlyForFiles(problem));
  const ofPlaceholders = problems.filter(isAboutPlaceholder);
  return {
    deckhouse,
    kubernetes,
    problems: problems.filter((problem) => !isAboutPlaceholder(problem)),
    ofPlaceholders,
    checked: checked.size,
    assumed,
    unchecked: [
      ...results.flatMap((result) => result.unchecked ?? []),
      { what: 'values with placeholders', names: ofPlaceholders.map(({ file, span }) => file.placeOf(span)) },
      ...uncheckedFiles(inventory),
    ],
  };
}

/** All objects but those that only hold a configuration file, which is checked in their place. */
function ownObjects({ objects }: Inventory): readonly SourceObject[] {
  return objects.filter(({ identity }) => !Object.hasOwn(EMBEDDED, identity));
}

function checkSecrets({ inventory }: CheckInput): CheckResult {
  return { problems: [...ownObjects(inventory), ...inventory.patches].flatMap(validatePlainSecret) };
}

function checkDeckhouse({ inventory, options, deckhouse, unique, assumed }: CheckInput): CheckResult {
  if (deckhouse === undefined) return { problems: [] };
  const { objects } = inventory;
  const release = DeckhouseRelease.of(options.deckhouse ?? deckhouse.version);
  // An object that seems to be missing may be in a document that cannot be read.
  const isComplete = !inventory.problems.some(({ type }) => type === EXISTING.syntax);
  return {
    problems: [
      ...objects.flatMap((object) => validateObject(object, release).problems.map((one) => object.placed(one))),
      ...validateTree(unique, release, [...assumed, ...(options.exists ?? [])]),
    ]
      .filter((found) => isComplete || !isAboutMissingObject(found))
      .map(withFileAdvice),
    checked: ownObjects(inventory).filter((object) => describingRelease(object, release) !== undefined),
    unchecked: [
      {
        what: 'fields other than the masters, zones, node network and secrets',
        names: objects
          .filter(({ table }) => table?.isOpen === true)
          .map(({ kind }) => kind)
          .sort(),
      },
      {
        what: 'settings of the modules',
        names: objects
          .filter(hasUnknownSettings)
          .map(({ name }) => name)
          .sort(),
      },
    ],
  };
}

function hasUnknownSettings({ kind, name, value }: SourceObject): boolean {
  return kind === 'ModuleConfig' && typedModule(name) === undefined && fieldAt(value, 'spec', 'settings') !== undefined;
}

function checkAuditPolicies({ inventory, deckhouse, kubernetes }: CheckInput): CheckResult {
  return {
    problems: validatePolicy(inventory, kubernetes.version, deckhouse?.version),
    checked: ownObjects(inventory).filter((object) => policyFileOf(object) !== undefined),
  };
}

function checkKubeadm({ inventory: { objects }, kubernetes: { version } }: CheckInput): CheckResult {
  const documents = objects.filter(
    ({ group, kind, value }) =>
      (['kubeadm.k8s.io', 'kubelet.config.k8s.io', 'kubeproxy.config.k8s.io'].includes(group) || kind === 'Pod') &&
      kubeadm().isKnownDocument(value),
  );
  const serverFiles = objects.filter(({ group }) => group === 'apiserver.config.k8s.io');
  if (documents.length + serverFiles.length === 0) return { problems: [] };
  const { knownVersion, validateDocument, validatePodAddress, validateServerFile } = kubeadm();
  const ofFiles = checkKubeadmFiles(objects, version, kubeadm());
  const byValue = new Map(documents.map((object) => [object.value, object]));
  const isUnknownVersion = documents.length > 0 && knownVersion(version) === undefined;
  return {
    problems: [
      ...documents.flatMap((object) => validateDocument(object.value, version).map((one) => object.placed(one))),
      ...ofFiles.problems,
      ...validatePodAddress([...byValue.keys()]).map(([document, found]) => byValue.get(document)!.placed(found)),
      ...serverFiles.flatMap((object) => validateServerFile(object.value, version).map((one) => object.placed(one))),
    ],
    checked: documents,
    unchecked: [
      { what: 'flags and feature gates', names: isUnknownVersion ? [`Kubernetes ${version}`] : [] },
      ...ofFiles.unchecked,
    ],
  };
}

function checkMachineConfigs({ inventory }: CheckInput): CheckResult {
  const formats = ['butane', 'ignition'] as const;
  return {
    problems: formats.flatMap((format) =>
      inventory.filesOf(format).flatMap((file) => machineConfigs().validateMachineConfig(file, format)),
    ),
    checked: formats.flatMap((format) => inventory.filesOf(format)),
  };
}

function checkBalancersAndCluster({ inventory }: CheckInput): CheckResult {
  const checked = [...inventory.filesOf('haproxy'), ...inventory.filesOf('keepalived')];
  const verdict = checked.length === 0 ? undefined : balancers().balancerVerdict(inventory);
  const model = buildClusterModel(inventory.objects, verdict?.balancers ?? { backends: [], routers: [] });
  return {
    problems: [...(verdict?.problems ?? []), ...validateCluster(model)],
    checked,
    unchecked: verdict?.unchecked ?? [],
  };
}

function checkUnknownKinds(objects: readonly SourceObject[]): CheckResult {
  const names = objects.map(({ kind, table, group, apiVersion }) =>
    table !== undefined || group === 'kubeadm.k8s.io' ? `${kind} of ${apiVersion}` : kind,
  );
  return {
    problems: objects.flatMap((object) => validateMisspelledKind(object).map((one) => object.placed(one))),
    unchecked: [{ what: 'kinds whose fields are unknown', names: names.sort() }],
  };
}

/** The versions used for a check and where they come from, one per line. */
export function versionLines({ deckhouse, kubernetes }: FilesVerdict): readonly string[] {
  return Object.entries({ Deckhouse: deckhouse, Kubernetes: kubernetes }).flatMap(([name, known]) =>
    known === undefined ? [] : [`${name} ${known.version}: ${known.origin}`],
  );
}
