import { readFileSync, readdirSync, readlinkSync, lstatSync, statSync } from 'node:fs';
import type { Stats } from 'node:fs';
import { join } from 'node:path';

import { cleanPath } from '../../syntax/node-path';
import type { Path } from '../../report/path';
import type { ConfigObject } from '../../value';
import { numberOf, objectOf, objectsOf, stringValueOf } from '../../value';
import { LocalFileError, systemProblem } from '../local-files';
import * as rules from '../rules';
import type { Translation } from '../translation';
import { addAt } from '../translation';
import { encode } from './contents';
import type { ConfigNodes } from './nodes';
import { withNodes } from './nodes';

/** Puts the files of local folders into the config. */
export function addTrees(root: ConfigObject, translation: Translation): ConfigObject {
  const trees = objectsOf(objectOf(root, 'storage'), 'trees');
  if (trees.length === 0) return root;
  if (!translation.files.isGiven) {
    addAt(translation, rules.NO_FILES_DIR, ['storage', 'trees', 0]);
    return root;
  }
  return withNodes(root, translation, (nodes) => {
    const writer = new TreeWriter(nodes, translation);
    trees.forEach((tree, i) => writer.write(tree, ['storage', 'trees', i]));
  });
}

class TreeWriter {
  public constructor(
    private readonly nodes: ConfigNodes,
    private readonly translation: Translation,
  ) {}

  public write(tree: ConfigObject, path: Path): void {
    try {
      const folder = this.translation.files.pathOf(stringValueOf(tree, 'local') ?? '');
      let stats;
      try {
        stats = statSync(folder);
      } catch (e) {
        throw systemProblem('stat', folder, e);
      }
      if (!stats.isDirectory()) throw new LocalFileError(rules.TREE_NOT_DIRECTORY);
      this.translation.files.checkLinks(folder, 'stat');
      const given = stringValueOf(tree, 'path') ?? '';
      this.visit(folder, lstatSync(folder), cleanPath(given === '' ? '/' : given), tree, path);
    } catch (e) {
      this.problem(e, path);
    }
  }

  private problem(e: unknown, path: Path): void {
    if (!(e instanceof LocalFileError)) throw e;
    addAt(this.translation, e.rule, path, e.message);
  }

  private visit(from: string, stats: Stats, to: string, tree: ConfigObject, path: Path): void {
    try {
      if (stats.isDirectory()) this.directory(to, tree, path);
      else if (stats.isFile()) this.file(from, stats, to, tree, path);
      else if (stats.isSymbolicLink()) this.link(from, to, tree, path);
      else throw new LocalFileError(rules.TREE_FILE_TYPE);
    } catch (e) {
      this.problem(e, path);
    }
    if (!stats.isDirectory()) return;
    let names: Buffer[];
    try {
      names = readdirSync(from, { encoding: 'buffer' });
    } catch (e) {
      return this.problem(systemProblem('open', from, e), path);
    }
    for (const name of names.sort((a, b) => a.compare(b))) {
      const inside = join(from, name.toString('utf8'));
      let its: Stats;
      try {
        its = lstatSync(inside);
      } catch (e) {
        this.problem(systemProblem('lstat', inside, e), path);
        continue;
      }
      this.visit(inside, its, cleanPath(`${to}/${name.toString('utf8')}`), tree, path);
    }
  }

  private directory(to: string, tree: ConfigObject, path: Path): void {
    const mode = numberOf(tree, 'dir_mode');
    const isOwned = Object.keys(ownerOf(tree)).length > 0;
    if (mode === undefined && !isOwned) return;
    if (this.nodes.at(to) !== undefined) throw new LocalFileError(rules.NODE_EXISTS);
    this.nodes.add('directories', { ...ownerOf(tree), path: to, mode: mode ?? 0o755 }, path);
  }

  private file(from: string, stats: Stats, to: string, tree: ConfigObject, path: Path): void {
    const known = this.nodes.at(to);
    if (known !== undefined && known.list !== 'files') throw new LocalFileError(rules.NODE_EXISTS);
    const existing = objectOf(known?.object, 'contents');
    if ((stringValueOf(existing, 'source') ?? '') !== '') throw new LocalFileError(rules.NODE_EXISTS);
    const file = known?.object ?? this.nodes.add('files', { ...ownerOf(tree), path: to }, path);
    let bytes: Buffer;
    try {
      bytes = readFileSync(from);
    } catch (e) {
      throw systemProblem('open', from, e);
    }
    const contents: ConfigObject = { ...existing };
    encode(contents, bytes, this.translation);
    file.contents = contents;
    const { origins } = this.translation;
    origins.setPoint(file, 'contents', path);
    origins.setField(contents, 'source', path);
    if (contents.userCompression !== true) origins.setField(contents, 'compression', path);
    if (file.mode !== undefined) return;
    file.mode = numberOf(tree, 'file_mode') ?? ((stats.mode & 0o111) === 0 ? 0o644 : 0o755);
    origins.setField(file, 'mode', path);
  }

  private link(from: string, to: string, tree: ConfigObject, path: Path): void {
    const known = this.nodes.at(to);
    if (known !== undefined && known.list !== 'links') throw new LocalFileError(rules.NODE_EXISTS);
    if ((stringValueOf(known?.object, 'target') ?? '') !== '') throw new LocalFileError(rules.NODE_EXISTS);
    const link = known?.object ?? this.nodes.add('links', { ...ownerOf(tree), path: to }, path);
    try {
      link.target = readlinkSync(from);
    } catch (e) {
      throw systemProblem('readlink', from, e);
    }
    this.translation.origins.setField(link, 'target', path);
  }
}

/** The owner that a tree sets on its nodes, if any. */
function ownerOf(tree: ConfigObject): ConfigObject {
  const owner: ConfigObject = {};
  for (const kind of ['group', 'user']) {
    const its = objectOf(tree, kind);
    if (its !== undefined && Object.keys(its).length > 0) owner[kind] = { ...its };
  }
  return owner;
}
