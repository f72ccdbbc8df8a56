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
  /** The address that its master has until a runbook has moved it; undefined for masters that stay. */
  readonly formerly?: string | undefined;
  /** The host whose machine its apply may destroy, because the program names it; undefined if there is none. */
  readonly destroys?: string | undefined;
}

/**
 * The stacks of a cluster. Each waits for the one before: otherwise `cdktf deploy '*'` would start the changes of all masters
 * at once.
 */
export class ClusterStacks {
  /** Those that were made, in the order in which they are applied. */
  public readonly made: ClusterStack[] = [];
  private last: TerraformStack | undefined;

  /** @param prepare Gives a new stack its provider and its backend. */
  public constructor(
    private readonly context: ClusterContext,
    private readonly prepare: (stack: TerraformStack) => void,
  ) {}

  /**
   * Makes a stack.
   *
   * @param name Its name below that of the cluster, for example `master-0`.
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
