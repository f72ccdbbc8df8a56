// The script that keeps one comment with the plan on a request. It is part of the pipeline file and imports no package,
// because its job has a token, and so must run neither the program nor its dependencies.

/** The file in which one job passes the plan to the next. */
export const PLAN_FILE = 'plan.md';

/** What differs between the two APIs. `call` is defined by then. */
const SERVICES = {
  github: `const repository = \`\${env.GITHUB_API_URL}/repos/\${env.GITHUB_REPOSITORY}\`;
const comments = \`\${repository}/issues/\${env.REQUEST}/comments\`;
const [commit, run] = [env.COMMIT, \`\${env.GITHUB_SERVER_URL}/\${env.GITHUB_REPOSITORY}/actions/runs/\${env.GITHUB_RUN_ID}\`];
const head = (await call('GET', \`\${repository}/pulls/\${env.REQUEST}\`)).head.sha;
const isOwn = ({ user }) => user?.login === 'github-actions[bot]';
const update = (id, body) => call('PATCH', \`\${repository}/issues/comments/\${id}\`, body);`,
  gitlab: `const request = \`\${env.CI_API_V4_URL}/projects/\${env.CI_MERGE_REQUEST_PROJECT_ID}/merge_requests/\${env.CI_MERGE_REQUEST_IID}\`;
const comments = \`\${request}/notes\`;
const [commit, run] = [env.CI_MERGE_REQUEST_SOURCE_BRANCH_SHA || env.CI_COMMIT_SHA, env.CI_PIPELINE_URL];
const head = (await call('GET', request)).sha;
const self = await call('GET', \`\${env.CI_API_V4_URL}/user\`);
const isOwn = ({ author }) => author.id === self.id;
const update = (id, body) => call('PUT', \`\${comments}/\${id}\`, body);`,
} as const;

/** The lines of a shell command that creates or updates the comment. */
export function renderCommentScript(ci: keyof typeof SERVICES): readonly string[] {
  return `node --input-type=module <<'END'
import { lstatSync, readFileSync } from 'node:fs';
const { env } = process;
function skip(reason) {
  console.log(\`No comment: \${reason}.\`);
  process.exit(0);
}
async function call(method, url, body) {
  const headers = { authorization: \`Bearer \${env.KVORUM_COMMENT_TOKEN}\`, 'content-type': 'application/json' };
  const response = await fetch(url, { method, headers, body: body && JSON.stringify({ body }) });
  if (response.status === 403) skip('the token may not write, as for a request from a fork');
  if (!response.ok) throw new Error(\`\${method} \${url}: status \${response.status}\`);
  return response.json();
}
if (!env.KVORUM_COMMENT_TOKEN) skip('KVORUM_COMMENT_TOKEN is not set');
${SERVICES[ci]}
if (head !== commit) skip('the request has a newer commit');

// A link could publish another file of this job.
const text = lstatSync('${PLAN_FILE}', { throwIfNoEntry: false })?.isFile() ? readFileSync('${PLAN_FILE}', 'utf8') : '';
// No line may become a slash command, and no word a mention.
const plan = text.replace(/^([ \\t]*)\\//gm, '$1\\\\/').replace(/(?<!\\w)@/g, '@\\u200b');
// GitHub takes 65,536 characters.
const shown = plan.length <= 60000 ? plan : plan.slice(0, plan.lastIndexOf('\\n', 60000) + 1);
const note = shown === plan ? '' : ' **It is cut off:** the artifact ${PLAN_FILE} has all of it.';
const mark = '<!-- kvorum plan -->\\n';
const body = plan.trim() === ''
  ? \`\${mark}There is no plan of \${commit}, because [the run](\${run}) has failed.\`
  : \`\${mark}The plan of \${commit}, from [this run](\${run}).\${note}\\n\\n\${shown}\`;
for (let page = 1; ; page++) {
  const found = await call('GET', \`\${comments}?per_page=100&page=\${page}\`);
  const own = found.find((comment) => isOwn(comment) && comment.body.startsWith(mark));
  if (own === undefined && found.length === 100) continue;
  await (own === undefined ? call('POST', comments, body) : update(own.id, body));
  break;
}
END`.split('\n');
}
