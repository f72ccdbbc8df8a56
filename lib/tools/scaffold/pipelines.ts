import type { Choices } from './choices';
import { PLAN_FILE, renderCommentScript } from './plan-comment';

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

/** cdk8s-cli is not a dependency of the project, because it would add about 90 MB to every install. */
const CDK8S_SYNTH = 'npx --yes cdk8s-cli@2.207.105 synth --output preview/dist --no-check-upgrade';

const SYNTH_COMMENT = '# A preview goes to preview/, and needs no secrets. Change the 0 to 1 to fail on warnings.';
const SYNTH = `KVORUM_PREVIEW=1 KVORUM_FAIL_ON_WARNINGS=0 ${CDK8S_SYNTH}`;

/** If the base has no program, or one that fails, everything is shown as new. */
const SYNTH_BASE = `mkdir -p .base/preview; (cd .base && npm ci && KVORUM_PREVIEW=1 ${CDK8S_SYNTH}) || true`;

/** Exit codes above 1 mean that there are changes. */
const PLAN: readonly string[] = [
  'if ls ./*.lock.json > /dev/null 2>&1; then',
  `  npx --no kvorum plan --since .base/preview --markdown > ${PLAN_FILE} || test $? -gt 1`,
  'else',
  `  echo 'No lock guards the cluster yet. Once it runs: npx kvorum accept --adopt' > ${PLAN_FILE}`,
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
  lines.map((line) => `${line === '' ? '' : ' '.repeat(width)}${line}\n`).join('');

const GITLAB = `# Shows what a merge request changes: in the running clusters (${PLAN_FILE}), and in all files but the runbooks (output.diff).
synth:
  image: node:26
  script:
    - npm ci
    ${SYNTH_COMMENT}
    - ${SYNTH}
    - git fetch --depth=1 origin "$CI_MERGE_REQUEST_DIFF_BASE_SHA"
    - rm -rf .base
    - git worktree add --force .base "$CI_MERGE_REQUEST_DIFF_BASE_SHA"
    - ${SYNTH_BASE}
    - |
${indented(PLAN, 6)}    - |
${indented(COMPARISON, 6)}    - npm test
  artifacts:
    when: always
    expose_as: changes
    paths: [${PLAN_FILE}, output.diff]
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"

# Keeps one comment with the plan on the merge request. It needs the variable KVORUM_COMMENT_TOKEN: a project access token with
# the role Reporter and the scope api. Limit the variable to the environment plan-comment, so that no other job gets it.
comment:
  image: node:26
  needs: [synth]
  environment: { name: plan-comment, action: access }
  resource_group: kvorum-comment-$CI_MERGE_REQUEST_IID
  variables: { GIT_STRATEGY: empty }
  script:
    - |
${indented(renderCommentScript('gitlab'), 6)}  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
      when: always
      allow_failure: true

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

const GITHUB = `# Shows what a pull request changes: in the running clusters (${PLAN_FILE}), and in all files but the runbooks (output.diff).
# The run's summary has both.
on: pull_request
permissions: { contents: read }
concurrency: { group: 'kvorum-synth-\${{ github.event.number }}', cancel-in-progress: true }
jobs:
  synth:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with: { persist-credentials: false }
      - uses: actions/checkout@v7
        with: { ref: '\${{ github.base_ref }}', path: .base, persist-credentials: false }
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - run: npm ci
      ${SYNTH_COMMENT}
      - run: ${SYNTH}
      - run: ${SYNTH_BASE}
      - run: |
${indented(PLAN, 10)}      - run: |
${indented(COMPARISON, 10)}      # A summary can have at most 1 MiB.
      - if: '!cancelled()'
        run: |
          touch ${PLAN_FILE} output.diff
          (head -c 100000 ${PLAN_FILE}; echo; echo '\`\`\`\`\`\`diff'; head -c 900000 output.diff; echo; echo '\`\`\`\`\`\`') >> "$GITHUB_STEP_SUMMARY"
      - if: '!cancelled()'
        uses: actions/upload-artifact@v7
        with: { name: changes, path: "${PLAN_FILE}\\noutput.diff", overwrite: true }
      - run: npm test

  # Keeps one comment with the plan on the pull request. Only this job may write, and it runs no code of the project.
  comment:
    needs: synth
    if: '!cancelled()'
    runs-on: ubuntu-latest
    permissions: { pull-requests: write }
    steps:
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - uses: actions/download-artifact@v8
        with: { name: changes }
        continue-on-error: true
      - env:
          KVORUM_COMMENT_TOKEN: \${{ github.token }}
          REQUEST: \${{ github.event.number }}
          COMMIT: \${{ github.event.pull_request.head.sha }}
        run: |
${indented(renderCommentScript('github'), 10)}`;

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
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - run: npm ci
      - run: npx --no kvorum accept --ordinary
      - run: |
${indented(push('it needs the permission contents: write'), 10)}`;
