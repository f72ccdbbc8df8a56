import { USUAL_KUBERNETES } from '../../audit/kubernetes-version';
import { isError } from '../../core/schema/check-schema';
import type { Fields } from '../../core/schema/fields-at';
import { itemsAt, stringAt } from '../../core/schema/fields-at';
import { nearestSupported } from '../../deckhouse/known-releases';
import { DeckhouseRelease } from '../../deckhouse/release';
import { isUnknown } from '../../deckhouse/unknown-fields';
import { AUDIT_IDENTITY } from '../deckhouse-object';
import type { Inventory } from '../inventory';
import type { SourceObject } from '../source-object';
import { validateObject } from './deckhouse';

/** A version, and where it comes from. */
export interface KnownVersion {
  readonly version: string;
  /** The note that follows the version in a report. */
  readonly origin: string;
  /** Whether neither the user nor the files name it. */
  readonly isGuess?: boolean;
  /** The version with its patch number, if the user has named one. */
  readonly patchVersion?: string;
}

const GIVEN = 'as given';

/** The release that files are checked against. Undefined if they have no Deckhouse objects. */
export function deckhouseOf({ objects }: Inventory, given: string | undefined): KnownVersion | undefined {
  if (given !== undefined) {
    const { version, patch, patchVersion } = DeckhouseRelease.of(given);
    return { version, origin: GIVEN, ...(patch !== undefined && { patchVersion }) };
  }
  const all = DeckhouseRelease.all();
  for (const object of objects) {
    const minor = Number(/^v?1\.([1-9]\d{0,2})\b/.exec(namedRelease(object) ?? '')?.[1]);
    if (Number.isNaN(minor)) continue;
    const version = nearestSupported(minor);
    return {
      version,
      origin: `${version === `1.${minor}` ? 'from' : `the nearest known one to 1.${minor} of`} ${object.identity}`,
    };
  }
  const isKubeadm = objects.some(({ group }) => group === 'kubeadm.k8s.io');
  if (
    !objects.some(
      ({ group, identity }) => group.endsWith('deckhouse.io') || (identity === AUDIT_IDENTITY && !isKubeadm),
    )
  )
    return undefined;
  const usual = DeckhouseRelease.DEFAULT;
  const refusals = (some: readonly SourceObject[], release: DeckhouseRelease): number =>
    some.flatMap((object) => validateObject(object, release).problems).filter((one) => isError(one) && !isUnknown(one))
      .length;
  const refused = objects.filter((object) => refusals([object], usual) > 0);
  // Another release is a better guess only if it fully accepts an object that the usual release rejects, because one
  // problem may hide another.
  const [best = usual] = [
    usual,
    ...all.filter((release) => refused.some((object) => refusals([object], release) === 0)),
  ].sort(
    (a, b) => refusals(objects, a) - refusals(objects, b) || Math.abs(a.compare(usual)) - Math.abs(b.compare(usual)),
  );
  const witness = refused.find((object) => refusals([object], best) === 0);
  const why = witness === undefined ? 'the default' : `a guess, because ${usual.version} rejects ${witness.identity}`;
  return { version: best.version, origin: `${why}; --deckhouse sets yours`, isGuess: true };
}

function namedRelease({ identity, kind, whole }: SourceObject): string | undefined {
  if (identity === 'Deployment/d8-system/deckhouse')
    return stringAt(whole, 'metadata', 'annotations', 'core.deckhouse.io/version');
  return kind === 'DeckhouseRelease' && stringAt(whole, 'status', 'phase') === 'Deployed'
    ? stringAt(whole, 'spec', 'version')
    : undefined;
}

/** The Kubernetes version that files are checked against. */
export function kubernetesOf(
  { objects }: Inventory,
  given: string | undefined,
  deckhouse: KnownVersion | undefined,
): KnownVersion {
  if (given !== undefined) return { version: given.replace(/^v/, ''), origin: GIVEN };
  for (const [kind, read] of Object.entries(KUBERNETES_IN)) {
    for (const object of objects.filter((one) => one.kind === kind)) {
      const version = /^(?:v|stable-)?(1\.\d{1,3}(?:\.\d{1,3})?)/.exec(read(object.whole) ?? '')?.[1];
      if (version !== undefined) return { version, origin: `from ${object.identity}` };
    }
  }
  const version =
    deckhouse === undefined ? USUAL_KUBERNETES : DeckhouseRelease.of(deckhouse.version).defaultKubernetesVersion;
  return { version, origin: 'the default; --kubernetes sets yours', isGuess: true };
}

const KUBERNETES_IN: Readonly<Record<string, (value: Fields) => string | undefined>> = {
  ModuleConfig: (value) =>
    stringAt(value, 'metadata', 'name') === 'control-plane-manager'
      ? stringAt(value, 'spec', 'settings', 'kubernetesVersion')
      : undefined,
  ClusterConfiguration: (value) => stringAt(value, 'kubernetesVersion'),
  Pod: (value) => stringAt(itemsAt(value, 'spec', 'containers')[0], 'image')?.split('/kube-apiserver:')[1],
  Node: (value) => stringAt(value, 'status', 'nodeInfo', 'kubeletVersion'),
};
