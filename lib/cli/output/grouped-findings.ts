import type { AuditFinding } from '../../audit/finding';
import { counted } from '../../core/errors/format';
import { toPrintable } from '../../core/errors/printable';
import { paintFinding, PLAIN } from '../../core/terminal/style';
import { section, shortened } from '../../tools/system/section';

const MOST_UNGROUPED = 3;
const MOST_LINES = 10;

/** Findings as text. Of a frequent warning, only the first is shown in full, unless `isVerbose` is set. */
export function formatFindings(findings: readonly AuditFinding[], isVerbose: boolean, style = PLAIN): string {
  const warnings = isVerbose ? [] : findings.filter(({ level }) => level === 'warning');
  const byCode = Map.groupBy(warnings, ({ code }) => code);
  const paragraphs = findings.map((finding) => {
    const group = finding.level === 'warning' ? (byCode.get(finding.code) ?? []) : [];
    const text = paintFinding(finding.toString(), finding.level, style);
    if (group.length <= MOST_UNGROUPED) return `${text}\n\n`;
    if (finding !== group[0]) return '';
    const title = `${group.length - 1} more warnings ${finding.code} (--verbose shows all):`;
    return `${text}\n${section(title, shortened(linesByMessage(group.slice(1)), MOST_LINES))}\n`;
  });
  return paragraphs.join('');
}

function linesByMessage(findings: readonly AuditFinding[]): readonly string[] {
  return [...Map.groupBy(findings, ({ details }) => details.message)].map(([message, [first, ...others]]) => {
    const { position } = first!;
    const place = position === undefined ? '' : `${position.file}:${position.line}:${position.column}: `;
    const repeats = others.length === 0 ? '' : ` (and in ${counted(others.length, 'other place')})`;
    return toPrintable(place + message + repeats);
  });
}
