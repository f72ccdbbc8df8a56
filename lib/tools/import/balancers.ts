import { basename, dirname } from 'node:path';

import { readHaproxy } from '../../balancer/existing/read-haproxy';
import { readKeepalived } from '../../balancer/existing/read-keepalived';
import { KvorumError } from '../../core/errors/error';
import { variablesIn } from '../../existing/secret-text';
import type { Draft } from './draft';
import { SCOPE } from './draft';
import type { Expression } from './expression';
import { newOf } from './expression';

/** Adds the haproxy and keepalived configurations as models, or as files if a model would lose something. */
export function addBalancers(draft: Draft): void {
  const all = (['haproxy', 'keepalived'] as const).flatMap((format) =>
    draft.input.inventory.filesOf(format).map((file) => ({ format, file })),
  );
  for (const { format, file } of all) {
    const isShared = all.some((other) => other.file !== file && basename(other.file.name) === basename(file.name));
    const name = draft.fileName(`${isShared ? basename(dirname(file.name)) : ''}-${basename(file.name)}`);
    const text = draft.redactedText(file);
    const { props, notes, rewordings } =
      format === 'haproxy' ? readHaproxy(text) : { ...readKeepalived(text), rewordings: [] };
    const candidates = format === 'haproxy' ? ['Haproxy', 'ExistingHaproxy'] : ['ExistingKeepalived'];
    const [obstacle] = [
      ...notes.unfit,
      ...notes.problems.filter(({ type }) => type.level === 'error').map(({ span }) => span),
    ];
    const hasOtherSecret = text.split('\n').some((line) => variablesIn(line).length > 0 && !line.includes('auth_pass'));
    const model =
      obstacle !== undefined || hasOtherSecret
        ? undefined
        : candidates.map((type) => newOf(type, props)).find(isAccepted);
    if (model === undefined) {
      const what =
        obstacle === undefined
          ? hasOtherSecret
            ? 'its password'
            : 'its sections'
          : `line ${text.slice(0, obstacle.start).split('\n').length}`;
      draft.notes.push(`${file.name} stays a file, files/${name}: the model cannot express ${what}.`);
    }
    draft.paragraphs.push({
      statements: [model?.call('writeTo', SCOPE, `file-${name}`, draft.outputPath(name)) ?? draft.keepFile(name, text)],
    });
    draft.expectedFiles.set(draft.outputPath(name), { subject: file.name, text, reasons: rewordings });
  }
}

function isAccepted(model: Expression): boolean {
  try {
    model.evaluate({ variables: new Map(), folder: '' });
    return true;
  } catch (e) {
    if (!KvorumError.isKvorumError(e)) throw e;
    return false;
  }
}
