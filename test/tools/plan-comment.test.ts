import { once } from 'node:events';
import { existsSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text as readText } from 'node:stream/consumers';

import { load } from 'js-yaml';

import { renderPipeline } from '../../lib/tools/scaffold/pipelines';
import { run } from '../judges/run';
import { freshFolder } from '../support/folders';
import { RequestApi } from './request-api';

// The comment job of the pipelines that `kvorum init` writes.

const folder = freshFolder();
const [FIRST, SECOND] = ['1'.repeat(40), '2'.repeat(40)];

const github = load(renderPipeline('github')['.github/workflows/synth.yml']!) as any;
const gitlab = load(renderPipeline('gitlab')['.gitlab-ci.yml']!) as any;

let api: RequestApi;
const server = createServer(async (request, response) => {
  const { status, body } = api.answer(request, await readText(request));
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
});
beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => void server.close());

/** The job's script, and the variables that its runner sets. */
function jobOf(
  ci: 'github' | 'gitlab',
  commit: string,
  token: string,
): { script: string; env: Record<string, string> } {
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  if (ci === 'gitlab') {
    const env = {
      ...{ CI_API_V4_URL: `${url}/api/v4`, CI_MERGE_REQUEST_PROJECT_ID: '12', CI_MERGE_REQUEST_IID: '7' },
      ...{ CI_MERGE_REQUEST_SOURCE_BRANCH_SHA: '', CI_COMMIT_SHA: commit, CI_PIPELINE_URL: `${url}/pipelines/3` },
    };
    return { script: gitlab.comment.script.join('\n'), env: { ...env, ...(token && { KVORUM_COMMENT_TOKEN: token }) } };
  }
  const step = github.jobs.comment.steps.at(-1);
  const values: Record<string, string> = {
    '${{ github.token }}': token,
    '${{ github.event.number }}': '7',
    '${{ github.event.pull_request.head.sha }}': commit,
  };
  const env = Object.fromEntries(Object.entries<string>(step.env).map(([name, value]) => [name, values[value]!]));
  const runner = {
    GITHUB_API_URL: url,
    GITHUB_SERVER_URL: url,
    GITHUB_REPOSITORY: 'team/clusters',
    GITHUB_RUN_ID: '3',
  };
  return { script: step.run, env: { ...runner, ...env } };
}

