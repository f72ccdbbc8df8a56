// The menu of a language: the sections of its first page, and below an index page the pages that it lists.
import { linksOf } from './links.mjs';

/** Pages whose links are a submenu. */
const INDEX = /^(ru\/)?(errors|examples|(constructs|fields|api)\/index|project\/CONTRIBUTING)\.html$/;

/** The groups of the menu. Each entry has an address, a label, and the entries below it. */
export function menuOf(home, byAddress) {
  const groups = home.sections.slice(1);
  const placed = new Set(groups.flatMap(({ links }) => links.map(({ address }) => address)));
  const childrenOf = (address) =>
    (INDEX.test(address) ? linksOf(byAddress.get(address)) : [])
      .filter((link) => byAddress.has(link.address) && !placed.has(link.address) && placed.add(link.address))
      .map((link) => ({
        address: link.address,
        label: byAddress.get(link.address).title.replace(/^(KV\d+):.*/, '$1'),
      }));
  return groups.map(({ heading, links }) => ({
    heading,
    entries: links.map(({ address, label }) => ({ address, label, children: childrenOf(address) })),
  }));
}

/** All entries in the order of reading. */
export function entriesOf(menu) {
  return menu.flatMap(({ entries }) => entries.flatMap((entry) => [entry, ...entry.children]));
}

/** The pages that the menu of their language lacks. */
export function unplacedPages(pages, menus) {
  const placed = Object.entries(menus).flatMap(([language, menu]) =>
    entriesOf(menu).map(({ address }) => `${language} ${address}`),
  );
  const known = new Set(placed);
  return pages.filter(({ language, address }) => !known.has(`${language} ${address}`)).map(({ address }) => address);
}
