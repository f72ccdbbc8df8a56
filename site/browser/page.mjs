/* global document, getSelection, localStorage, matchMedia, navigator, window */
import { searchIn } from '../search.mjs';

const root = document.documentElement;
const site = document.currentScript.src;
const one = (selector) => document.querySelector(selector);

/** Keeps the theme, unless the browser forbids storage. */
function withStorage(action) {
  try {
    return action(localStorage);
  } catch {
    return undefined;
  }
}

// Before the page is drawn, so that it does not flash.
root.style.colorScheme = withStorage((storage) => storage.getItem('theme')) ?? '';

function switchTheme() {
  const now = root.style.colorScheme || (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');
  root.style.colorScheme = now === 'dark' ? 'light' : 'dark';
  withStorage((storage) => storage.setItem('theme', root.style.colorScheme));
}

const searches = {};

/** The index is a script, because a page that was opened as a file may not fetch. */
function searchOf(language) {
  return (searches[language] ??= new Promise((resolve, reject) => {
    const onload = () => resolve(searchIn(window[`index-${language}`]));
    document.head.append(element('script', { src: new URL(`index-${language}.js`, site), onload, onerror: reject }));
  }));
}

function element(name, properties, ...children) {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children);
  return made;
}

async function showResults() {
  const question = one('input').value;
  const search = await searchOf(/[а-я]/i.test(question) ? 'ru' : root.lang);
  if (question !== one('input').value) return;
  const marked = (name, parts) =>
    element(name, {}, ...parts.map(({ text, isMatch }) => (isMatch ? element('mark', {}, text) : text)));
  const links = search(question).map(({ id, name, excerpt }) =>
    element('a', { href: new URL(id, site) }, marked('b', name), marked('span', excerpt)),
  );
  const results = one('#results');
  results.replaceChildren(...(links.length > 0 ? links : [results.dataset.nothing]));
  results.dataset.question = question;
  results.hidden = question.trim() === '';
}

function addCopyButton(block) {
  const { copy, copied } = one('main').dataset;
  const button = element('button', { className: 'copy' }, copy);
  button.addEventListener('click', async () => {
    try {
      await navigator.clipboard.writeText(block.textContent);
      button.textContent = copied;
    } catch {
      // A page that came over plain HTTP has no clipboard.
      getSelection().selectAllChildren(block);
    }
  });
  button.addEventListener('blur', () => (button.textContent = copy));
  const frame = element('div', { className: 'code' });
  block.replaceWith(frame);
  frame.append(block, button);
}

function onKey(event) {
  const stops = [one('input'), ...document.querySelectorAll('#results a')];
  const at = stops.indexOf(document.activeElement);
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (event.key === 'Escape') one('#results').hidden = true;
  else if (event.key === '/' && at !== 0) stops[0].focus();
  else if (event.key === 'Enter' && at === 0) stops[1]?.click();
  else if (step !== undefined && at >= 0) stops[at + step]?.focus();
  else return;
  event.preventDefault();
}

document.addEventListener('DOMContentLoaded', () => {
  one('#theme').addEventListener('click', switchTheme);
  one('#menu').addEventListener('click', () =>
    one('#menu').setAttribute('aria-expanded', root.classList.toggle('menu')),
  );
  for (const event of ['input', 'focus']) one('input').addEventListener(event, showResults);
  document.addEventListener('click', ({ target }) => (one('#results').hidden ||= target !== one('input')));
  document.addEventListener('keydown', onKey);
  document.querySelectorAll('pre').forEach(addCopyButton);
  const current = one('nav [aria-current]');
  if (current !== null) one('nav').scrollTop = current.offsetTop - one('nav').clientHeight / 2;
});
