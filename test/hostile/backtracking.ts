/** Counts the steps of a backtracking engine. Unlike a time, the count is the same on every machine and under any load. */
import type { AST } from '@eslint-community/regexpp';
import { RegExpParser } from '@eslint-community/regexpp';

/** Whether the rest has matched, or the work that is left. Calling that work directly would exhaust the stack on a long text. */
type Outcome = boolean | (() => Outcome);
/** Goes on from a position. */
type Next = (at: number) => Outcome;
type SingleCharacter = AST.Character | AST.CharacterClass | AST.CharacterSet | AST.ExpressionCharacterClass;

class TooManySteps extends Error {}

export class Backtracking {
  private readonly pattern: AST.Pattern;
  private readonly characters = new Map<AST.Node, (character: string) => boolean>();
  private readonly captures = new Map<AST.Node, string>();
  /** The ways that are left to try, the next one last. */
  private readonly choices: (() => Outcome)[] = [];
  private text = '';
  private stepsLeft = 0;

  public constructor(private readonly expression: RegExp) {
    this.pattern = new RegExpParser().parseLiteral(String(expression)).pattern;
  }

  /** The steps of a search, or of all matches for a global expression. Infinity above the limit. */
  public steps(text: string, limit: number): number {
    this.stepsLeft = limit;
    try {
      this.matches(text);
      return limit - this.stepsLeft;
    } catch (e) {
      if (e instanceof TooManySteps) return Infinity;
      throw e;
    }
  }

  /** The matched texts, to compare this engine with the real one. */
  public search(text: string): readonly string[] {
    this.stepsLeft = Infinity;
    return this.matches(text);
  }

  private matches(text: string): readonly string[] {
    const { global, sticky } = this.expression;
    const found: string[] = [];
    this.text = text;
    this.choices.length = 0;
    for (let start = 0; start <= text.length; start++) {
      let end = start;
      const isMatch = this.run(() => this.either(this.pattern, start, 1, (at) => ((end = at), true)));
      if (isMatch) found.push(text.slice(start, end));
      if (isMatch ? !global : sticky) break;
      if (isMatch) start = Math.max(start, end - 1);
    }
    return found;
  }

  private run(start: () => Outcome): boolean {
    const { length } = this.choices;
    let outcome: Outcome = start;
    while (typeof outcome === 'function' || (!outcome && this.choices.length > length)) {
      outcome = typeof outcome === 'function' ? outcome() : this.choices.pop()!;
    }
    this.choices.length = length;
    return outcome;
  }

  /** Tries the second way if the first one fails. */
  private choose(first: () => Outcome, second: () => Outcome): Outcome {
    this.choices.push(second);
    return first;
  }

  /** @param way 1, or -1 inside a lookbehind. */
  private either({ alternatives }: { alternatives: AST.Alternative[] }, at: number, way: number, next: Next): Outcome {
    for (const { elements } of alternatives.toReversed()) {
      const from = (i: number, here: number): Outcome =>
        i === elements.length
          ? next(here)
          : this.element(elements.at(way > 0 ? i : -1 - i)!, here, way, (after) => from(i + 1, after));
      this.choices.push(() => from(0, at));
    }
    return this.choices.pop()!;
  }

  private element(node: AST.Element, at: number, way: number, next: Next): Outcome {
    this.step();
    switch (node.type) {
      case 'Group':
        return this.either(node, at, way, next);
      case 'CapturingGroup':
        return this.either(node, at, way, (end) => {
          this.captures.set(node, this.text.substring(at, end));
          return next(end);
        });
      case 'Backreference': {
        const captured = this.captures.get(node.resolved as AST.Node) ?? '';
        return this.text.startsWith(captured, at) && next(at + captured.length);
      }
      case 'Assertion':
        return this.holds(node, at) && next(at);
      case 'Quantifier':
        return node.element.type.includes('Character')
          ? this.repeatCharacter(node, at, way, next)
          : this.repeat(node, 0, at, way, next);
      default:
        return this.takes(node, at, way) && next(at + way);
    }
  }

  private repeat(node: AST.Quantifier, count: number, at: number, way: number, next: Next): Outcome {
    const again = (): Outcome =>
      count < node.max &&
      this.element(node.element, at, way, (end) => {
        // A repeat that takes nothing ends the loop.
        return (end !== at || count < node.min) && this.repeat(node, count + 1, end, way, next);
      });
    const stop = (): Outcome => next(at);
    if (count < node.min) return again;
    return node.greedy ? this.choose(again, stop) : this.choose(stop, again);
  }

  /** The same for a single character, which takes one step for each repeat. */
  private repeatCharacter({ element, min, max, greedy }: AST.Quantifier, at: number, way: number, next: Next): Outcome {
    const takesMore = (count: number): boolean => {
      this.step();
      return count < max && this.takes(element as SingleCharacter, at + way * count, way);
    };
    const stopAt = (count: number): Outcome =>
      this.choose(
        () => count >= min && next(at + way * count),
        () => (greedy ? count > min && stopAt(count - 1) : takesMore(count) && stopAt(count + 1)),
      );
    let first = 0;
    while (greedy && takesMore(first)) first++;
    return stopAt(first);
  }

  private holds(node: AST.Assertion, at: number): boolean {
    if (node.kind === 'lookahead' || node.kind === 'lookbehind') {
      return this.run(() => this.either(node, at, node.kind === 'lookahead' ? 1 : -1, () => true)) !== node.negate;
    }
    const [before, after] = [this.text.charAt(at - 1), this.text.charAt(at)];
    if (node.kind === 'word') return (/\w/.test(before) !== /\w/.test(after)) !== node.negate;
    const neighbour = node.kind === 'start' ? before : after;
    return neighbour === '' || (this.expression.multiline && /[\n\r\u2028\u2029]/.test(neighbour));
  }

  private takes(node: SingleCharacter, at: number, way: number): boolean {
    const character = this.text.charAt(way > 0 ? at : at - 1);
    if (!this.characters.has(node)) {
      const alone = new RegExp(node.raw, this.expression.flags.replace(/[gy]/g, ''));
      const known: Record<string, boolean> = {};
      this.characters.set(node, (one) => (known[one] ??= alone.test(one)));
    }
    return character !== '' && this.characters.get(node)!(character);
  }

  private step(): void {
    if (--this.stepsLeft < 0) throw new TooManySteps();
  }
}
