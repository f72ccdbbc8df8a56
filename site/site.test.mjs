// Opens the built site in Chromium, as files and without a network.
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { after, before, test } from 'node:test';

import { chromium } from 'playwright-core';

import { documentOf } from './layout.mjs';
import { deadLinks } from './links.mjs';
import { rendered } from './markdown.mjs';
import { unplacedPages } from './menu.mjs';

const SITE = new URL('out/', import.meta.url).href;

/** Questions, mostly in other word forms than the page has, and the page that must come first. Model-labelled. */
const QUESTIONS = {
  'etcd не запускается': 'ru/broken/etcd',
  'мастер потерян': 'ru/broken/master',
  'потеряли мастера': 'ru/broken/master',
  'упал мастер': 'ru/broken/master',
  'потеря кворума': 'ru/broken/quorum',
  'истёк сертификат': 'ru/broken/certificates',
  'продление сертификатов': 'ru/broken/certificates',
  'нет места на дисках': 'ru/broken/etcd',
  'медленный etcd': 'ru/broken/etcd',
  'нет виртуального адреса': 'ru/broken/api',
  'ноды NotReady': 'ru/broken/worker',
  'добавление узлов': 'ru/how-to/workers',
  'добавление мастеров': 'ru/how-to/masters',
  'перезагрузка мастера': 'ru/how-to/replace',
  'обновление Kubernetes': 'ru/how-to/upgrade',
  'смена ключа шифрования': 'ru/how-to/rotate-keys',
  'восстановление из бэкапа': 'ru/how-to/restore',
  'удалили namespace': 'ru/how-to/restore',
  'импорт существующего кластера': 'ru/existing-clusters',
  'секрет в Vault': 'ru/how-to/secrets',
  'мастер не отвечает': 'ru/broken/master',
  'master-узел не работает': 'ru/broken/master',
  'упали два мастера': 'ru/broken/quorum',
  'etcd упал': 'ru/broken/etcd',
  'апи недоступен': 'ru/broken/api',
  'забился диск': 'ru/broken/etcd',
  'апгрейд кубернетес': 'ru/how-to/upgrade',
  'у меня уже есть кластер': 'ru/existing-clusters',
  'удалить kvorum': 'ru/how-to/leave',
  'master is down': 'broken/master',
  'master died': 'broken/master',
  'two masters down': 'broken/quorum',
  3101: 'codes/KV3101',
  'etcd is not starting': 'broken/etcd',
  'lost a master': 'broken/master',
  'database space exceeded': 'broken/etcd',
  'importing my cluster': 'existing-clusters',
  'restoring snapshots': 'how-to/restore',
  KV2002: 'codes/KV2002',
  'control plane node down': 'broken/master',
  'get kubeconfig': 'how-to/access',
  'air-gapped install': 'how-to/air-gap',
  'tear down the cluster': 'how-to/delete',
  'закрытый контур': 'ru/how-to/air-gap',
  'снести кластер': 'ru/how-to/delete',
};

let browser;
const faults = [];

before(async () => {
  const executablePath =
    process.env.CHROMIUM ??
    process.env.PATH.split(delimiter)
      .map((folder) => join(folder, 'chromium'))
      .find(existsSync);
  assert.ok(executablePath, 'install chromium, or set CHROMIUM to its path');
  browser = await chromium.launch({ executablePath });
});
after(() => browser?.close());

async function open(address, options = {}) {
  const page = await browser.newPage({ offline: true, ...options });
  page.setDefaultTimeout(120_000);
  page.on('pageerror', (error) => faults.push(error.message));
  page.on('request', (request) => request.url().startsWith(SITE) || faults.push(request.url()));
  await page.goto(SITE + address);
  return page;
}

async function ask(page, question) {
  await page.fill('input', question);
  await page.waitForSelector(`#results[data-question="${question}"]`);
  return page.$$eval('#results a', (links) => links.map(({ href }) => href));
}

test('the first result answers the question, in its language', async () => {
  const page = await open('index.html');
  const found = {};
  for (const question of Object.keys(QUESTIONS)) {
    const [first = ''] = await ask(page, question);
    found[question] = first.slice(SITE.length).split('.html')[0];
  }
  assert.deepEqual(found, QUESTIONS);
  assert.deepEqual(await ask(page, 'qqqzzz'), []);
});

test('a question leads to the runbook, and the other language to the same page', async () => {
  const page = await open('ru/how-to/ci.html');
  await ask(page, 'мастер потерян');
  await page.keyboard.press('Enter');
  await page.waitForURL(/ru\/broken\/master/);
  assert.match(await page.innerText('main'), /kvorum run replace-master --dead/);
  await page.click('#language');
  await page.waitForURL(`${SITE}broken/master.html`);
  assert.equal(await page.innerText('h1'), 'A master is lost or down');
});

