/** A text that its reader refuses. Modules turn it into errors or findings. */
export class YamlError {
  /**
   * @param message The fault, in a few words.
   * @param offset Where it begins, in characters of the text.
   * @param end Where it ends.
   */
  public constructor(
    public readonly message: string,
    public readonly offset: number,
    public readonly end: number = offset + 1,
  ) {}
}

/** Ends the reading of a text. */
export function refuse(message: string, offset: number, end?: number): never {
  // Not an Error: a stack is useless for a fault in a file, and slow to capture.
  // eslint-disable-next-line @typescript-eslint/only-throw-error
  throw new YamlError(message, offset, end);
}

/** Names a no-break space after a colon as the reason of a fault at an offset: it looks like a space, and ends no key. */
export function refuseNoBreakSpace(text: string, colon: number, offset: number): void {
  if (text.startsWith(':\u00a0', colon))
    refuse('a : is followed by a no-break space (U+00A0): replace it with a space', offset);
}
