/** A section of an INI file: its name and its lines in order. */
export interface IniSection {
  readonly name: string;
  /** Keys and values. Keys without a value are omitted. */
  readonly lines: readonly IniLine[];
}

/** A key and its value. */
export interface IniLine {
  readonly key: string;
  readonly value: string | number | undefined;
}

/** Renders sections whose values have already been validated as single words or lines. */
export function renderIni(sections: readonly IniSection[]): string {
  return sections
    .map(({ name, lines }) => ({ name, lines: lines.filter(({ value }) => value !== undefined) }))
    .filter(({ lines }) => lines.length > 0)
    .map(({ name, lines }) => [`[${name}]`, ...lines.map(({ key, value }) => `${key}=${value}`), ''].join('\n'))
    .join('\n');
}
