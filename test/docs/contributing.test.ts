import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const ROOT = join(__dirname, '../..');
const pages = readdirSync(join(ROOT, 'docs/contributing')).map((name) => `docs/contributing/${name}`);
const text = ['CONTRIBUTING.md', ...pages].map((page) => readFileSync(join(ROOT, page), 'utf8')).join('\n');

const topics = [...text.matchAll(/^\| KV(\d{4}) to KV(\d{4}) \|.*\| (.*) \|$/gm)].map(([, from, to, files = '']) => ({
  from: Number(from),
  to: Number(to),
  files: [...files.matchAll(/`([^`]+)`/g)].map(([, file = '']) => file),
}));
// Rules of Butane and Ignition are made by a function, which takes the code first.
const codes = ['lib/deckhouse', 'lib/machine'].flatMap((module) =>
  readdirSync(join(ROOT, module), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => {
      const found = readFileSync(join(ROOT, module, file), 'utf8').matchAll(
        /(?:code: |(?:rule|note)\(\s*|^\s*\[)'KV(\d{4})'/gm,
      );
      return [...found].map(([, code]) => ({ file: file.replaceAll('\\', '/'), code: Number(code) }));
    }),
);

describe('the contributor guide', () => {
  it('its topics do not overlap', () => {
    expect(topics.length).toBeGreaterThan(10);
    const bounds = topics.flatMap(({ from, to }) => [from, to]);
    expect(bounds).toEqual(bounds.toSorted((a, b) => a - b));
  });

  it("every deckhouse and machine code is in its topic's file", () => {
    expect(codes.length).toBeGreaterThan(100);
    const strangers = codes.filter(
      ({ file, code }) => !topics.some(({ from, to, files }) => from <= code && code <= to && files.includes(file)),
    );
    expect(strangers).toEqual([]);
  });

  it('every topic file that it mentions exists', () => {
    const files = topics.flatMap((topic) => topic.files);
    expect(files.filter((file) => !codes.some((code) => code.file === file))).toEqual([]);
  });

  it('the scripts, files and folders that it mentions exist', () => {
    const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as { scripts: object };
    const named = [...text.matchAll(/npm run ([\w:]+)/g)].map(([, name = '']) => name);
    expect(named.length).toBeGreaterThan(4);
    expect(named.filter((name) => !(name in scripts))).toEqual([]);
    const paths = [...text.matchAll(/(?<![\w/.-])(?:bench|docs|lib|scripts|test)\/[\w./-]*\w/g)].map(([path]) => path);
    expect(paths.length).toBeGreaterThan(50);
    expect(paths.filter((path) => !existsSync(join(ROOT, path)))).toEqual([]);
  });

  it('each constant that it locates is in that file', () => {
    const places = [...text.matchAll(/`([A-Za-z]*[A-Z_]{4}[A-Z_]*)` in\s+`((?:lib|scripts|test)\/[^`]+\.\w+)`/g)];
    expect(places.length).toBeGreaterThan(15);
    const missing = places.filter(
      ([, name, path]) => !new RegExp(`\\b${name}\\b`).test(readFileSync(join(ROOT, path!), 'utf8')),
    );
    expect(missing.map(([place]) => place)).toEqual([]);
  });
});
