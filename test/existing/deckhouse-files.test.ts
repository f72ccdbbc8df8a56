import { join } from 'node:path';

import { findingTypes } from '../../lib/core';

import { withFileAdvice } from '../../lib/existing/check/file-advice';
import { kvorum } from '../cli/kvorum';
import { freshFolder, textsBelow } from '../support/folders';
import { CLOUD_SETS, STATIC_SETS } from './getting-started';
import type { Files } from './samples';
import { d8, INSTALL, moduleConfig, PLATFORM, put, staticGroup, staticInstance, stream } from './samples';

const folder = freshFolder();
const MASTERS = [0, 1, 2].map((i) => `--master=cp-${i}=10.7.0.1${i}`);
const input = (files: Files) => put(join(folder(), 'old'), files);
const findings = (files: Files): any[] => JSON.parse(kvorum('check', input(files), '--json', '--deckhouse=1.76').out);
const codes = (...objects: object[]) => findings({ 'a.yaml': stream(...objects) }).map(({ code }) => code);

function imported(files: Files, ...args: readonly string[]) {
  const { out, err } = kvorum('import', input(files), '--into', join(folder(), 'prod'), '--deckhouse=1.76', ...args);
  expect(err).toBe('');
  const project = textsBelow(join(folder(), 'prod'));
  return { out, report: project['import-report.txt']!, project, program: project['cluster.ts']! };
}