describe.each(['github', 'gitlab'] as const)('the comment job of %s', (ci) => {
  beforeEach(() => (api = new RequestApi(ci, FIRST)));

  function comment(plan: string | undefined, { commit = api.head, token = 'writer', more = {} } = {}) {
    if (plan !== undefined) writeFileSync(join(folder(), 'plan.md'), plan);
    const { script, env } = jobOf(ci, commit, token);
    return run('bash', ['-e', '-c', script], { cwd: folder(), env: { ...env, ...more } });
  }
  const own = (): readonly string[] => api.comments.filter(({ isBot }) => isBot).map(({ body }) => body);

  it('keeps one comment, and updates it on each push', async () => {
    expect(await comment('first plan\n')).toEqual({ code: 0, stdout: '', stderr: '' });
    expect(own()).toEqual([
      expect.stringMatching(/The plan of 1{40}, from \[this run\]\(http:.*\/3\)\.\n\nfirst plan/),
    ]);
    api.head = SECOND;
    expect(await comment('second plan\n')).toMatchObject({ code: 0 });
    expect(own()).toEqual([expect.stringMatching(/2{40}.*\n\nsecond plan$/)]);
  });

  it.each([98, 99, 100, 250])("finds its comment among %i others, and changes nobody else's", async (count) => {
    const addOthers = (): unknown[] =>
      Array.from({ length: count }, () => api.add('<!-- kvorum plan -->\nquoted', false));
    api.add('from another workflow', true);
    addOthers();
    await comment('first plan\n');
    addOthers();
    await comment('second plan\n');
    expect(own()).toEqual(['from another workflow', expect.stringContaining('second plan')]);
    expect(api.comments.filter(({ body }) => body.endsWith('quoted'))).toHaveLength(2 * count);
  });

  it('passes the plan on as text', async () => {
    const plan =
      '$(touch ran) `touch ran` ${{ github.token }} $KVORUM_COMMENT_TOKEN \'"\\\nEND\nимя 🙂 a@sha256 $& a/b';
    expect(await comment(plan)).toEqual({ code: 0, stdout: '', stderr: '' });
    expect([own()[0]!.endsWith(`\n\n${plan}`), existsSync(join(folder(), 'ran'))]).toEqual([true, false]);
  });

  it('runs no slash command, and mentions nobody', async () => {
    await comment('/merge\n/approve\n\r/close\n  /lock\n| @all | (@team/ops) |\n');
    expect(own()[0]).toContain('\\/merge');
    expect(own()[0]).not.toMatch(/^\s*\/|@\w/m);
  });

  it.each([
    ['rows', '| 🙂 | row |\n'.repeat(200_000), /\| row \|$/],
    ['one line', '🙂'.repeat(100_000), /all of it\.$/],
    ['text that grows', '@\n'.repeat(29_000), /@\u200b$/],
  ])('cuts a long plan of %s at a line, and says so at the top', async (_, plan, end) => {
    expect(await comment(plan)).toMatchObject({ code: 0 });
    expect(own()[0]!.split('\n')[1]).toContain('It is cut off');
    expect(own()[0]).toMatch(end);
  });

  it.each([undefined, ''])('replaces the last plan if the run has failed and left %j', async (plan) => {
    api.add('<!-- kvorum plan -->\nfirst plan', true);
    expect(await comment(plan)).toMatchObject({ code: 0 });
    expect(own()).toEqual([expect.stringMatching(/^<!--.*\nThere is no plan of 1{40}, because .* has failed\.$/)]);
  });

  it('does not follow a link in place of the plan', async () => {
    writeFileSync(join(folder(), 'other'), 'private');
    symlinkSync('other', join(folder(), 'plan.md'));
    await comment(undefined);
    expect(own()).toEqual([expect.stringMatching(/has failed\.$/)]);
  });

  it('leaves the plan of a newer commit', async () => {
    api.head = SECOND;
    await comment('second plan\n');
    expect(await comment('first plan\n', { commit: FIRST })).toMatchObject({ code: 0 });
    expect(own()).toEqual([expect.stringContaining('second plan')]);
  });

  it.each(['reader', ''])('passes with the token %j, as for a fork', async (token) => {
    expect(await comment('plan\n', { token })).toEqual({
      code: 0,
      stdout: expect.stringMatching(/^No comment: /),
      stderr: '',
    });
    expect(own()).toEqual([]);
  });

  it('fails with a token that has expired, without showing it', async () => {
    const { code, stdout, stderr } = await comment('plan\n', { token: 'old-token' });
    expect([code, stderr, (stdout + stderr).includes('old-token')]).toEqual([
      1,
      expect.stringContaining('status 401'),
      false,
    ]);
  });

  if (ci === 'gitlab') {
    it('comments in a merged results pipeline', async () => {
      await comment('plan\n', { commit: SECOND, more: { CI_MERGE_REQUEST_SOURCE_BRANCH_SHA: FIRST } });
      expect(own()).toEqual([expect.stringContaining(FIRST)]);
    });
  }
});

it('no script of the workflow has an expression, and only the job without the project may write', () => {
  const { synth, comment } = github.jobs;
  expect([...synth.steps, ...comment.steps].filter((step) => step.run?.includes('${{'))).toEqual([]);
  expect([github.on, github.permissions, synth.permissions]).toEqual(['pull_request', { contents: 'read' }, undefined]);
  expect(comment.permissions).toEqual({ 'pull-requests': 'write' });
  expect(JSON.stringify(comment)).not.toMatch(/checkout|npm|npx/);
});

it('the comment jobs also run after a failed synth', () => {
  expect(github.jobs.comment).toMatchObject({ needs: 'synth', if: '!cancelled()' });
  expect(gitlab.comment).toMatchObject({ needs: ['synth'], rules: [{ when: 'always' }] });
});
