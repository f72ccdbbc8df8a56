import { findClosest } from '../errors/format';

/** Fields that users mix up, because constructs follow the names of different platforms. The first match applies. */
const MIXED_UP: readonly { readonly given: string; readonly nextTo: readonly string[]; readonly fix: string }[] = [
  { given: 'labels', nextTo: ['nodeLabels'], fix: 'here, the labels of Kubernetes nodes are called nodeLabels' },
  { given: 'nodeLabels', nextTo: ['labels', 'taints'], fix: 'here, the labels of Kubernetes nodes are called labels' },
  {
    given: 'nodeLabels',
    nextTo: ['labels', 'masters', 'workers'],
    fix: 'move it into masters or workers; labels is for cloud resources',
  },
];

/** How to fix an unknown field, if it is a typo or another construct's name for one of the known fields. */
export function fieldHint(key: string, known: readonly string[]): string | undefined {
  const guess = findClosest(key, known);
  if (guess !== undefined) return `did you mean ${guess}?`;
  return MIXED_UP.find(({ given, nextTo }) => given === key && nextTo.every((name) => known.includes(name)))?.fix;
}
