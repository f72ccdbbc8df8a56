import { basename, dirname, join, relative, resolve, sep } from 'node:path';

import type { IgnoreRules } from '../core/ignore-rules';
import { parseIgnoreRules, readIgnoreRules } from '../core/ignore-rules';
import { mergeSpans } from '../core/secrets/secrets-in-text';
import { readDocuments } from '../yaml/kubernetes/documents';
import { stringsIn } from '../yaml/kubernetes/node';
import type { FolderEntry, InputFile, SkipReason } from './input-files';
import { readFiles } from './input-files';
import { namespacesByPath, readKustomization } from './kustomizations';
import { SourceText } from './source-text';

const IGNORE_FILE = '.kvorumignore';
const TEMPLATE_NAME = /\.(?:j2|jinja2?|tpl|tmpl|gotmpl|tftpl|erb|template)(?:\.[a-z]+)?$/i;
const YTT_DIRECTIVE = /(?:^|\s)#@(?: |data\/|overlay\/|yaml\/)/;
// The names that kubeadm looks for in its folder of patches.
const KUBEADM_PATCH =
  /^(?:kube-(?:apiserver|controller-manager|scheduler)|etcd|kubeletconfiguration|corednsdeployment)[\w-]*(\+[a-z]+)?\.(?:yaml|json)$/;

/**
 * Reads files and folders as they are in a repository: templates and patches are marked, and excluded entries are only
 * listed. Only commands may skip files like this: objects that a program silently lost would be pruned.
 *
 * @param excluded Patterns as in .gitignore. They apply below the working folder, and below each folder in `paths`.
 * @throws KV9001 for each of `paths` that cannot be read.
 */
export function readRepository(paths: readonly string[], excluded: readonly string[] = []): readonly InputFile[] {
  const exclusions = new Exclusions(paths, excluded);
  const files = readFiles(paths, ({ name, isFolder, isWanted }: FolderEntry): SkipReason | undefined => {
    if (isWanted) return exclusions.has(name, isFolder) ? 'excluded' : undefined;
    if (!TEMPLATE_NAME.test(name)) return undefined;
    return exclusions.has(name, isFolder) ? 'excluded' : 'template';
  });
  const kustomizations = files.flatMap((file) => readKustomization(file) ?? []);
  const patches = new Map(kustomizations.flatMap((one) => one.patches.map((path) => [path, one.patchAdvice] as const)));
  const namespaces = namespacesByPath(kustomizations);
  const charts = new Set(files.filter(({ name }) => basename(name) === 'Chart.yaml').map(({ name }) => dirname(name)));
  return files.map((file) => {
    if (isTemplate(file, charts)) return { ...file, skipped: 'template' };
    const patchAdvice = patches.get(resolve(file.name)) ?? kubeadmPatchAdvice(file.name);
    return patchAdvice === undefined
      ? { ...file, namespaces: namespaces.get(resolve(file.name)) }
      : { ...file, patchAdvice };
  });
}

/** The patterns of `--exclude`, and of the ignore files in the folders above an entry. */
class Exclusions {
  private readonly roots: ReadonlySet<string>;
  private readonly given: IgnoreRules | undefined;
  private readonly ignoreFiles = new Map<string, IgnoreRules | undefined>();

  public constructor(paths: readonly string[], patterns: readonly string[]) {
    this.roots = new Set(['.', ...paths].map((path) => resolve(path)));
    // Shells complete paths with ./ in front, which matches nothing in this syntax.
    const anchored = patterns.map((pattern) => pattern.replace(/^\.\//, '/'));
    this.given = patterns.length === 0 ? undefined : parseIgnoreRules(anchored.join('\n'));
  }

  public has(name: string, isFolder: boolean): boolean {
    const path = resolve(name);
    const folders = foldersAbove(path);
    const outermost = folders.findLastIndex((folder) => this.roots.has(folder));
    return folders.slice(0, outermost + 1).some((folder) => {
      const rules = [this.ignoreFileIn(folder), this.roots.has(folder) ? this.given : undefined];
      if (rules.every((one) => one === undefined)) return false;
      const below = relative(folder, path).replaceAll(sep, '/') + (isFolder ? '/' : '');
      return rules.some((one) => one?.ignores(below));
    });
  }

  private ignoreFileIn(folder: string): IgnoreRules | undefined {
    if (!this.ignoreFiles.has(folder)) this.ignoreFiles.set(folder, readIgnoreRules(join(folder, IGNORE_FILE)));
    return this.ignoreFiles.get(folder);
  }
}

/** The folders that contain a path, nearest first. */
export function foldersAbove(path: string): readonly string[] {
  const folders: string[] = [];
  for (let at = path; dirname(at) !== at; at = dirname(at)) folders.push(dirname(at));
  return folders;
}

/** Recognizes the templates that are valid YAML. The others are recognized when they fail to parse. */
function isTemplate(file: InputFile, charts: ReadonlySet<string>): boolean {
  if (file.skipped !== undefined) return false;
  const content = Buffer.isBuffer(file.content) ? file.content : Buffer.from(file.content);
  if (content.includes('#@') && /\.ya?ml$/.test(file.name) && hasYttDirective(new SourceText(file).text)) return true;
  const isInChart = foldersAbove(file.name).some(
    (folder) => basename(folder) === 'templates' && charts.has(dirname(folder)),
  );
  return (isInChart || TEMPLATE_NAME.test(file.name)) && content.includes('{{');
}

/** A directive inside a string does not count: Secrets and ConfigMaps often carry files for ytt. */
function hasYttDirective(text: string): boolean {
  if (!YTT_DIRECTIVE.test(text)) return false;
  let outside = '';
  let done = 0;
  for (const { root, start: offset } of readDocuments(text)) {
    for (const { start, end } of mergeSpans(stringsIn(root))) {
      outside += `${text.slice(done, offset + start)}\n`;
      done = offset + end;
    }
  }
  return YTT_DIRECTIVE.test(outside + text.slice(done));
}

function kubeadmPatchAdvice(name: string): string | undefined {
  const match = KUBEADM_PATCH.exec(basename(name));
  const isPatch = match !== null && (match[1] !== undefined || basename(dirname(name)) === 'patches');
  return isPatch ? 'a kubeadm patch; to import its result, name the static Pod manifests of a master' : undefined;
}
