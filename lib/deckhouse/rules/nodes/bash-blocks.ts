const CLOSED_BY: Readonly<Record<string, string>> = { if: 'fi', do: 'done', case: 'esac' };
/** Words after which another command begins. */
const BEFORE_COMMAND = new Set(['if', 'then', 'elif', 'else', 'do', 'while', 'until', '!', '{', 'time']);

const SPECIAL = ' \t\n;&|()';
const HERE_DOCUMENT = /<<-?[ \t]*\\?['"]?([\w.-]+)['"]?/y;

/** A word or a separator, excluding the contents of quotes, comments, substitutions and here-documents. */
interface Token {
  readonly text: string;
  readonly line: number;
}

/**
 * Describes the first `if`, `do` or `case` in a script that is not closed, or the first unmatched closing keyword. This
 * is not a parser: it finds only that mistake, and reports nothing if it cannot follow the quoting.
 */
export function findUnclosedBlock(script: string): string | undefined {
  const tokens = tokenize(script);
  if (tokens === undefined) return undefined;
  const open: Token[] = [];
  let isCommand = true;
  for (const [i, token] of tokens.entries()) {
    const { text, line } = token;
    const isPattern = open.at(-1)?.text === 'case' && text !== 'esac' && [')', '|'].includes(tokens[i + 1]?.text ?? '');
    // `for NAME do` and `for ((...)) do` need no separator.
    const isKeyword: boolean = (isCommand && !isPattern) || (text === 'do' && tokens[i - 2]?.text === 'for');
    if (isKeyword && Object.hasOwn(CLOSED_BY, text)) open.push(token);
    if (isKeyword && Object.values(CLOSED_BY).includes(text)) {
      const last = open.pop();
      if (last === undefined) return `\`${text}\` in line ${line} closes nothing`;
      if (CLOSED_BY[last.text] !== text) return describe(last);
    }
    isCommand =
      SPECIAL.includes(text) || (isKeyword && (BEFORE_COMMAND.has(text) || ['fi', 'done', 'esac', '}'].includes(text)));
  }
  return open.length === 0 ? undefined : describe(open.at(-1)!);
}

function describe({ text, line }: Token): string {
  return `\`${text}\` in line ${line} has no \`${CLOSED_BY[text]!}\``;
}

function tokenize(script: string): readonly Token[] | undefined {
  const tokens: Token[] = [];
  const documents: string[] = [];
  let at = 0;
  let line = 1;
  const moveTo = (end: number): void => {
    for (; at < end; at++) if (script[at] === '\n') line++;
  };
  const endOfLine = (): number => (script.includes('\n', at) ? script.indexOf('\n', at) : script.length);
  while (at < script.length) {
    const char = script[at]!;
    HERE_DOCUMENT.lastIndex = at;
    const delimiter = HERE_DOCUMENT.exec(script)?.[1];
    if (delimiter !== undefined) {
      documents.push(delimiter);
      moveTo(HERE_DOCUMENT.lastIndex);
    } else if (char === '#') moveTo(endOfLine());
    else if (script.startsWith('\\\n', at)) moveTo(at + 2);
    else if (SPECIAL.includes(char) && !script.startsWith('((', at)) {
      if (char !== ' ' && char !== '\t') tokens.push({ text: char, line });
      moveTo(at + 1);
      while (char === '\n' && documents.length > 0) {
        if (at >= script.length) return undefined;
        if (script.slice(at, endOfLine()).trim() === documents[0]) documents.shift();
        moveTo(endOfLine() + 1);
      }
    } else {
      const end = endOfWord(script, at);
      if (end === undefined) return undefined;
      tokens.push({ text: script.slice(at, end), line });
      moveTo(end);
    }
  }
  return tokens;
}

/** The end of the word that begins at a position; undefined if its quotes or brackets are not closed. */
function endOfWord(script: string, start: number): number | undefined {
  const closers: string[] = [];
  for (let at = start; at < script.length; at++) {
    const char = script[at]!;
    const inside = closers.at(-1);
    const isArithmetic = at === start && char === '(';
    if (inside === "'") {
      if (char === "'") closers.pop();
    } else if (char === '\\') at++;
    else if (char === inside?.at(-1)) closers.pop();
    else if (inside === "$'") continue;
    else if (char === '$' && '({'.includes(script[at + 1] ?? ' ')) closers.push(script[++at] === '(' ? ')' : '}');
    else if (inside === '"') continue;
    else if (char === '"' || char === '`') closers.push(char);
    else if (char === "'") closers.push(script[at - 1] === '$' ? "$'" : "'");
    else if (char === '(' && (inside !== undefined || isArithmetic || script[at - 1] === '=')) closers.push(')');
    else if (script.startsWith('<<<', at)) at += 2;
    // A here-document or a case in a substitution would need a parser.
    else if (inside === ')' && /^\s(<<[^<]|case |#)/.test(script.slice(at - 1, at + 5)) && script[start] !== '(')
      return undefined;
    else if (inside === undefined && (SPECIAL.includes(char) || (at > start && script.startsWith('<<', at)))) return at;
  }
  return closers.length === 0 ? script.length : undefined;
}
