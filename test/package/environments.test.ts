// A command for one cluster reads only that cluster's secrets, and writes only its files.
import { rmSync } from 'node:fs';

import { freshFolder } from '../support/folders';
import { EnvironmentsProject } from './environments-project';

const folder = freshFolder();
let project: EnvironmentsProject;
beforeEach(() => {
  project = new EnvironmentsProject(folder());
});

/** The indexes of an app, which have no secret values. */
const INDEX = /(?:\.written.*|\/report|cdktf\.out\/manifest)\.json$|\.gitignore$/;
const filesOf = (name: string, isOwn: boolean): Record<string, string> =>
  Object.fromEntries(
    Object.entries(project.files()).filter(([path]) => !INDEX.test(path) && path.includes(`/${name}`) === isOwn),
  );
const OK = { status: 0 };

describe.each([
  ['one app', {}],
  ['one app with a shared manifests folder', { sharesFolder: true }],
  ['an app for each cluster', { ownApps: true }],
])('%s', (_, layout) => {
  it('needs only the secrets of the cluster, and writes only its files', () => {
    project.set(layout);
    project.addSecrets('dev');
    expect(project.kvorum('apply dev --dry-run')).toMatchObject(OK);
    expect(Object.keys(filesOf('dev', true)).length).toBeGreaterThan(30);
    expect(filesOf('dev', false)).toEqual({});
    expect(project.kvorum('apply prod --dry-run')).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('secrets/prod'),
    });
  });

  it("leaves the others' files alone, and ends with the output of a whole synth", () => {
    project.addSecrets('prod', 'dev', 'shop');
    project.set({ ...layout, environments: { prod: { masters: 3 }, dev: { masters: 3 } } });
    expect(project.synth()).toMatchObject(OK);
    const others = filesOf('dev', false);

    // Both lose stacks, hosts' files and a manifest.
    project.set({ ...layout, environments: { prod: { hasToken: false }, dev: { hasToken: false } } });
    expect(project.kvorum('apply dev --dry-run')).toMatchObject(OK);
    expect(filesOf('dev', false)).toEqual(others);
    const own = filesOf('dev', true);

    expect(project.synth()).toMatchObject({ status: 0, stderr: expect.not.stringContaining('KV155') });
    expect(filesOf('dev', true)).toEqual(own);
    const whole = filesOf('dev', false);
    for (const name of ['dist', 'kvorum.out', 'cdktf.out', 'out'])
      rmSync(project.at(name), { recursive: true, force: true });
    expect(project.synth()).toMatchObject(OK);
    expect([filesOf('dev', true), filesOf('dev', false)]).toEqual([own, whole]);
  });
});

it('a runbook command synthesizes only its cluster, and later notices that the other one is outdated', () => {
  project.addSecrets('dev');
  expect(project.kvorum('run --cluster dev')).toMatchObject(OK);
  expect(filesOf('dev', false)).toEqual({});

  project.addSecrets('prod', 'shop');
  expect(project.synth()).toMatchObject(OK);
  project.set({ environments: { prod: { hasToken: false }, dev: { hasToken: false } } });
  expect(project.kvorum('run --cluster dev')).toMatchObject(OK);
  const outdated = (name: string) => /has changed since/.test(project.kvorum(`accept --adopt ${name}`).stderr);
  expect([outdated('dev'), outdated('prod')]).toEqual([false, true]);
});

it('a command without a name asks for one, before it reads any secret', () => {
  expect(project.kvorum('apply --dry-run').stderr).toContain('name one: dev, prod');
  expect(project.kvorum('apply prd --dry-run').stderr).toContain('has no cluster "prd"; it has prod');
  expect(project.files()).toEqual({});
});

it.each([[{}], [{ ownApps: true }]])('checks between clusters see them all: %j', (layout) => {
  project.addSecrets('dev');
  project.set({ ...layout, environments: { prod: { name: null }, dev: { name: null } } });
  expect(project.kvorum('apply dev/cluster --dry-run')).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('KV1516'),
  });
  expect(project.files()).toEqual({});
});

it('two apps do not share a manifests folder', () => {
  project.addSecrets('prod', 'dev');
  project.set({ ownApps: true, outdir: 'dist' });
  expect(project.synth()).toMatchObject({ status: 1, stderr: expect.stringContaining('KV1509') });
  expect(filesOf('dev', true)).toEqual({});
});

it('accept says which clusters have no output, and adopts one from a preview', () => {
  project.addSecrets('dev');
  expect(project.kvorum('apply dev --dry-run')).toMatchObject(OK);
  const missing = expect.stringMatching(
    /^[^\n]*kvorum.out has no output of prod[^\n]*--output preview\/kvorum.out`.?\n$/,
  );
  expect(project.kvorum('accept --adopt prod')).toMatchObject({ status: 1, stderr: missing });
  expect(project.kvorum('accept --adopt')).toMatchObject({ status: 0, stderr: missing });
  expect(project.synth({ KVORUM_PREVIEW: '1' })).toMatchObject(OK);
  expect(project.kvorum('accept --adopt prod --output preview/kvorum.out')).toMatchObject(OK);
  expect(project.kvorum('plan')).toMatchObject({ status: 0, stdout: expect.stringMatching(/dev[^]*prod/) });
});
