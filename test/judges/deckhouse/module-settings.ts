/** Deckhouse's own validator of module settings: see test/judges/module-settings. */
import { execFileSync } from 'node:child_process';

import { judge, shared } from '../shared';

/**
 * Validates many values of `spec.settings` in one process.
 *
 * @param schemas The folder of a release in the shared data. The settings have the newest version of that release.
 * @returns For each, why Deckhouse rejects it, or an empty string.
 */
export function judgeAllSettings(schemas: string, module: string, all: readonly unknown[]): readonly string[] {
  return judgeBySchema(shared('upstream', 'deckhouse', schemas, 'openapi', `${module}.config-values.yaml`), all);
}

/** Like `judgeAllSettings`, for the path of any config-values.yaml. */
export function judgeBySchema(schema: string, all: readonly unknown[]): readonly string[] {
  const options = { input: JSON.stringify(all), encoding: 'utf8', maxBuffer: 1 << 30 } as const;
  return JSON.parse(execFileSync(judge('module-settings'), [schema], options)) as string[];
}

/** Like `judgeAllSettings`, for one value. The list is empty if Deckhouse accepts it. */
export function judgeSettings(schemas: string, module: string, settings: unknown): readonly string[] {
  return judgeAllSettings(schemas, module, [settings]).filter((reason) => reason !== '');
}
