import { basename, dirname } from 'node:path';

import { diffBehavior } from '../../balancer/existing/behavior';
import type { ConfigNotes } from '../../balancer/existing/config-notes';
import { renderKeepalived } from '../../balancer/existing/existing-keepalived';
import { readHaproxy } from '../../balancer/existing/read-haproxy';
import { readKeepalived } from '../../balancer/existing/read-keepalived';
import { configurationText } from '../../balancer/haproxy/lines';
import { KvorumError } from '../../core/errors/error';
import { isAcknowledgeable } from '../../core/errors/finding-type';
import { variablesIn } from '../../existing/secrets/secret-text';
import { SourceText } from '../../existing/source-text';
import type { Draft } from './draft';
import { SCOPE } from './draft';
import type { Expression } from './expression';
import { newOf } from './expression';

/** A configuration as a model. */
interface Candidate {
  /** The classes that may accept the props, the strictest first. */
  readonly classes: readonly string[];
  readonly props: object;
  readonly notes: ConfigNotes;
  readonly rewordings: readonly string[];
  readonly scripts: readonly string[];
  /** The text that the model writes. */
  readonly render: () => string;
}

const SCRIPT = 'scripts that keepalived runs, which have to stay on its hosts';

/** Adds the haproxy and keepalived configurations as models, or as files if a model would lose something. */
export function addBalancers(draft: Draft): void {
  const all = (['haproxy', 'keepalived'] as const).flatMap((format) =>
    draft.input.inventory.filesOf(format).map((file) => ({ format, file })),
  );
  const scripts = new Set<string>();
  for (const { format, file } of all) {
    const isShared = all.some((other) => other.file !== file && basename(other.file.name) === basename(file.name));
    const name = draft.fileName(`${isShared ? basename(dirname(file.name)) : ''}-${basename(file.name)}`);
    const text = draft.redactedText(file);
    const candidate = format === 'haproxy' ? haproxyCandidate(text) : keepalivedCandidate(text);
    const { model, obstacle } = chooseModel(text, candidate);
    if (obstacle !== undefined) draft.notes.push(`${file.name} stays a file, files/${name}: ${obstacle}.`);
    draft.paragraphs.push({
      statements: [model?.call('writeTo', SCOPE, `file-${name}`, draft.outputPath(name)) ?? draft.keepFile(name, text)],
    });
    draft.expectedFiles.set(draft.outputPath(name), { subject: file.name, text, reasons: candidate.rewordings });
    for (const script of candidate.scripts) scripts.add(script);
  }
  for (const name of scripts) draft.leaveOut(new SourceText({ name, content: '' }), SCRIPT);
}

function haproxyCandidate(text: string): Candidate {
  const reading = readHaproxy(text);
  const render = (): string => configurationText(reading.props);
  return { ...reading, classes: ['Haproxy', 'ExistingHaproxy'], scripts: [], render };
}

function keepalivedCandidate(text: string): Candidate {
  const reading = readKeepalived(text);
  const passwords = reading.props.vrrp_instance.flatMap(({ authentication }) => authentication?.auth_pass ?? []);
  const render = (): string => renderKeepalived(reading.props, passwords.map(String));
  return { ...reading, classes: ['ExistingKeepalived'], rewordings: [], render };
}

/** The model that behaves like the text, or the reason why there is none. */
function chooseModel(
  text: string,
  { classes, props, notes, render }: Candidate,
): { readonly model?: Expression; readonly obstacle?: string } {
  const line = notes.unfit[0] ?? notes.problems.find(({ type }) => !isAcknowledgeable(type))?.span;
  if (line !== undefined)
    return { obstacle: `the model cannot express line ${text.slice(0, line.start).split('\n').length}` };
  if (text.split('\n').some((one) => variablesIn(one).length > 0 && !one.includes('auth_pass')))
    return { obstacle: 'the model cannot express its password' };
  const model = classes.map((type) => newOf(type, props)).find(isAccepted);
  if (model === undefined) return { obstacle: 'the model cannot express its sections' };
  const [changed] = diffBehavior(text, render());
  if (changed === undefined) return { model };
  return { obstacle: `the model writes lines in its own order and form, which would change ${changed}` };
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
