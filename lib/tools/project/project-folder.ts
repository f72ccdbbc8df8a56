import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';

import { lockFiles, projectFolders } from '../../core/project-folders';
import { outputPath } from './deployed-clusters';

/** The nearest folder with a project's files, from the working folder upwards; or else the working folder. */
export function findProjectFolder(): string {
  const isProject = (folder: string): boolean =>
    ['cdk8s.yaml', outputPath({})].some((name) => existsSync(join(folder, name))) || lockFiles(folder).length > 0;
  return projectFolders('.').find(isProject) ?? resolve('.');
}
