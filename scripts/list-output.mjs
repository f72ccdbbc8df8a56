// Describes the output of a synth by kind. It reads the report, and the files that the report names.
import { readFileSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';

import { load, loadAll } from 'js-yaml';

/** @typedef {{ kind: string, place: string, name: string }} Item */

/**
 * One line for each kind of output: the kind, where it is, and what it contains.
 *
 * @param {{ manifests: string, files: string, terraform: string }} folders
 * @returns {string[]}
 */
export function listOutput(folders) {
  const { files } = JSON.parse(readFileSync(join(folders.files, 'report.json'), 'utf8'));
  const items = Object.entries(folders).flatMap(([folder, root]) =>
    files.filter((file) => file.folder === folder).flatMap(({ kind, path }) => readItems(kind, join(root, path))),
  );
  const rows = distinct(items, 'kind').map((kind) => {
    const own = items.filter((item) => item.kind === kind);
    return [kind, mergePaths(distinct(own, 'place')), formatNames(distinct(own, 'name'))];
  });
  const width = (column) => Math.max(...rows.map((row) => row[column].length));
  return rows.map(([kind, place, names]) => `${kind.padEnd(width(0))}  ${place.padEnd(width(1))}  ${names}`.trimEnd());
}

/**
 * What a file contains. Bookkeeping files, such as cdktf's manifest, have no items.
 *
 * @param {string} fileKind Its `kind` in the report.
 * @param {string} path
 * @returns {Item[]}
 */
function readItems(fileKind, path) {
  const text = readFileSync(path, 'utf8');
  const items = (kind, names, place = path) => (names.length > 0 ? names : ['']).map((name) => ({ kind, place, name }));
  const units = ({ systemd }) => (systemd?.units ?? []).map(({ name }) => basename(name, extname(name)));
  if (fileKind === 'manifest') return loadAll(text).flatMap(({ kind, metadata }) => items(kind, [metadata.name]));
  if (path.endsWith('.bu')) return items('Butane', units(load(text)));
  if (path.endsWith('.ign')) return items('Ignition', units(JSON.parse(text)));
  if (path.endsWith('.tf.json')) {
    const machines = Object.values(JSON.parse(text).resource?.yandex_compute_instance ?? {});
    const names = machines.map(({ name }) => `VM ${name}`);
    return items('Terraform', names);
  }
  if (/\/runbooks\/[^/]+\.sh$/.test(path)) return items('Runbooks', [basename(path, '.sh')], `${dirname(path)}/`);
  if (/\/dhctl\/[^/]+$/.test(path)) return items('Installer', [basename(path)], `${dirname(path)}/`);
  return path.endsWith('.svg') ? items('Picture', []) : [];
}

/** @type {(items: Item[], key: keyof Item) => string[]} */
const distinct = (items, key) => [...new Set(items.map((item) => item[key]))];

/**
 * A shell pattern for paths of equal depth, with `*` where they differ.
 *
 * @param {string[]} paths
 * @returns {string}
 */
function mergePaths(paths) {
  const [first, ...others] = paths.map((path) => path.split('/'));
  return first.map((part, i) => (others.every((other) => other[i] === part) ? part : `*${extname(part)}`)).join('/');
}

/** @type {(names: string[]) => string} */
const formatNames = (names) =>
  names.length > 4 ? `${names.slice(0, 2).join(', ')} and ${names.length - 2} more` : names.join(', ');
