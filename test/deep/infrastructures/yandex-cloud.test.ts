/** `kvorum apply` with Terraform and the provider of the tests, as far as applied stacks. Nothing contacts a cloud or a machine. */
import { existsSync, writeFileSync } from 'node:fs';

import { must, run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { Terraform, terraformJudges, terraformNeeds } from '../../judges/terraform';
import { IN_YANDEX_CLOUD } from '../../machine/cloud-clusters';
import { freshFolder } from '../../support/folders';
import { NO_ANSWER, writeKubeadmProgram } from './kubeadm-program';
import { KVORUM, Project } from './project';

const [NODE, MAIN] = KVORUM;

describeConformance('kvorum apply in Yandex Cloud', terraformNeeds, () => {
  const folder = freshFolder();
  let terraform: Terraform;
  let project: Project;

  beforeEach(async () => {
    terraform = new Terraform();
    project = new Project(folder());
    writeFileSync(project.path('no-answer'), NO_ANSWER, { mode: 0o755 });
    await must(NODE, [MAIN, 'secrets', 'init', 'secrets'], { cwd: project.folder });
  });
  afterEach(() => terraform.stop());

  /** The output of a run, which cannot succeed here. A step that waits for an API server fails at once. */
  async function apply(program = judge(terraformJudges[0]!)): Promise<string> {
    const noAnswer = project.path('no-answer');
    const env = {
      ...terraform.env,
      ...{ HOME: project.folder, TF: program, KVORUM_LIMIT: '0' },
      ...{ KVORUM_SSH: noAnswer, KVORUM_REACH: noAnswer, KVORUM_KUBECTL: noAnswer },
    };
    const { code, stdout, stderr } = await run(NODE, [MAIN, 'apply', '--yes', '--wait', '1'], {
      cwd: project.folder,
      env,
    });
    expect([code, existsSync(project.path('kvorum.lock.json'))]).toEqual([1, false]);
    return `${stdout}${stderr}`;
  }
  const machines = (): readonly string[] =>
    terraform
      .journal()
      .filter(({ phase, type }) => phase === 'end' && type === 'yandex_compute_instance')
      .map(({ action, name }) => `${action} ${name}`);

  test.each(['debian', 'ignition'] as const)(
    '%s: all stacks are applied before the cluster exists, once',
    async (system) => {
      writeKubeadmProgram(project, system, 'YandexCloud', { ...IN_YANDEX_CLOUD, os: undefined, parts: undefined });
      expect(await apply('no-terraform')).toMatch(
        /no-terraform is missing[^]*nothing was changed, because:\n- the check of the step apply-lab-network has failed/,
      );

      const created = ['master-0', 'master-1', 'master-2', 'worker-0'].map((host) => `create lab-${host}`);
      for (let attempt = 0; attempt < 2; attempt++) {
        expect(await apply()).toContain('the cluster is created only if every master answers');
        expect(machines()).toEqual(created);
      }
      const log = project.read('kvorum.out/lab/apply.log');
      expect(log).toMatch(/\+ metadata += \(sensitive value\)|"user-data" += \(sensitive value\)/);
      expect(log).not.toMatch(/#cloud-config|\/etc\/kubernetes\/pki|PRIVATE KEY/);
    },
  );
});
