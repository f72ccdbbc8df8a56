/** Kubernetes' own conformance tests judge the hardened cluster of `kvorum init`. */
import { textOf } from '../../docs/guides';
import { describeJourney } from '../../lab/describe-journey';
import { E2E_JUDGES, runConformanceTests } from '../../lab/e2e/conformance';
import type { TestResult } from '../../lab/e2e/conformance';
import { expectHardened } from '../../lab/hardening';
import { MASTERS, NODES } from '../../lab/journey';
import { INIT_RELEASE } from '../../lab/releases';
import { tell } from '../../support/stderr';

const OUTCOMES = ['passed', 'failed', 'not run'] as const;

/** The rows of the table in docs/support.md, one for each of Kubernetes' special interest groups. */
function countByGroup(results: readonly TestResult[]): readonly string[] {
  const groupOf = ({ name }: TestResult) => /\[sig-([a-z-]+)\]/.exec(name)![1];
  const row = (title: string | undefined, tests: readonly TestResult[]) =>
    `| ${title} | ${OUTCOMES.map((one) => tests.filter(({ outcome }) => outcome === one).length).join(' | ')} |`;
  const groups = [...new Set(results.map(groupOf))].sort();
  const testsOf = (group: string | undefined) => results.filter((test) => groupOf(test) === group);
  return [...groups.map((group) => row(group, testsOf(group))), row('all', results)];
}

describeJourney('conformance', { releases: [INIT_RELEASE], judges: E2E_JUDGES }, (journey, step) => {
  step('creates a cluster whose masters run Pods too', async () => {
    await journey.boot(...NODES);
    await journey.init();
    journey.useMirrors(INIT_RELEASE);
    journey.addProps('mastersSchedulable: true');
    await journey.install();
    await journey.expectWorking();
    await expectHardened(journey.lab, journey.kubeconfig, { masters: MASTERS, workers: ['worker-0'] });
  });

  step('passes the tests, as the manual says', async () => {
    const results = await runConformanceTests(journey);
    const table = countByGroup(results).join('\n');
    tell(table);
    expect(results.filter(({ outcome }) => outcome === 'failed')).toEqual([]);
    expect(textOf('support.md')).toContain(table);
  });

  step('still works', () => journey.expectWorking());
});
