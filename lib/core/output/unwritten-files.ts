import type { IConstruct } from 'constructs';

import { CORE } from '../errors/codes';
import { formatWarning, isAcknowledged } from '../errors/findings';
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
 * Warns if a plain cdk8s.App or cdktf.App is synthesized without this file. The warning waits for the process to exit,
 * because until then the program can still call `OutputFiles.write`.
 */
export function watchFile(file: WatchedFile): void {
  if (!isInPlainProgram(file)) return;
  const app = file.node.root;
  const files = filesOfApps.get(app) ?? watchApp(app);
  files.push(file);
}

/** Records that the files at and below a construct were written, or that another warning covers them. */
export function markFilesHandled(scope: IConstruct): void {
  Object.defineProperty(scope, HANDLED, { value: true });
}

function watchApp(app: IConstruct): WatchedFile[] {
  const files: WatchedFile[] = [];
  filesOfApps.set(app, files);
  // Outside its stacks, cdktf validates only the app.
  app.node.addValidation({
    validate: (): string[] => {
      if (synthesized.size === 0) process.once('exit', warnAboutUnwrittenFiles);
      synthesized.add(app);
      return [];
    },
  });
  return files;
}

function warnAboutUnwrittenFiles(exitCode: number): void {
  if (exitCode !== 0) return;
  for (const app of synthesized) {
    // The program may have removed constructs.
    const tree = new Set(app.node.findAll());
    const unwritten = (filesOfApps.get(app) ?? []).filter((file) => tree.has(file) && needsWarning(file));
    for (const [scope, files] of Map.groupBy(unwritten, ownerOf)) {
      const message = `the app is not a ClusterApp, so it did not write ${files.map(({ path }) => path).join(', ')}`;
      printWarning(formatWarning({ type: CORE.unwrittenFile, scope, details: { message } }));
    }
  }
}

function needsWarning(file: WatchedFile): boolean {
  return !file.node.scopes.some((scope) => HANDLED in scope) && !isAcknowledged(CORE.unwrittenFile, file);
}

/** The construct that a warning names: the file's parent, unless that is the app, which has no path. */
function ownerOf(file: WatchedFile): IConstruct {
  const { scope, root } = file.node;
  return scope === undefined || scope === root ? file : scope;
}
