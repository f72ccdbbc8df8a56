/** `drainWatches` is a new default: programs without it keep their API servers, and get a warning. */
import { ClusterApp } from 'kvorum';
import type { KubeadmProps } from 'kvorum/kubeadm';

import { isTracked } from '../../lib/changes/lock/tracked-fields';
import type { Program } from '../cluster/changed-programs';
import { adopted, changed, outputOf } from '../cluster/changed-programs';
import { foundOf } from '../support/findings';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { kubeadm, lab } from './clusters';

const FLAG = 'shutdown-watch-termination-grace-period';
const OWN = { extraArgs: { apiServer: { [FLAG]: '2s' } } };
const folder = freshFolder();
silentStderr();

const distribution = (props: object) => kubeadm({ drainWatches: undefined, ...props } as unknown as KubeadmProps);
function program(props: Partial<KubeadmProps>): Program {
  return (app) => void lab(app, distribution(props));
}

test.each([
  [{}, [], 1],
  [{ drainWatches: false }, [], 0],
  [{ drainWatches: true }, ['5s'], 0],
  [OWN, ['2s'], 0],
  [{ ...OWN, drainWatches: true }, ['2s'], 0],
])('%j gives the values %j, and %d warnings', (props, values, warnings) => {
  const app = ClusterApp.forTesting();
  const config = JSON.stringify(lab(app, distribution(props)).machine('master01').toButane());
  app.synth();
  expect([...new Set(config.match(new RegExp(`(?<=${FLAG}\\D+)\\d+s`, 'g')))]).toEqual(values);
  expect(foundOf(app, 'KV6642')).toHaveLength(warnings);
});

test('a running cluster gets the flag from its runbook, and not from a repair before that', () => {
  const { code, app } = changed(program({ drainWatches: true }), adopted(program({}), folder()));
  expect(code).toBe(3);
  expect(outputOf(app, 'lab/runbooks/reconfigure-control-plane.sh')).toContain(FLAG);
  expect(outputOf(app, 'lab/runbooks/repair-host.sh')).not.toContain(FLAG);
});

test('false changes nothing in a running cluster', () => {
  expect(changed(program({ drainWatches: false }), adopted(program({}), folder())).code).toBe(0);
});

test('a lock from before the option counts as not having it', () => {
  expect(isTracked({ tracked: { kubeadm: [] } }, 'kubeadm', 'drainWatches')).toBe(true);
});
