// The pages of the site: the Markdown files of the repository, with one page for each code.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { lags, STAMP } from '../scripts/translations.cjs';

export const ROOT = fileURLToPath(new URL('..', import.meta.url));

const read = (path) => readFileSync(join(ROOT, path), 'utf8');

/** The place on the site of a file of the repository. */
export function addressOf(path) {
  const place = path.startsWith('docs/') ? path.slice('docs/'.length) : `project/${path}`;
  return place.replace(/README\.md$/, 'index.md').replace(/\.md$/, '.html');
}

/** All pages, each with the `path` from which its links start. */
export function allPages() {
  const docs = readdirSync(join(ROOT, 'docs'), { recursive: true }).map((path) => `docs/${path}`);
  const examples = readdirSync(join(ROOT, 'examples')).map((name) => `examples/${name}/README.md`);
  const others = ['README.md', 'CONTRIBUTING.md', 'CHANGELOG.md', 'SECURITY.md', 'bench/README.md'];
  return [...docs, ...examples, ...others]
    .filter((path) => path.endsWith('.md') && !path.startsWith('docs/api/') && existsSync(join(ROOT, path)))
    .sort()
    .flatMap((path) => {
      const text = read(path);
      const language = path.startsWith('docs/ru/') ? 'ru' : 'en';
      const isBehind = language === 'ru' && lags(text, read(path.replace('docs/ru/', 'docs/')));
      const page = { path, address: addressOf(path), language, isBehind, text: text.replace(STAMP, '') };
      return path.endsWith('/errors.md') ? codePages(page) : [page];
    });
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
