import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';

import { App } from 'cdk8s';
import { App as TerraformApp } from 'cdktf';
import { ClusterApp } from 'kvorum';

import { program as endpointProgram } from '../../examples/api-endpoint/main';
import { program as auditProgram } from '../../examples/audit-policy/main';
import { program as hybridProgram } from '../../examples/deckhouse-hybrid/main';
import { program as staticProgram } from '../../examples/deckhouse-static/main';
import { program as wholeProgram } from '../../examples/deckhouse-whole-install/main';
import { program as yandexProgram } from '../../examples/deckhouse-yandex/main';
import { program as restoreProgram } from '../../examples/etcd-restore/main';
import { program as externalEtcdProgram } from '../../examples/external-etcd/main';
import { program as haproxyProgram } from '../../examples/haproxy-only/main';
import { program as kubeadmProgram } from '../../examples/kubeadm-bare-metal/main';
import { program as libvirtProgram } from '../../examples/kubeadm-libvirt/main';
import { program as kubeadmYandexProgram } from '../../examples/kubeadm-yandex/main';
import { program as machineConfigProgram } from '../../examples/machine-config/main';
import { program as yandexMachinesProgram } from '../../examples/yandex-machines/main';
import { repeatedFunctions } from '../runbooks/host-blocks';
import { newFolder, removeFolder } from '../support/folders';
import { stderrOf } from '../support/stderr';

const examples = join(__dirname, '../../examples');
// UPDATE_GOLDEN=1 npm test -- golden writes the golden output again. Read the difference before you commit it.
const update = process.env.UPDATE_GOLDEN === '1';

const REPORT = 'kvorum.out/report.json';

type Files = Readonly<Record<string, string>>;

function compare(example: string, files: Files): void {
  const folder = join(examples, example, 'golden');
  if (update) {
    removeFolder(folder);
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
  }
  expect(files).toEqual(filesOf(folder));
}

function filesOf(folder: string): Files {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((p) =>
    statSync(join(folder, p)).isFile(),
  );
  return Object.fromEntries(files.sort().map((path) => [path, readFileSync(join(folder, path), 'utf8')]));
}

/** Runbooks are long and mostly alike. One Deckhouse example and one kubeadm example keep their steps, and one runbook is whole. */
const WITH_RUNBOOKS = ['deckhouse-static', 'kubeadm-bare-metal'];
const WHOLE_RUNBOOK = /^kvorum\.out\/lab\/runbooks\/replace-master\.(?:sh|md)$/;

