/** The Yandex Cloud tutorial with Terraform and the test provider, as far as the machines. Each test continues the one before. */
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { edit, Reader } from '../../docs/tutorial';
import { must } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { Terraform, terraformJudges, terraformNeeds } from '../../judges/terraform';
import { SSH_KEY } from '../../machine/cloud-clusters';
import { newFolder, removeFolder } from '../../support/folders';
import { NO_ANSWER } from '../infrastructures/kubeadm-program';

const PAGE = 'start/yandex-cloud.md';
const ISOLATED_HOST = join(__dirname, '../../conformance/cli/isolated-host.sh');

describeConformance('the Yandex Cloud tutorial', { ...terraformNeeds, root: true }, () => {
  const home = newFolder();
  let terraform: Terraform;
  let reader: Reader;
  const changes = (action: string): readonly string[] =>
    terraform
      .journal()
      .filter((change) => change.phase === 'end' && change.action === action)
      .map(({ type, name }) => `${type} ${name}`)
      .sort();

  beforeAll(() => {
    terraform = new Terraform();
    for (const folder of ['bin', '.ssh']) mkdirSync(join(home, folder));
    writeFileSync(join(home, '.ssh/id_ed25519.pub'), SSH_KEY);
    writeFileSync(join(home, 'bin/yc'), '#!/bin/sh\n[ "$*" = "iam create-token" ] && echo t1.token\n', { mode: 0o755 });
    for (const name of ['ssh', 'no-answer']) writeFileSync(join(home, 'bin', name), NO_ANSWER, { mode: 0o755 });
    symlinkSync(judge(terraformJudges[0]!), join(home, 'bin/terraform'));
    // Nothing may contact the addresses of the machines.
    const unreachable = { KVORUM_REACH: 'no-answer', KVORUM_KUBECTL: 'no-answer', KVORUM_LIMIT: '0' };
    const env = { ...terraform.env, ...unreachable, PATH: `${join(home, 'bin')}:${process.env.PATH}` };
    reader = new Reader(home, (script) => must('bash', ['-c', `exec 2>&1\n${script}`], { env, limit: 1_200_000 }));
  });
  afterAll(() => {
    terraform.stop();
    removeFolder(home);
  });

  test('the program has the values that the page names, and needs the quota that it states', async () => {
    const output = await reader.follow(PAGE, 'Create the program');
    expect(Number(/KV7121[^]*?given: +(\d+) GB/.exec(output)![1])).toBeLessThanOrEqual(400);
    edit(
      reader.program,
      [/operators = .*/, "operators = ['192.0.2.0/24'];"],
      [/bucket: .*/, "bucket: 'state',"],
      [/folderId = .*/, "folderId = 'b1g4c2a3g6vkffp3qacq';"],
      // There is no Object Storage here.
      [/backend: [^]*?\n {6}\},/, ''],
    );
    await reader.type('npm run synth');
  });

  test('the script creates the machines, and prints their addresses', async () => {
    const output = await reader.follow(PAGE, 'Create the machines');
    expect(changes('create').filter((change) => change.includes('compute_instance'))).toHaveLength(6);
    for (const name of ['api_address', 'public_address']) expect(output).toContain(name);
  });

  test('kvorum apply creates no cluster while the masters do not answer, because they may have one', async () => {
    const output = await reader.follow(PAGE, 'Install', (commands) =>
      commands
        .replaceAll(/\w+_ADDRESS/g, '127.0.0.1')
        .replace(/^(ssh|npx) /gm, '! $&')
        .replace('kvorum apply', '$& --yes --wait 1'),
    );
    expect(output).toContain('already has master-0, master-1, master-2. No new cluster is created.');
  });

  test('it offers to create the cluster once they answer, and have no data', async () => {
    await reader.type('mkdir -p ~/masters/10.0.{0.10,128.11,192.12}/{etc,run,var/lib,var/log,usr/local}');
    const output = await reader.type(`! MASTERS=~/masters KVORUM_SSH=${ISOLATED_HOST} npx kvorum apply`);
    expect(output).toMatch(/Create the cluster over SSH[^]*To go on, add --yes/);
    expect(output).not.toContain('adopt');
  });

  test('the commands that kvorum destroy prints destroy every resource', async () => {
    const commands = await reader.type('npx kvorum destroy 2> /dev/null || [ $? = 2 ]');
    await reader.type(commands.replace(/ destroy$/gm, '$& <<< yes'));
    expect(changes('delete')).toEqual(changes('create'));
  });
});
