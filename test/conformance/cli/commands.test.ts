import { copyFileSync, existsSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { describeConformance, judge } from '../../judges/shared';
import { checkout, run } from '../../package/built';
import { newFolder, removeFolder } from '../../support/folders';

const program = join(__dirname, '../../package/programs/both-worlds.cjs');
const quiet = { CDK8S_CHECK_UPGRADE: 'false', CHECKPOINT_DISABLE: '1', DISABLE_VERSION_CHECK: '1' };

function command(
  name: string,
  args: readonly string[],
  cwd: string,
  env: NodeJS.ProcessEnv = {},
): { status: number | null; text: string } {
  const { status, stdout, stderr } = run(name, args, cwd, { ...quiet, ...env });
  return { status, text: `${stdout}${stderr}` };
}

/** Every file below a folder, with its mode and content. */
function snapshot(folder: string): Readonly<Record<string, string>> {
  if (!existsSync(folder)) return {};
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((p) =>
    statSync(join(folder, p)).isFile(),
  );
  return Object.fromEntries(
    paths.sort().map((path) => {
      const full = join(folder, path);
      return [path, `${(statSync(full).mode & 0o777).toString(8)}\n${readFileSync(full, 'utf8')}`];
    }),
  );
}

/** What counts of a folder: the list that a writer keeps differs with who has written before. */
function output(folder: string): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(snapshot(folder)).filter(([path]) => !path.endsWith('.written.json')));
}

describeConformance('cdk8s-cli and cdktf-cli', { judges: ['cdk8s', 'cdktf'] }, () => {
  const folders: string[] = [];
  const workingFolder = (): string => {
    const folder = newFolder();
    folders.push(folder);
    const settings = JSON.parse(readFileSync(join(checkout, 'cdktf.json'), 'utf8')) as object;
    writeFileSync(join(folder, 'cdktf.json'), JSON.stringify({ ...settings, app: `node ${program}` }));
    writeFileSync(join(folder, 'cdk8s.yaml'), `language: typescript\napp: node ${program}\n`);
    return folder;
  };
  afterAll(() => {
    for (const folder of folders) removeFolder(folder);
  });

  it.each([
    ['cdk8s', 'cdk8s.yaml', ['dist', 'kvorum.out'], 'dist/prod.k8s.yaml'],
    ['cdktf', 'cdktf.json', ['cdktf.out'], 'Generated Terraform code for the stacks: cloud'],
  ] as const)(
    "the README's %s command writes its part of the overview with the shipped %s",
    (cli, config, parts, message) => {
      const [all, folder] = [workingFolder(), workingFolder()];
      expect(command(process.execPath, [join(checkout, 'scripts/run-example.mjs')], all).status).toBe(0);
      copyFileSync(join(checkout, config), join(folder, config));
      symlinkSync(join(checkout, 'scripts'), join(folder, 'scripts'));
      const readme = readFileSync(join(checkout, 'README.md'), 'utf8');
      const args = new RegExp(`^npx .* ${cli}-cli ([^#]+)#`, 'm').exec(readme)![1]!.trim().split(' ');

      // cdktf logs Terraform's warnings about the user's own configuration as errors.
      const { status, text } = command(judge(cli), args, folder, { TF_CLI_CONFIG_FILE: '/dev/null' });
      expect([status, text]).toEqual([0, expect.stringContaining(message)]);
      expect(text).not.toMatch(/ERROR|warning KV/);
      expect(['dist', 'kvorum.out', 'cdktf.out'].filter((part) => existsSync(join(folder, part)))).toEqual(parts);
      for (const part of parts) expect(output(join(folder, part))).toEqual(output(join(all, part)));
    },
  );

  it('each command writes its part, byte for byte as plain Node does', () => {
    const [all, charts, stacks] = [workingFolder(), workingFolder(), workingFolder()];
    expect(command(process.execPath, [program], all).status).toBe(0);
    expect(command(judge('cdk8s'), ['synth'], charts).status).toBe(0);
    expect(command(judge('cdktf'), ['synth'], stacks).status).toBe(0);
    expect(Object.keys(output(join(all, 'dist')))).toEqual(['prod.k8s.yaml']);
    expect(Object.keys(output(join(all, 'kvorum.out')))).toEqual([
      'prod/note.txt',
      'prod/shape.json',
      'prod/topology.svg',
      'report.json',
    ]);
    expect(Object.keys(output(join(all, 'cdktf.out')))).toContain('stacks/machines/cdk.tf.json');

    expect(output(join(charts, 'dist'))).toEqual(output(join(all, 'dist')));
    expect(output(join(charts, 'kvorum.out'))).toEqual(output(join(all, 'kvorum.out')));
    expect(existsSync(join(charts, 'cdktf.out'))).toBe(false);

    expect(output(join(stacks, 'cdktf.out'))).toEqual(output(join(all, 'cdktf.out')));
    expect(existsSync(join(stacks, 'dist'))).toBe(false);
    expect(existsSync(join(stacks, 'kvorum.out'))).toBe(false);
  });

  it('cdk8s synth accepts several apps that write below the cdk8s.yaml output, as documented', () => {
    const folder = workingFolder();
    writeFileSync(join(folder, 'cdk8s.yaml'), 'language: typescript\napp: node main.js\n');
    const text = `const { Chart, ApiObject } = require(${JSON.stringify(join(checkout, 'node_modules/cdk8s'))});
      const { ClusterApp } = require(${JSON.stringify(join(checkout, 'build/index.js'))});
      for (const name of ['prod', 'test']) {
        const app = new ClusterApp({ outdir: 'dist/' + name, kvorumOutdir: 'out/' + name + '/kvorum.out' });
        new ApiObject(new Chart(app, name), 'a', { apiVersion: 'v1', kind: 'ConfigMap' });
        app.synth();
      }`;
    writeFileSync(join(folder, 'main.js'), text);
    const outcome = command(judge('cdk8s'), ['synth'], folder);
    expect(outcome.status).toBe(0);
    for (const name of ['prod', 'test']) expect(outcome.text).toContain(`dist/${name}/${name}.k8s.yaml`);
  });

  it('every command fails on an error and prints it first, and plain Node changes no files', () => {
    const folder = workingFolder();
    expect(command(process.execPath, [program], folder).status).toBe(0);
    const before = snapshot(folder);
    const broken = command(process.execPath, [program], folder, { BROKEN: '1' });
    expect(broken.status).not.toBe(0);
    expect(broken.text.trimStart().split('\n')[0]).toContain(
      'KV2001 [prod replicas]: a control plane cannot have this number of masters',
    );
    expect(broken.text.split('\n').filter((line) => /^\s+at /.test(line) && !line.includes('both-worlds.cjs'))).toEqual(
      [],
    );
    expect(snapshot(folder)).toEqual(before);

    const cdk8s = command(judge('cdk8s'), ['synth'], folder, { BROKEN: '1' });
    expect([cdk8s.status === 0, cdk8s.text]).toEqual([false, expect.stringContaining('KV2001')]);
    const cdktf = command(judge('cdktf'), ['synth'], folder, { BROKEN: '1' });
    expect([cdktf.status === 0, cdktf.text]).toEqual([false, expect.stringContaining('KV2001')]);
  });
});
