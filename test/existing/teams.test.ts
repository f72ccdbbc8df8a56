/** The configuration files of invented teams, in varied styles and with objects that the library has no class for. */
import { basename, join } from 'node:path';

import { kvorum } from '../cli/kvorum';
import { freshFolder } from '../support/folders';

interface ImportReport {
  readonly outcomes: readonly { readonly subject: string; readonly result: string }[];
  readonly obstacle?: unknown;
}

const folder = freshFolder();

it.each([
  ['deckhouse', ['--deckhouse=1.73'], ['control-plane-manager', 'global', 'haproxy.cfg']],
  ['kubeadm', [1, 2, 3].map((i) => `--master=cp${i}=10.40.0.1${i}`), ['ClusterConfiguration']],
  ['kubeadm-guide', [], []],
  ['kubespray', [1, 2, 3].map((i) => `--master=node${i}=10.60.0.1${i}`), []],
])('checks and imports the files of a %s cluster', (team, args, expectedChanges) => {
  const files = join(__dirname, 'teams', team);
  expect(kvorum('check', files).code).toBe(0);

  const { out, err } = kvorum('import', '--json', '--into', join(folder(), 'prod'), files, ...args);
  expect(err).toBe('');
  const { outcomes, obstacle } = JSON.parse(out) as ImportReport;
  expect(obstacle).toBeUndefined();
  const changes = outcomes.filter(({ result }) => result === 'different' || result === 'added');
  expect(changes.map(({ subject }) => basename(subject)).sort()).toEqual(expectedChanges);
});