/** Each runbook's steps: the ID, the function, the time limit, the hosts and the title. */
function listSteps(files: Files): string {
  const scripts = Object.entries(files).filter(([path]) =>
    /\/runbooks\/(?!status\.|run-scheduled-backup\.).*\.sh$/.test(path),
  );
  const lists = scripts.map(([path, text]) => {
    const calls = text.slice(text.indexOf('\nall_steps() {\n'));
    const steps = calls.match(/(?<=^ *step )(?:(?:'[^']*'|"[^"]*"|\\.|[^\s'"\\])+ ){5}/gm)!;
    return [basename(path), ...steps.map((step) => `  ${step.trim()}`), ''].join('\n');
  });
  return lists.join('\n');
}

/**
 * The report still lists every runbook, but without its digest. Otherwise an edit of the bash that all runbooks share would
 * change dozens of unreadable lines in every example.
 */
function maskRunbookDigests(report: string): string {
  return report.replace(/("path": "[^"]*\/runbooks\/[^}]*?"sha256": ")[0-9a-f]{64}/g, '$1(not compared)');
}

/** The files of an app, by the folders in which they are written. */
function rendered(app: ClusterApp): Files {
  const folders = { manifests: 'dist', files: 'kvorum.out', terraform: 'cdktf.out' } as const;
  const files = app.render().map((file) => [join(folders[file.folder], file.path), String(file.text)] as const);
  return Object.fromEntries([...files].sort(([a], [b]) => (a < b ? -1 : 1)));
}

const MAX_REPAIR_HOST_LINES = 2320;

/** An operator must be able to read a script: it defines each function once, and repair-host.sh does not grow. */
function checkScripts(files: Files): void {
  const problems = Object.entries(files).flatMap(([path, text]) => {
    if (!path.endsWith('.sh')) return [];
    // An installer contains the files that it delivers, which are scripts of their own. kubeadm's settings are not code either.
    const code = text.replace(/^(?: {2}put_text [^'\n]*|configuration=)'(?:[^']|'\\'')*'$/gm, '');
    const lines = code.trimEnd().split('\n').length;
    return [
      ...repeatedFunctions(code).map((name) => `${path} repeats ${name}`),
      ...(path.endsWith('/repair-host.sh') && lines > MAX_REPAIR_HOST_LINES ? [`${path} has ${lines} lines`] : []),
    ];
  });
  expect(problems).toEqual([]);
}

describe('the examples', () => {
  it('quick-start: one line writes the objects of a cluster with three masters', () => {
    const folder = newFolder();
    const before = process.cwd();
    try {
      process.chdir(folder);
      const printed = stderrOf(() =>
        jest.isolateModules(() => {
          // eslint-disable-next-line @typescript-eslint/no-require-imports -- the example runs when it is loaded
          require('../../examples/quick-start/main');
        }),
      );
      expect(printed).toContain('KV2501');
      const written = filesOf(folder);
      const golden = Object.fromEntries(Object.entries(written).filter(([path]) => !path.includes('/.')));
      compare('quick-start', golden);
    } finally {
      process.chdir(before);
      removeFolder(folder);
    }
    expect(relative(before, process.cwd())).toBe('');
  });

  it.each([
    ['api-endpoint', endpointProgram],
    ['audit-policy', auditProgram],
    ['deckhouse-hybrid', hybridProgram],
    ['deckhouse-static', staticProgram],
    ['deckhouse-whole-install', wholeProgram],
    ['deckhouse-yandex', yandexProgram],
    ['external-etcd', externalEtcdProgram],
    ['haproxy-only', haproxyProgram],
    ['kubeadm-bare-metal', kubeadmProgram],
    ['kubeadm-libvirt', libvirtProgram],
    ['kubeadm-yandex', kubeadmYandexProgram],
    ['machine-config', machineConfigProgram],
  ])('%s matches its golden output', (example, program) => {
    const app = ClusterApp.forTesting();
    program(app);
    const all = rendered(app);
    const hasRunbooks = WITH_RUNBOOKS.includes(example);
    const isKept = (path: string): boolean => !path.includes('/runbooks/') || (hasRunbooks && WHOLE_RUNBOOK.test(path));
    const files = Object.fromEntries(Object.entries(all).filter(([path]) => isKept(path)));
    if (hasRunbooks) files['runbook-steps.txt'] = listSteps(all);
    compare(example, { ...files, [REPORT]: maskRunbookDigests(files[REPORT]!) });
    checkScripts(all);
  });

  it('etcd-restore matches its golden output, in a plain app', () => {
    const outdir = newFolder();
    try {
      const app = new App({ outdir });
      restoreProgram(app);
      app.synth();
      const files = Object.entries(filesOf(outdir)).map(([path, text]) => [`dist/${path}`, text]);
      compare('etcd-restore', Object.fromEntries(files));
    } finally {
      removeFolder(outdir);
    }
  });

  it('yandex-machines matches its golden output, in a cdktf app', () => {
    const outdir = newFolder();
    try {
      const app = new TerraformApp({ outdir, stackTraces: false });
      yandexMachinesProgram(app);
      app.synth();
      const files = Object.entries(filesOf(outdir)).map(([path, text]) => [`cdktf.out/${path}`, text]);
      compare('yandex-machines', Object.fromEntries(files));
    } finally {
      removeFolder(outdir);
    }
  });
});
