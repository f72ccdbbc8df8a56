import { sortKeys } from '../../changes/lock/lock-text';
import type { Choices } from './choices';
import { clusterProgram, importLine } from './cluster-programs';
import { renderPipeline } from './pipelines';
import { PLAN_FILE } from './plan-comment';
import { renderReadme } from './readme';

/** The versions that a new program depends on, by package name. */
export type Versions = Readonly<Record<string, string>>;

/** Every file of a new program, by its path. */
export function projectFiles(choices: Choices, versions: Versions): Readonly<Record<string, string>> {
  return {
    'cluster.ts': clusterProgram(choices),
    'main.ts': MAIN,
    'compile-cache.ts': COMPILE_CACHE,
    'main.test.ts': TEST,
    'package.json': packageJson(choices, versions),
    '.npmrc': renderNpmrc(versions),
    'tsconfig.json': TSCONFIG,
    'cdk8s.yaml': CDK8S,
    '.gitignore': GITIGNORE,
    'README.md': renderReadme(choices, versions.kvorum?.startsWith('file:') === true),
    ...renderPipeline(choices.ci),
  };
}

const MAIN = `// This import comes first, because it speeds up the others.
import './compile-cache.js';

${importLine(['ClusterApp'], 'kvorum')}
import { cluster } from './cluster.js';

const app = new ClusterApp();
cluster(app);
app.synth();
`;

// The default folder is in /tmp, where other users could plant code.
const COMPILE_CACHE = `import { enableCompileCache } from 'node:module';

// Node keeps compiled code for the next run, which then starts sooner.
enableCompileCache('node_modules/.cache/compiled');
`;

/** The test that every program gets. */
export const SYNTH_TEST = `${importLine(['ClusterApp'], 'kvorum')}
import { cluster } from './cluster.js';

test('the cluster has no errors, and secrets are only in secret files', () => {
  const app = ClusterApp.forTesting();
  cluster(app);
  const files = app.render();
  expect(files.map(({ path }) => path)).toContain('report.json');
  expect(files.filter(({ secret, text }) => !secret && text.includes('<secret:'))).toEqual([]);
});
`;

const TEST = `${SYNTH_TEST}
// evaluate() decides as the API server does.
test.each(['create', 'update', 'delete'])('requests to %s a Secret are logged without its content', (verb) => {
  const { audit } = cluster(ClusterApp.forTesting());
  expect(audit?.evaluate({ verb, resource: 'secrets', namespace: 'shop' }).level).toBe('Metadata');
});
`;

const TSCONFIG = `{
  "compilerOptions": {
    "target": "es2025",
    "module": "nodenext",
    "types": ["node", "jest"],
    "strict": true,
    "skipLibCheck": true,
    "noEmitOnError": true,
    "sourceMap": true
  },
  "include": ["*.ts"]
}
`;

const CDK8S = `language: typescript
# tsc prints its errors to stdout, which cdk8s hides.
app: npx --no tsc >&2 && node --enable-source-maps main.js
output: dist
`;

const GITIGNORE = `/node_modules/
/*.js
/*.js.map
/imports/**/*.js
/imports/**/*.js.map
# If GitOps reads the manifests from this repository, remove the next line: dist/.gitignore keeps the secrets out.
/dist/
/kvorum.out/
/cdktf.out/
/images/
/out/
/preview/
/secrets/
/terraform.*.tfstate*
/.base/
/output.diff
/${PLAN_FILE}
`;

const NO_DOWNLOADS = `# npx runs only installed packages, unless you pass --yes. Otherwise \`npx kvorum\` before \`npm install\` would download
# whichever package has that name in the registry.
yes=false
`;

const ALLOW_GIT = `# kvorum is installed from git, which npm 12 rejects by default. The narrower value \`root\` fails with npm 11.11.
allow-git=all
`;

function renderNpmrc({ kvorum = '' }: Versions): string {
  return kvorum.startsWith('git') ? NO_DOWNLOADS + ALLOW_GIT : NO_DOWNLOADS;
}

/** cdktn succeeds the archived cdktf, under whose name the library's types import it. It does not accept constructs 10.8. */
const TERRAFORM_PACKAGES: Versions = { cdktf: 'npm:cdktn@^0.24.0', constructs: '~10.7.2' };

function packageJson({ name, distribution, infrastructure, esm }: Choices, versions: Versions): string {
  const pick = (...names: readonly string[]): Versions =>
    Object.fromEntries([...names].sort().map((key) => [key, versions[key] ?? '*']));
  const stacks = distribution === 'kubeadm' && infrastructure === 'yandex' ? TERRAFORM_PACKAGES : {};
  const jest = esm ? 'node --experimental-vm-modules node_modules/jest/bin/jest.js' : 'jest';
  const content = {
    name,
    private: true,
    engines: { node: '>=26' },
    type: esm ? 'module' : 'commonjs',
    scripts: {
      preview: 'tsc && KVORUM_PREVIEW=1 node --enable-source-maps main.js',
      synth: 'tsc && node --enable-source-maps main.js',
      test: `tsc && ${jest}`,
    },
    dependencies: sortKeys({ ...pick('cdk8s', 'constructs', 'kvorum'), ...stacks }),
    devDependencies: pick('@types/jest', '@types/node', 'jest', 'typescript'),
    // Only the compiled tests, not those of a base revision that CI has checked out next to them.
    jest: { testMatch: ['<rootDir>/*.test.js'], transform: {}, modulePathIgnorePatterns: ['<rootDir>/.base/'] },
  };
  return `${JSON.stringify(content, undefined, 2)}\n`;
}
