import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { typeName } from '../../core/errors/format';
import type { TextPattern } from '../../core/schema/patterns';
import { USER_NAME_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { either, flag, integer, list, object, optional, required, text } from '../../core/schema/schema';
import type { ButaneDirectory, ButaneLink, ButaneOwner } from '../butane/config';
import type { MachineFileContent } from './content';
import { CONTENT } from './content';
import type { Entry } from './entry';
import { ID_RANGE, MODE_RANGE, PATH_PATTERN } from './patterns';

/** Fields that files, directories and links of a machine share. */
export interface MachineNode {
  /** The absolute path. */
  readonly path: string;
  /**
   * The owner, by name or ID. The user must exist in the image, or be created by a part.
   *
   * @default root
   */
  readonly user?: string | number;
  /**
   * The group, by name or ID.
   *
   * @default root
   */
  readonly group?: string | number;
  /**
   * Whether it replaces an existing file of the image.
   *
   * @default false
   */
  readonly overwrite?: boolean;
}

/** A file of a machine. */
export interface MachineFile extends MachineNode {
  /**
   * The contents. If they are secret, only the owner can read the output of the machine.
   *
   * @default - unchanged from the image; `append` is added to it
   */
  readonly contents?: MachineFileContent;
  /**
   * Contents to append, in order. Several parts can append to one file.
   *
   * @default - nothing
   */
  readonly append?: readonly MachineFileContent[];
  /**
   * The mode, for example `0o600`.
   *
   * @default 0o644
   */
  readonly mode?: number;
}

/** A directory of a machine. */
export interface MachineDirectory extends MachineNode {
  /**
   * The mode, for example `0o700`.
   *
   * @default 0o755
   */
  readonly mode?: number;
  /**
   * A parent directory: the directories between the two get the same owner and mode.
   *
   * @default - none: Ignition creates missing directories, owned by root, mode 0755
   */
  readonly ensureParents?: string;
}

/** A link of a machine. */
export interface MachineLink extends MachineNode {
  /** The path to which the link points: an absolute path or, for a symbolic link, a path relative to its directory. */
  readonly target: string;
  /**
   * Whether it is a hard link.
   *
   * @default false
   */
  readonly hard?: boolean;
}

const OWNER = either(text(USER_NAME_PATTERN), integer(ID_RANGE));
const NODE = {
  path: required(text(PATH_PATTERN)),
  user: optional(OWNER),
  group: optional(OWNER),
  overwrite: optional(flag()),
};
const MODE = optional(integer({ ...MODE_RANGE, unit: '(decimal; write 0o644 for the usual mode)' }));

// The root is a directory and always exists.
const FILE_PATH = required(
  text({ ...PATH_PATTERN, pattern: new RegExp(`(?!^/$)${PATH_PATTERN.pattern.source}`, 'u') }),
);

const FILE = object<MachineFile>({
  ...NODE,
  path: FILE_PATH,
  contents: optional(CONTENT),
  append: optional(list(CONTENT)),
  mode: MODE,
});
const DIRECTORY = object<MachineDirectory>({ ...NODE, mode: MODE, ensureParents: optional(text(PATH_PATTERN)) });
const TARGET_PATTERN: TextPattern = {
  // eslint-disable-next-line no-control-regex -- control characters are what is left out
  pattern: /^[^\u0000-\u001f\u007f-\u009f\p{Surrogate}]+$/u,
  form: 'a path without control characters',
};
const LINK = object<MachineLink>({
  ...NODE,
  path: FILE_PATH,
  target: required(text(TARGET_PATTERN)),
  hard: optional(flag()),
});

export function fileEntries(path: string, part: string, props: MachineFile): readonly Entry[] {
  const { user, group, ...rest } = checkProps(path, FILE, props, validateFile);
  return [{ kind: 'files', key: rest.path, part, value: { ...rest, ...owners(user, group) } }];
}

function validateFile({ contents, append, overwrite }: MachineFile): readonly Diagnostic[] {
  const broken = [contents, ...(append ?? [])].filter((c) => typeof c === 'string' && !c.isWellFormed());
  if (broken.length > 0) {
    return [
      problem(CORE.fileContent, 'contents', 'the value contains half of a surrogate pair, which UTF-8 cannot encode'),
    ];
  }
  if (overwrite !== true || contents !== undefined) return [];
  const given = append === undefined ? typeName(contents) : 'append alone';
  return [problem(CORE.requiredField, 'contents', 'overwrite is set, but the file has no contents', { given })];
}

/** The entries of a directory and its parents. */
export function directoryEntries(path: string, part: string, props: MachineDirectory): readonly Entry[] {
  const { ensureParents, user, group, ...rest } = checkProps(path, DIRECTORY, props, validateParent);
  const value: ButaneDirectory = { ...rest, ...owners(user, group) };
  const between = ensureParents === undefined ? [] : directoriesBetween(ensureParents, rest.path);
  return [...between, rest.path].map((key) => ({ kind: 'directories', key, part, value: { ...value, path: key } }));
}

function validateParent({ ensureParents, path }: MachineDirectory): readonly Diagnostic[] {
  if (ensureParents === undefined || isBelow(path, ensureParents)) return [];
  const more = { given: ensureParents, allowed: 'a directory above it' };
  return [problem(CORE.wrongFormat, 'ensureParents', `${path} is not below the directory in ensureParents`, more)];
}

function isBelow(path: string, folder: string): boolean {
  return path.startsWith(folder === '/' ? '/' : `${folder}/`) && path !== folder;
}

/** The directories between a folder and a path below it. */
function directoriesBetween(folder: string, path: string): readonly string[] {
  const base = folder === '/' ? '' : folder;
  const parts = path.slice(base.length + 1).split('/');
  return parts.slice(0, -1).map((_, i) => `${base}/${parts.slice(0, i + 1).join('/')}`);
}

export function linkEntries(path: string, part: string, props: MachineLink): readonly Entry[] {
  const { user, group, ...rest } = checkProps(path, LINK, props);
  const value: ButaneLink = { ...rest, ...owners(user, group) };
  return [{ kind: 'links', key: rest.path, part, value: { ...value } }];
}

function owners(
  user: string | number | undefined,
  group: string | number | undefined,
): { readonly user?: ButaneOwner; readonly group?: ButaneOwner } {
  return { ...(user !== undefined && { user: owner(user) }), ...(group !== undefined && { group: owner(group) }) };
}

function owner(given: string | number): ButaneOwner {
  return typeof given === 'number' ? { id: given } : { name: given };
}
