/** The Deckhouse tutorial and later changes. etcd and the API server are real; Deckhouse, Docker and dhctl are stand-ins. */
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { expectWhole } from '../../conformance/runbooks/runbooks-on-etcd';
import { PEM } from '../../deckhouse/keys';
import { edit, Reader } from '../../docs/tutorial';
import { TestCa } from '../../judges/certificates';
import { provideAdminConf, startComponents } from '../../judges/deckhouse/installed-master';
import { InstallerContainer, SSH_TO_NEW_MASTER } from '../../judges/deckhouse/installer-container';
import { DECKHOUSE, platformNeeds } from '../../judges/deckhouse/release';
import { StaticPlatform } from '../../judges/deckhouse/static-platform';
import { HOSTS } from '../../judges/etcd/etcd-hosts';
import { describeConformance } from '../../judges/shared';
import { newFolder, pathsBelow, removeFolder } from '../../support/folders';
import { inSequence } from '../../support/steps';

const PAGE = 'start/deckhouse.md';
const APPLY = 'npx kvorum apply --yes --wait 120';
const MASTERS = HOSTS.slice(0, 3);

describeConformance('the journey "deckhouse"', platformNeeds, () => {
  const certificates = newFolder();
  let platform: StaticPlatform;
  let reader: Reader;
  const step = inSequence();

  /** Applies the edited program, and commits it. */
  async function apply(): Promise<void> {
    expect(await reader.type(APPLY)).toContain('No problems found');
    expect(await reader.type("npx kvorum plan\ngit commit -am 'Change the cluster'")).toContain('nothing changes');
  }

  beforeAll(async () => {
    TestCa.days = 365;
    const ca = await TestCa.make(certificates);
    platform = await StaticPlatform.start(DECKHOUSE, ca.certificate);
    const { hosts } = platform;
    for (const name of ['etcd-2', 'etcd-3', 'etcd-9']) await platform.newMachine(name);
    await hosts.shell('etcd-9', 'rm /etc/kubernetes/admin.conf');
    await provideAdminConf(platform, ca);
    await startComponents(
      platform,
      MASTERS.map(({ name }) => name),
    );

    const home = join(hosts.folder, 'operator');
    rmSync(join(home, '.kube'), { recursive: true });
    mkdirSync(join(home, '.ssh'), { recursive: true });
    writeFileSync(join(home, '.ssh/id_ed25519'), PEM, { mode: 0o600 });
    const docker = new InstallerContainer(
      join(home, 'docker'),
      `registry.deckhouse.io/deckhouse/ce/install:v${DECKHOUSE}.0`,
    );
    // The stand-in gives every machine an admin.conf, which a real one gets only when it joins.
    const conf = '/etc/kubernetes/admin.conf';
    const others = MASTERS.slice(1);
    for (const { name } of others) await hosts.shell(name, `mv ${conf} ${conf}.later`);
    const moves = others.map(({ address }) => `${hosts.folder}/ssh ${address} 'mv ${conf}.later ${conf}'`);
    docker.write('install', ['#!/bin/bash -e', ...moves, `touch ${docker.folder}/installed`].join('\n'));
    docker.write('programs/ssh', SSH_TO_NEW_MASTER);
    symlinkSync(hosts.kubectl!, join(docker.programs, 'kubectl'));
    reader = new Reader(home, async (script) => {
      const file = hosts.write(
        'typed',
        `export PATH=${docker.programs}:$PATH; unset KVORUM_KUBECTL KVORUM_SSH\n${script}`,
      );
      const { code, stdout, stderr } = await hosts.operate(file, [], '');
      if (code !== 0) throw new Error(`exit code ${code}\n${stdout}${stderr}`);
      return stdout;
    });
  });
  afterAll(async () => {
    removeFolder(certificates);
    await platform.stop();
  });

  step('the tutorial ends with three nodes, a verified backup and a committed lock', async () => {
    await reader.follow(PAGE, 'Create the program');
    edit(
      reader.program,
      [/DeckhouseRelease\.of\('.*'\)/, `DeckhouseRelease.of('${DECKHOUSE}')`],
      ['10.0.0.0/24', '10.77.0.0/24'],
      ...MASTERS.map(
        ({ name, address }, i) =>
          [`'master-${i}', address: '10.0.0.1${i}'`, `'${name}', address: '${address}'`] as const,
      ),
    );
    await reader.follow(PAGE, 'Install', (commands) => commands.replace('kvorum apply', '$& --yes --wait 120'));

    const output = await reader.follow(PAGE, 'Connect, and verify the backup');
    for (const { name } of MASTERS) expect(output).toMatch(new RegExp(`^${name} +Ready `, 'm'));
    expect(
      pathsBelow(join(reader.home, '.kvorum/backups/prod')).filter((path) => path.endsWith('/etcd.db')),
    ).toHaveLength(2);
    expect(await reader.follow(PAGE, 'Commit the program and the lock')).toContain('kvorum.lock.json');
  });

  step('changes a module setting', async () => {
    edit(reader.program, ['cni:', 'controlPlaneManager: { failedNodePodEvictionTimeoutSeconds: 120 },\n      cni:']);
    await apply();
    const field = '.spec.settings.failedNodePodEvictionTimeoutSeconds';
    expect(await platform.valueOf(['moduleconfig', 'control-plane-manager'], field)).toBe('120');
  });

  step('goes from three masters to one, which keeps the data', async () => {
    await platform.hosts.etcdctl('etcd-1', 'put', 'kept', 'there');
    edit(reader.program, ['replicas: 3', 'replicas: 1'], [/.*'etcd-2'.*\n.*'etcd-3'.*\n/, '']);
    // apply deletes no object, but prints the command.
    const output = await reader.type(`${APPLY} || [ $? = 2 ]`);
    await reader.type(/kubectl delete sshcredentials .*/.exec(output)![0]);
    await apply();
    await expectWhole(platform.hosts, ['etcd-1']);
    expect(await reader.type('kubectl get nodes -o name')).toBe('node/etcd-1\n');
  });
});
