import { mkdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';

import type { ClusterAppProps } from 'kvorum';
import { ClusterApp, Findings, MultiMasterCluster } from 'kvorum';

import { findingsOf } from '../support/findings';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import type { Program } from './changed-programs';
import { adopted } from './changed-programs';
import { inCloud, onHosts } from './deployed-programs';

const folder = freshFolder();
silentStderr();
const start = process.cwd();
beforeEach(() => process.chdir(folder()));
afterEach(() => process.chdir(start));

const ELSEWHERE = { 'master-0': '10.9.0.10', 'master-1': '10.9.0.11', 'master-2': '10.9.0.12' };
const elsewhere = (id: string) => onHosts({ id, addresses: ELSEWHERE, workers: [] });

function problems(program: Program, props: ClusterAppProps = {}, app = new ClusterApp(props)): readonly string[] {
  program(app);
  return findingsOf(app).flatMap(({ code, message }) =>
    /^KV85(?:13|20)$/.test(code) ? message.replace(/ \[.*?\]:/, '').replaceAll('\n', ' ') : [],
  );
}

describe('a cluster that is not in its lock', () => {
  it.each([
    ['a master', onHosts(), onHosts({ id: 'production', masters: 1 }), 'the host 10.0.0.10'],
    ['a worker', onHosts(), onHosts({ id: 'production', addresses: ELSEWHERE }), 'the host 10.0.0.20'],
  ])('was renamed if it has %s of one that the program lacks', (_, before, after, shared) => {
    adopted(before, folder());
    expect(problems(after)).toEqual([
      expect.stringMatching(`^KV8513 .*${shared} of prod.*moved: { 'prod': 'production' }.*accept --forget prod`),
    ]);
  });

  it('was renamed if it has the cloud prefix of one that the program lacks', () => {
    adopted(inCloud({ id: 'old' }), folder());
    expect(problems(inCloud())).toEqual([expect.stringContaining('the cloud prefix prod of old')]);
    expect(problems(inCloud({ cloud: { prefix: 'test' } }))).toEqual([]);
  });

  it.each<[string, Program]>([
    ['has other hosts', elsewhere('test')],
    ['has no hosts', (app) => void new MultiMasterCluster(app, 'test', { replicas: 1 })],
    ['declares its former name', onHosts({ id: 'production', cluster: { moved: { prod: 'production' } } })],
    ['is next to the one with its addresses', (app) => [onHosts({ id: 'test' }), onHosts()].forEach((add) => add(app))],
  ])('is fine if it %s', (_, program) => {
    adopted(onHosts(), folder());
    expect(problems(program)).toEqual([]);
  });

  it('can be acknowledged as another cluster', () => {
    adopted(onHosts(), folder());
    const app = new ClusterApp();
    Findings.of(app).acknowledge('KV8513', 'another site');
    onHosts({ id: 'test' })(app);
    expect(() => app.render()).not.toThrow();
  });
});

describe('a lock that the app does not read', () => {
  beforeEach(() => void adopted(onHosts(), folder()));

  it('is found in a parent of the working folder', () => {
    mkdirSync('src');
    process.chdir('src');
    expect(problems(onHosts({ masters: 1 }))).toEqual([
      expect.stringMatching(
        /^KV8520 \.\.\/kvorum\.lock\.json has this cluster.*run the program in the project's folder/,
      ),
    ]);
    expect(problems(elsewhere('prod'))).toEqual([]);
  });

  it('is not looked for outside the repository', () => {
    mkdirSync('other/.git', { recursive: true });
    process.chdir('other');
    expect(problems(onHosts({ masters: 1 }))).toEqual([]);
  });

  it('is found under another name, also for a renamed cluster', () => {
    renameSync('kvorum.lock.json', 'prod.lock.json');
    expect(problems(onHosts({ id: 'live' }), { lock: 'live.lock.json' })).toEqual([
      expect.stringMatching(/^KV8520 prod.lock.json has this cluster as prod.*set `lock: 'prod.lock.json'`/),
    ]);
    expect(problems(elsewhere('test'), { lock: join(folder(), 'test.lock.json') })).toEqual([]);
  });

  it('does not concern `lock: false`, or tests', () => {
    expect(problems(onHosts({ masters: 1 }), { lock: false })).toEqual([]);
    expect(problems(onHosts({ masters: 1 }), {}, ClusterApp.forTesting())).toEqual([]);
  });
});
