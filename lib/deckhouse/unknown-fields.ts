import type { IConstruct } from 'constructs';

import { CORE } from '../core/errors/codes';
import type { Diagnostic } from '../core/errors/diagnostic';
import { qualifiedCode } from '../core/errors/finding';
import { isSubjectAcknowledged } from '../core/errors/findings';

// Deckhouse adds fields and API versions between our releases. So each unknown one gets a subject, by which it can be
// acknowledged without hiding the next typo.

/**
 * Gives each unknown field its subject, such as `NodeGroup.spec.kubelet.newField`. All items of a list share one.
 *
 * @param owner The kind, or the module whose settings were checked.
 * @param root The start of the properties that `owner` stands for.
 */
export function nameUnknownFields(problems: readonly Diagnostic[], owner: string, root = ''): readonly Diagnostic[] {
  return problems.map((problem) => {
    if (problem.type !== CORE.unknownField) return problem;
    const { property = '' } = problem.details;
    // Users paste the subject into a shell or a string literal.
    const path = property
      .slice(root.length)
      .replace(/\[\d+\]/g, '')
      .replace(/[^\w./-]/g, '_');
    return { ...problem, details: { ...problem.details, subject: `${owner}.${path}` } };
  });
}

/** Whether a problem is an unknown field or API version, which does not keep the rest of the object from being checked. */
export function isUnknown({ details }: Diagnostic): boolean {
  return details.subject !== undefined;
}

/** Adds to the fix of an unknown field or API version how to acknowledge it. */
export function withAcknowledgeHint<T extends Diagnostic>(problem: T, where: 'program' | 'check'): T {
  if (!isUnknown(problem)) return problem;
  const code = qualifiedCode(problem);
  const how =
    where === 'check'
      ? `pass --acknowledge ${code}=REASON`
      : `begin the program with Findings.of(app).acknowledge('${code}', 'reason')`;
  const fix = `${(problem.details.fix ?? 'check the spelling').replace(/(?<![.?])$/, '.')} If your Deckhouse has it, ${how}`;
  return { ...problem, details: { ...problem.details, fix } };
}

/** The problems that a constructor reports: all but the unknown fields and API versions that its scope acknowledges. */
export function withoutAcknowledged(problems: readonly Diagnostic[], scope: IConstruct): readonly Diagnostic[] {
  return problems
    .filter((problem) => !isSubjectAcknowledged({ ...problem, scope }))
    .map((problem) => withAcknowledgeHint(problem, 'program'));
}
