import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

import type { TerraformStack } from 'cdktf';

import type { ClusterAppProps } from 'kvorum';
import { ClusterApp, MultiMasterCluster } from 'kvorum';

import { ProcessWrites } from '../../lib/app/writer/process-writes';
import { kvorum } from '../cli/kvorum';
import { errorsOf } from '../support/errors';
import { freshFolder, textsBelow } from '../support/folders';
import { silentStderr } from '../support/stderr';

const folder = freshFolder();
silentStderr();
const start = process.cwd();
beforeEach(() => {
  process.chdir(folder());
  writeFileSync('cdk8s.yaml', 'app: node main.js\noutput: out\n');
  ProcessWrites.isKept = false;
});
afterEach(() => {
  process.chdir(start);
  ProcessWrites.isKept = true;
  delete process.env.CDK8S_OUTDIR;
  delete process.env.CDKTF_OUTDIR;
});

const INSIDE = { outdir: 'out/prod/dist' };
const OUTSIDE = { ...INSIDE, kvorumOutdir: 'state/prod/kvorum.out', terraformOutdir: 'state/prod/cdktf.out' };
const STATE = 'prod/terraform.prod-machines.tfstate';
const JOURNAL = 'prod/kvorum.out/prod/runbooks/scale-masters.journal';

function synth(app: ClusterApp, size = 1): void {
  const cluster = new MultiMasterCluster(app, 'prod', { replicas: 3 });
  const stack = (cluster as any).context.stack('machines') as TerraformStack;
  stack.addOverride('locals.size', size);
  app.synth();
}

function put(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

const problems = (props: ClusterAppProps) => errorsOf(() => synth(new ClusterApp(props))).map(({ message }) => message);

describe('the folder that cdk8s empties', () => {
  it('may have neither the state nor the journals', () => {
    expect(problems(INSIDE)).toEqual([
      expect.stringMatching(
        /^KV1515[^]*journals of runbooks in out\/prod\/kvorum.out and the Terraform state in out\/prod\n[^]*kvorumOutdir: 'state\/prod\/kvorum.out', terraformOutdir: 'state\/prod\/cdktf.out'/,
      ),
    ]);
    expect(problems({ ...OUTSIDE, terraformOutdir: 'out/prod/cdktf.out' })).toEqual([
      expect.stringContaining('would delete the Terraform state'),
    ]);
    expect(existsSync('out')).toBe(false);
  });

  it('is dist by default, or what cdk8s names', () => {
    writeFileSync('cdk8s.yaml', 'app: node main.js\n');
    expect(problems({ outdir: 'dist/prod' })).toEqual([expect.stringContaining('empties dist,')]);
    expect(() => synth(new ClusterApp(INSIDE))).not.toThrow();
    process.env.CDK8S_OUTDIR = 'out';
    expect(problems(INSIDE)).toEqual([expect.stringContaining('empties out,')]);
  });

  it('gives up the existing ones, but not to a preview or a failed synth', () => {
    put(`out/${STATE}`, 'the state');
    put(`out/${JOURNAL}`, '2027-01-01 begins remove-master-2\n');
    put(`out/${JOURNAL.replace('.journal', '.sh')}`, 'the script that has begun');
    const before = textsBelow('out');
    synth(ClusterApp.forTesting({ ...OUTSIDE, outdir: 'preview/dist' }));
    expect(problems(INSIDE)).toHaveLength(1);
    expect(textsBelow('out')).toEqual(before);

    synth(new ClusterApp(OUTSIDE));
    const { backend } = JSON.parse(
      readFileSync('state/prod/cdktf.out/stacks/prod-machines/cdk.tf.json', 'utf8'),
    ).terraform;
    expect(readFileSync(`state/prod/cdktf.out/stacks/prod-machines/${backend.local.path}`, 'utf8')).toBe('the state');
    expect(textsBelow('state')).toMatchObject({
      [JOURNAL]: before[JOURNAL],
      [JOURNAL.replace('.journal', '.sh')]: 'the script that has begun',
      'prod/.gitignore': '/terraform.prod-machines.tfstate*\n',
    });
    expect([`out/${STATE}`, `out/${JOURNAL}`].filter(existsSync)).toEqual([]);
  });

  it('never replaces a state with the one that it has', () => {
    put(`out/${STATE}`, 'old');
    put(`state/${STATE}`, 'new');
    synth(new ClusterApp(OUTSIDE));
    expect(['out', 'state'].map((at) => readFileSync(`${at}/${STATE}`, 'utf8'))).toEqual(['old', 'new']);
  });
});

it.each([[[]], [['--ordinary']]])('accept %j rejects stacks that `cdktf synth` has written alone', (words) => {
  const accept = (...more: string[]) =>
    kvorum('accept', ...more, '--output', 'kvorum.out', '--lock', 'kvorum.lock.json');
  synth(new ClusterApp());
  expect(accept('--adopt')).toMatchObject({ code: 0 });
  const lock = readFileSync('kvorum.lock.json', 'utf8');
  process.env.CDKTF_OUTDIR = 'cdktf.out';
  synth(new ClusterApp(), 2);
  expect(accept(...words)).toMatchObject({
    code: 1,
    err: expect.stringContaining("differ from the program's: prod-machines"),
  });
  expect(readFileSync('kvorum.lock.json', 'utf8')).toBe(lock);
  delete process.env.CDKTF_OUTDIR;
  process.env.CDK8S_OUTDIR = 'dist';
  synth(new ClusterApp(), 2);
  expect(accept(...words)).toMatchObject({ code: 0 });
});
