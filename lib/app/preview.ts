import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';

import { isSwitchedOn, setting } from '../core/settings';
import { PLAN_FOLDER } from './planned-app';
import { PendingFile } from './synth/pending-file';
import { IGNORE_FILE } from './writer/ignore-file';
import type { OutputPlaces } from './writer/output';
import { writeError } from './writer/writer';

const PREVIEW_FOLDER = 'preview';
const NOTE = 'This is a preview from KVORUM_PREVIEW, with placeholders instead of secrets. It cannot be deployed.';

/** kubectl, Flux and Argo CD read `.yml` files. cdk8s does not, so its validation plugins still work. */
const MARKER_FILE = 'KVORUM-PREVIEW.yml';
/** Invalid YAML. Argo CD skips an invalid file unless it has these three keys. */
const MARKER = `# ${NOTE}\napiVersion: kind: metadata: this invalid line stops kubectl and GitOps tools\n`;

/** `terraform validate` passes, but a plan fails. The time is unknown until the plan, and a condition must refer to an object. */
const STACK_GUARD = {
  output: {
    kvorum_preview: {
      value: true,
      precondition: [{ condition: '${plantimestamp() == terraform.workspace}', error_message: NOTE }],
    },
  },
};

/** Whether the synth is a preview. A command that runs the program needs its real folders, and ignores the variable. */
export function isPreview(): boolean {
  return isSwitchedOn('KVORUM_PREVIEW') && setting(PLAN_FOLDER) === undefined;
}

/** The folders of a preview, below `preview/`. The cdktf command reads its own folder afterwards, so that one stays. */
export function toPreviewPlaces({ manifests, files, terraform }: OutputPlaces): OutputPlaces {
  return {
    manifests: toPreviewFolder(manifests),
    files: toPreviewFolder(files),
    terraform: setting('CDKTF_OUTDIR') ?? toPreviewFolder(terraform),
  };
}

function toPreviewFolder(folder: string): string {
  const parts = relative('.', folder).split(sep);
  return join(PREVIEW_FOLDER, ...parts.slice(parts[0] === PREVIEW_FOLDER ? 1 : 0).filter((part) => part !== '..'));
}

/** Makes files readable but unusable: no tool applies their folders, no installer runs, and no stack can be planned. */
export function toPreviewFiles(files: readonly PendingFile[]): readonly PendingFile[] {
  const foldersOf = (some: readonly PendingFile[]): string[] => [...new Set(some.map(({ path }) => dirname(path)))];
  const manifests = foldersOf(files.filter(({ kind }) => kind === 'manifest'));
  const stacks = foldersOf(files.filter(({ kind, path }) => kind === 'stack' && /\/cdk\.tf(?:\.json)?$/.test(path)));
  const guard = `${JSON.stringify(STACK_GUARD, undefined, 2)}\n`;
  return [
    ...files.map(disarm),
    ...[...new Set(['.', ...manifests])].map((at) => PendingFile.ofApp('manifests', join(at, MARKER_FILE), MARKER)),
    ...stacks.map((at) => PendingFile.ofApp('terraform', join(at, 'kvorum-preview.tf.json'), guard)),
  ];
}

function disarm(file: PendingFile): PendingFile {
  if (file.kind === 'manifest') return file.isSecret ? file.with({ path: `${file.path}.preview` }) : file;
  // An operator without the secrets needs the runbooks. Those that would deliver a secret reject its placeholder.
  if (file.folder !== 'files' || !file.path.endsWith('.sh') || file.path.includes('/runbooks/')) return file;
  const produce = (): string =>
    Buffer.from(file.publicContent())
      .toString()
      .replace(/^(?:#!.*\n)?/, (shebang) => `${shebang}echo '${NOTE}' >&2; exit 1\n`);
  return file.with({ produce });
}

/**
 * Keeps the preview out of git. It also marks the folder that `cdk8s synth` has emptied, because a GitOps tool would
 * take an empty folder as the order to delete everything.
 *
 * @throws KV1545 if a file cannot be written.
 */
export function guardPreview(emptied: string | undefined): void {
  try {
    mkdirSync(PREVIEW_FOLDER, { recursive: true });
    writeFileSync(join(PREVIEW_FOLDER, IGNORE_FILE), '*\n');
    if (emptied === undefined) return;
    mkdirSync(emptied, { recursive: true });
    writeFileSync(join(emptied, MARKER_FILE), MARKER);
  } catch (e) {
    throw writeError(e);
  }
}

/**
 * Removes the marker that an earlier preview has left in a folder of real manifests.
 *
 * @throws KV1545 if it cannot be removed.
 */
export function removePreviewMarker(folder: string): void {
  const marker = join(folder, MARKER_FILE);
  try {
    if (existsSync(marker)) rmSync(marker);
  } catch (e) {
    throw writeError(e);
  }
}
