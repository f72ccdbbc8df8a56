/**
 * What a new user does, with the packed package: the commands of the first tutorial, on Debian hosts, one of them used.
 * Each test starts where the one before has ended.
 */
import { existsSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';

import { textOf } from '../docs/guides';
import { blocksOf } from '../docs/page';
import { commandsOf } from '../docs/tutorial';
import type { Reader } from '../docs/tutorial';
import { CI_RELEASE } from '../judges/kubernetes/releases';
import { describeConformance } from '../judges/shared';
import { modeOf, pathsBelow } from '../support/folders';
import { inSequence } from '../support/steps';
import { expectHardened } from './hardening';
import { PRINT_STATE } from './host-state';
import { Journey, MASTERS, NODES, TUTORIAL } from './journey';
import { labJudges } from './releases';
import { deployEcho, waitForTraffic } from './traffic';

jest.setTimeout(1_200_000);

const USED = 'master-1';

describeConformance('the program from kvorum init on stock Debian', { judges: labJudges() }, () => {
  const journey = new Journey('init');
  const { lab, kubeconfig } = journey;
  const step = inSequence();
  let project: string;
  let home: string;
  let reader: Reader;
  let installed: string;
  const readStates = () => lab.execOn(NODES, PRINT_STATE);
  const readLog = () => readFileSync(join(project, 'kvorum.out/prod/apply.log'), 'utf8');
  const readLock = () => readFileSync(join(project, 'kvorum.lock.json'), 'utf8');

  beforeAll(async () => {
    await journey.start();
    await journey.bootUsed(USED);
    await journey.boot(...NODES.filter((name) => name !== USED));
    reader = journey.reader;
    ({ home, project } = reader);
  });
  afterAll(() => journey.stop());

  step("kvorum init writes a program, whose README has the tutorial's commands", async () => {
    await journey.init();
    const readme = readFileSync(join(project, 'README.md'), 'utf8');
    const commands = blocksOf(readme).flatMap(({ text }) => text.trim().split('\n'));
    expect(commands.filter((line) => !commandsOf(TUTORIAL).includes(line))).toEqual(['git add kvorum.lock.json']);
    journey.useMirrors();
    journey.edit(
      ['{ MachineOs }', '{ MachineOs, TimeSync }'],
      ["'10.0.0.11'", "'10.0.0.11', parts: [new TimeSync({ servers: ['10.0.0.1'] })]"],
    );
  });

  step('kvorum apply asks, creates the cluster, and leaves a verified backup and a lock', async () => {
    installed = await reader.follow(TUTORIAL, 'Install');
    expect(installed).toMatch(/Trust these keys\?[^]*Apply this to prod\?/);
    expect(pathsBelow(join(home, '.kvorum/backups/prod'))).toContainEqual(expect.stringMatching(/\/etcd\.db$/));
    expect(readLock()).toContain('master-2');
  });

  step("kvorum's README shows these commands, and lines of this output", () => {
    const commands = commandsOf('../README.md', 'Create a kubeadm cluster').trim().split('\n');
    expect(
      commandsOf(TUTORIAL)
        .split('\n')
        .filter((line) => commands.includes(line)),
    ).toEqual(commands);
    const linesOf = (text: string) =>
      stripVTControlCharacters(text)
        .replace(/\d+ s\)/g, 'N s)')
        .trim()
        .split(/[\r\n]+/);
    const shown = linesOf(blocksOf(textOf('../README.md')).find(({ language }) => language === 'text')!.text);
    expect([...new Set(linesOf(installed))].filter((line) => shown.includes(line))).toEqual(shown);
  });

  step('the log has no secret', () => {
    const log = readLog();
    expect(log).toContain('master-0: created the cluster');
    expect(log).not.toMatch(/PRIVATE KEY|\b[a-z0-9]{6}\.[a-z0-9]{16}\b/);
  });

  step('the kubeconfig is a private file with the virtual address, and all nodes are Ready', async () => {
    const output = await reader.follow(TUTORIAL, 'Connect');
    for (const node of NODES) expect(output).toMatch(new RegExp(`^${node} +Ready .* v${CI_RELEASE}`, 'm'));
    expect(modeOf(kubeconfig)).toBe('0600');
    expect(readFileSync(kubeconfig, 'utf8')).toContain('https://10.0.0.100:7445');
  });

  step('the second backup is verified, and the commit has the lock and no key', async () => {
    expect(await reader.follow(TUTORIAL, 'Verify the backup')).toContain('No problems found');
    expect(pathsBelow(join(home, '.kvorum/backups/prod')).filter((path) => path.endsWith('/etcd.db'))).toHaveLength(2);
    const output = await reader.follow(TUTORIAL, 'Commit the program and the lock');
    expect(output).toContain('kvorum.lock.json');
    expect(output).not.toMatch(/secrets|kvorum\.out/);
  });

  step('Pods reach each other across nodes, a Service and DNS', async () => {
    await deployEcho(lab, kubeconfig);
    await waitForTraffic(lab, kubeconfig, NODES);
  });

  step('is hardened: file permissions, flags, verified kubelets, seccomp and Pod Security', async () => {
    await expectHardened(lab, kubeconfig, { masters: MASTERS, workers: ['worker-0'] });
  });

  step('the used host keeps chrony, has got CA certificates, and only one master has the virtual IP', async () => {
    const used = lab.host(USED);
    expect(await used.exec('chronyc -n sources')).toContain('10.0.0.1');
    expect(await used.exec('cat /etc/ssl/certs/ca-certificates.crt')).toContain('BEGIN CERTIFICATE');
    expect(await used.exec('cat /etc/keepalived/interface.conf')).toBe('interface enp2s0\n');
    expect(await journey.findHolders()).toHaveLength(1);
  });

  step('CoreDNS runs on two nodes', async () => {
    const { items } = JSON.parse(await journey.kubectl('-n kube-system get pods -l k8s-app=kube-dns -o json'));
    const staying = items.filter((pod: any) => pod.metadata.deletionTimestamp === undefined);
    expect(new Set(staying.map((pod: any) => pod.spec.nodeName)).size).toBe(2);
  });

  step('a second kvorum apply changes and restarts nothing', async () => {
    const before = [await readStates(), readLock()];
    expect(await reader.type('npx kvorum apply')).not.toContain('Apply this');
    expect([await readStates(), readLock()]).toEqual(before);
  });

  step('without the lock, kvorum apply creates nothing, and offers to adopt the cluster', async () => {
    const before = await readStates();
    renameSync(join(project, 'kvorum.lock.json'), join(home, 'lock'));
    expect(await reader.type('! npx kvorum apply --yes < /dev/null')).toMatch(/No new cluster is created[^]*--adopt/);
    expect(existsSync(join(project, 'kvorum.lock.json'))).toBe(false);
    expect(await readStates()).toEqual(before);
    renameSync(join(home, 'lock'), join(project, 'kvorum.lock.json'));
  });

  step('the scheduled backup from the manifests has worked', () => {
    expect(readLog()).toMatch(/The backup etcd-backup-\S+ has succeeded/);
  });
});
