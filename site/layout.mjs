// The frame around each page.
import { escapeHtml, linkTo } from './markdown.mjs';

const WORDS = {
  en: {
    search: 'Search',
    nothing: 'Nothing found',
    menu: 'Menu',
    theme: 'Light or dark',
    contents: 'On this page',
    other: 'Русский',
  },
  ru: {
    search: 'Поиск',
    nothing: 'Ничего не найдено',
    menu: 'Меню',
    theme: 'Светлая или тёмная тема',
    contents: 'На этой странице',
    other: 'English',
  },
};

/**
 * A whole HTML document.
 *
 * @param home The first page of its language, whose sections are the menu.
 * @param other The address of the page in the other language.
 */
export function documentOf(page, home, other) {
  const { language, title, address, sections, isBehind, html } = page;
  const words = WORDS[language];
  const to = (target) => linkTo(target, address);
  const entry = (link) =>
    `<a href="${to(link.address)}"${link.address === address ? ' aria-current="page"' : ''}>${escapeHtml(link.label)}</a>`;
  const menu = home.sections
    .slice(1)
    .map(({ heading, links }) => `<b>${escapeHtml(heading)}</b>${links.map(entry).join('')}`);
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
<a id="home" href="${to(home.address)}">kvorum</a>
<input type="search" placeholder="${words.search}" aria-label="${words.search}" autocomplete="off">
<div id="results" data-nothing="${words.nothing}" aria-live="polite" hidden></div>
<a id="language" href="${to(other)}">${words.other}</a>
<button id="theme" aria-label="${words.theme}">◐</button>
</header>
<main>${isBehind ? notice : ''}
${html}</main>
<nav>${menu.join('\n')}</nav>
${contents.length < 2 ? '' : `<aside><b>${words.contents}</b>${contents.join('')}</aside>`}
</html>
`;
}
