import { KvorumError, raise } from '../core/errors/error';
import { ROLES } from './codes';

/** Calculates the settings of a strategy. Undefined until a cluster uses the strategy. */
export type SettingsSource<T> = (() => T) | undefined;

/**
 * The settings of a strategy for a policy: a frozen copy as plain data, which shares no object with the strategy.
 *
 * @throws KV2215 if no cluster uses the strategy yet.
 */
export function readSettings<T extends object>(strategy: { readonly name: string }, source: SettingsSource<T>): T {
  if (source === undefined) {
    const message = `${strategy.name} has not been passed to a cluster yet`;
    return raise(new KvorumError(ROLES.noSettingsYet, undefined, { message, property: 'settings' }));
  }
  return JSON.parse(JSON.stringify(source()), (_key, value: unknown) => Object.freeze(value)) as T;
}
