/** Input that the parser rejects. Modules turn it into errors or findings. */
export class YamlError {
  /**
   * @param message A short description of the problem.
   * @param offset Where it starts, in characters.
   * @param end Where it ends.
   */
  public constructor(
    public readonly message: string,
    public readonly offset: number,
    public readonly end: number = offset + 1,
  ) {}
}

/** Aborts parsing with a `YamlError`. */
export function throwYamlError(message: string, offset: number, end?: number): never {
  // Not an Error: a stack is useless for a fault in a file, and slow to capture.
  // eslint-disable-next-line @typescript-eslint/only-throw-error
  throw new YamlError(message, offset, end);
}

/**
 * Reports a no-break space after the colon as the cause of the error at `offset`. It looks like a space, but does not
 * end a key.
 */
export function rejectNoBreakSpace(text: string, colon: number, offset: number): void {
  if (text.startsWith(':\u00a0', colon))
    throwYamlError('a : is followed by a no-break space (U+00A0): replace it with a space', offset);
}
