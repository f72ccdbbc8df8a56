/** How `kvorum apply` waits for what a module depends on. Shell commands stand in for kubectl. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { ApplyRun } from '../../lib/tools/apply/apply-run';
import { runTasks } from '../../lib/tools/apply/tasks/run-tasks';
import { freshFolder } from '../support/folders';

const DENIED = 'admission webhook "module-configs" denied the request:';
const DISABLED = `${DENIED} the 'sds-local-volume' module depends on disabled module(s): sds-node-configurator`;
const NO_KIND = 'no matches for kind "LocalStorageClass"';

const folder = freshFolder();
let log: string;

/** Sends two files. The first one fails with an error until the second has been sent. */
function apply(
  error: string,
  { kind = 'ModuleConfig', appliesSecrets = false, seconds = 60, second = 'touch sent' } = {},
) {
  log = '';
  const path = join(folder(), 'objects.yaml');
  writeFileSync(path, JSON.stringify({ apiVersion: 'deckhouse.io/v1alpha1', kind, metadata: { name: 'a' } }));
  writeFileSync(join(folder(), 'error'), `${error}, in {"password": "hunter2"}\n`);
  const commands = ['test -e sent || ! cat error', second].map((line) => ({
    words: ['bash', '-c', `cd "$0" && ${line}`, folder()],
    appliesSecrets,
  }));
  const run = {
    log: {
      write: (text: string) => (log += text),
      during: (_label: string, _hosts: unknown, work: () => unknown) => work(),
    },
    journal: new Map(),
    steps: { begin: () => 'apply' },
    locks: {},
    skippedHosts: { withUnplannedWork: () => [] },
    cluster: {},
    options: { invocation: {} },
    checkOutput: jest.fn(),
    holdMasters: jest.fn(),
    waitLimit: () => seconds,
  };
  const manifests = [{ path, isSecret: appliesSecrets }];
  return runTasks(run as unknown as ApplyRun, [
    {
      id: 'apply',
      title: 'Apply',
      delivers: 'manifest',
      isManual: false,
      hosts: [],
      hints: [],
      needs: [],
      commands,
      manifests,
    },
  ]);
}

it.each([
  DISABLED,
  `${DENIED} 'sds-node-configurator' is not deployed`,
  `${DENIED} the 'slow' module policy does not exist`,
  `${DENIED} the 'own' module source is an unavailable source for the 'a' module`,
  `${DENIED} the 'a' module not found`,
  NO_KIND,
])('sends the later files and tries again, without quoting a secret, after: %s', async (error) => {
  await apply(error, { appliesSecrets: true });
  expect(log.match(/\w+(?: -e)? sent/g)).toEqual(['test -e sent', 'touch sent', 'test -e sent']);
  expect(log).not.toContain('hunter2');
});

it("gives up with the server's reason if the dependency never comes", async () => {
  await expect(apply(DISABLED, { second: 'true', seconds: 0.2 })).rejects.toThrow('sds-node-configurator');
});

it('does not wait after another rejection, or because of a warning', async () => {
  await expect(apply(`Warning: the 'a' module not found\n${DENIED} invalid settings`)).rejects.toThrow(
    'invalid settings',
  );
  expect(log).not.toContain('Trying again');
});

it('keeps the order of files that have no modules', async () => {
  await expect(apply(NO_KIND, { kind: 'User', seconds: 0.2 })).rejects.toThrow(NO_KIND);
  expect(log).not.toContain('touch sent');
});
