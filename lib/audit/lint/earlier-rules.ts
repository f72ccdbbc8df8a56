import type { AuditPolicySpec, AuditRuleProps } from '../model';
import { NAME_LISTS, resourceKey, widerResources, WideRule } from './covers';
import { Prefixes } from './prefixes';
import { onceFor } from '../../core/once-for';

/** Indexes of rules in a policy, in order. */
type Places = readonly number[];
/** A set of rules with one bit per rule, so that one CPU operation handles 32 rules. */
type RuleSet = Uint32Array;
/**
 * For one rule field, such as `users`: maps each name to the rules that list it. `undefined` maps to the rules that the
 * field does not limit.
 */
type Index = ReadonlyMap<string | undefined, Places>;

/** Rules are compared individually if there are at most `FEW`, or at most one in `RARE` of the policy's rules. */
const FEW = 8;
const RARE = 256;

/** The names in each list that limits a rule. */
const LIMITS = {
  users: namesIn('users'),
  userGroups: namesIn('userGroups'),
  verbs: namesIn('verbs'),
  namespaces: namesIn('namespaces'),
  resources: ({ resources = [] }: AuditRuleProps): readonly string[] =>
    resources.flatMap(({ group = '', resources: patterns = [] }) =>
      (patterns.length === 0 ? ['*'] : patterns).map((pattern) => resourceKey(group, pattern)),
    ),
  objects: ({ resources = [] }: AuditRuleProps): readonly string[] =>
    resources.every((entry) => entry.resources?.length && entry.resourceNames?.length)
      ? resources.flatMap(({ resourceNames = [] }) => resourceNames)
      : [],
  paths: ({ namespaces = [], resources = [], nonResourceURLs = [] }: AuditRuleProps): readonly string[] =>
    namespaces.length + resources.length > 0
      ? []
      : nonResourceURLs.map((path) => (path.endsWith('*') ? path.slice(0, -1) : exactPathKey(path))),
};
type List = keyof typeof LIMITS;

/**
 * Indexes a policy's rules by the names in their lists, because comparing all pairs takes minutes for thousands of
 * rules. Rule A can cover rule B only if each list that limits A contains all of B's names, so only such pairs are
 * compared.
 */
class EarlierRules {
  private readonly indices = new Map<List, Index>();
  private readonly sets = new Map<Places, RuleSet>();
  private readonly wide: (WideRule | undefined)[] = [];
  private prefixes: Prefixes | undefined;

  public constructor(private readonly rules: readonly AuditRuleProps[]) {}

  /** The first rule before an index that covers the given rule; -1 if there is none. */
  public firstCovering(rule: AuditRuleProps, before: number): number {
    for (const place of this.candidates(rule, before)) {
      if (place >= before) return -1;
      if ((this.wide[place] ??= new WideRule(this.rules[place]!)).covers(rule)) return place;
    }
    return -1;
  }

  /** The indexes of the rules that may cover the given rule, in order. */
  private candidates(rule: AuditRuleProps, before: number): Iterable<number> {
    const conditions: (readonly Places[])[] = [];
    for (const condition of this.conditionsFor(rule)) {
      if (this.isRare(condition)) return condition.flat().sort((a, b) => a - b);
      conditions.push(condition);
    }
    return this.meeting(conditions, before);
  }

  /** For each name in a rule, the rules that match it: they list that name or a wider one, or leave the list empty. */
  private *conditionsFor(rule: AuditRuleProps): Generator<readonly Places[]> {
    const { resources = [], nonResourceURLs = [] } = rule;
    for (const list of NAME_LISTS) yield* this.having(list, rule[list] ?? [], (name) => [name]);
    yield* this.having('paths', nonResourceURLs, (path) => [exactPathKey(path), ...this.prefixesOf(path)]);
    const objects = resources.flatMap(({ resourceNames = [] }) => resourceNames);
    yield* this.having('objects', objects, (name) => [name]);
    const patterns = resources.flatMap(({ group = '', resources: own = [] }) =>
      (own.length === 0 ? ['*'] : own).map((pattern) => ({ group, pattern })),
    );
    yield* this.having('resources', patterns, ({ group, pattern }) => widerResources(group, pattern));
  }

  private *having<T>(
    list: List,
    names: readonly T[],
    widerOf: (name: T) => readonly string[],
  ): Generator<readonly Places[]> {
    const index = this.indexOf(list);
    if (names.length === 0) yield [index.get(undefined)!];
    for (const name of names) yield [undefined, ...widerOf(name)].flatMap((wider) => [index.get(wider) ?? []]);
  }

  private indexOf(list: List): Index {
    const known = this.indices.get(list);
    if (known !== undefined) return known;
    const index = new Map<string | undefined, number[]>([[undefined, []]]);
    this.rules.forEach((rule, place) => {
      const names = LIMITS[list](rule);
      for (const name of names.length === 0 ? [undefined] : new Set(names)) {
        const places = index.get(name);
        if (places === undefined) index.set(name, [place]);
        else places.push(place);
      }
    });
    this.indices.set(list, index);
    return index;
  }

  private prefixesOf(path: string): readonly string[] {
    this.prefixes ??= new Prefixes([...this.indexOf('paths').keys()].filter((name) => name !== undefined));
    return this.prefixes.of(path);
  }

  /** The indexes of the rules that meet all conditions. */
  private *meeting(conditions: readonly (readonly Places[])[], before: number): Generator<number> {
    const found = ruleSet(before).fill(~0);
    for (const condition of conditions) {
      if (condition.some(({ length }) => length === this.rules.length)) continue;
      const some = ruleSet(before);
      for (const places of condition) this.add(places, some);
      for (let i = 0; i < found.length; i++) found[i]! &= some[i]!;
    }
    for (let i = 0; i < found.length; i++) {
      for (let bits = found[i]!; bits !== 0; bits &= bits - 1) yield i * 32 + 31 - Math.clz32(bits & -bits);
    }
  }

  private add(places: Places, others: RuleSet): void {
    if (this.isRare([places])) return mark(places, others);
    let all = this.sets.get(places);
    if (all === undefined) {
      this.sets.set(places, (all = ruleSet(this.rules.length)));
      mark(places, all);
    }
    for (let i = 0; i < others.length; i++) others[i]! |= all[i]!;
  }

  private isRare(condition: readonly Places[]): boolean {
    const count = condition.reduce((sum, { length }) => sum + length, 0);
    return count <= Math.max(FEW, this.rules.length / RARE);
  }
}

function namesIn(list: (typeof NAME_LISTS)[number]) {
  return (rule: AuditRuleProps): readonly string[] => rule[list] ?? [];
}

/** The key of an exact path. Keys of path prefixes begin with a slash instead. */
function exactPathKey(path: string): string {
  return `=${path}`;
}

function ruleSet(size: number): RuleSet {
  return new Uint32Array((size + 31) >>> 5);
}

function mark(places: Places, rules: RuleSet): void {
  for (const place of places) {
    if (place >>> 5 >= rules.length) return;
    rules[place >>> 5]! |= 1 << place;
  }
}

/** One index per policy, shared by its otherwise independent lints. */
const earlierRules = onceFor((policy: AuditPolicySpec) => new EarlierRules(policy.rules));

/** The first rule before an index that matches all requests of the given rule; -1 if there is none. */
export function firstCovering(policy: AuditPolicySpec, rule: AuditRuleProps, before: number): number {
  return earlierRules(policy).firstCovering(rule, before);
}
