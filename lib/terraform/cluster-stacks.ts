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
  private last: TerraformStack | undefined;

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
    if (this.last !== undefined) stack.addDependency(this.last);
    this.last = stack;
    this.made.push({ id: stack.node.id, path: stack.node.path, ...contents });
    return stack;
  }
}
