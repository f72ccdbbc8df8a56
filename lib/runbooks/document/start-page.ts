import type { RunbookCluster } from '../cluster';
import type { Plan } from '../plan';
import type { RunbookLanguage } from '../text';
import { text } from '../text';
import type { Symptom } from './symptoms';
import { alertWays, symptoms } from './symptoms';

/** A link to the same page in the other language. */
const ELSEWHERE: Readonly<Record<RunbookLanguage, string>> = {
  en: '[По-русски](README.ru.md)',
  ru: '[In English](README.md)',
};

/** The start page of the runbook folder, on which an operator finds the runbook by symptom rather than by name. */
export function startPage(cluster: RunbookCluster, plans: readonly Plan[], language: RunbookLanguage): string {
  const names = new Set(plans.map(({ operation }) => operation));
  const master = cluster.mastersWithApi.at(-1)!;
  const known = symptoms({ master }).filter(({ runbook }) => runbook === undefined || names.has(runbook));
  const suffix = language === 'en' ? '' : `.${language}`;
  return `${[
    `# ${text('Runbooks of {cluster}', { cluster: cluster.name })[language]}`,
    ELSEWHERE[language],
    text('If something is wrong, run this from this directory:')[language],
    '```sh\n./status.sh\n```',
    text(
      'It changes nothing. Each line that starts with `!` is a problem and ends with what to do. Fix the first one, then run it again.',
    )[language],
    `## ${text('By symptom')[language]}`,
    renderSymptomTable(known, language),
    ...(names.has('recover-quorum')
      ? [
          text(
            'Once `recover-quorum.sh` has started, or `restore-cluster.sh` on Deckhouse, keep lost machines powered off until `replace-master.sh` prompts for each one. With their old disks they would form the old cluster again.',
          )[language],
        ]
      : []),
    ...(cluster.hasEtcd ? [`## ${text('By alert')[language]}`, alertTable(language)] : []),
    `## ${text('All runbooks')[language]}`,
    text(
      'You can interrupt and rerun any script at any time. `--check` shows what is done and changes nothing. The linked page has the same steps for running by hand.',
    )[language],
    [
      `| ${text('script')[language]} | ${text('what it does')[language]} |`,
      '|---|---|',
      ...plans.map(
        ({ operation, _purpose }) => `| [\`./${operation}.sh\`](${operation}${suffix}.md) | ${_purpose[language]} |`,
      ),
    ].join('\n'),
  ].join('\n\n')}\n`;
}

/** Renders a table of symptoms, the check that confirms each one, and its remedy. */
export function renderSymptomTable(rows: readonly Symptom[], language: RunbookLanguage): string {
  return [
    `| ${text('symptom')[language]} | ${text('check first')[language]} | ${text('if so')[language]} |`,
    '|---|---|---|',
    ...rows.map(({ sees, question, way }) => `| ${sees[language]} | ${question[language]} | ${way[language]} |`),
  ].join('\n');
}

function alertTable(language: RunbookLanguage): string {
  return [
    `| ${text('alert')[language]} | ${text('what to do')[language]} |`,
    '|---|---|',
    ...alertWays().map(({ alerts, way }) => `| \`${alerts.join('`, `')}\` | ${way[language]} |`),
  ].join('\n');
}
