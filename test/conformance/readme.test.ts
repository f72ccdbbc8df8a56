// The README's steps in their order, with the real cdk8s. The lab runs `apply` on hosts, and checks the lines shown for it.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { textOf } from '../docs/guides';
import { blocksOf } from '../docs/page';
import { commandsOf, edit, Reader } from '../docs/tutorial';
import { describeConformance, judge } from '../judges/shared';
import { link } from '../lab/files';
import { run } from '../package/built';
import { newFolder, removeFolder } from '../support/folders';
import { inSequence } from '../support/steps';

const README = '../README.md';
const blocks = blocksOf(textOf(README));
const shown = (language: string): string[] =>
  blocks.flatMap((block) => (block.language === language ? block.text : []));

describeConformance('the README', { judges: ['cdk8s'] }, () => {
  const step = inSequence();
  let home: string;
  let reader: Reader;
  let typed = '';
  const follow = (heading: string, adapt = (text: string) => text): Promise<string> => {
    typed += commandsOf(README, heading);
    return reader.follow(README, heading, adapt);
  };

  beforeAll(() => {
    home = newFolder();
    reader = new Reader(home, async (script) => {
      const { status, stdout, stderr } = run('bash', ['-c', script], home, { CDK8S_CHECK_UPGRADE: 'false' });
      if (status !== 0) throw new Error(`${script}\nfailed:\n${stdout}${stderr}`);
      return stdout + stderr;
    });
    link(join(home, 'downloads/.bin/cdk8s'), judge('cdk8s'));
    mkdirSync(join(home, 'project'));
  });
  afterAll(() => removeFolder(home));

  const inProject = (text: string) => `cd ~/project\n${text}`;

  step('adds kvorum to an empty project, which synthesizes and previews', async () => {
    writeFileSync(join(home, 'project/main.ts'), shown('ts')[0]!);
    const install = (text: string) =>
      inProject(text.replace(/^npm install git.*/m, 'cp -a ~/downloads node_modules && echo {} > package.json'));
    const output = await follow('Add it to a project', install);
    expect(output).toMatch(/- dist\/prod\.k8s\.yaml[^]*warning KV2501[^]*- preview\/dist\/prod\.k8s\.yaml/);
    expect(output).not.toContain('Warning:');
    for (const folder of ['dist', 'preview/dist']) {
      expect(readFileSync(join(home, 'project', folder, 'prod.k8s.yaml'), 'utf8')).toContain(shown('yaml')[0]);
    }
  });

  step('creates a kubeadm project, up to the first change of a host', async () => {
    const output = await follow('Create a kubeadm cluster', (text) => text.replace(/ apply$/m, ' apply --dry-run'));
    expect(output).toMatch(/1\. Create the cluster over SSH[^]*4\. Take the first backup, and verify it/);
    expect(existsSync(join(reader.project, 'kvorum.out/prod/apply.sh'))).toBe(true);
  });

  step('creates a lock, shows the plan, and holds the change back', async () => {
    await follow('The lock and the plan', inProject);
    edit(join(home, 'project/main.ts'), ['replicas: 3', 'replicas: 1']);
    expect(await reader.type(inProject('npx kvorum plan || [ $? = 3 ]\nnpx cdk8s synth'))).toContain(shown('text')[1]);
    expect(readFileSync(join(home, 'project/dist/prod.k8s.yaml'), 'utf8')).toContain(shown('yaml')[0]);
  });

  step('has no other commands than those for a clone, which the gate runs', () => {
    expect(shown('sh').slice(1).join('')).toBe(typed);
  });
});
