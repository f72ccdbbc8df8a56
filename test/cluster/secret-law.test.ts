/** A planted secret is in no output that `git add -A` takes, and in no message, whichever way it enters the program. */
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ApiObject, Chart, Helm, Include, JsonPatch } from 'cdk8s';
import { ModuleConfig } from 'kvorum/deckhouse';
import { Manifests } from 'kvorum/existing';

import { runFolder } from '../app/writer/run-folder';
import { kvorum } from '../cli/kvorum';
import { stream } from '../existing/samples';
import type { Secret } from '../existing/secrets/planted';
import { leaksIn, plant } from '../existing/secrets/planted';
import { freshFolder, newFolder, removeFolder, textsBelow } from '../support/folders';
import { AT_LENGTH, randomNumbers } from '../support/seed';
import type { Addition } from './secret-project';
import { SecretProject } from './secret-project';

const folder = runFolder();
/** The user's own files have the secrets in any case, so they are outside the repository. */
const inputs = freshFolder();
const random = randomNumbers();

function save(name: string, text: string): string {
  writeFileSync(join(inputs(), name), text, { mode: 0o700 });
  return join(inputs(), name);
}

/** An object as its class, if it has a field that takes any settings. */
function construct(chart: Chart, object: any): ApiObject {
  const Class = object.kind === 'ModuleConfig' ? ModuleConfig : ApiObject;
  return new Class(chart, object.metadata.name, object);
}

const WAYS: Readonly<Record<string, (chart: Chart, objects: readonly any[]) => unknown>> = {
  props: (chart, objects) => objects.map((object) => construct(chart, object)),
  patches: (chart, objects) => {
    for (const { apiVersion, kind, metadata, ...fields } of objects) {
      const made = construct(chart, { apiVersion, kind, metadata, spec: { enabled: true } });
      made.addJsonPatch(...Object.entries(fields).map(([key, value]) => JsonPatch.add(`/${key}`, value)));
    }
  },
  Include: (chart, objects) => new Include(chart, 'all', { url: save('include.yaml', stream(...objects)) }),
  Helm: (chart, objects) => {
    const helmExecutable = save('helm', `#!/bin/sh\ncat '${save('helm.yaml', stream(...objects))}'\n`);
    new Helm(chart, 'all', { chart: 'shop', helmExecutable });
  },
  Manifests: (chart, objects) => Manifests.fromYaml(chart, 'all', stream(...objects)),
  toJson: (chart, objects) => Object.assign(chart, { toJson: () => objects }),
};

/** A secret for every place and every way. */
function plantEverywhere(): { readonly secrets: readonly Secret[]; readonly add: Addition } {
  const planted = Object.keys(WAYS).map((way) =>
    plant(random, way.toLowerCase()).filter(({ object }) => object !== undefined),
  );
  const add: Addition = (cluster) =>
    Object.entries(WAYS).forEach(([way, enter], i) =>
      enter(
        new Chart(cluster, way),
        planted[i]!.map(({ object }) => object),
      ),
    );
  return { secrets: planted.flat(), add };
}

/** Creates a repository, and returns its folder. */
const PROJECTS: Readonly<Record<string, () => string>> = {
  'a bare repository': folder,
  'the project of init': initProject,
  'the project of init, with dist/ for GitOps': () => {
    const rules = join(initProject(), '.gitignore');
    writeFileSync(rules, readFileSync(rules, 'utf8').replace('\n/dist/\n', '\n'));
    return join(rules, '..');
  },
};

const template = newFolder();
beforeAll(() => {
  expect(kvorum('init', join(template, 'prod'), '--distribution', 'deckhouse', '--yes')).toMatchObject({ code: 0 });
  // The archive of the library is large, and is not output.
  removeFolder(join(template, 'prod/vendor'));
});
afterAll(() => removeFolder(template));

function initProject(): string {
  cpSync(join(template, 'prod'), folder(), { recursive: true });
  return folder();
}

/** The content of everything that `git add -A` takes, without the rules of the user or the machine. */
function addAll({ folder: cwd }: SecretProject): readonly string[] {
  const env = { PATH: process.env.PATH, HOME: inputs(), GIT_CONFIG_NOSYSTEM: '1' };
  const git = (...args: string[]): string => execFileSync('git', args, { cwd, env, encoding: 'utf8', stdio: 'pipe' });
  git('init');
  git('add', '-A');
  const paths = git('ls-files', '-z').split('\0').slice(0, -1);
  expect(paths).toContain('kvorum.lock.json');
  return paths.map((path) => readFileSync(join(cwd, path), 'utf8'));
}

function expectNoLeak(project: SecretProject, secrets: readonly Secret[]): void {
  expect(leaksIn([addAll(project), project.messages], secrets)).toEqual([]);
  // Every secret still reaches the cluster.
  expect(leaksIn(textsBelow(join(project.folder, 'dist')), secrets)).toHaveLength(secrets.length);
}

describe.each(Array.from({ length: AT_LENGTH ? 10 : 1 }, (_, i) => i + 1))('round %d', () => {
  describe.each(Object.entries(PROJECTS))('in %s', (_, create) => {
    it('secrets of a new cluster, and their new values, stay out of git', () => {
      const project = new SecretProject(create());
      const first = plantEverywhere();
      expect(project.synth(first.add)).toEqual(['KV1111']);
      project.paste('KV1111');
      expect(project.synth(first.add)).toEqual([]);
      project.run('accept', '--adopt');
      expectNoLeak(project, first.secrets);

      project.pasted = [];
      const second = plantEverywhere();
      expect(project.synth(second.add)).toEqual([]);
      expect(project.run('plan')).toContain('nothing changes');
      expectNoLeak(project, second.secrets);
    });

    it('secrets that are added to a running cluster stay out of git', () => {
      const project = new SecretProject(create());
      project.synth();
      project.run('accept', '--adopt');
      addAll(project);
      const { secrets, add } = plantEverywhere();
      expect(project.synth(add)).toEqual([]);
      expect(project.run('plan')).toContain(secrets.at(-1)!.name);
      project.run('plan', '--json');
      project.run('accept');
      expectNoLeak(project, secrets);
    });
  });
});
