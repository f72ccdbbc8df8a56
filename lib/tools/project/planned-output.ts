import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';

import { compareSources } from '../../app/last-synth';
import { runbookFiles } from '../../changes/journal';
import { OWNER_EXTENSION } from '../../changes/owner';
import { IDENTITY_FILE } from '../../runbooks/script/identity';
import { LOGIN_FILE } from '../../topology/login';
import type { SynthesizedCluster } from './deployed-clusters';
import { clustersBelow } from './deployed-clusters';
import { readEntry } from './last-output';
import type { LockedCluster } from './other-cluster';
import type { AppPlan } from './run-program';

/** A cluster that the program would write now. Its folder may be missing, or have the files of another synth. */
export interface PlannedOutput extends SynthesizedCluster, LockedCluster {
  /** Whether its folder has the output for this program and this lock. */
  readonly isCurrent: boolean;
}

const COMPARED = ['shape.json', 'plan.json', LOGIN_FILE, `runbooks/${IDENTITY_FILE}`];

/** Compares the plan of an app with its output folder. */
export function plannedOutputs(app: AppPlan): readonly PlannedOutput[] {
  const lockPath = app.lock === null ? '' : relative('.', app.lock);
  const hasSameSources = compareSources();
  return clustersBelow(app.folder).map((planned) => {
    const folder = join(app.output, planned.name);
    const isSame = (file: string): boolean => readText(join(folder, file)) === readText(join(planned.folder, file));
    return {
      ...planned,
      folder,
      lockPath,
      deployed: app.lock === null ? undefined : readEntry(lockPath, planned),
      isCurrent:
        app.errors.length === 0 &&
        hasSameSources(folder) !== false &&
        [...COMPARED, ...ownerFiles(folder)].every(isSame),
    };
  });
}

/** The plan lacks the file of a runbook that has finished since, so that the kept script is replaced. */
function ownerFiles(folder: string): readonly string[] {
  return runbookFiles(folder).flatMap((name) => (name.endsWith(OWNER_EXTENSION) ? `runbooks/${name}` : []));
}

function readText(file: string): string | undefined {
  return existsSync(file) ? readFileSync(file, 'utf8') : undefined;
}
