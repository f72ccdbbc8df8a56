import type { LabelSelector } from '../../kinds/node-group-instances';
import { isEmptySelector, matches } from './label-selector';

/** An object with labels. */
interface Labelled {
  readonly labels: Readonly<Record<string, string>>;
}

/** Indexes objects by label, so that a selector is tested only against objects that have one of its labels. */
export class LabelIndex<T extends Labelled> {
  private readonly byLabel = new Map<string, T[]>();

  public constructor(private readonly all: readonly T[]) {
    for (const object of all) {
      for (const [key, value] of Object.entries(object.labels)) {
        const label = labelOf(key, value);
        const known = this.byLabel.get(label);
        if (known === undefined) this.byLabel.set(label, [object]);
        else known.push(object);
      }
    }
  }

  /** The objects that a selector matches. */
  public select(selector: LabelSelector): readonly T[] {
    if (isEmptySelector(selector)) return this.all;
    return this.candidates(selector).filter(({ labels }) => matches(selector, labels));
  }

  /** The smallest indexed set that contains every match. Without `matchLabels` or an `In` expression, that is all objects. */
  private candidates({ matchLabels = {}, matchExpressions = [] }: LabelSelector): readonly T[] {
    const choices = [
      ...Object.entries(matchLabels).map(([key, value]) => this.withLabel(key, [value])),
      ...matchExpressions.flatMap(({ key, operator, values = [] }) =>
        operator === 'In' ? [this.withLabel(key, values)] : [],
      ),
    ];
    return choices.reduce((fewest, choice) => (choice.length < fewest.length ? choice : fewest), this.all);
  }

  private withLabel(key: string, values: readonly string[]): readonly T[] {
    return [...new Set(values)].flatMap((value) => this.byLabel.get(labelOf(key, value)) ?? []);
  }
}

// A label key cannot contain `=`.
function labelOf(key: string, value: string): string {
  return `${key}=${value}`;
}