test('the theme follows the system, until it is switched', async () => {
  const page = await open('index.html', { colorScheme: 'dark' });
  const background = () => page.evaluate('getComputedStyle(document.body).backgroundColor');
  assert.equal(await background(), 'rgb(17, 22, 31)');
  await page.click('#theme');
  assert.equal(await background(), 'rgb(255, 255, 255)');
});

test('on a phone the menu opens, pictures load, and no page is wider than the screen', async () => {
  const page = await open('index.html', { viewport: { width: 360, height: 740 } });
  await page.click('#menu');
  await page.click('nav >> text=See what survives');
  await page.waitForURL(/topology/);
  assert.deepEqual(await page.$$eval('img', (all) => [...new Set(all.map(({ naturalWidth }) => naturalWidth > 0))]), [
    true,
  ]);
  for (const address of ['ru/index', 'ru/broken/index', 'ru/existing-clusters', 'fields/NodeGroup', 'commands']) {
    await page.goto(`${SITE}${address}.html`);
    assert.ok((await page.evaluate('document.documentElement.scrollWidth')) <= 360, address);
  }
});

test('the meaning of a field is in sight, and the text of a picture is readable, on a desk and on a phone', async () => {
  for (const width of [1280, 360]) {
    const page = await open('index.html', { viewport: { width, height: 740 } });
    for (const address of ['index', 'ru/concepts', 'fields/NodeGroup', 'constructs/kubeadm', 'support']) {
      await page.goto(`${SITE}${address}.html`);
      const hidden = await page.$$eval('div.wide', (all) => all.map((box) => box.scrollWidth - box.clientWidth));
      assert.equal(Math.max(0, ...hidden), 0, `${address} at ${width}`);
      const scales = await page.$$eval('img', (all) => all.map((image) => image.clientWidth / image.naturalWidth));
      assert.ok(Math.min(...scales) > 0.8, `${address} at ${width}: ${scales}`);
    }
  }
});

test('a result marks the words that match, also synonyms', async () => {
  const page = await open('index.html');
  await ask(page, 'control plane node down');
  const marks = await page.$$eval('#results a:first-child mark', (all) => all.map(({ textContent }) => textContent));
  assert.deepEqual([...new Set(marks.map((word) => word.replace(/s$/, '')))].sort(), ['dead', 'down', 'master']);
});

test('the menu shows where a page is, and leads to the next one', async () => {
  const page = await open('constructs/index.html');
  await page.click('[rel=next]');
  await page.waitForURL(/multi-master-cluster/);
  assert.equal(await page.innerText('nav .below[aria-current]'), 'MultiMasterCluster');
  await page.click('[rel=prev]');
  await page.waitForURL(/constructs\/index/);
});

test('required props are bold, and a type leads to its description', async () => {
  const page = await open('constructs/kubeadm.html');
  const weightOf = (name) =>
    page.$eval(
      `td code:text-is("${name}")`,
      (code) => code.ownerDocument.defaultView.getComputedStyle(code).fontWeight,
    );
  assert.deepEqual([await weightOf('secrets'), await weightOf('coreDns')], ['700', '400']);
  await page.click('td a:text-is("NodeFailure")');
  await page.waitForURL(/api\/kubeadm\.html#nodefailure/);
  assert.match(await page.innerText('main'), /Time after which the node counts as lost/);
});

test('an example shows its program, and the button copies it', async () => {
  const page = await open('project/examples/quick-start/index.html', {
    permissions: ['clipboard-read', 'clipboard-write'],
  });
  await page.click('#maints + .code .copy');
  await page.waitForSelector('.copy:text-is("Copied")');
  const program = readFileSync(new URL('../examples/quick-start/main.ts', import.meta.url), 'utf8');
  assert.equal(await page.evaluate('navigator.clipboard.readText()'), program);
});

test('no script has failed, and nothing was requested from elsewhere', () => {
  assert.deepEqual(faults, []);
});

const pageOf = (text) => rendered({ path: 'docs/a.md', address: 'a.html', language: 'ru', text });

test('dead links are found', () => {
  const page = pageOf('# Один\n\n[a](#один) [b](#два) [c](b.md) ![d](pictures/arbiter.svg) ![e](no.svg)');
  assert.deepEqual(deadLinks([page]), ['docs/a.md: docs/a.md#два', 'docs/a.md: docs/b.md', 'docs/a.md: docs/no.svg']);
});

test('a page without a place in the menu is found', () => {
  const menu = [{ entries: [{ address: 'index.html', children: [{ address: 'b.html' }] }] }];
  const pages = ['a.html', 'b.html'].map((address) => ({ language: 'ru', address }));
  assert.deepEqual(unplacedPages(pages, { ru: menu }), ['a.html']);
});

test('a translation that lags says so', () => {
  const page = pageOf('# Один');
  assert.match(documentOf({ ...page, isBehind: true }, [], 'b.html'), /Перевод отстаёт/);
  assert.doesNotMatch(documentOf(page, [], 'b.html'), /Перевод отстаёт/);
});
