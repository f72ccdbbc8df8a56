// The programs that deploy real output reject a preview.
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';

import { describeConformance, judge } from '../judges/shared';
import { run } from '../package/built';
import { EnvironmentsProject } from '../package/environments-project';
import { freshFolder } from '../support/folders';

const PREVIEW = { KVORUM_PREVIEW: '1' };

describeConformance('a preview', { judges: ['cdk8s', 'kubectl', 'tofu', 'terraform-1.15'] }, () => {
  const folder = freshFolder();
  let project: EnvironmentsProject;
  beforeEach(() => {
    project = new EnvironmentsProject(folder());
  });
  const start = (program: string, words: string, env: NodeJS.ProcessEnv = {}) =>
    run(judge(program), words.split(' '), folder(), {
      ...{ HOME: project.at('home'), CHECKPOINT_DISABLE: '1', KUBECONFIG: project.at('none') },
      ...env,
    });
  const cdk8s = (words: string, env = {}) => start('cdk8s', `${words} --no-check-upgrade`, env);
  const read = (path: string) => start('kubectl', `label --local -R -f ${path} a=b -o name`);

  it('comes from cdk8s synth, as the real output does, and kubectl reads only the real one', () => {
    expect(cdk8s('synth', PREVIEW)).toMatchObject({ status: 0 });
    for (const path of ['dist', 'preview/dist/dev']) {
      expect(read(path)).toMatchObject({ status: 1, stderr: expect.stringContaining('KVORUM-PREVIEW.yml') });
      expect(read(path).stdout).not.toContain('secret/');
    }
    expect(cdk8s('synth --output preview/dist', PREVIEW)).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('- preview/dist/dev/dev.k8s.yaml'),
    });

    project.addSecrets('prod', 'dev', 'shop');
    expect(cdk8s('synth')).toMatchObject({ status: 0 });
    expect(read('dist')).toMatchObject({ status: 0, stdout: expect.stringContaining('secret/token') });
    const byCdk8s = project.files();
    expect(Object.keys(byCdk8s)).toContain('cdktf.out/stacks/dev-network/cdk.tf.json');
    expect(project.synth()).toMatchObject({ status: 0 });
    expect(project.files()).toEqual(byCdk8s);
  });

  it.each(['tofu', 'terraform-1.15'])('has stacks that %s validates, but does not plan', (program) => {
    expect(project.synth(PREVIEW)).toMatchObject({ status: 0 });
    // The guard is in a stack without providers, which would have to be downloaded.
    mkdirSync(project.at('stack'));
    writeFileSync(project.at('stack/cdk.tf.json'), '{"resource": {"terraform_data": {"vm": {}}}}');
    const terraform = (command: string) => start(program, `-chdir=stack ${command} -no-color`);
    expect([terraform('init').status, terraform('plan').status]).toEqual([0, 0]);
    const guard = 'kvorum-preview.tf.json';
    cpSync(project.at(`preview/cdktf.out/stacks/dev-network/${guard}`), project.at(`stack/${guard}`));
    expect(terraform('validate').status).toBe(0);
    expect(terraform('apply -auto-approve')).toMatchObject({
      status: 1,
      stdout: expect.not.stringContaining('Creating'),
      stderr: expect.stringContaining('This is a preview'),
    });
  });
});
