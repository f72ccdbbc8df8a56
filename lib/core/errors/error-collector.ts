import { joinErrors, KvorumError, raise } from './error';
import type { FindingType } from './finding-type';

/**
 * Runs the parts of one call and collects their errors, so that the user sees all of them in one run.
 *
 * Only library errors are collected. Anything else is a bug and is rethrown immediately.
 */
export class ErrorCollector {
  private readonly errors: KvorumError[] = [];
  private readonly overlooked = new Set<string>();

  /** Whether nothing has failed so far. Parts that depend on earlier parts check this before they run. */
  public get isEmpty(): boolean {
    return this.errors.length === 0;
  }

  public add(error: KvorumError): void {
    this.errors.push(...error.all.filter(({ code }) => !this.overlooked.has(code)));
  }

  /** Ignores further errors of a type, because they would only be consequences of a known error. */
  public overlook(type: FindingType): void {
    this.overlooked.add(type.code);
  }

  /**
   * Runs a part.
   *
   * @returns Its result, or undefined if it failed.
   */
  public attempt<T>(part: () => T): T | undefined {
    try {
      return part();
    } catch (e) {
      if (!KvorumError.isKvorumError(e)) throw e;
      this.add(e);
      return undefined;
    }
  }

  /** Runs a part that the others depend on. If it fails, all collected errors are thrown. */
  public demand<T>(part: () => T): T {
    const before = this.errors.length;
    const made = this.attempt(part);
    if (this.errors.length > before) this.throwAll();
    return made as T;
  }

  /** Throws all errors as one, if there are any. */
  public throwAll(): void {
    if (this.errors.length > 0) raise(joinErrors(this.errors));
  }
}
