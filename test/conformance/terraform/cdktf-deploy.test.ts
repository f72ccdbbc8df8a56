/** The real `cdktf deploy` with stacks of masters: it starts all that do not depend on each other together. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { mostDown, Terraform, terraformJudges } from '../../judges/terraform';
import { freshFolder } from '../../support/folders';

const program = join(__dirname, '../../package/programs/masters-in-stacks.cjs');

describeConformance('cdktf deploy', { shared: ['upstream/yandex'], judges: [...terraformJudges, 'cdktf'] }, () => {
  const folder = freshFolder();

  it.each([
    ['all masters at once when their stacks are independent', '0', 3],
    ['one master after the other when their stacks depend on each other', '1', 1],
  ])('creates %s', async (_, CHAINED, most) => {
    // Longer than the commands take to start one at a time.
    const terraform = new Terraform(['0.150.0'], '5s');
    const settings = { language: 'typescript', app: `node ${program}`, projectId: 'test', sendCrashReports: 'false' };
    writeFileSync(join(folder(), 'cdktf.json'), JSON.stringify(settings));
    try {
      const { code, stdout, stderr } = await run(
        judge('cdktf'),
        ['deploy', 'prod-*', '--auto-approve', '--skip-provider-lock'],
        {
          cwd: folder(),
          env: {
            ...terraform.env,
            HOME: folder(),
            DISABLE_VERSION_CHECK: '1',
            CHAINED,
          },
        },
      );
      expect([code, code === 0 ? '' : stdout + stderr]).toEqual([0, '']);
      const journal = terraform.journal();
      expect(
        journal
          .filter(({ phase }) => phase === 'end')
          .map(({ name }) => name)
          .sort(),
      ).toEqual(['master-0', 'master-1', 'master-2']);
      expect(mostDown(journal)).toBe(most);
    } finally {
      terraform.stop();
    }
  });
});
