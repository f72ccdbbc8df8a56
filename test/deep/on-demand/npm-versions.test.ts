/** The installation commands of the README, and the programs that they create, with each supported major version of npm. */
import { copyFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';

import { load } from 'js-yaml';

import { blocksOf } from '../../docs/page';
import { MASTER_NODES, PLATFORM, put, stream } from '../../existing/samples';
import { describeConformance } from '../../judges/shared';
import { checkout, packedArchive, run } from '../../package/built';
import { commitCheckout } from '../../package/git-snapshot';
import { newFolder, removeFolder } from '../../support/folders';

// Each installation from git installs the tools of the checkout and compiles it.
jest.setTimeout(1_800_000);

const NPM_VERSIONS = ['11.21.3', '12.2.3'];
const COMMIT = 'git init -q && git add -A && git -c user.name=test -c user.email=test@example.com commit -qm first';

const readme = readFileSync(join(checkout, 'README.md'), 'utf8');

describeConformance('npm', {}, () => {
  let root: string;
  beforeAll(() => {
    root = newFolder();
    commitCheckout(join(root, 'kvorum.git'));
  });
  afterAll(() => removeFolder(root));

  describe.each(NPM_VERSIONS)('%s', (version) => {
    // git reads this URL from the local disk. Each version has its own, so that it cannot reuse the build of another.
    const url = `https://git.invalid/${version}/kvorum.git`;
    const at = (...path: string[]) => join(root, version, ...path);

    function bash(script: string, folder = '.') {
      // What `npm run` has exported belongs to another npm and another project.
      const inherited = Object.keys(process.env).filter((name) => /^npm_(?!config_registry$)/.test(name));
      return run('bash', ['-e', '-o', 'pipefail', '-c', script], at(folder), {
        ...Object.fromEntries(inherited.map((name) => [name, undefined])),
        PATH: [at('tools/node_modules/.bin'), process.env.PATH].join(delimiter),
        npm_config_cache: join(root, 'cache'),
        CI: 'true',
        GITHUB_STEP_SUMMARY: at('summary'),
        GIT_ALLOW_PROTOCOL: 'file',
        GIT_CONFIG_COUNT: '1',
        GIT_CONFIG_KEY_0: `url.file://${root}/kvorum.git.insteadOf`,
        GIT_CONFIG_VALUE_0: url,
      });
    }

    function mustRun(script: string, folder?: string): string {
      const outcome = bash(script, folder);
      if (outcome.status !== 0) throw new Error(`${script}\nfailed:\n${outcome.stdout}${outcome.stderr}`);
      return outcome.stdout;
    }

    /** Answers the question of npx as a user does, whatever the settings of this machine are. */
    const confirmed = (command: string) => command.replace(/^npx /, 'npx --yes ');
    const dependencyOf = (folder: string) =>
      JSON.parse(readFileSync(at(folder, 'package.json'), 'utf8')).dependencies.kvorum;

    beforeAll(() => {
      mkdirSync(at('tools'), { recursive: true });
      expect(run('npm', ['install', '--prefix', '.', `npm@${version}`], at('tools'))).toMatchObject({ status: 0 });
      expect(mustRun('npm --version')).toBe(`${version}\n`);
    });

    it('runs the first commands of the README, and npm ci in a clone of the new program', () => {
      const start = blocksOf(readme).find(({ text }) => text.includes('kvorum init'))!.text;
      mustRun(`${confirmed(start.replace('GIT_URL', url))}npm run preview && npm test`);
      expect(dependencyOf('my-cluster').replace(/#[0-9a-f]{40}$/, '#COMMIT')).toBe(`git+${url}#COMMIT`);
      mustRun(`${COMMIT} && git clone -q . ../clone`, 'my-cluster');
      mustRun('npm ci && npm run preview', 'clone');
      expect(existsSync(at('clone/preview/dist/prod.k8s.yaml'))).toBe(true);
      if (!version.startsWith('12.')) return;
      expect(bash('rm .npmrc && npm ci', 'clone').stderr).toContain('EALLOWGIT');
    });

    it("imports a cluster with the packed file, and runs the new program's pipeline", () => {
      copyFileSync(packedArchive(), at(basename(packedArchive())));
      put(at('old'), { 'a.yaml': stream(...PLATFORM, ...MASTER_NODES) });
      const [command] = /npx --package \S+\.tgz kvorum/.exec(
        readFileSync(join(checkout, 'docs/installation.md'), 'utf8'),
      )!;
      mustRun(`${confirmed(command)} import old --into imported --ci github && rm ./*.tgz`);
      expect(dependencyOf('imported')).toMatch(/^file:vendor\//);
      mustRun(`npm install && ${COMMIT} && git clone -q . ../runner && git clone -q . ../runner/.base`, 'imported');
      const { jobs } = load(readFileSync(at('runner/.github/workflows/synth.yml'), 'utf8')) as any;
      for (const step of jobs.synth.steps) if (step.run !== undefined) mustRun(step.run, 'runner');
      // The pipeline ignores a failure of the base. The difference is empty only if the base ran, too.
      expect(readFileSync(at('runner/output.diff'), 'utf8')).toBe('');
      expect(readFileSync(at('summary'), 'utf8')).toMatch(/^## This change\n/);
      mustRun('npx --no kvorum accept --ordinary', 'runner');
    });

    it('installs this repository, whose build and tests need no install scripts', () => {
      mustRun(`git clone -q ${url} checkout`);
      mustRun('npm ci && npm run synth && npm run test:one test/core/values/ip.test.ts', 'checkout');
    });
  });
});
