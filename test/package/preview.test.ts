// KVORUM_PREVIEW and KVORUM_FAIL_ON_WARNINGS, for a program that knows neither.
import { existsSync, rmSync, writeFileSync } from 'node:fs';

import { loadAll } from 'js-yaml';

import { freshFolder } from '../support/folders';
import { run } from './built';
import { EnvironmentsProject } from './environments-project';

const folder = freshFolder();
let project: EnvironmentsProject;
beforeEach(() => {
  project = new EnvironmentsProject(folder());
});

const PREVIEW = { KVORUM_PREVIEW: '1' };
const OK = { status: 0 };

describe('a preview', () => {
  it.each([[{}], [{ ownApps: true }]])('needs no secrets, and writes nothing outside preview/: %j', (layout) => {
    project.set(layout);
    expect(project.synth().stderr).toContain('KV1101');
    expect(project.synth(PREVIEW)).toMatchObject(OK);
    expect(project.files()).toEqual({});
    expect(Object.keys(project.files(['preview']))).toEqual(
      expect.arrayContaining([
        'preview/dist/dev/dev.k8s.yaml',
        expect.stringMatching(/kvorum\.out\/prod\/hosts\//),
        expect.stringMatching(/cdktf\.out\/stacks\/prod-network\/cdk\.tf\.json$/),
      ]),
    );
  });

  it('shows the real output without its secrets, and leaves that output alone', () => {
    project.addSecrets('prod', 'dev', 'shop');
    expect(project.synth()).toMatchObject(OK);
    const real = project.files();
    expect(project.synth(PREVIEW)).toMatchObject(OK);
    expect(project.files()).toEqual(real);

    const preview = project.files(['preview']);
    expect(Object.values(preview).join()).not.toMatch(/token-of-|-----BEGIN [A-Z ]*PRIVATE KEY-----\n/);
    const places = { manifests: 'dist', files: 'kvorum.out', terraform: 'cdktf.out' };
    const open = JSON.parse(real['kvorum.out/report.json']!)
      .files.filter(({ secret, path }) => !secret && (!path.endsWith('.sh') || path.includes('/runbooks/')))
      .map(({ folder, path }) => `${places[folder]}/${path}`);
    expect(open.length).toBeGreaterThan(50);
    expect(open.filter((path) => preview[`preview/${path}`] !== real[path])).toEqual([]);
  });

  it('has no installer that runs, no secret manifest that is applied, and is ignored by git', () => {
    expect(project.synth(PREVIEW)).toMatchObject(OK);
    const files = project.files(['preview']);
    const scripts = Object.keys(files).filter((path) => files[path]!.startsWith('#!') && !path.includes('/runbooks/'));
    expect(scripts.length).toBeGreaterThan(5);
    // Without a PATH, a script that passed its guard could start no other program.
    const runs = (path: string) =>
      !run('/bin/bash', [path], folder(), { PATH: '' }).stderr.includes('This is a preview');
    expect(scripts.filter(runs)).toEqual([]);
    expect(Object.keys(files).filter((path) => /-secrets.*\.ya?ml$/.test(path))).toEqual([]);
    expect(files['preview/dist/dev/dev-secrets.k8s.yaml.preview']).toContain('kind: Secret');
    expect(() => loadAll(files['preview/dist/dev/KVORUM-PREVIEW.yml']!)).toThrow();
    run('git', ['init', '-q'], folder());
    expect(run('git', ['status', '--short', '-uall', 'preview'], folder())).toMatchObject({ status: 0, stdout: '' });
  });

  it('marks the folder that cdk8s has emptied, until a real synth fills it', () => {
    expect(project.synth({ ...PREVIEW, CDK8S_OUTDIR: 'dist', KVORUM_QUIET: '', CI: '' })).toMatchObject({
      status: 0,
      stderr: expect.stringContaining('kvorum: wrote a preview of the clusters prod, dev: '),
    });
    expect(Object.keys(project.files())).toEqual(['dist/KVORUM-PREVIEW.yml']);
    project.addSecrets('prod', 'dev', 'shop');
    // The files of prod are still missing.
    expect(project.kvorum('apply dev --dry-run')).toMatchObject(OK);
    expect(existsSync(project.at('dist/KVORUM-PREVIEW.yml'))).toBe(true);
    expect(project.synth()).toMatchObject(OK);
    expect(existsSync(project.at('dist/KVORUM-PREVIEW.yml'))).toBe(false);
  });

  it('is not what a command gets', () => {
    expect(project.kvorum('apply dev --dry-run', PREVIEW).stderr).toContain('KV1101');
    project.addSecrets('dev');
    expect(project.kvorum('apply dev --dry-run', PREVIEW)).toMatchObject(OK);
    expect(project.files()['dist/dev/dev-secrets.k8s.yaml']).toContain('token-of-dev');
    expect(existsSync(project.at('preview'))).toBe(false);
  });

  it.each(['', '0', 'false'])('is off for the value %j', (value) => {
    expect(project.synth({ KVORUM_PREVIEW: value }).stderr).toContain('KV1101');
  });
});

describe('KVORUM_FAIL_ON_WARNINGS', () => {
  const STRICT = { KVORUM_FAIL_ON_WARNINGS: '1' };
  const write = (app: string, more = '', replicas = 3) =>
    writeFileSync(
      project.at('main.cjs'),
      `const { ClusterApp, Findings, MultiMasterCluster } = require('kvorum');
       const app = new ${app}();
       const cluster = new MultiMasterCluster(app, 'prod', { replicas: ${replicas}, runbooks: false });
       ${more};
       app.synth();`,
    );
  const ACKNOWLEDGE = "Findings.of(app).acknowledge('KV2501', 'the hosts are managed elsewhere')";
  const FAILED = { status: 1, stderr: expect.stringMatching(/KV2501.*KVORUM_FAIL_ON_WARNINGS/) };

  it.each(['ClusterApp', "(require('cdk8s').App)"])(
    'fails a synth of %s, unless the warning is acknowledged',
    (app) => {
      write(app);
      expect(project.synth(STRICT)).toMatchObject(FAILED);
      expect(project.files()).toEqual({});
      expect(project.synth().stderr).toContain('warning KV2501');
      write(app, ACKNOWLEDGE);
      expect(project.synth(STRICT).stderr).not.toContain('KV2501');
    },
  );

  it('fails a preview and a plan, but not because of a pending runbook', () => {
    write('ClusterApp');
    expect(project.synth({ ...STRICT, ...PREVIEW })).toMatchObject(FAILED);
    expect([project.synth().status, project.kvorum('accept --adopt').status]).toEqual([0, 0]);
    expect(project.kvorum('plan', STRICT)).toMatchObject(FAILED);
    write('ClusterApp', ACKNOWLEDGE, 5);
    expect(project.synth(STRICT)).toMatchObject({ status: 0, stderr: expect.stringContaining('warning KV8512') });
  });

  it('does not keep an operator from the runbooks', () => {
    project.addSecrets('dev');
    expect(project.kvorum('apply dev --dry-run', STRICT).stderr).toContain('KVORUM_FAIL_ON_WARNINGS');
    rmSync(project.at('kvorum.out'), { recursive: true, force: true });
    expect(project.kvorum('run --cluster dev', STRICT)).toMatchObject(OK);
  });
});
