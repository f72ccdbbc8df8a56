/** Runs Kubernetes' conformance tests against a cluster in the lab. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { Judge } from '../../judges/shared';
import { judge } from '../../judges/shared';
import { tell } from '../../support/stderr';
import { link } from '../files';
import type { Journey } from '../journey';
import { listTestImages } from './images';

export const E2E_JUDGES: readonly Judge[] = [
  'e2e-1.36',
  'agnhost-1.36',
  'sample-apiserver-1.36',
  'ginkgo-1.36',
  'nginx',
  'dig',
  'nc.openbsd',
];

/** Every conformance test runs, unless its name matches one of these patterns. */
const LEFT_OUT = {
  'it is disruptive': /\[Disruptive\]/,
  'it changes the kernel': /Sysctls.*should support sysctls/,
  'the lab cannot make the image nonewprivs': /should not allow privilege escalation when false/,
};
const MINUTES = 60;
/** Most tests wait for the cluster, so more run at once than there are cores. */
const PROCESSES = 5;

export interface TestResult {
  readonly name: string;
  readonly outcome: 'passed' | 'failed' | 'not run';
  /** The message of a failure. */
  readonly message?: string;
}

/** The part of Ginkgo's JSON report that is read. */
interface SpecReport {
  readonly ContainerHierarchyTexts: readonly string[] | null;
  readonly LeafNodeText: string;
  readonly State: string;
  readonly Failure?: { readonly Message: string };
}

/** Returns a result for each conformance test, including those that are left out. */
export async function runConformanceTests({ lab, kubeconfig }: Journey): Promise<readonly TestResult[]> {
  for (const image of await listTestImages()) lab.servers.addImage(image);
  // Ginkgo recognizes a compiled suite by its extension.
  link(join(lab.folder, 'e2e.test'), judge('e2e-1.36'));
  const env = {
    SKIP: Object.values(LEFT_OUT)
      .map(({ source }) => source)
      .join('|'),
  };
  const command = [
    `${judge('ginkgo-1.36')} --procs=${PROCESSES} --timeout=${MINUTES}m --no-color --silence-skips`,
    `--focus='\\[Conformance\\]' --skip="$SKIP" --json-report=e2e.json ./e2e.test --`,
    `--kubeconfig=${kubeconfig} --kubectl-path=${judge('kubectl-1.36')} --provider=skeleton --disable-log-dump`,
  ].join(' ');
  tell(`The output of the tests is in ${join(lab.folder, 'e2e.log')}`);
  await lab.run(`${command} > e2e.log 2>&1`, { cwd: lab.folder, env, limit: (MINUTES + 10) * 60_000 });

  const [report] = JSON.parse(readFileSync(join(lab.folder, 'e2e.json'), 'utf8'));
  return (report.SpecReports as readonly SpecReport[])
    .map(toResult)
    .filter(({ name }) => name.includes('[Conformance]'));
}

function toResult({ ContainerHierarchyTexts, LeafNodeText, State, Failure }: SpecReport): TestResult {
  const name = [...(ContainerHierarchyTexts ?? []), LeafNodeText].join(' ').replace(/ +/g, ' ').trim();
  if (State === 'passed') return { name, outcome: 'passed' };
  return State === 'skipped' ? { name, outcome: 'not run' } : { name, outcome: 'failed', message: Failure?.Message };
}
