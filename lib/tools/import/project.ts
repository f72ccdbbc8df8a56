import { toPrintable } from '../../core/errors/printable';
import type { Choices } from '../scaffold/choices';
import { NEW_PROGRAM } from '../scaffold/choices';
import type { Versions } from '../scaffold/project-files';
import { projectFiles, SYNTH_TEST } from '../scaffold/project-files';
import type { Draft } from './draft';
import { programText } from './expression';
import { buildLock } from './imported-lock';
import type { ImportedProgram } from './imported-program';
import { REPORT_FILE, reportText } from './report';

/** The project's files: the `kvorum init` scaffold, the imported program, its lock, and the files that it reads. */
export function importedFiles(
  program: ImportedProgram,
  ci: Choices['ci'],
  versions: Versions,
): Readonly<Record<string, string>> {
  const { draft } = program;
  const lock = buildLock(program);
  return {
    // All choices except the name and the pipeline only affect files that are replaced below.
    ...projectFiles(
      {
        name: draft.input.name,
        cluster: draft.input.name,
        release: NEW_PROGRAM.deckhouse,
        masters: 3,
        distribution: 'deckhouse',
        infrastructure: 'hosts',
        os: 'debian',
        ci,
        esm: false,
      },
      versions,
    ),
    'cluster.ts': programText(draft.paragraphs),
    'main.test.ts': SYNTH_TEST,
    [REPORT_FILE]: toPrintable(reportText(program)),
    'README.md': renderReadme(draft),
    ...Object.fromEntries(draft.files),
    ...(lock !== undefined && { 'kvorum.lock.json': lock }),
  };
}

function renderReadme({ input, variables }: Draft): string {
  const secrets = [...variables.keys()].map((name) => `- \`${name}\`\n`).join('');
  return `# ${input.name}

\`cluster.ts\` describes a running cluster. \`kvorum import\` wrote its first version, and \`${REPORT_FILE}\`.

| command | what it does |
|---|---|
| \`npm run preview\` | writes all files to \`preview/\`, with placeholders for secrets |
| \`npm test\` | runs \`main.test.ts\` |
| \`npx kvorum plan\` | shows what the program would change in the cluster |
| \`npm run synth\` | writes manifests to \`dist/\`, and other files and runbooks to \`kvorum.out/\` |
| \`npx kvorum accept\` | records an applied change in \`kvorum.lock.json\` |
${secrets === '' ? '' : `\n\`npm run synth\` reads secrets from these environment variables:\n\n${secrets}`}
The next steps are in \`node_modules/kvorum/docs/existing-clusters.md\`.
`;
}
