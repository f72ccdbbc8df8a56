import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { load as parse } from 'js-yaml';

import { renderPipeline } from '../../lib/tools/scaffold/pipelines';
import { freshFolder } from '../support/folders';

// The shell of the pipelines that `kvorum init` writes. test/package/init-command.test.ts runs them with a program.

const folder = freshFolder();
const at = (...path: readonly string[]): string => join(folder(), ...path);

interface Job {
  readonly script?: readonly string[];
  readonly steps?: readonly { readonly run?: string }[];
}

/** The commands of a job, in order. */
function commandsOf(ci: 'github' | 'gitlab', name: 'synth' | 'accept'): readonly string[] {
  const files = Object.entries(renderPipeline(ci)).map(([path, text]) => [path, parse(text)] as const);
  const [, file] = files.find(([path]) => ci === 'gitlab' || path.endsWith(`${name}.yml`))!;
  const job = (ci === 'gitlab' ? file : (file as { readonly jobs: unknown }).jobs) as Readonly<Record<string, Job>>;
  return job[name]!.script ?? job[name]!.steps!.flatMap(({ run }) => run ?? []);
}

function shell(line: string, cwd = folder(), env: NodeJS.ProcessEnv = {}) {
  const { status, stdout, stderr } = spawnSync('bash', ['-e', '-o', 'pipefail', '-c', line], {
    cwd,
    env: { ...process.env, GIT_CONFIG_GLOBAL: '/dev/null', ...env },
    encoding: 'utf8',
  });
  return { status, text: stdout + stderr };
}
const sure = (line: string, cwd?: string): string => {
  const { status, text } = shell(line, cwd);
  expect([line, status, text]).toEqual([line, 0, text]);
  return text;
};

describe.each(['github', 'gitlab'] as const)('the accept job of %s', (ci) => {
  const push = (): ReturnType<typeof shell> => shell(commandsOf(ci, 'accept').at(-1)!, at('clone'), { BRANCH: 'main' });
  const lockOn = (branch: string): string => sure(`git --git-dir=origin.git show ${branch}:kvorum.lock.json`);
  /** Refuses what a function of the shell accepts: `$1` is the name of a branch. */
  const refuse = (condition: string): void => {
    writeFileSync(at('origin.git/hooks/update'), `#!/bin/sh\nif ${condition}; then echo protected; exit 1; fi\n`);
    chmodSync(at('origin.git/hooks/update'), 0o755);
  };

  beforeEach(() => {
    sure('git init -q --bare -b main origin.git && git clone -q origin.git clone 2>&1');
    sure('git switch -q -c main; echo 1 > kvorum.lock.json; echo 1 > package-lock.json; git add .', at('clone'));
    sure('git -c user.name=a -c user.email=a@example.com commit -qm first && git push -q origin main', at('clone'));
    // What npm ci and the command leave there.
    writeFileSync(at('clone/package-lock.json'), '2\n');
    writeFileSync(at('clone/kvorum.lock.json'), '2\n');
  });

  it('commits the lock, and nothing else', () => {
    expect(push().status).toBe(0);
    expect(lockOn('main')).toBe('2\n');
    expect(sure('git --git-dir=origin.git show main:package-lock.json')).toBe('1\n');
  });

  it('makes no commit when there is nothing to record, as on a rerun', () => {
    expect(push().status).toBe(0);
    const before = sure('git --git-dir=origin.git rev-parse main');
    expect(push()).toEqual({ status: 0, text: '' });
    expect(sure('git --git-dir=origin.git rev-parse main')).toBe(before);
  });

  it('leaves a protected branch alone, and pushes another one to merge', () => {
    refuse('[ "$1" = refs/heads/main ]');
    expect(push()).toEqual({ status: 0, text: expect.stringContaining('merge the branch kvorum-accept') });
    expect([lockOn('main'), lockOn('kvorum-accept')]).toEqual(['1\n', '2\n']);
    // Nobody has merged it, and the next apply comes.
    sure('git switch -q -C main origin/main --discard-changes && echo 3 > kvorum.lock.json', at('clone'));
    expect(push().status).toBe(0);
    expect(lockOn('kvorum-accept')).toBe('3\n');
  });

  it('fails with an explanation when it cannot push at all', () => {
    refuse('true');
    expect(push()).toEqual({ status: 1, text: expect.stringContaining('The pipeline may not push: ') });
  });
});

it.each(['github', 'gitlab'] as const)('no job of %s lets npx download a package named kvorum', (ci) => {
  const commands = [...commandsOf(ci, 'synth'), ...commandsOf(ci, 'accept')].join('\n');
  expect(commands.match(/^ *npx .*?kvorum/gm)?.map((call) => call.trim())).toEqual(Array(2).fill('npx --no kvorum'));
});

it('the accept job starts for the deployed branch, and manually', () => {
  const gitlab = parse(renderPipeline('gitlab')['.gitlab-ci.yml']!) as { accept: { rules: object[] } };
  expect(gitlab.accept.rules).toEqual([
    { if: '$CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH', when: 'manual', allow_failure: true },
  ]);
  const github = parse(renderPipeline('github')['.github/workflows/accept.yml']!) as {
    on: unknown;
    jobs: { accept: object };
  };
  expect(github.on).toEqual(['workflow_dispatch', 'workflow_call']);
  expect(github.jobs.accept).toMatchObject({ if: 'github.ref_name == github.event.repository.default_branch' });
});

describe.each(['github', 'gitlab'] as const)('the merge request job of %s', (ci) => {
  const step = (part: string): string => commandsOf(ci, 'synth').find((line) => line.includes(part))!;
  const page = 'plan.md';
  const planned = (code: number): ReturnType<typeof shell> => {
    writeFileSync(at('npx'), `#!/bin/sh\necho "$*"\nexit ${code}\n`, { mode: 0o755 });
    return shell(step('kvorum plan'), folder(), { PATH: `${folder()}:${process.env.PATH}` });
  };

  it.each([
    [0, 0],
    [1, 1],
    [2, 0],
    [3, 0],
  ])('shows the plan; with exit code %i it exits with %i', (code, expected) => {
    writeFileSync(at('prod.lock.json'), '');
    expect(planned(code).status).toBe(expected);
    expect(readFileSync(at(page), 'utf8')).toMatch(/^--no kvorum plan --since \.base\/preview\s/);
  });

  it('explains how to start if there is no lock', () => {
    writeFileSync(at('package-lock.json'), '');
    expect(planned(1).status).toBe(0);
    expect(readFileSync(at(page), 'utf8')).toContain('npx kvorum accept --adopt');
  });

  it('compares all files except runbooks and lists', () => {
    const write = (base: string, text: string): string =>
      ['prod/hosts/master-0.ign', 'prod/runbooks/status.sh', 'report.json', 'prod/plan.json', '.written.json']
        .map((path) => `mkdir -p "${base}/$(dirname ${path})"; echo ${text} > ${base}/${path}`)
        .join('; ');
    sure(`${write('.base/preview/kvorum.out', 'before')}; ${write('preview/kvorum.out', 'after')}`);
    expect(shell(step('--no-index')).status).toBe(0);
    const files = [...readFileSync(at('output.diff'), 'utf8').matchAll(/^\+\+\+ b\/(.*)$/gm)].map(([, path]) => path);
    expect(files).toEqual(['preview/kvorum.out/prod/hosts/master-0.ign']);
  });
});
