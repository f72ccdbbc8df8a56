import type { TextSpan } from './assigned-value';
import { assignedValue, endOfWord, isInComment } from './assigned-value';
import { bgpPasswords } from './bgp-peers';
import { decodeBase64Text, isPublicValue, isSetting, isStandIn } from './public-values';
import { looksRandom } from './random-words';
import { secretManifestData } from './secret-manifests';
import { SECRET_HINT, SECRET_NAMES } from './secret-names';

/** One way in which a secret appears in a string. */
interface Form {
  /** Matches the secret, or what comes before it. */
  readonly pattern: RegExp;
  /** Where the value is. By default it is the first group. */
  readonly read?: (text: string, match: RegExpExecArray) => TextSpan | undefined;
  /** Whether the value is a secret. By default it is. */
  readonly isSecret?: (value: string) => boolean;
  /** Whether only a name shows that the value is a secret. That is not enough in a comment. */
  readonly isByName?: boolean;
}

const isLiteral = (value: string): boolean => value.length >= 3 && !isSetting(value) && !isPublicValue(value);
// A call or a lookup in a program: getenv("A"), config["a"].
const isCode = (value: string): boolean => /^[a-z_][\w.]{0,99}[([](?:["')]|[a-z_]{1,40}[,.)\]])/.test(value);
const afterMatch = ({ index, 0: found }: RegExpExecArray): number => index + found.length;

const ASSIGNED: Omit<Form, 'pattern'> = {
  read: (text, match) => assignedValue(text, match.index + match[1]!.length, afterMatch(match)),
  isSecret: (value) => isLiteral(value) && !isCode(value),
  isByName: true,
};
const NEXT_WORD: Omit<Form, 'pattern'> = {
  read: (text, match) => ({ start: afterMatch(match), end: endOfWord(text, afterMatch(match)) }),
  isSecret: (word) => {
    const value = word.replace(/^["']|["']$/g, '');
    return value !== '' && !isStandIn(value) && !isStandIn(value.slice(value.indexOf(':') + 1));
  },
  isByName: true,
};

const FORMS: readonly Form[] = [
  { pattern: /-----BEGIN [A-Z ]{0,20}PRIVATE KEY(?: BLOCK)?-----/g, read: privateKeyAt },
  {
    ...ASSIGNED,
    pattern: new RegExp(
      `(${SECRET_NAMES}|\\b_?auth)(?:\\\\?["'])?[ \\t]{0,40}(?::=|=>|=(?!=)|:(?!//))[ \\t]{0,40}`,
      'gi',
    ),
  },
  { ...ASSIGNED, pattern: new RegExp(`((?<!\\S)--[a-z-]{0,40}(?:${SECRET_NAMES})) {1,9}(?![\\s\\\\<|-])`, 'g') },
  // redis.conf.
  { ...NEXT_WORD, pattern: /^[ \t]{0,40}requirepass[ \t]{1,40}(?![ \t=:])/gm },
  // keepalived and haproxy.
  { ...NEXT_WORD, pattern: /\b(?:auth_pass|insecure-password|stats[ \t]{1,40}auth)[ \t]{1,40}/g },
  {
    ...NEXT_WORD,
    pattern: /\buser[ \t]{1,40}\S{1,99}[ \t]{1,40}(?:groups[ \t]{1,40}\S{1,500}[ \t]{1,40})?password[ \t]{1,40}/g,
  },
  { ...NEXT_WORD, pattern: /\bcurl [^\n]{0,200}?(?<= )(?:-u|--user) (?=["']?[\w.@-]{1,99}:)/g },
  {
    pattern: /(?:Authorization\W{1,6}(?:Bearer|Basic|Token)|^Bearer)\\{0,2} ([\w+/=.~-]{4}[\w+/=.~-]*)/dgi,
    isByName: true,
  },
  { pattern: /\bBearer\\? ([\w+/=.~-]+)/dg, isSecret: looksRandom },
  { pattern: /:\/\/[^\s/:"'[]{0,200}:(?!\d{1,5}[/?,])/g, read: urlPasswordAt, isSecret: (value) => !isStandIn(value) },
  {
    pattern:
      /(https:\/\/(?:hooks\.slack\.com\/|discord(?:app)?\.com\/api\/webhooks\/|api\.telegram\.org\/bot|[\w-]{1,63}\.webhook\.office\.com\/)[\w/:@.-]{8}[\w/:@.-]*)/dg,
  },
  { pattern: /(https?:\/\/[\w.:-]{1,200}\/(?:[\w-]{1,40}\/){0,4}(?:web)?hooks?\/[\w/-]+)/dg, isSecret: looksRandom },
  // The tokens of GitHub, GitLab and Slack, the keys of age, and JSON web tokens.
  { pattern: /(?<![\w.-])((?:gh[opsu]_|glpat-|xox[abp]-|AGE-SECRET-KEY-|eyJ[\w-]{10,200}\.eyJ)[\w.-]{16}[\w.-]*)/dg },
  { pattern: /(?<![A-Za-z\d+/])[A-Za-z\d+/]{24}[A-Za-z\d+/]*={0,2}/g, read: base64At, isSecret: encodesSecret },
];
const PLACEHOLDER = /<secret:(?:env:|file:|command:|plain-text)[^<>\n]{0,300}>/g;

/** The parts of a script or a configuration that are secrets, in order and without overlaps. */
export function secretsInText(text: string): readonly TextSpan[] {
  return findSecrets(text, false);
}

/** Like `secretsInText`, with the values in comments that would be secrets if the comment marks were removed. */
export function secretsInTextAndComments(text: string): readonly TextSpan[] {
  return findSecrets(text, true);
}

/** Sorts spans, and joins those that overlap. */
export function mergeSpans(spans: readonly TextSpan[]): readonly TextSpan[] {
  if (spans.length < 2) return spans;
  const merged: TextSpan[] = [];
  for (const { start, end } of spans.toSorted((a, b) => a.start - b.start)) {
    const last = start < (merged.at(-1)?.end ?? 0) ? merged.pop()! : { start, end };
    merged.push({ start: last.start, end: Math.max(last.end, end) });
  }
  return merged;
}

/** Replaces each of the ordered spans of a string. */
export function replaceSpans(text: string, spans: readonly TextSpan[], replacement: string): string {
  const ends = [0, ...spans.map(({ end }) => end)];
  return ends.map((end, i) => text.slice(end, spans[i]?.start)).join(replacement);
}

/** Cuts placeholders such as `<secret:env:NAME>` out of ordered spans. Punctuation between them is not a secret. */
export function withoutPlaceholders(text: string, spans: readonly TextSpan[]): readonly TextSpan[] {
  if (!text.includes('<secret:')) return spans;
  const placeholders = [...text.matchAll(PLACEHOLDER)];
  let next = 0;
  return spans.flatMap((span) => {
    while (next < placeholders.length && afterMatch(placeholders[next]!) <= span.start) next++;
    const parts: TextSpan[] = [];
    let { start } = span;
    for (let i = next; i < placeholders.length && placeholders[i]!.index < span.end; i++) {
      parts.push({ start, end: placeholders[i]!.index });
      start = afterMatch(placeholders[i]!);
    }
    if (parts.length === 0) return [span];
    return [...parts, { start, end: span.end }].filter((part) => /[\p{L}\d]/u.test(text.slice(part.start, part.end)));
  });
}

function findSecrets(text: string, readsComments: boolean): readonly TextSpan[] {
  if (!SECRET_HINT.test(text)) return [];
  const found = [
    ...FORMS.flatMap((form) => findForm(text, form, readsComments)),
    ...secretManifestData(text),
    ...bgpPasswords(text),
  ];
  return withoutPlaceholders(text, mergeSpans(found));
}

function findForm(text: string, { pattern, read, isSecret, isByName }: Form, readsComments: boolean): TextSpan[] {
  const spans: TextSpan[] = [];
  // The position is kept here, because a check may search a decoded value with the same expression.
  for (let from = 0; ;) {
    pattern.lastIndex = from;
    const match = pattern.exec(text);
    if (match === null) return spans;
    const group = match.indices?.[1];
    const span = group === undefined ? read?.(text, match) : { start: group[0], end: group[1] };
    from = Math.max(afterMatch(match), span?.end ?? 0);
    if (span === undefined || span.end <= span.start) continue;
    const value = text.slice(span.start, span.end);
    const isComment = isByName === true && !readsComments && isInComment(text, match.index);
    if ((!isComment || looksRandom(value)) && isSecret?.(value) !== false) spans.push(span);
  }
}

function privateKeyAt(text: string, match: RegExpExecArray): TextSpan | undefined {
  const body = afterMatch(match);
  const next = text.indexOf('-----', body);
  const footer = next < 0 ? undefined : /^-----END [A-Z ]{1,40}-----/.exec(text.slice(next, next + 60))?.[0];
  if (footer !== undefined) return { start: match.index, end: next + footer.length };
  // A key that is cut off is still a secret; a header that a script searches for is not.
  const { length } = /^[A-Za-z\d+/=\s\\]*/.exec(text.slice(body, next < 0 ? undefined : next))![0].trimEnd();
  return looksRandom(text.slice(body, body + length)) ? { start: match.index, end: body + length } : undefined;
}

/** The password ends at the last `@` before the host, because people do not always escape it. */
function urlPasswordAt(text: string, match: RegExpExecArray): TextSpan | undefined {
  const start = afterMatch(match);
  const [rest = ''] = text.slice(start, start + 1000).split(/[\s"]|:\/\//, 1);
  const first = rest.indexOf('@', 1);
  if (first < 0 || rest.startsWith('@sha256:', first)) return undefined;
  // In ssh://git@host:group/project@v1, the colon comes after the host.
  if (match[0].includes('@') && rest.slice(0, first).includes('/')) return undefined;
  const path = rest.indexOf('/', first);
  return { start, end: start + rest.lastIndexOf('@', path < 0 ? rest.length : path) };
}

/** A run of base64, with the following lines if a tool has wrapped it. */
function base64At(text: string, match: RegExpExecArray): TextSpan {
  let end = afterMatch(match);
  for (let [line] = match; line.length === 64 || line.length === 76;) {
    const next = /^\r?\n[ \t]*((?:[A-Za-z\d+/=]{4})+)(?![\w+/:-])/.exec(text.slice(end, end + 200));
    if (next === null) break;
    end += next[0].length;
    line = next[1]!;
  }
  return { start: match.index, end };
}

function encodesSecret(value: string): boolean {
  const decoded = decodeBase64Text(value);
  return decoded !== undefined && !isPublicValue(decoded) && secretsInText(decoded).length > 0;
}
