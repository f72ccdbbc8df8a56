import type { AuditResources, AuditRuleProps } from '../model';
import { Prefixes } from './prefixes';

/** The lists of a rule that hold plain names. */
export const NAME_LISTS = ['users', 'userGroups', 'verbs', 'namespaces'] as const;

/** A rule that may shadow later rules. Its names are kept in sets, because a single list can be as long as a file. */
export class WideRule {
  private readonly names: readonly (readonly [(typeof NAME_LISTS)[number], ReadonlySet<string>])[];
  private readonly isOfResources: boolean;
  private readonly resources: WideResources | undefined;
  private readonly paths: WidePaths | undefined;

  public constructor(rule: AuditRuleProps) {
    const { namespaces = [], resources = [], nonResourceURLs = [] } = rule;
    this.names = NAME_LISTS.flatMap((field) => {
      const list = rule[field] ?? [];
      return list.length === 0 ? [] : [[field, new Set(list)] as const];
    });
    this.isOfResources = namespaces.length + resources.length > 0;
    this.resources = resources.length === 0 ? undefined : new WideResources(resources);
    this.paths = this.isOfResources || nonResourceURLs.length === 0 ? undefined : new WidePaths(nonResourceURLs);
  }

  /** Whether it matches every request that another rule matches. */
  public covers(narrow: AuditRuleProps): boolean {
    const { namespaces = [], resources = [], nonResourceURLs = [] } = narrow;
    if (this.isOfResources && namespaces.length + resources.length === 0) return false;
    return (
      this.names.every(([field, names]) => includesAll(names, narrow[field])) &&
      this.resources?.covers(resources) !== false &&
      this.paths?.covers(nonResourceURLs) !== false
    );
  }
}

/** An empty list means everything. */
function includesAll(wide: ReadonlySet<string>, narrow: readonly string[] = []): boolean {
  return wide.size === 0 || (narrow.length > 0 && narrow.every((name) => wide.has(name)));
}

class WidePaths {
  private readonly exact: ReadonlySet<string>;
  private readonly prefixes: Prefixes;

  public constructor(patterns: readonly string[]) {
    this.exact = new Set(patterns);
    this.prefixes = new Prefixes(patterns.flatMap((pattern) => (pattern.endsWith('*') ? [pattern.slice(0, -1)] : [])));
  }

  public covers(paths: readonly string[]): boolean {
    if (paths.length === 0 || this.exact.has('*')) return paths.length > 0;
    return paths.every((path) => this.exact.has(path) || (path !== '*' && this.prefixes.of(path).length > 0));
  }
}

class WideResources {
  /** Groups with an entry for all of their resources. */
  private readonly whole = new Set<string>();
  /** The object names in the entries for each group and pattern. */
  private readonly objects = new Map<string, ReadonlySet<string>[]>();

  public constructor(entries: readonly AuditResources[]) {
    for (const { group = '', resources = [], resourceNames = [] } of entries) {
      if (resources.length === 0) this.whole.add(group);
      const names = new Set(resourceNames);
      for (const pattern of resources) {
        const key = resourceKey(group, pattern);
        const known = this.objects.get(key);
        if (known === undefined) this.objects.set(key, [names]);
        else known.push(names);
      }
    }
  }

  public covers(narrow: readonly AuditResources[]): boolean {
    return narrow.length > 0 && narrow.every((entry) => this.coversEntry(entry));
  }

  private coversEntry({ group = '', resources = [], resourceNames }: AuditResources): boolean {
    if (this.whole.has(group) || this.whole.has('*')) return true;
    return (resources.length === 0 ? ['*'] : resources).every((pattern) =>
      widerResources(group, pattern).some((key) =>
        this.objects.get(key)?.some((names) => includesAll(names, resourceNames)),
      ),
    );
  }
}

/** The key for a group and a pattern. A group name contains no slash. */
export function resourceKey(group: string, pattern: string): string {
  return `${group}/${pattern}`;
}

/** The keys of all patterns that match everything that the given pattern matches. */
export function widerResources(group: string, pattern: string): readonly string[] {
  const patterns = [...new Set(widerPatterns(pattern))];
  return [...new Set([group, '*'])].flatMap((one) => patterns.map((wider) => resourceKey(one, wider)));
}

function widerPatterns(pattern: string): readonly string[] {
  const [resource = '', subresource = ''] = pattern.split('/');
  // `pods/*` matches pods and all their subresources; `*` + `/log` matches that subresource of all resources.
  if (resource === '*' || subresource === '*') return ['*', pattern];
  const whole = `${resource}/*`;
  if (subresource === '') return ['*', pattern, resource, whole];
  return ['*', pattern, `${resource}/${subresource}`, `*/${subresource}`, whole];
}
