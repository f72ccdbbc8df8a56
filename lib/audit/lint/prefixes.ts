/** A set of strings that finds the prefixes of a given string by binary search. */
export class Prefixes {
  private readonly sorted: readonly string[];
  /** For each string, the index of its longest proper prefix in the set; -1 for none. */
  private readonly within: readonly number[];

  public constructor(texts: Iterable<string>) {
    this.sorted = [...new Set(texts)].sort();
    const within: number[] = [];
    this.sorted.forEach((text, i) => within.push(this.longest(text, i - 1, within)));
    this.within = within;
  }

  /** The strings in the set that are prefixes of the given string, longest first. */
  public of(text: string): readonly string[] {
    let low = 0;
    let high = this.sorted.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.sorted[middle]! <= text) low = middle + 1;
      else high = middle;
    }
    const found: string[] = [];
    for (let at = this.longest(text, low - 1); at >= 0; at = this.within[at]!) found.push(this.sorted[at]!);
    return found;
  }

  /** A string's longest prefix is either the string that sorts just before it, or one of that string's prefixes. */
  private longest(text: string, before: number, within = this.within): number {
    let at = before;
    while (at >= 0 && !text.startsWith(this.sorted[at]!)) at = within[at]!;
    return at;
  }
}
