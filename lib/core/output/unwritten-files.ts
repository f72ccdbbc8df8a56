import type { IConstruct } from 'constructs';

import { CORE } from '../errors/codes';
import type { FindingDetails } from '../errors/error';
import { KvorumError } from '../errors/error';
import type { FindingType } from '../errors/finding-type';
import { isAcknowledged } from '../errors/findings';
import { printWarning } from '../errors/warn';

/** An OutputFile. */
interface WatchedFile extends IConstruct {
  readonly path: string;
}

// A global symbol, because another copy of the library may write the file.
const HANDLED = Symbol.for('kvorum/handledFiles');

const filesOfApps = new WeakMap<IConstruct, WatchedFile[]>();
const synthesized = new Set<IConstruct>();

/** Whether a construct is in a program whose app writes no output files. */
export function isInPlainProgram(scope: IConstruct): boolean {
  // Tests need objects, not files. Test runners define the global `it`.
  return !('it' in globalThis || 'kvorumOutdir' in scope.node.root);
}

/**
 * Fails the program if a plain cdk8s.App or cdktf.App is synthesized without this file. The check waits for the process to exit,
 * because until then the program can still call `OutputFiles.write`.
 */
export function watchFile(file: WatchedFile): void {
  if (!isInPlainProgram(file)) return;
  const app = file.node.root;
  const files = filesOfApps.get(app) ?? watchApp(app);
  files.push(file);
}

/** Records that the files at and below a construct were written, or that another error covers them. */
export function markFilesHandled(scope: IConstruct): void {
  Object.defineProperty(scope, HANDLED, { value: true });
}

function watchApp(app: IConstruct): WatchedFile[] {
  const files: WatchedFile[] = [];
  filesOfApps.set(app, files);
  // Outside its stacks, cdktf validates only the app.
  app.node.addValidation({
    validate: (): string[] => {
      if (synthesized.size === 0) process.once('exit', reportUnwrittenFiles);
      synthesized.add(app);
      return [];
    },
  });
  return files;
}

function reportUnwrittenFiles(exitCode: number): void {
  if (exitCode !== 0) return;
  for (const app of synthesized) {
    // The program may have removed constructs.
    const tree = new Set(app.node.findAll());
    const unwritten = (filesOfApps.get(app) ?? []).filter((file) => tree.has(file) && isMissing(file));
    for (const [scope, files] of Map.groupBy(unwritten, ownerOf)) {
      const message = `the app is not a ClusterApp, so it did not write ${files.map(({ path }) => path).join(', ')}`;
      failAtExit(CORE.unwrittenFile, scope, { message });
    }
  }
}

/** Reports an error while the process exits, when nothing can catch it any more. */
export function failAtExit(type: FindingType, scope: IConstruct, details: FindingDetails): void {
  printWarning(new KvorumError(type, scope, details).message);
  process.exitCode = 1;
}

function isMissing(file: WatchedFile): boolean {
  return !file.node.scopes.some((scope) => HANDLED in scope) && !isAcknowledged(CORE.unwrittenFile, file);
}

/** The construct that an error names: the file's parent, unless that is the app, which has no path. */
function ownerOf(file: WatchedFile): IConstruct {
  const { scope, root } = file.node;
  return scope === undefined || scope === root ? file : scope;
}
