import type { TerraformStack } from 'cdktf';

import type { ClusterContext } from '../roles/cluster-context';

/** A stack of a cluster. */
export interface ClusterStack {
  /** Its id, which is the name of its folder. */
  readonly id: string;
  /** Its construct path. */
  readonly path: string;
  /** The hosts whose machines are in it. */
  readonly hosts: readonly string[];
  /** The address of its master; undefined for all other stacks. */
  readonly master?: string;
  /** The master's address until a runbook has moved it; undefined if the master stays. */
  readonly formerly?: string | undefined;
  /** The host whose machine its apply may destroy, because the program names it; undefined if there is none. */
  readonly destroys?: string | undefined;
}

/** The stacks of a cluster. Each depends on the previous one: otherwise `cdktf deploy '*'` would change all masters at once. */
export class ClusterStacks {
  /** The stacks created so far, in the order in which they are applied. */
  public readonly made: ClusterStack[] = [];
  private readonly stacks: TerraformStack[] = [];

  /** @param prepare Adds the provider and the backend to a new stack. */
  public constructor(
    private readonly context: ClusterContext,
    private readonly prepare: (stack: TerraformStack) => void,
  ) {}

  /**
   * Creates a stack.
   *
   * @param name Its name without the cluster prefix, for example `master-0`.
   */
  public add(name: string, contents: Omit<ClusterStack, 'id' | 'path'> = { hosts: [] }): TerraformStack {
    const stack = this.context.stack(name) as TerraformStack;
    this.prepare(stack);
    const last = this.stacks.at(-1);
    if (last !== undefined) stack.addDependency(last);
    this.stacks.push(stack);
    this.made.push({ id: stack.node.id, path: stack.node.path, ...contents });
    return stack;
  }

  /**
   * The IDs of the stacks outside the cluster that must be applied before its own, each after its dependencies. Call it
   * from a lazy value: cdktf adds the dependencies for cross-stack references only during the synth.
   */
  public foreignDependencies(): readonly string[] {
    const visited = new Set<TerraformStack>();
    const visit = (stack: TerraformStack): readonly string[] => {
      if (visited.has(stack)) return [];
      visited.add(stack);
      return [...stack.dependencies.flatMap(visit), ...(this.stacks.includes(stack) ? [] : [stack.node.id])];
    };
    return this.stacks.flatMap(visit);
  }
}
