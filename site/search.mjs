// The search, as the build and the browser share it.
import { stemmer as english } from '@orama/stemmers/english';
import { stemmer as russian } from '@orama/stemmers/russian';
import MiniSearch from 'minisearch';

const FILLERS = new Set(
  'a an and are can do does how i is it my of the to what а в во делать если и из к как ли мне мой на не по при с у что'.split(
    ' ',
  ),
);

/** Stems that the stemmer cannot join, and what operators say for a word of the manual. */
const SAME = {
  узл: 'узел',
  нод: 'узел',
  снимк: 'снимок',
  снапшот: 'снимок',
  истекл: 'истек',
  истекш: 'истек',
  потеря: 'потер',
  воркер: 'worker',
  ребут: 'перезагруз',
  ребутнут: 'перезагруз',
  перезагрузк: 'перезагруз',
  бекап: 'бэкап',
  апгрейд: 'обнов',
  етцд: 'etcd',
  ап: 'api',
  кубернетес: 'kubernet',
  декхаус: 'deckhous',
  гитлаб: 'gitlab',
  гитхаб: 'github',
  протухл: 'истек',
  установк: 'установ',
  неотвеча: 'неработа',
  недоступ: 'неработа',
  двух: 'два',
  di: 'dead',
};

/** The stemmer keeps «обновление» and «удалённый» apart from their verbs. */
const OF_A_VERB = /(?<=...)(?:(?<=[бвмп])л)?ен(?:и[еяюи]|ием|н[а-я]{2,3})$/;

/** «Не работает» is one word here: otherwise it finds the pages about clusters that work. */
function tokenize(text) {
  return MiniSearch.getDefault('tokenize')(text.replace(/(?<![а-яё])не\s+(?=работа|отвеча|доступ)/gi, 'не'));
}

function processTerm(term) {
  // People leave out the KV of a code.
  if (/^[1-9]\d{3}$/.test(term)) return [term, `kv${term}`];
  const word = term.toLowerCase().replaceAll('ё', 'е');
  if (FILLERS.has(word)) return null;
  const stem = /[а-я]/.test(word) ? russian(word.replace(OF_A_VERB, 'ить')) : english(word);
  return Object.hasOwn(SAME, stem) ? SAME[stem] : stem;
}

const OPTIONS = {
  fields: ['title', 'heading', 'text'],
  storeFields: ['title', 'heading', 'excerpt', 'weight'],
  tokenize,
  processTerm,
  searchOptions: {
    boost: { title: 3, heading: 3 },
    prefix: (term, i, terms) => term.length > 2 && i === terms.length - 1,
    fuzzy: (term) => (term.length > 5 && !/\d/.test(term) ? 1 : false),
    boostDocument: (_id, _term, { weight }) => weight,
  },
};

/** Whoever asks in words wants a guide before the reference. */
function weightOf(address) {
  if (/^(ru\/)?(broken|how-to|start|existing-clusters)\b/.test(address)) return 4;
  return address.startsWith('project/') ? 0.4 : 1;
}

/** The index of the sections of some pages, as JSON. Pages that only list others are left out. */
export function indexOf(pages) {
  const index = new MiniSearch(OPTIONS);
  for (const { address, title, sections } of pages.filter(
    (page) => !/^(ru\/)?(index|errors|rules)\./.test(page.address),
  )) {
    for (const { anchor, heading, text } of sections) {
      index.add({
        id: `${address}#${anchor}`,
        title,
        heading,
        text,
        excerpt: text.slice(0, 140),
        weight: weightOf(address),
      });
    }
  }
  return JSON.stringify(index);
}

/** A function that finds the best section of each of the ten best pages. */
export function searchIn(json) {
  const index = MiniSearch.loadJSON(json, OPTIONS);
  return (question) => {
    const best = new Map();
    for (const result of index.search(question)) {
      const [page] = result.id.split('#');
      if (!best.has(page)) best.set(page, result);
    }
    return [...best.values()].slice(0, 10);
  };
}
