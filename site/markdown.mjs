// Markdown as HTML, with the anchors that GitHub and GitLab give to headings.
import { posix } from 'node:path';

import Slugger from 'github-slugger';
import hljs from 'highlight.js/lib/common';
import MarkdownIt from 'markdown-it';

import { addressOf } from './pages.mjs';

const markdown = new MarkdownIt({
  highlight: (code, language) => (hljs.getLanguage(language) ? hljs.highlight(code, { language }).value : ''),
});
const { rules } = markdown.renderer;
const { image } = rules;
rules.table_open = (tokens, i) => `<div class="wide"><table class="${tokens[i].meta}">`;
rules.table_close = () => '</table></div>';
// A picture keeps its size, so that it stays readable. On a phone it scrolls sideways.
rules.image = (tokens, i, ...rest) =>
  `<a class="wide picture" href="${escapeHtml(tokens[i].attrGet('src'))}">${image(tokens, i, ...rest)}</a>`;
rules.code_inline = (tokens, i, _options, { address, apiLinks }) => {
  const depth = tokens.slice(0, i).reduce((sum, { type }) => sum + ({ link_open: 1, link_close: -1 }[type] ?? 0), 0);
  // Only the pages that describe types link their names: elsewhere `User` or `Plan` may mean something else.
  const hasLinks = depth === 0 && /^(constructs|api)\//.test(address);
  const link = (name) => {
    const target = hasLinks ? apiLinks.get(name) : undefined;
    return target === undefined ? name : `<a href="${linkTo(target.address, address)}#${target.anchor}">${name}</a>`;
  };
  return `<code>${escapeHtml(tokens[i].content).replace(/(?<![\w'./-])[A-Z]\w+(?![\w'/-])/g, link)}</code>`;
};

export const { escapeHtml } = markdown.utils;

/** A link from one address of the site to another. All are relative, so that the site works from any folder. */
export function linkTo(address, from) {
  return posix.relative(posix.dirname(from), address);
}

/** A page with its HTML, and its sections with their text and links. */
export function rendered(page, apiLinks = new Map()) {
  const tokens = markdown.parse(page.text, {});
  const slugger = new Slugger();
  const sections = [];
  tokens.forEach((token, i) => {
    if (token.type === 'heading_open') {
      const heading = textOf(tokens[i + 1]);
      token.attrSet('id', slugger.slug(heading));
      sections.push({ heading, tag: token.tag, anchor: token.attrGet('id'), text: '', links: [] });
    }
    if (token.type === 'table_open') labelCells(tokens, i);
    const section = sections.at(-1);
    if (token.info === 'sh') section.text += token.content;
    if (token.type !== 'inline' || tokens[i - 1].type === 'heading_open') return;
    section.text += `${textOf(token)} `;
    token.children.forEach((child, j) => {
      const attribute = { link_open: 'href', image: 'src' }[child.type];
      if (attribute === undefined || /^[a-z]+:/.test(child.attrGet(attribute))) return;
      const link = targetOf(decodeURI(child.attrGet(attribute)), page);
      section.links.push({ ...link, label: token.children[j + 1]?.content });
      child.attrSet(attribute, linkTo(link.address, page.address) + (link.anchor ? `#${link.anchor}` : ''));
    });
  });
  return {
    ...page,
    title: sections[0].heading,
    sections,
    html: markdown.renderer.render(tokens, markdown.options, { address: page.address, apiLinks }),
  };
}

/** Where its columns have no room, the styles show each row as a record. Its cells then need the names of their columns. */
function labelCells(tokens, start) {
  const names = [];
  let cells = 0;
  for (let i = start; tokens[i].type !== 'table_close'; i++) {
    if (tokens[i].type === 'th_open') names.push(textOf(tokens[i + 1]));
    if (tokens[i].type === 'td_open') tokens[i].attrSet('data-name', names[cells++ % names.length]);
  }
  tokens[start].meta =
    (names[0] === 'field' && names.length > 4) || (names[0] === 'prop' && names.length > 3)
      ? 'records'
      : names.length > 2
        ? 'columns'
        : 'pairs';
}

function textOf({ children }) {
  return children.map(({ type, content }) => (type === 'softbreak' ? ' ' : content)).join('');
}

function targetOf(link, page) {
  const [file, anchor] = link.split('#');
  const named = file === '' ? page.path : posix.join(posix.dirname(page.path), file);
  const path = posix.extname(named) === '' ? posix.join(named, 'README.md') : named;
  const address = addressOf(path);
  if (/^kv\d+$/.test(anchor)) return { path, address: address.replace('errors', `codes/${anchor.toUpperCase()}`) };
  // A browser would download a program, and not show it.
  return { path, anchor, address: /\.(html|svg)$/.test(address) ? address : `${address}.txt` };
}
