/** The Deckhouse tutorial and later changes. etcd and the API server are real; Deckhouse, Docker and dhctl are stand-ins. */
import { mkdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { DeckhouseRelease } from 'kvorum/deckhouse';
import type { ShapeHost } from 'kvorum/operations';

import { expectWhole } from '../../conformance/runbooks/runbooks-on-etcd';
import { PEM } from '../../deckhouse/keys';
import { edit, Reader } from '../../docs/tutorial';
import { TestCa } from '../../judges/certificates';
import { provideAdminConf, startComponents } from '../../judges/deckhouse/installed-master';
import { InstallerContainer, SSH_TO_NEW_MASTER } from '../../judges/deckhouse/installer-container';
import { DECKHOUSE, platformNeeds } from '../../judges/deckhouse/release';
import { StaticGroups } from '../../judges/deckhouse/static-groups';
import type { StaticPlatform } from '../../judges/deckhouse/static-platform';
import { HOSTS } from '../../judges/etcd/etcd-hosts';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { newFolder, pathsBelow, removeFolder } from '../../support/folders';
import { inSequence } from '../../support/steps';

const PAGE = 'start/deckhouse.md';
const RELEASE = DeckhouseRelease.of(DECKHOUSE).patchVersion;
const APPLY = 'npx kvorum apply --yes --wait 120';
const MASTERS = HOSTS.slice(0, 3);
const WORKER = HOSTS[3]!;
const NEW_WORKER = HOSTS[4]!;
const entryOf = ({ name, address }: ShapeHost): string => `{ name: '${name}', address: '${address}' }`;

describeConformance('the journey "deckhouse"', platformNeeds, () => {
  const certificates = newFolder();
  let platform: StaticPlatform;
  let reader: Reader;
  let docker: InstallerContainer;
  const step = inSequence();

  /** Applies the edited program, and commits it. */
  async function apply(): Promise<void> {
    expect(await reader.type(APPLY)).toContain('No problems found');
    expect(await reader.type("npx kvorum plan\ngit commit -am 'Change the cluster'")).toContain('nothing changes');
  }

  /** Runs a command that must exit with a code. */
  const fail = (command: string, code: number): Promise<string> =>
    reader.type(`code=0; ${command} 2>&1 || code=$?; [ $code = ${code} ]`);
  const nodes = async (): Promise<readonly string[]> =>
    (await reader.type('kubectl get nodes -o name')).match(/(?<=node\/).+/g) ?? [];

  beforeAll(async () => {
    const ca = await TestCa.make(certificates);
    platform = await StaticGroups.start(DECKHOUSE, ca.certificate);
    const { hosts } = platform;
    for (const name of ['etcd-2', 'etcd-3', WORKER.name, 'etcd-9']) await platform.newMachine(name);
    await hosts.shell('etcd-9', 'hostname etcd-1');
    for (const name of ['etcd-9', WORKER.name]) await hosts.shell(name, 'rm /etc/kubernetes/admin.conf');
    await provideAdminConf(platform, ca);
    await startComponents(
      platform,
      MASTERS.map(({ name }) => name),
    );

    await startComponents(platform, [WORKER.name], 'kubelet');

    const home = join(hosts.folder, 'operator');
    rmSync(join(home, '.kube'), { recursive: true });
    mkdirSync(join(home, '.ssh'), { recursive: true });
    for (const key of ['id_ed25519', 'kvorum-prod']) writeFileSync(join(home, '.ssh', key), PEM, { mode: 0o600 });
    docker = new InstallerContainer(join(home, 'docker'), `registry.deckhouse.io/deckhouse/ce/install:v${RELEASE}`);
    // The stand-in gives every machine an admin.conf, which a real one gets only when it joins.
    const conf = '/etc/kubernetes/admin.conf';
    const others = MASTERS.slice(1);
    for (const { name } of others) await hosts.shell(name, `mv ${conf} ${conf}.later`);
    const moves = others.map(({ address }) => `${hosts.folder}/ssh ${address} 'mv ${conf}.later ${conf}'`);
    docker.write('whole-install', ['#!/bin/bash -e', ...moves, `touch ${docker.folder}/installed`].join('\n'));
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

  step('a worker with the remains of another cluster stops the installation before dhctl starts', async () => {
    await reader.follow(PAGE, 'Create the program');
    edit(
      reader.program,
      [/DeckhouseRelease\.of\('.*'\)/, `DeckhouseRelease.of('${RELEASE}')`],
      ['10.0.0.0/24', '10.77.0.0/24'],
      ...MASTERS.map(
        ({ name, address }, i) =>
          [`'master-${i}', address: '10.0.0.1${i}'`, `'${name}', address: '${address}'`] as const,
      ),
      ["{ name: 'worker-0', address: '10.0.0.20' }", entryOf(WORKER)],
    );
    await reader.follow(PAGE, 'Install', (commands) => commands.replace(/^npx .*/m, ''));
    await platform.hosts.shell(WORKER.name, 'mkdir /var/lib/bashible');
    expect(await fail(APPLY, 1)).toContain(`${WORKER.name} has /var/lib/bashible`);
    expect(docker.lines('deeds')).toEqual([]);
    await platform.hosts.shell(WORKER.name, 'rmdir /var/lib/bashible');
  });

  step('dhctl is interrupted halfway, and exits with 0', async () => {
    const begin = `${platform.hosts.folder}/ssh 10.77.0.19 'mkdir /var/lib/bashible'`;
    docker.write('install', `#!/bin/bash\n${begin} && kill -TERM $PPID`);
    expect(await fail(APPLY, 1)).toContain('dhctl was interrupted');
  });

  step('the tutorial ends with four nodes, a verified backup and a committed lock', async () => {
    renameSync(join(docker.folder, 'whole-install'), join(docker.folder, 'install'));
    await reader.follow(PAGE, 'Install', (commands) => commands.replace('kvorum apply', '$& --yes --wait 120'));
    expect(docker.lines('deeds')).toEqual([expect.stringMatching(/^create /), 'continue']);

    const output = await reader.follow(PAGE, 'Connect, and verify the backup');
    for (const { name } of [...MASTERS, WORKER]) expect(output).toMatch(new RegExp(`^${name} +Ready `, 'm'));
    expect(
      pathsBelow(join(reader.home, '.kvorum/backups/prod')).filter((path) => path.endsWith('/etcd.db')),
    ).toHaveLength(2);
    expect(await reader.follow(PAGE, 'Commit the program and the lock')).toContain('kvorum.lock.json');
  });

  step('goes from three masters to one, which keeps the data', async () => {
    await platform.hosts.etcdctl('etcd-1', 'put', 'kept', 'there');
    edit(reader.program, ['replicas: 3', 'replicas: 1'], [/.*'etcd-2'.*\n.*'etcd-3'.*\n/, '']);
    await apply();
    await expectWhole(platform.hosts, ['etcd-1']);
    expect(await nodes()).toEqual(['etcd-1', WORKER.name]);
    expect(await platform.valueOf(['nodegroup', 'master'], '.spec.staticInstances.count')).toBe('0');
  });

  step('goes back to three masters', async () => {
    const entries = MASTERS.slice(1).map(entryOf).join(', ');
    edit(
      reader.program,
      ['replicas: 1', 'replicas: 3'],
      ['bootstrapped: true },', `bootstrapped: true }, ${entries},`],
    );
    await apply();
    await expectWhole(
      platform.hosts,
      MASTERS.map(({ name }) => name),
    );
  });

  step('a new worker that does not join is named with its phase, by apply and by status.sh', async () => {
    edit(reader.program, [entryOf(WORKER), `${entryOf(WORKER)}, ${entryOf(NEW_WORKER)}`]);
    const hasty = 'npx kvorum apply --yes --wait 1';
    expect(await fail(hasty, 1)).toContain(`${NEW_WORKER.name} is not a node yet`);
    await until('Deckhouse tries to log in', async () => {
      return (
        (await platform.valueOf(['staticinstance', NEW_WORKER.name], '.status.currentStatus.phase')) === 'Bootstrapping'
      );
    });
    const phase = new RegExp(`${NEW_WORKER.name}\\b.*Bootstrapping`);
    // This run has no row left in its plan.
    expect(await fail(hasty, 1)).toMatch(phase);
    expect(await fail('npx kvorum status', 4)).toMatch(phase);
  });

  step('the wait for that worker does not let a risky change pass the health check', async () => {
    const setting = 'controlPlaneManager: { failedNodePodEvictionTimeoutSeconds: 90 }, cni:';
    edit(reader.program, ['cni:', setting]);
    expect(await fail(APPLY, 1)).toContain('the change is risky, and the cluster is not healthy');
    edit(reader.program, [setting, 'cni:']);
  });

  step('apply is done once it has joined', async () => {
    await platform.newMachine(NEW_WORKER.name);
    await startComponents(platform, [NEW_WORKER.name], 'kubelet');
    await apply();
    expect(await nodes()).toEqual([...MASTERS, WORKER, NEW_WORKER].map(({ name }) => name));
  });

  step('changes a module setting', async () => {
    edit(reader.program, ['cni:', 'controlPlaneManager: { failedNodePodEvictionTimeoutSeconds: 120 },\n      cni:']);
    await apply();
    const field = '.spec.settings.failedNodePodEvictionTimeoutSeconds';
    expect(await platform.valueOf(['moduleconfig', 'control-plane-manager'], field)).toBe('120');
  });
});
