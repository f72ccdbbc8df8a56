// Finds the tool that renders or applies an object: Kustomize, Helm, Flux, Argo CD, or a substitution of variables.
import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';

import { fieldsAt, stringAt } from '../../core/schema/fields-at';
import { mapLeaves } from '../../core/secrets/secrets-in-object';
import type { InputFile } from '../../existing/input-files';
import { foldersAbove } from '../../existing/repository';
import type { SourceObject } from '../../existing/source-object';
import { SourceText } from '../../existing/source-text';
import { readDocuments } from '../../yaml/kubernetes/documents';
import { inputOf } from './definitions';

/** A tool, by its name in the report. */
export type RenderingTool = 'Flux' | 'Argo CD' | 'Helm' | 'Kustomize' | 'envsubst';

/** The objects that other tools render, each with its tool. */
export interface RenderedObjects {
  /** They stay with their tools. */
  readonly workloads: ReadonlyMap<SourceObject, RenderingTool>;
  /** They are imported, and so two tools would apply them. */
  readonly shared: ReadonlyMap<SourceObject, RenderingTool>;
}

// Each pattern is matched against `GROUP/KIND`.
const KINDS: readonly (readonly [RenderingTool, RegExp])[] = [
  ['Flux', /\.fluxcd\.io\/|^fluxcd\.controlplane\.io\//],
  ['Argo CD', /^argoproj\.io\/(?:Application|ApplicationSet|AppProject)$/],
  ['Helm', /^helm\.cattle\.io\//],
  ['Kustomize', /^kustomize\.config\.k8s\.io\//],
];
// Each pattern is matched against `KEY=VALUE` of labels and annotations.
const MARKS: readonly (readonly [RenderingTool, RegExp])[] = [
  ['Flux', /^(?:kustomize|helm)\.toolkit\.fluxcd\.io\//],
  ['Argo CD', /^argocd\.argoproj\.io\//],
  ['Helm', /^(?:meta\.)?helm\.sh\/|^(?:app\.kubernetes\.io\/managed-by|heritage)=Helm$/],
  ['Kustomize', /^config\.kubernetes\.io\/origin=|^app\.kubernetes\.io\/managed-by=kustomize/],
];
const KUSTOMIZE_LISTS = ['resources', 'bases', 'components', 'crds', 'generators', 'transformers'];
const SOURCE_FIELD = /^spec\.(?:sync\.)?path$|\b(?:spec\.sources?|git\.directories)\.path$/;
const VARIABLE = /(?<!\$)\$\{[A-Z_][A-Z\d_]{0,99}[}:=-]/;

/** The tools of a repository, and the files and folders that belong to each. */
export class RenderingTools {
  private readonly paths = new Map<string, RenderingTool>();

  public constructor(files: readonly InputFile[], objects: readonly SourceObject[]) {
    for (const file of files) {
      if (basename(file.name) === 'Chart.yaml') this.paths.set(resolve(dirname(file.name)), 'Helm');
      for (const path of kustomizedPaths(file)) this.paths.set(path, 'Kustomize');
    }
    const folders = new Set(files.flatMap(({ name }) => foldersAbove(resolve(name))));
    for (const object of objects) {
      const tool = toolOfKind(object);
      if (tool !== 'Flux' && tool !== 'Argo CD') continue;
      const roots = possibleRoots(inputOf(object));
      for (const path of sourcePaths(object)) {
        const candidates = roots.map((root) => resolve(root, `./${path}`));
        for (const folder of candidates) if (folders.has(folder)) this.paths.set(folder, tool);
      }
    }
  }

  /** The tool whose folders hold a file, if there is one. */
  public ofFile({ name, isFound }: InputFile): RenderingTool | undefined {
    // The standard input and the cluster are in no folder.
    if (isFound === undefined && name.startsWith('<')) return undefined;
    const path = resolve(name);
    return [path, ...foldersAbove(path)].map((one) => this.paths.get(one)).find(Boolean);
  }

  /** The tool that renders or applies an object, if there is one. */
  public ofObject(object: SourceObject): RenderingTool | undefined {
    const tool = toolOfKind(object) ?? toolOfMarks(object) ?? this.ofFile(inputOf(object));
    return tool ?? (hasVariable(object) ? 'envsubst' : undefined);
  }
}

function toolOfKind({ group, kind }: SourceObject): RenderingTool | undefined {
  return KINDS.find(([, pattern]) => pattern.test(`${group}/${kind}`))?.[0];
}

function toolOfMarks({ value }: SourceObject): RenderingTool | undefined {
  const all = { ...fieldsAt(value, 'metadata', 'labels'), ...fieldsAt(value, 'metadata', 'annotations') };
  const marks = Object.keys(all).map((key) => `${key}=${stringAt(all, key)}`);
  return MARKS.find(([, pattern]) => marks.some((mark) => pattern.test(mark)))?.[0];
}

/** In scripts and commands, a shell expands the variables. */
function hasVariable(object: SourceObject): boolean {
  if (object.isFromServer || object.kind === 'CustomResourceDefinition') return false;
  let isFound = false;
  mapLeaves(object.value, undefined, ({ value, path }) => {
    const text = String(value);
    const isScript = text.includes('\n') || path.includes('command') || path.includes('args');
    isFound ||= !isScript && VARIABLE.test(text);
  });
  return isFound;
}

/** What a kustomization lists, and its own folder: a file there that it does not list is switched off. */
function kustomizedPaths(file: InputFile): readonly string[] {
  if (!/^(?:kustomization\.ya?ml|Kustomization)$/.test(basename(file.name))) return [];
  const listed = readDocuments(new SourceText(file).text)
    .flatMap(({ root }) => (root?.type === 'map' ? root.entries : []))
    .flatMap(({ key, value }) => (KUSTOMIZE_LISTS.includes(key) && value.type === 'list' ? value.items : []))
    .flatMap((item) => (item.type === 'scalar' ? [String(item.value)] : []));
  return ['.', ...listed].map((path) => resolve(dirname(file.name), path));
}

/** The folders that an object of Flux or Argo CD points to, each up to its first wildcard or template. */
function sourcePaths({ value: object }: SourceObject): readonly string[] {
  const paths: string[] = [];
  mapLeaves(object, undefined, ({ value, path }) => {
    const field = path.filter((step) => typeof step === 'string').join('.');
    if (!SOURCE_FIELD.test(field)) return;
    const parts = String(value).split('/');
    const end = parts.findIndex((part) => /[*?[{]/.test(part));
    if (!parts[0]!.includes('{')) paths.push(parts.slice(0, end < 0 ? undefined : end).join('/'));
  });
  return paths;
}

/** Such paths start at the root of the Git repository. In a copy without .git, that is any folder above the file. */
function possibleRoots({ name }: InputFile): readonly string[] {
  const folders = foldersAbove(resolve(name));
  const root = folders.findIndex((folder) => existsSync(join(folder, '.git')));
  return root < 0 ? folders : folders.slice(0, root + 1);
}
