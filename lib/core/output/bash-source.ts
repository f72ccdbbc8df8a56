/** The values of `@name@` placeholders. */
export type BashValues = Readonly<Record<string, string | number>>;

/**
 * Replaces the placeholders in a script. `@name@` stands for a value. The comment `# @name@` stands for whole lines, and is
 * removed if the value is empty. The caller quotes the values.
 */
export function withValues(script: string, values: BashValues = {}): string {
  if (!script.includes('@') || !/@\w+@/.test(script)) return script;
  const valueOf = (name: string): string => {
    const value = values[name];
    if (value === undefined) throw new Error(`there is no value for @${name}@ in: ${script}`);
    return `${value}`;
  };
  return script
    .split('\n')
    .flatMap((line) => {
      const whole = /^ *# @(\w+)@$/.exec(line)?.[1];
      if (whole !== undefined) return valueOf(whole) === '' ? [] : [valueOf(whole)];
      return [line.replace(/@(\w+)@/g, (_, name: string) => valueOf(name))];
    })
    .join('\n');
}

interface BashFunction {
  /** The lines between the braces, without their indentation. */
  readonly body: string;
  /** The whole function, with the comment above it. */
  readonly definition: string;
}

/** A `.sh` file whose functions are the building blocks of generated scripts. */
export class BashSource {
  private readonly functions: ReadonlyMap<string, BashFunction>;

  /** @param source The contents of the file. Here-documents start at the margin, and other lines of a function are indented by two spaces. */
  public constructor(source: string) {
    this.functions = parseFunctions(source);
  }

  /** Whether the file defines a function. */
  public has(name: string): boolean {
    return this.functions.has(name);
  }

  /** The body of a function, to paste into a script. Placeholders are kept if no values are given. */
  public body(name: string, values?: BashValues): string {
    const { body } = this.find(name);
    return values === undefined ? body : withValues(body, values);
  }

  /** The definition of a function and its comment, for a script that calls it. */
  public definition(name: string, values?: BashValues): string {
    return withValues(this.find(name).definition, values);
  }

  private find(name: string): BashFunction {
    const found = this.functions.get(name);
    if (found === undefined) throw new Error(`there is no function ${name} for bash`);
    return found;
  }
}

/** Captures the word that ends a here-document. A here-string does not match. */
const HERE_DOCUMENT = /(?<!<)<< '?(\w+)'?/;

function parseFunctions(source: string): ReadonlyMap<string, BashFunction> {
  const functions = new Map<string, BashFunction>();
  let name: string | undefined;
  let hereDocumentEnd: string | undefined;
  let body: string[] = [];
  let definition: string[] = [];
  for (const line of source.split('\n')) {
    definition.push(line);
    if (name === undefined) {
      name = /^(\w+)\(\) \{$/.exec(line)?.[1];
      if (name === undefined && !line.startsWith('#')) definition = [];
    } else if (hereDocumentEnd !== undefined) {
      if (line === hereDocumentEnd) hereDocumentEnd = undefined;
      body.push(line);
    } else if (line === '}') {
      functions.set(name, { body: body.join('\n'), definition: definition.join('\n') });
      name = undefined;
      body = [];
      definition = [];
    } else {
      hereDocumentEnd = HERE_DOCUMENT.exec(line)?.[1];
      body.push(line.replace(/^ {2}/, ''));
    }
  }
  return functions;
}
