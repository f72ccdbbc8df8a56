import type { Diagnostic } from '../../core/errors/diagnostic';
import type * as Kubeadm from '../../kubeadm/existing/validate-document';
import { isControlPlanePod } from '../repeated-objects';
import type { ObjectPlace, SourceObject } from '../source-object';
import type { Unchecked } from './unchecked';

/**
 * The checks that need more than one document: each kubeadm file as a whole, and the static Pods against the
 * ClusterConfiguration.
 *
 * @param kubeadm The rules, which the caller loads on demand.
 */
export function checkKubeadmFiles(
  objects: readonly SourceObject[],
  kubernetes: string,
  kubeadm: typeof Kubeadm,
): { readonly problems: readonly Diagnostic<ObjectPlace>[]; readonly unchecked: readonly Unchecked[] } {
  const ofStreams = [...Map.groupBy(objects, ({ file }) => file)].flatMap(([file, inFile]) => {
    // kubeadm is not given a file with objects for the cluster, such as the output of another command.
    if (!inFile.every(({ isConfiguration }) => isConfiguration)) return [];
    const documents = inFile.map(({ value }) => value);
    return kubeadm.validateStream(file.text, documents).map(([i, found]) => inFile[i]!.placed(found));
  });
  const configuration = objects.find(
    ({ group, kind, value }) =>
      group === 'kubeadm.k8s.io' && kind === 'ClusterConfiguration' && kubeadm.isKnownDocument(value),
  );
  // Images depend on the patch version.
  const version = kubernetes.split('.').length > 2 ? kubeadm.knownVersion(kubernetes) : undefined;
  const pods = objects.filter(isControlPlanePod);
  if (configuration === undefined || version === undefined) {
    const what = 'edits of static Pods, without a ClusterConfiguration and a known patch version';
    return { problems: ofStreams, unchecked: [{ what, names: pods.map(({ name }) => name) }] };
  }
  const ofPods = pods.flatMap((pod) =>
    kubeadm.validatePodEdit(pod.value, configuration.value, version).map((found) => pod.placed(found)),
  );
  return { problems: [...ofStreams, ...ofPods], unchecked: [] };
}
