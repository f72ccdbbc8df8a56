import type { Stats } from 'node:fs';
import { lstatSync, readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';
import { join } from 'node:path';

import { problem, throwIfProblems } from '../../core/errors/diagnostic';
import { show } from '../../core/errors/format';
import { FileContent } from '../../core/output/output-file';
import { LABEL_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { object, optional, required, text } from '../../core/schema/schema';
import { PARTS } from '../codes/parts';
import type { IMachine, IMachinePart } from '../config/machine';
import type { MachineFile, MachineLink } from '../entries/files';
import { PATH_PATTERN } from '../entries/patterns';

/** Props of `FileTree`. */
export interface FileTreeProps {
  /** The local folder, relative to the working directory of the program. It is read when the part is created. */
  readonly from: string;
  /**
   * The target directory on the machine.
   *
   * @default /
   */
  readonly to?: string;
  /**
   * The name of the part.
   *
   * @default files
   */
  readonly name?: string;
}

const PROPS = object<FileTreeProps>({
  from: required(text({ minLength: 1, maxLength: 4095 })),
  to: optional(text(PATH_PATTERN)),
  name: optional(text(LABEL_PATTERN)),
});

// More than any machine fetches on its first boot. A larger folder is probably the wrong one.
const MOST_FILES = 10_000;
const MOST_BYTES = 64 * 1024 ** 2;
const MOST_FAULTS = 20;

/**
 * All files of a local folder, owned by root: executable files with mode 0755, others with 0644. Links stay links.
 * Empty directories are left out.
 */
export class FileTree implements IMachinePart {
  /** The name of the part. */
  public readonly name: string;
  private readonly files: MachineFile[] = [];
  private readonly links: MachineLink[] = [];
  private bytes = 0;

  /** @throws KV12xx for invalid props, KV5793 for a folder that cannot be read, or contains something other than files. */
  public constructor(props: FileTreeProps) {
    const { from, to = '/', name = 'files' } = checkProps('', PROPS, props);
    this.name = name;
    const problems = new Map<string, string>();
    this.read(from, to === '/' ? '' : to, problems);
    throwIfProblems(
      '',
      [...problems].map(([path, message]) => problem(PARTS.badTree, 'from', message, { given: show(path) })),
    );
  }

  /** Adds the entries of the part to a machine. */
  public bind(machine: IMachine): void {
    for (const file of this.files) machine.addFile(file);
    for (const link of this.links) machine.addLink(link);
  }

  private read(folder: string, to: string, problems: Map<string, string>): void {
    if (problems.size >= MOST_FAULTS) return;
    let names: readonly string[];
    try {
      if (!statSync(folder).isDirectory()) {
        problems.set(folder, 'it is not a folder');
        return;
      }
      names = readdirSync(folder).sort();
    } catch (e) {
      problems.set(folder, whyNot(e));
      return;
    }
    for (const name of names) {
      const local = join(folder, name);
      const path = `${to}/${name}`;
      try {
        const stats = lstatSync(local);
        if (stats.isDirectory()) this.read(local, path, problems);
        else if (!PATH_PATTERN.pattern.test(path)) problems.set(local, 'the name cannot be written');
        else if (stats.isSymbolicLink()) this.links.push({ path, target: readlinkSync(local), overwrite: true });
        else if (stats.isFile()) {
          this.bytes += stats.size;
          if (this.files.length >= MOST_FILES || this.bytes > MOST_BYTES) {
            problems.set(folder, `there are more than ${MOST_FILES} files, or more than 64 MiB`);
            return;
          }
          this.files.push({ path, contents: readFileContent(local), mode: normalizedMode(stats), overwrite: true });
        } else problems.set(local, 'it is neither a file nor a link');
      } catch (e) {
        problems.set(local, whyNot(e));
      }
    }
  }
}

function normalizedMode({ mode }: Stats): number {
  return (mode & 0o111) === 0 ? 0o644 : 0o755;
}

/** Text files stay text, so that the Butane file is readable. */
function readFileContent(path: string): string | FileContent {
  const bytes = readFileSync(path);
  try {
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
    return text.includes('\0') ? FileContent.bytes(bytes) : text;
  } catch {
    return FileContent.bytes(bytes);
  }
}

function whyNot(error: unknown): string {
  const { code } = error as NodeJS.ErrnoException;
  if (code === 'ENOENT') return 'there is no such folder';
  return code === 'EACCES' ? 'permission to read it is denied' : `it cannot be read (${code ?? 'unknown'})`;
}
