// The pages of the site: the Markdown files of the repository, with one page for each code, and the TypeScript API.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

import Slugger from 'github-slugger';

import { lags } from '../scripts/translations.cjs';

export const ROOT = fileURLToPath(new URL('..', import.meta.url));

const require = createRequire(import.meta.url);
const read = (path) => readFileSync(join(ROOT, path), 'utf8');

/** The place on the site of a file of the repository. */
export function addressOf(path) {
  const place = path.startsWith('docs/') ? path.slice('docs/'.length) : `project/${path}`;
  return place.replace(/README\.md$/, 'index.md').replace(/(\.api)?\.md$/, '.html');
}

/** All pages, each with the `path` from which its links start. */
export function allPages() {
  const docs = readdirSync(join(ROOT, 'docs'), { recursive: true }).map((path) => `docs/${path}`);
  const examples = readdirSync(join(ROOT, 'examples')).map((name) => `examples/${name}/README.md`);
  const others = ['README.md', 'CONTRIBUTING.md', 'CHANGELOG.md', 'SECURITY.md', 'bench/README.md'];
  const written = [...docs, ...examples, ...others]
    .filter((path) => /(?<!\.api)\.md$/.test(path) && existsSync(join(ROOT, path)))
    .sort()
    .flatMap((path) => {
      const source = read(path);
      const language = path.startsWith('docs/ru/') ? 'ru' : 'en';
      const isBehind = language === 'ru' && lags(source, read(path.replace('docs/ru/', 'docs/')));
      const text = source.replace(/^<!-- .* -->\n/gm, '') + (examples.includes(path) ? programOf(dirname(path)) : '');
      const page = { path, address: addressOf(path), language, isBehind, text };
      return path.endsWith('/errors.md') ? codePages(page) : [page];
    });
  return [...written, ...apiPages()];
}

/** The source files of an example, main.ts first. */
function programOf(folder) {
  const files = readdirSync(join(ROOT, folder), { recursive: true })
    .filter((name) => /(?<!\.d)\.ts$/.test(name) && !/^(node_modules|golden)\//.test(name))
    .sort((a, b) => Number(b === 'main.ts') - Number(a === 'main.ts') || (a < b ? -1 : 1));
  const fence = '````';
  return `\n## The program\n${files.map((name) => `\n### ${name}\n\n${fence}ts\n${read(`${folder}/${name}`)}${fence}\n`).join('')}`;
}

/** They take the places of the API reports, which have no comments. */
function apiPages() {
  require('../scripts/run-typescript.cjs');
  return [...require('../scripts/api-pages.ts').apiPages()].map(([module, text]) => {
    const path = `docs/api/${module.replace('kvorum/', '')}.api.md`;
    return { path, address: addressOf(path), language: 'en', isBehind: false, text };
  });
}

/** The place on the API pages of each exported name. */
export function apiLinksOf(pages) {
  return new Map(
    pages
      .filter(({ path }) => path.endsWith('.api.md'))
      .flatMap(({ address, text }) => {
        const slugger = new Slugger();
        const [, ...names] = [...text.matchAll(/^#+ (.+)$/gm)].map(([, name]) => [
          name,
          { address, anchor: slugger.slug(name) },
        ]);
        return names;
      }),
  );
}

/** The long page of codes becomes a list, and a page for each. */
function codePages(page) {
  const codes = [];
  const list = page.text.split(/^(?=#)/m).map((section) => {
    const [, code, level, title, rest] = /^### (KV\d+)\n\n(\S+) · ([^\n]+)\n(.*)/s.exec(section) ?? [];
    if (code === undefined) return `\n${section}`;
    const address = page.address.replace('errors', `codes/${code}`);
    codes.push({ ...page, address, text: `# ${code}: ${title}\n\n${level}\n${rest}` });
    return `- [${code}](errors.md#${code.toLowerCase()}) ${title}\n`;
  });
  return [{ ...page, text: list.join('') }, ...codes];
}
