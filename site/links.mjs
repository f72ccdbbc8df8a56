import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { ROOT } from './pages.mjs';

/** All links and pictures of a page that stay within the site. */
export function linksOf({ sections }) {
  return sections.flatMap(({ links }) => links);
}

/** The links that lead to no page, heading or file. */
export function deadLinks(pages) {
  const anchors = new Map(pages.map(({ address, sections }) => [address, sections.map(({ anchor }) => anchor)]));
  const isAlive = ({ path, address, anchor }) =>
    address.endsWith('.html')
      ? anchors.get(address)?.some((one) => anchor === undefined || one === anchor)
      : existsSync(join(ROOT, path));
  return pages.flatMap((page) =>
    linksOf(page)
      .filter((link) => !isAlive(link))
      .map(({ path, anchor }) => `${page.path}: ${path}${anchor === undefined ? '' : `#${anchor}`}`),
  );
}
