/** A title and its indented lines. Empty if there are no lines. */
export function section(title: string, lines: readonly string[]): string {
  return lines.length === 0 ? '' : `${[title, ...lines].join('\n  ')}\n`;
}
