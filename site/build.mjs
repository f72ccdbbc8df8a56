// Builds the manual into site/out. It is read during outages, so it needs no server: index.html opens as a file, with search.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { build } from 'esbuild';

import { KEYWORDS } from './keywords.mjs';
import { documentOf } from './layout.mjs';
import { deadLinks, linksOf } from './links.mjs';
import { rendered } from './markdown.mjs';
import { menuOf, unplacedPages } from './menu.mjs';
import { allPages, apiLinksOf, ROOT } from './pages.mjs';
import { indexOf } from './search.mjs';

const OUT = join(ROOT, 'site/out');
const HOMES = { en: 'index.html', ru: 'ru/index.html' };

function failFor(problem, places) {
  if (places.length === 0) return;
  console.error(`${problem}:\n${places.join('\n')}`);
  process.exit(1);
}

const sources = allPages();
const apiLinks = apiLinksOf(sources);
const pages = sources.map((page) => rendered(page, apiLinks));
failFor('Links that lead nowhere', deadLinks(pages));
const byAddress = new Map(pages.map((page) => [page.address, page]));
failFor(
  'Keywords for pages that do not exist',
  Object.keys(KEYWORDS).filter((name) => !byAddress.has(`${name}.html`)),
);
const menus = { en: menuOf(byAddress.get(HOMES.en), byAddress), ru: menuOf(byAddress.get(HOMES.ru), byAddress) };
failFor('Pages without a place in the menu', unplacedPages(pages, menus));

function write(address, content) {
  mkdirSync(dirname(join(OUT, address)), { recursive: true });
  writeFileSync(join(OUT, address), content);
}

rmSync(OUT, { recursive: true, force: true });
const translationOf = ({ address }) => byAddress.get(`ru/${address}`);
for (const page of pages) {
  const other = page.language === 'ru' ? page.address.slice('ru/'.length) : (translationOf(page)?.address ?? HOMES.ru);
  write(page.address, documentOf(page, menus[page.language], other));
  for (const { path, address } of linksOf(page)) {
    if (!byAddress.has(address)) write(address, readFileSync(join(ROOT, path)));
  }
}

const english = pages.filter(({ language }) => language === 'en');
for (const [language, own] of Object.entries({ en: english, ru: english.map((page) => translationOf(page) ?? page) })) {
  write(`index-${language}.js`, `window['index-${language}'] = ${JSON.stringify(indexOf(own))};\n`);
}
const entryPoints = ['page.mjs', 'style.css'].map((name) => join(ROOT, 'site/browser', name));
await build({ entryPoints, outdir: OUT, bundle: true, minify: true });
console.log(`${pages.length} pages: open site/out/index.html`);
