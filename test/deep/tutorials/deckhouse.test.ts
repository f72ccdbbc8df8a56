/** The Deckhouse tutorial with real etcd and a real API server, and stand-ins for Deckhouse, Docker and dhctl. */
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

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

const PAGE = 'start/deckhouse.md';
const MASTERS = HOSTS.slice(0, 3);

describeConformance('the Deckhouse tutorial', platformNeeds, () => {
  const certificates = newFolder();
  let platform: StaticPlatform;
  let reader: Reader;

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
      const file = hosts.write('typed', `export PATH=${docker.programs}:$PATH; unset KVORUM_KUBECTL\n${script}`);
      const { code, stdout, stderr } = await hosts.operate(file, [], '');
      if (code !== 0) throw new Error(`exit code ${code}\n${stdout}${stderr}`);
      return stdout;
    });
  });
  afterAll(async () => {
    removeFolder(certificates);
    await platform.stop();
  });

  test('ends with three nodes, a verified backup and a committed lock', async () => {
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
});
