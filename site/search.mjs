// The search, as the build and the browser share it.
import { stemmer as english } from '@orama/stemmers/english';
import { stemmer as russian } from '@orama/stemmers/russian';
import MiniSearch from 'minisearch';

import { KEYWORDS } from './keywords.mjs';
import { PHRASES, WORDS } from './synonyms.mjs';

const FILLERS = new Set(
  [
    'a an and are be can do does for from how i in is it my need of on or should the to what when where which why with',
    'а без в во где делать для если и из или к как какие какой куда ли мне можно мой на надо не нужно по почему при с такое у через что это',
  ].flatMap((line) => line.split(' ')),
);

/** The stemmer keeps «обновление» and «удалённый» apart from their verbs. */
const OF_A_VERB = /(?<=...)(?:(?<=[бвмп])л)?ен(?:и[еяюи]|ием|н[а-я]{2,3})$/;

const stemOf = (word) => (/[а-я]/.test(word) ? russian(word.replace(OF_A_VERB, 'ить')) : english(word));
const SAME = new Map(WORDS.flatMap((words) => words.map((word) => [stemOf(word), stemOf(words[0])])));

function tokenize(text) {
  const plain = PHRASES.reduce((result, [phrase, words]) => result.replace(phrase, words), text);
  return plain.split(/[^\p{L}\p{N}]+/u).filter(Boolean);
}

function processTerm(term) {
  // People leave out the KV of a code.
  if (/^[1-9]\d{3}$/.test(term)) return [term, `kv${term}`];
  const word = term.toLowerCase().replaceAll('ё', 'е');
  if (FILLERS.has(word)) return null;
  const stem = stemOf(word);
  return SAME.get(stem) ?? stem;
}

const OPTIONS = {
  fields: ['title', 'heading', 'ownText', 'linkTexts', 'keywords'],
  storeFields: ['title', 'heading', 'text', 'weight'],
  tokenize,
  processTerm,
  searchOptions: {
    boost: { title: 2, heading: 2.5, keywords: 1.5 },
    prefix: (term, i, terms) => term.length > 2 && i === terms.length - 1,
    fuzzy: (term) => (term.length > 5 && !/\d/.test(term) ? 1 : false),
    boostDocument: (_id, _term, { weight }) => weight,
  },
};

/** Whoever asks in words wants a guide, then a construct, and a generated page last. */
const WEIGHTS = [
  [/^(broken|how-to|start|concepts|existing-clusters|installation)\b/, 4],
  [/^(constructs|support|commands|butane|variables)\b/, 2.8],
  [/^codes\//, 0.25],
  [/^/, 0.4],
];

/** The index of the sections of some pages, as JSON. Pages that only list others are left out. */
export function indexOf(pages) {
  const index = new MiniSearch(OPTIONS);
  // The text of a link describes its target, not the page that has it.
  const linkTexts = new Map();
  for (const { address, anchor = '', label } of pages.flatMap(({ sections }) =>
    sections.flatMap(({ links }) => links),
  )) {
    const id = `${address}#${anchor}`;
    linkTexts.set(id, (linkTexts.get(id) ?? new Set()).add(label));
  }
  for (const { address, title, sections } of pages) {
    const place = address.replace(/^ru\//, '');
    if (/^(index|errors|examples|(constructs|fields|api)\/index)\./.test(place)) continue;
    const keywords = KEYWORDS[place.replace('.html', '')];
    const [, weight] = WEIGHTS.find(([pattern]) => pattern.test(place));
    sections.forEach(({ anchor, heading, text, links }, i) => {
      const id = `${address}#${anchor}`;
      const ownText = links.reduce((rest, { label }) => (label ? rest.replace(label, ' ') : rest), text);
      const labels = [id, ...(i === 0 ? [`${address}#`] : [])].flatMap((key) => [...(linkTexts.get(key) ?? [])]);
      index.add({ id, title, heading, text, ownText, linkTexts: labels.join(' '), keywords, weight });
    });
  }
  return JSON.stringify(index);
}

/** A text in parts, of which those with one of the terms are marked. */
function markTerms(text, terms) {
  const isFound = (words) =>
    tokenize(words)
      .flatMap(processTerm)
      .some((term) => terms.includes(term));
  const wordOrPhrase = new RegExp(`(${PHRASES.map(([{ source }]) => source).join('|')}|[\\p{L}\\p{N}]+)`, 'iu');
  return text.split(wordOrPhrase).map((part, i) => ({ text: part, isMatch: i % 2 === 1 && isFound(part) }));
}

const EXCERPT_PARTS = 50;

/** The passage with the most matches. It begins shortly before one, because a phone shows only its start. */
function excerptOf(text, terms) {
  const parts = markTerms(text, terms);
  const countFrom = (start) => parts.slice(start, start + EXCERPT_PARTS).filter(({ isMatch }) => isMatch).length;
  const starts = parts.flatMap(({ isMatch }, i) => (isMatch ? [Math.max(0, i - 6)] : []));
  const best = starts.reduce((one, other) => (countFrom(other) > countFrom(one) ? other : one), starts[0] ?? 0);
  return [...(best > 1 ? [{ text: '… ', isMatch: false }] : []), ...parts.slice(best, best + EXCERPT_PARTS)];
}

/** A function that finds the best section of each of the ten best pages, with the matches marked. */
export function searchIn(json) {
  const index = MiniSearch.loadJSON(json, OPTIONS);
  return (question) => {
    const best = new Map();
    // Whoever types only a code wants its page, not a guide that mentions it.
    const options = /^\s*(kv)?\d{4}\s*$/i.test(question)
      ? { boostDocument: (id) => (id.includes('codes/') ? 100 : 1) }
      : {};
    for (const result of index.search(question, options)) {
      const [page] = result.id.split('#');
      if (!best.has(page)) best.set(page, result);
    }
    return [...best.values()].slice(0, 10).map(({ id, title, heading, text, terms }) => ({
      id,
      name: markTerms(heading === title ? title : `${title} › ${heading}`, terms),
      excerpt: excerptOf(text, terms),
    }));
  };
}
