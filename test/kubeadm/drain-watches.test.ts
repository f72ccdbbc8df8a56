import { ClusterApp } from 'kvorum';
import type { KubeadmProps } from 'kvorum/kubeadm';

import { isTracked } from '../../lib/changes/lock/tracked-fields';
import type { Program } from '../cluster/changed-programs';
import { adopted, changed, outputOf } from '../cluster/changed-programs';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { kubeadm, lab } from './clusters';

const FLAG = 'shutdown-watch-termination-grace-period';
const OWN = { extraArgs: { apiServer: { [FLAG]: '2s' } } };
const folder = freshFolder();
silentStderr();

function program(props: Partial<KubeadmProps>): Program {
  return (app) => void lab(app, kubeadm(props));
}

test.each([
  [{}, ['5s']],
  [{ drainWatches: false }, []],
  [OWN, ['2s']],
])('%j gives the values %j', (props, values) => {
  const app = ClusterApp.forTesting();
  const config = JSON.stringify(lab(app, kubeadm(props)).machine('master01').toButane());
  app.synth();
  expect([...new Set(config.match(new RegExp(`(?<=${FLAG}\\D+)\\d+s`, 'g')))]).toEqual(values);
});

test('a running cluster gets the flag from its runbook, and not from a repair before that', () => {
  const { code, app } = changed(program({}), adopted(program({ drainWatches: false }), folder()));
  expect(code).toBe(3);
  expect(outputOf(app, 'lab/runbooks/reconfigure-control-plane.sh')).toContain(FLAG);
  expect(outputOf(app, 'lab/runbooks/repair-host.sh')).not.toContain(FLAG);
});

test('a lock from before the option counts as not having it', () => {
  expect(isTracked({ tracked: { kubeadm: [] } }, 'kubeadm', 'drainWatches')).toBe(true);
});
