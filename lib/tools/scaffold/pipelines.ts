import type { Choices } from './choices';

/**
 * The pipeline files: one shows what a merge request changes, and the other records applied changes in the lock. They
 * run `npx --no kvorum`: in CI, npx downloads a missing package without asking, and these files get copied into
 * repositories that lack our .npmrc.
 */
export function renderPipeline(ci: Choices['ci']): Readonly<Record<string, string>> {
  if (ci === 'none') return {};
  if (ci === 'gitlab') return { '.gitlab-ci.yml': GITLAB };
  return { '.github/workflows/synth.yml': GITHUB, '.github/workflows/accept.yml': GITHUB_ACCEPT };
}

/** Runs a command that needs a lock, or explains how to create one. */
const ifLocked = (command: string, file: string): readonly string[] => [
  'if ls ./*.lock.json > /dev/null 2>&1; then',
  `  ${command}`,
  'else',
  `  echo 'No lock guards the cluster yet. Once it runs: npx kvorum accept --adopt' >> ${file}`,
  'fi',
];

/** Runbooks are the library's own scripts, and the other entries only repeat what is in the remaining files. */
const LEFT_OUT = ['runbooks', 'report.json', 'shape.json', 'plan.json', "'.written*'"];

const COMPARISON: readonly string[] = [
  `find .base/preview preview \\( ${LEFT_OUT.map((name) => `-name ${name}`).join(' -o ')} \\) -prune -exec rm -rf {} +`,
  'git diff --no-index --stat --patch .base/preview preview > output.diff || test -d preview',
];

/** Commits the locks. If the branch is protected against pipeline pushes, the commit goes to a merge request branch. */
const push = (permission: string): readonly string[] => [
  "if git diff --quiet -- '*.lock.json'; then exit 0; fi",
  "git -c user.name=kvorum -c user.email=kvorum@example.com commit -m 'Accept what was applied' -- '*.lock.json'",
  'if git push origin "HEAD:refs/heads/$BRANCH"; then exit 0; fi',
  'if git push --force origin HEAD:refs/heads/kvorum-accept; then',
  '  echo "Cannot push to $BRANCH from here: merge the branch kvorum-accept"',
  'else',
  `  echo 'The pipeline may not push: ${permission}'`,
  '  exit 1',
  'fi',
];

const indented = (lines: readonly string[], width: number): string =>
  lines.map((line) => `${' '.repeat(width)}${line}\n`).join('');

const GITLAB = `# Shows what a merge request changes: in the running clusters (plan.txt), and in all files but the runbooks (output.diff).
# It needs no secrets.
synth:
  image: node:26
  script:
    - npm ci
    - npx tsc
    - git fetch --depth=1 origin "$CI_MERGE_REQUEST_DIFF_BASE_SHA"
    - rm -rf .base
    - git worktree add --force .base "$CI_MERGE_REQUEST_DIFF_BASE_SHA"
    - mkdir -p .base/preview
    - (cd .base && npm ci && npx tsc && node main.js --preview) || true
    - |
${indented(ifLocked('npx --no kvorum plan --since .base/preview | tee plan.txt || test $? -gt 1', 'plan.txt'), 6)}    - node main.js --preview
    - |
${indented(COMPARISON, 6)}    - npm test
  artifacts:
    when: always
    expose_as: changes
    paths: [plan.txt, output.diff]
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"

# Records in the lock what was applied. Start it after each apply. If a job of this pipeline applies, name that job in
# \`needs\`, and remove \`when: manual\`.
accept:
  image: node:26
  resource_group: kvorum-accept
  variables: { BRANCH: $CI_DEFAULT_BRANCH }
  script:
    - npm ci
    - npx --no kvorum accept --ordinary
    - |
${indented(push('see Settings, CI/CD, Job token permissions, Allow Git push requests'), 6)}  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
      when: manual
      allow_failure: true
`;

const GITHUB = `# Shows what a pull request changes: in the running clusters, and in all files but the runbooks. The summary has both, and
# output.diff the whole comparison. It needs no secrets.
on: pull_request
jobs:
  synth:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/checkout@v4
        with: { ref: '\${{ github.base_ref }}', path: .base }
      - uses: actions/setup-node@v4
        with: { node-version: 26 }
      - run: npm ci && npx tsc
      - run: mkdir -p .base/preview; (cd .base && npm ci && npx tsc && node main.js --preview) || true
      - run: |
${indented(ifLocked('npx --no kvorum plan --since .base/preview --markdown >> "$GITHUB_STEP_SUMMARY" || test $? -gt 1', '"$GITHUB_STEP_SUMMARY"'), 10)}      - run: node main.js --preview
      - run: |
${indented(COMPARISON, 10)}      # A summary can have at most 1 MiB.
      - run: (echo '\`\`\`\`\`\`diff'; head -c 900000 output.diff; echo; echo '\`\`\`\`\`\`') >> "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v4
        with: { name: output.diff, path: output.diff }
      - run: npm test
`;

const GITHUB_ACCEPT = `# Records in the lock what was applied. Start it after each apply, or call it from the workflow that applies:
#   accept: { needs: apply, uses: ./.github/workflows/accept.yml, permissions: { contents: write } }
on: [workflow_dispatch, workflow_call]
permissions: { contents: write }
concurrency: kvorum-accept
jobs:
  accept:
    if: github.ref_name == github.event.repository.default_branch
    runs-on: ubuntu-latest
    env: { BRANCH: '\${{ github.ref_name }}' }
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 26 }
      - run: npm ci
      - run: npx --no kvorum accept --ordinary
      - run: |
${indented(push('it needs the permission contents: write'), 10)}`;
