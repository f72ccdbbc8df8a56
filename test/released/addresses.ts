/** The parts of a cdk.tf.json that decide what happens to a resource in the state. */
export interface Stack {
  readonly resource?: Readonly<Record<string, object>>;
  readonly moved?: readonly { readonly from: string; readonly to: string }[];
}

/** A program's stacks by their names. */
export type Stacks = Readonly<Record<string, Stack>>;

/** The resources of some stacks, as `STACK TYPE.NAME`. */
export function listAddresses(stacks: Stacks): readonly string[] {
  return Object.entries(stacks)
    .flatMap(([stack, { resource = {} }]) =>
      Object.entries(resource).flatMap(([type, named]) => Object.keys(named).map((name) => `${stack} ${type}.${name}`)),
    )
    .sort();
}

/** The addresses whose resources Terraform would destroy: they are not in the stacks, and no `moved` blocks lead to one that is. */
export function findLostAddresses(addresses: readonly string[], stacks: Stacks): readonly string[] {
  const kept = new Set(listAddresses(stacks));
  const moves = Object.entries(stacks).flatMap(([stack, { moved = [] }]) =>
    moved.map(({ from, to }) => ({ from: `${stack} ${from}`, to: `${stack} ${to}` })),
  );
  // The loop also visits what it adds, so it follows a chain of moves.
  for (const address of kept) for (const { from, to } of moves) if (to === address) kept.add(from);
  return addresses.filter((address) => !kept.has(address));
}
