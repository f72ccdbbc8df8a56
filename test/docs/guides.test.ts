import { readdirSync } from 'node:fs';
import { join } from 'node:path';

import { ALL } from '../../lib/cli/args/command-table';
import { parse } from '../../lib/cli/args/parse';
import { renderFetchScript, renderRunScript } from '../../lib/runbooks/scheduled-backup/scripts';
import { scriptsOf, SHAPES } from '../runbooks/every-plan';
import { kubeadmShape } from '../runbooks/shapes';
import { GUIDES, textOf } from './guides';
import { blocksOf } from './page';

const text = GUIDES.map(textOf).join('\n');
const found = (pattern: RegExp): readonly string[] => [
  ...new Set([...text.matchAll(pattern)].map(([, line]) => line!)),
];

it('every guide is in the menu', () => {
  expect(GUIDES.filter((page) => !textOf('README.md').includes(`](${page})\n`))).toEqual([]);
});

it('the commands of a numbered step are read without their indentation', () => {
  const page = '1. Edit:\n\n   ```diff\n   -  one\n\n   +  two\n   ```\n\n```sh\n  three\n```\n';
  expect(blocksOf(page)).toEqual([
    { language: 'diff', text: '-  one\n\n+  two\n', line: 4 },
    { language: 'sh', text: '  three\n', line: 10 },
  ]);
});

const constructs = readdirSync(join(__dirname, '../../docs/constructs')).map((name) => `constructs/${name}`);
const elsewhere = ['../README.md', 'existing-clusters.md', 'installation.md', 'butane.md', ...constructs]
  .flatMap((page) => blocksOf(textOf(page)))
  .filter(({ language }) => language === 'sh')
  .flatMap((block) => [...block.text.matchAll(/(?:^|npx |GIT_URL |\| )kvorum ([^#>|\n]+)/gm)])
  .map(([, line]) => line!.trim());

it.each([...new Set([...found(/(?:npx |GIT_URL |`)kvorum ([^`\n]+)/g), ...elsewhere])])(
  'the command accepts: kvorum %s',
  (line) => {
    const [name] = ALL.find(([known]) => `${line} `.startsWith(`${known} `))!;
    expect(parse(name, line.split(' || ')[0]!.split(' ').slice(name.split(' ').length))).toBeDefined();
  },
);

const scripts = [
  ...[...Object.values(SHAPES), kubeadmShape(5)].flatMap(scriptsOf),
  renderRunScript('prod', [], []),
  renderFetchScript({
    cluster: 'prod',
    addresses: [],
    tool: 'restic',
    label: 'etcd-backup',
    destination: '',
    secret: 'restic',
  }),
];

const usages = scripts.map((script) => script.match(/^# {3}(?:[a-z-]+\.sh.*|--[a-z-]+)/gm)?.join(' ') ?? '');

it.each(found(/(?:kvorum run |^\.\/(?!status))([a-z][^`\n]*)/gm))('a runbook accepts: %s', (line) => {
  const words = [`${line.split(/[. ]/)[0]!}.sh`, ...(line.match(/--[a-z-]+/g) ?? [])];
  expect(usages.filter((usage) => words.every((word) => usage.includes(word)))).not.toEqual([]);
});

it('only the restore without Node starts a runbook by its path', () => {
  const sections = text.split(/^#+ /m).filter((section) => /(?:\.|runbooks)\/[a-z-]+\.sh/.test(section));
  expect(sections.map((section) => section.split('\n')[0])).toEqual(['The same without Node']);
});
