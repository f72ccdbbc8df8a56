/**
 * Memoizes a function per object: the result is computed on the first call and reused afterwards.
 *
 * Modules also use it to keep per-program state, keyed by the root. Constructs only take a scope, an id and props, so
 * state cannot be passed between them. A result lives as long as its object.
 */
export function onceFor<K extends object, V>(make: (object: K) => V): (object: K) => V {
  const made = new WeakMap<K, V>();
  return (object) => {
    const known = made.get(object);
    if (known !== undefined || made.has(object)) return known as V;
    const result = make(object);
    made.set(object, result);
    return result;
  };
}
