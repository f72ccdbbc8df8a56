// Objects that cannot be read or synthesized. The import leaves them out, unless they define the cluster itself.
import { basename } from 'node:path';

import type { Diagnostic } from '../../core/errors/diagnostic';
import { KvorumError } from '../../core/errors/error';
import { onceFor } from '../../core/once-for';
import type { ObjectPlace, SourceObject } from '../../existing/source-object';
import type { SourceText } from '../../existing/source-text';
import { readDocuments } from '../../yaml/kubernetes/documents';

const fieldPattern = (key: string, value: string): RegExp =>
  new RegExp(`\\b${key}["']?[: \\t]{1,20}["']?(?:${value})(?![\\w-])`, 'i');

// A document that cannot be parsed is recognized by its text. All patterns of a row must match.
const OF_CLUSTER: readonly (readonly RegExp[])[] = [
  [fieldPattern('apiVersion', 'kubeadm\\.k8s\\.io')],
  [fieldPattern('kind', '\\w{0,30}ClusterConfiguration|(?:Init|Join)Configuration|Node(?:List)?')],
  [fieldPattern('kind', 'ModuleConfig|NodeGroup'), fieldPattern('name', 'global|control-plane-manager|master')],
  [
    fieldPattern('kind', 'Secret|ConfigMap'),
    fieldPattern('name', 'kubeadm-config|d8-[a-z-]{0,20}cluster-configuration'),
  ],
  [
    fieldPattern('kind', 'Pod'),
    fieldPattern('name', '(?:kube-(?:apiserver|controller-manager|scheduler)|etcd)[\\w-]{0,99}'),
  ],
];
const CLUSTER_FILE =
  /kubeadm|cluster-?config|^(?:kube-(?:apiserver|controller-manager|scheduler)|etcd|config)\.ya?ml$/i;

const documentsOf = onceFor(({ text }: SourceText) => readDocuments(text));

/** Whether a problem is in a document without which the program would describe a different cluster. */
export function isInClusterConfiguration({ file, span, object }: Diagnostic<ObjectPlace>): boolean {
  if (object !== undefined) return isClusterConfiguration(object);
  if (file.text === '' || file.outer !== undefined) return CLUSTER_FILE.test(basename(file.name));
  const document = documentsOf(file).findLast(({ start }) => start <= span.start);
  return definesCluster(file.text.slice(document?.start, document?.end));
}

/** Whether the program would describe a different cluster without an object. */
export function isClusterConfiguration({ apiVersion, kind, name }: SourceObject): boolean {
  return definesCluster(JSON.stringify({ apiVersion, kind, name }));
}

function definesCluster(text: string): boolean {
  return OF_CLUSTER.some((patterns) => patterns.every((pattern) => pattern.test(text)));
}

/**
 * Finds the objects that cause the error of a synth, each with the reason. Errors do not always name their object, so
 * it synthesizes ever smaller parts.
 */
export function findRejectedObjects(
  objects: readonly SourceObject[],
  error: unknown,
  synthesize: (some: readonly SourceObject[]) => unknown,
): readonly (readonly [SourceObject, string])[] {
  const codes = new Set(reasonsOf(error).keys());
  const reasonOf = (some: readonly SourceObject[]): string | undefined => {
    try {
      synthesize(some);
      return undefined;
    } catch (e) {
      // A part may have errors of its own, because it lacks the other objects.
      return [...reasonsOf(e)].find(([code]) => codes.has(code))?.[1];
    }
  };
  const search = (
    accepted: readonly SourceObject[],
    suspects: readonly SourceObject[],
  ): readonly (readonly [SourceObject, string])[] => {
    const reason = reasonOf([...accepted, ...suspects]);
    if (reason === undefined) return [];
    if (suspects.length === 1) return [[suspects[0]!, reason]];
    const first = suspects.slice(0, Math.floor(suspects.length / 2));
    const second = suspects.slice(first.length);
    const found = [...search(accepted, first), ...search(accepted, second)];
    // If each half passes, two objects conflict.
    return found.length > 0 ? found : search([...accepted, ...first], second);
  };
  return reasonOf([]) === undefined ? search([], objects) : [];
}

/** The messages of an error, by code. Those of cdk8s have no code. */
function reasonsOf(error: unknown): ReadonlyMap<string, string> {
  if (KvorumError.isKvorumError(error))
    return new Map(error.all.map((one) => [one.code, `${one.code}, ${one._summary}`]));
  // A full disk is not the fault of an object.
  const { syscall, message } = error as NodeJS.ErrnoException;
  return new Map(syscall === undefined ? [['', message]] : []);
}
