import type { IConstruct } from 'constructs';

import { joinErrors, KvorumError, OutputFile, raise, SecretValue } from '../../core';
import { requireConstruct } from '../../core/construct-path';
import { CORE } from '../../core/errors/codes';
import { reasonOf, show, typeName } from '../../core/errors/format';
import { markFilesHandled } from '../../core/output/unwritten-files';
import { hasTerraformToken } from '../../core/schema/terraform-token';
import { APP } from '../codes';
import { sortErrors } from '../error-order';
import { writeOutput } from '../writer/write-output';
import { Writer } from '../writer/writer';
import { isStack } from './construct-index';
import { validatePath } from './duplicates';
import type { PendingFileProps } from './pending-file';
import { PendingFile } from './pending-file';
import { hasPlaceholder } from './value-resolver';

// Read by the check at process exit, which only has a reference to the app.
const written = new WeakSet<IConstruct>();

/** Whether `OutputFiles.write` has written files of an app. */
export function hasWrittenFiles(app: IConstruct): boolean {
  return written.has(app);
}

/** Writes the output files of an app that is not a ClusterApp. */
export class OutputFiles {
  /**
   * Writes every OutputFile of a tree to a folder. ClusterApp does this for you. Under a plain cdk8s.App or cdktf.App,
   * call it after `app.synth()`. Files are replaced atomically, and files from an earlier call that are no longer
   * produced are removed.
   *
   * @param root The app.
   * @param folder Where the files go.
   * @throws KvorumError with all errors of the tree; nothing is written then. KV1104 for a file that holds a secret.
   */
  public static write(root: IConstruct, folder: string): void {
    const constructs = requireConstruct(root).node.findAll();
    requireFolder(folder);
    const { pending: all, errors } = toPendingFiles(constructs);
    const pending = all.filter((file) => file.folder === 'files');
    const secrets = pending
      .flatMap((file) => file.secrets)
      .map(({ scope, secret }) => {
        const message = `the file holds the secret ${secret.source}, which only ClusterApp writes`;
        return new KvorumError(CORE.secretNeedsClusterApp, scope, { message });
      });
    const problems = [
      ...errors,
      ...secrets,
      ...validatePath(pending, { manifests: folder, files: folder, terraform: folder }),
    ];
    const files = pending.map((d) => ({
      path: d.path,
      mode: d.mode,
      secret: false,
      content: () => d.publicContent(),
      hash: () => d.publicHash(),
    }));
    const outputs = [{ home: folder, folders: [folder] }];
    if (problems.length > 0) raise(joinErrors(sortErrors(problems)));
    const plan = (): Writer[] => [new Writer(folder, [{ name: folder, files }], root)];
    writeOutput({ outputs, errors: [], holdsSecrets: false, plan, warn: () => undefined });
    written.add(root.node.root);
    for (const file of pending.flatMap(({ sources }) => sources)) markFilesHandled(file);
  }

  private constructor() {
    // The class only has static functions.
  }
}

function requireFolder(folder: unknown): void {
  if (typeof folder === 'string' && folder !== '' && !folder.includes('\0')) return;
  const details = {
    message: 'the folder is not a path',
    property: 'folder',
    given: show(folder),
    allowed: 'the path of a folder',
  };
  raise(new KvorumError(CORE.wrongType, undefined, details));
}

const READABLE_BY_ALL = 0o644;
const OWNER_ONLY = 0o600;
const OTHERS = 0o077;

/** Converts the OutputFile constructs in a list to pending files. */
export function toPendingFiles(constructs: readonly IConstruct[]): { pending: PendingFile[]; errors: KvorumError[] } {
  const pending: PendingFile[] = [];
  const errors: KvorumError[] = [];
  for (const file of constructs) {
    if (!OutputFile.isOutputFile(file)) continue;
    try {
      pending.push(pendingFileOf(file, file._produce()));
    } catch (e) {
      for (const error of producerErrors(file, e)) errors.push(error);
    }
  }
  return { pending, errors };
}

function pendingFileOf(file: OutputFile, content: unknown): PendingFile {
  if (hasTerraformToken(file.path)) rejectTerraformValue(file, 'path');
  if (SecretValue.isSecretValue(content)) {
    if (hasTerraformToken(content.placeholder)) rejectTerraformValue(file, 'content');
    const mode = file.mode ?? OWNER_ONLY;
    if ((mode & OTHERS) !== 0) {
      const message = 'the file holds a secret, and its mode lets others read it';
      const given = `0o${mode.toString(8)}`;
      raise(
        new KvorumError(CORE.fileMode, file, { message, property: 'mode', given, allowed: '0o400, 0o600 or 0o700' }),
      );
    }
    return pendingOutputFile(file, mode, (reveal) => reveal(content), [{ secret: content, scope: file }]);
  }
  const mode = file.mode ?? READABLE_BY_ALL;
  if (typeof content !== 'string' && !(content instanceof Uint8Array)) {
    const details = {
      message: 'the content is neither a string nor a secret',
      property: 'content',
      given: typeName(content),
    };
    return raise(new KvorumError(CORE.fileContent, file, details));
  }
  if (typeof content === 'string' && !content.isWellFormed()) {
    const message = 'the content contains half of a surrogate pair, which UTF-8 cannot encode';
    raise(new KvorumError(CORE.fileContent, file, { message, property: 'content' }));
  }
  const text = typeof content === 'string' ? content : Buffer.from(content).toString('latin1');
  if (hasPlaceholder(text)) {
    const message = 'a secret was converted to a string, and its value is lost';
    raise(new KvorumError(APP.secretAsText, file, { message, property: 'content' }));
  }
  if (hasTerraformToken(text)) rejectTerraformValue(file, 'content');
  return pendingOutputFile(file, mode, () => content);
}

function pendingOutputFile(
  file: OutputFile,
  mode: number,
  produce: PendingFileProps['produce'],
  secrets: PendingFileProps['secrets'] = [],
): PendingFile {
  const made = { mode, secrets, produce };
  if (file.place === 'output') {
    return new PendingFile({ ...made, folder: 'files', path: file.path, kind: 'file', sources: [file] });
  }
  const stack = stackOf(file);
  const path = `stacks/${stack.node.id}/${file.path}`;
  return new PendingFile({ ...made, folder: 'terraform', path, kind: 'file', sources: [stack, file] });
}

/** The stack that a file is in. */
function stackOf(file: OutputFile): IConstruct {
  const stack = file.node.scopes.find(isStack);
  if (stack !== undefined) return stack;
  const message = "the file has place 'stack', but is not in a stack";
  const details = {
    message,
    property: 'place',
    given: 'stack',
    fix: 'pass the stack, or a construct in it, as its scope',
  };
  return raise(new KvorumError(CORE.filePath, file, details));
}

function rejectTerraformValue(file: OutputFile, property: string): never {
  const message = 'the content contains a value that is known only after terraform apply';
  return raise(new KvorumError(APP.tokenInManifest, file, { message, property }));
}

function producerErrors(file: OutputFile, e: unknown): readonly KvorumError[] {
  if (KvorumError.isKvorumError(e)) return e.all.map((single) => single.locatedAt(file));
  const message = `its content cannot be produced: ${reasonOf(e)}`;
  return [new KvorumError(APP.fileNotMade, file, { message })];
}
