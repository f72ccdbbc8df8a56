// The frame around each page.
import { escapeHtml, linkTo } from './markdown.mjs';
import { entriesOf } from './menu.mjs';

const WORDS = {
  en: {
    search: 'Search',
    nothing: 'Nothing found',
    menu: 'Menu',
    theme: 'Light or dark',
    contents: 'On this page',
    other: 'Русский',
    prev: 'Previous',
    next: 'Next',
    copy: 'Copy',
    copied: 'Copied',
  },
  ru: {
    search: 'Поиск',
    nothing: 'Ничего не найдено',
    menu: 'Меню',
    theme: 'Светлая или тёмная тема',
    contents: 'На этой странице',
    other: 'English',
    prev: 'Назад',
    next: 'Далее',
    copy: 'Копировать',
    copied: 'Скопировано',
  },
};

/** Of a longer submenu, such as that of the codes, only the neighbors of the page are shown. */
const LONGEST_SUBMENU = 60;

function renderMenu(menu, address) {
  const link = (entry, style = '') =>
    `<a${style} href="${linkTo(entry.address, address)}"${entry.address === address ? ' aria-current="page"' : ''}>${escapeHtml(entry.label)}</a>`;
  const branch = ({ children, ...entry }) => {
    const at = children.findIndex((child) => child.address === address);
    if (at < 0 && entry.address !== address) return link(entry);
    const shown = children.length > LONGEST_SUBMENU ? children.slice(Math.max(0, at - 5), at + 6) : children;
    return link(entry) + shown.map((child) => link(child, ' class="below"')).join('');
  };
  return menu.map(({ heading, entries }) => `<b>${escapeHtml(heading)}</b>${entries.map(branch).join('')}`).join('\n');
}

function renderNeighbors(menu, address, words) {
  const entries = entriesOf(menu);
  const at = entries.findIndex((entry) => entry.address === address);
  return Object.entries({ prev: entries[at - 1], next: entries[at + 1] })
    .filter(([, entry]) => entry !== undefined)
    .map(
      ([rel, entry]) =>
        `<a rel="${rel}" href="${linkTo(entry.address, address)}"><small>${words[rel]}</small>${escapeHtml(entry.label)}</a>`,
    )
    .join('');
}

/**
 * A whole HTML document.
 *
 * @param menu The menu of its language.
 * @param other The address of the page in the other language.
 */
export function documentOf(page, menu, other) {
  const { language, title, address, sections, isBehind, html } = page;
  const words = WORDS[language];
  const to = (target) => linkTo(target, address);
  const contents = sections
    .filter(({ tag }) => tag === 'h2')
    .map(({ anchor, heading }) => `<a href="#${anchor}">${escapeHtml(heading)}</a>`);
  const notice = `<blockquote>Перевод отстаёт: <a href="${to(other)}">английская страница</a> изменилась.</blockquote>`;
  return `<!doctype html>
<html lang="${language}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(title)} · kvorum</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="${to('style.css')}">
<script src="${to('page.js')}"></script>
<header>
<button id="menu" aria-label="${words.menu}" aria-expanded="false">☰</button>
<a id="home" href="${to(language === 'ru' ? 'ru/index.html' : 'index.html')}">kvorum</a>
<input type="search" placeholder="${words.search}" aria-label="${words.search}" autocomplete="off">
<div id="results" data-nothing="${words.nothing}" aria-live="polite" hidden></div>
<a id="language" href="${to(other)}">${words.other}</a>
<button id="theme" aria-label="${words.theme}">◐</button>
</header>
<main data-copy="${words.copy}" data-copied="${words.copied}">${isBehind ? notice : ''}
${html}<footer>${renderNeighbors(menu, address, words)}</footer></main>
<nav>${renderMenu(menu, address)}</nav>
${contents.length < 2 ? '' : `<aside><b>${words.contents}</b>${contents.join('')}</aside>`}
</html>
`;
}