describe.each([
  ...Object.entries(STATIC_SETS).map(([name, files]) => [name, files, MASTERS] as const),
  ...Object.entries(CLOUD_SETS).map(([name, files]) => [name, files, []] as const),
])('the getting-started files for %s', (name, files, masters) => {
  it('have no errors, and no advice for programs', () => {
    const found = findings(files);
    expect(found.filter(({ level }) => level === 'error')).toEqual([]);
    expect(JSON.stringify(found)).not.toMatch(/SecretValue|new [A-Z]|\.of\(/);
  });

  it('become a whole cluster, and only a zone that is full needs an acknowledgement', () => {
    const { out, project, program } = imported(files, '--json', ...masters);
    const { obstacle, outcomes } = JSON.parse(out);
    expect(obstacle).toBeUndefined();
    expect(Object.keys(project)).toContain('kvorum.lock.json');
    expect(outcomes.filter(({ result }: any) => result === 'left out')).toEqual([]);
    expect(program.match(/acknowledge\W+\w+/g)).toEqual(name === 'Yandex' ? ["acknowledge('KV3633"] : null);
  });
});

describe('the import', () => {
  it('makes hosts of v1alpha1 instances, and keeps a proxy', () => {
    const { program, report } = imported(STATIC_SETS['a closed network']!, ...MASTERS);
    expect(program).toContain("{ name: 'worker-0', address: '10.7.0.20', group: 'worker' }");
    expect(program).toContain("httpProxy: 'http://proxy.example.com:3128'");
    expect(report).toContain('apiVersion: "deckhouse.io/v1alpha1" becomes "deckhouse.io/v1alpha2"');
  });

  it('says in the first lines why there is no whole cluster', () => {
    expect(imported(STATIC_SETS['bare metal']!, MASTERS[0]!).report).toMatch(
      /^The program has no MultiMasterCluster.*\n.*StaticInstance\/cp-1, but 10.7.0.11 is not among the masters/,
    );
  });

  it('puts long scripts into files, and leaves short ones in the program', () => {
    const script = (name: string, content: string) =>
      d8('v1alpha1', 'NodeGroupConfiguration', name, { bundles: ['*'], nodeGroups: ['*'], content });
    const long = 'set -e\r\n\necho \'a\' "b"\nsysctl -w {{ .value }}';
    const { program, project, report } = imported({
      'a.yaml': stream(script('tune.sh', long), script('hi.sh', 'echo hi')),
    });
    expect(project['scripts/tune.sh']).toBe(long);
    expect(program).toContain("readFileSync('scripts/tune.sh', 'utf8')");
    expect(program).toContain("content: 'echo hi'");
    expect(report).toContain('Equal (2)');
  });

  it('makes one table of the modules that are only switched', () => {
    const { program, report } = imported({
      'a.yaml': stream(
        moduleConfig('upmeter', { enabled: false }),
        moduleConfig('log-shipper', { enabled: true }),
        moduleConfig('loki', { enabled: true }, { labels: { team: 'ops' } }),
      ),
    });
    expect(program).toContain("const modules = {\n    upmeter: false,\n    'log-shipper': true,\n  };");
    expect(program).toContain("'ModuleConfig-loki'");
    expect(report).toContain('Equal (3)');
  });
});

describe('the group master', () => {
  const master = (spec: object, metadata?: object) =>
    d8('v1', 'NodeGroup', 'master', { nodeType: 'Static', ...spec }, metadata);

  it('keeps what Deckhouse has created if a file leaves it out', () => {
    expect(codes(master({ nodeTemplate: { labels: { disk: 'ssd' } } }))).toEqual([]);
  });

  it('is checked for what the file does set', () => {
    expect(codes(master({ disruptions: { approvalMode: 'Automatic' }, nodeTemplate: { taints: [] } }))).toEqual([
      'KV3311',
      'KV3313',
    ]);
  });

  it('is taken as it is if it comes from the cluster', () => {
    expect(codes(master({}, { uid: '1' })).sort()).toEqual(['KV3311', 'KV3312', 'KV3313', 'KV3316']);
  });
});

describe('an object with a schema error', () => {
  const master = (spec: object) => d8('v1', 'NodeGroup', 'master', { nodeType: 'Static', ...spec });

  it('is still checked by the rules for its other fields', () => {
    expect(codes(master({ kubelet: { maxPods: 'many' }, disruptions: { approvalMode: 'Automatic' } }))).toEqual([
      'KV1203',
      'KV3311',
    ]);
  });

  it('is still compared with other objects', () => {
    const script = d8('v1alpha1', 'NodeGroupConfiguration', 'a.sh', {
      content: 'true',
      bundles: ['*'],
      nodeGroups: ['db'],
      weight: 'high',
    });
    const found = findings({ 'a.yaml': stream(script, d8('v1', 'NodeGroup', 'web', { nodeType: 'Static' })) });
    expect(found.map(({ property }) => property)).toEqual(['spec.nodeGroups[0]', 'spec.weight']);
  });

  it('gets no second finding for the invalid field', () => {
    expect(codes(master({ disruptions: { approvalMode: 'Sometimes' } }))).toHaveLength(1);
  });

  it('never makes a rule fail, whichever field is invalid', () => {
    const objects = [
      ...PLATFORM.slice(0, -1),
      INSTALL,
      staticGroup('db', 1),
      staticInstance('db-0', '10.7.0.30', 'db'),
    ];
    const spoiled = (value: any): unknown[] =>
      typeof value !== 'object'
        ? [[[1]]]
        : [
            7.5,
            ...Object.keys(value).flatMap((key) =>
              spoiled(value[key]).map((inner) => Object.assign(JSON.parse(JSON.stringify(value)), { [key]: inner })),
            ),
          ];
    const variants = objects.flatMap((object, i) =>
      spoiled(object)
        .slice(1)
        .map((one) => objects.with(i, one as any)),
    );
    expect(variants.length).toBeGreaterThan(100);
    for (const variant of variants)
      expect(JSON.stringify(findings({ 'a.yaml': stream(...variant) }))).not.toContain('could not be checked');
  });
});

it('no rule advises a construct or a prop to people who check files', () => {
  const fixes = findingTypes()
    .filter(({ code, rule }) => rule === true && code.startsWith('KV3'))
    .map((type) => `${type.code} ${withFileAdvice({ type, details: { message: '', fix: type.fix } }).details.fix}`);
  expect(fixes.length).toBeGreaterThan(100);
  expect(fixes.filter((fix) => /SecretValue|new [A-Z]|\.of\(|Dhctl[A-Z]|the program|\bprops?\b/.test(fix))).toEqual([]);
});

it('reports an indented separator, and not the objects that it hides as missing', () => {
  const text = CLOUD_SETS.Azure!['config.yml'] as string;
  const found = findings({
    'config.yml': text.replace(/(subnetCIDR: 10.50.*\n)---/, '$1labels:\n  a: b\n  c: "d"\n  ---'),
  });
  const errors = found.filter(({ level }) => level === 'error');
  expect(errors).toMatchObject([{ code: 'KV9002', fix: 'remove the indentation before ---' }]);
});
