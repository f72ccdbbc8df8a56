/**
 * What a new user does, with the packed package: the commands of the first tutorial, on unmodified Debian hosts.
 * Each test starts where the one before has ended.
 */
import { existsSync, mkdirSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';

import { blocksOf } from '../docs/page';
import { commandsOf, edit, Reader } from '../docs/tutorial';
import { CI_RELEASE } from '../judges/kubernetes/releases';
import { describeConformance } from '../judges/shared';
import { checkout } from '../package/built';
import { EmptyRepo } from '../package/empty-repo';
import { modeOf, pathsBelow } from '../support/folders';
import { tell } from '../support/stderr';
import { expectHardened } from './hardening';
import { PRINT_STATE } from './host-state';
import { Lab } from './lab';
import { labJudges } from './releases';
import { checkTraffic, deployEcho, kubectl, waitForTraffic } from './traffic';

jest.setTimeout(1_200_000);

// The lab takes the subnet of the program's example addresses, so not even those have to change.
const lab = Lab.forSuite('init', '10.0.0');
const HOSTS = { 'master-0': 10, 'master-1': 11, 'master-2': 12, 'worker-0': 20 };
const NODES = Object.keys(HOSTS);
const PAGE = 'start/kubeadm.md';

/** Sets the Kubernetes version and the mirrors. */
function adaptProgram(file: string): void {
  const { releaseMirror, registryMirrors } = lab.servers;
  edit(
    file,
    [/KubernetesVersion\.of\('.*'\)/, `KubernetesVersion.of('${CI_RELEASE}')`],
    ['KubernetesPrograms.release()', `KubernetesPrograms.release({ mirror: '${releaseMirror}' })`],
    ['containerdPackage()', `containerdPackage({ mirrors: ${JSON.stringify(registryMirrors)} })`],
  );
}

/** Runs a script on a terminal, answers two questions with yes, and returns what the terminal shows. */
async function runOnTerminal(script: string): Promise<string> {
  const terminal = `printf 'yes\\nyes\\n' | script --quiet --return --command 'bash -c "$SCRIPT"' /dev/null`;
  const { code, stdout, stderr } = await lab.run(terminal, { env: { SHELL: '/bin/bash', SCRIPT: script } });
  tell(`${script}\n${stdout}${stderr}`);
  if (code !== 0) throw new Error(`exit code ${code}:\n${stdout}${stderr}`);
  return stdout;
}

describeConformance('the program from kvorum init on stock Debian', { judges: labJudges() }, () => {
  let repo: EmptyRepo;
  let project: string;
  let home: string;
  let kubeconfig: string;
  let reader: Reader;
  const readStates = () => Promise.all(lab.hosts.map((host) => host.exec(PRINT_STATE)));
  const readLock = () => readFileSync(join(project, 'kvorum.lock.json'), 'utf8');

  beforeAll(async () => {
    const { dependencies } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8'));
    repo = new EmptyRepo(['cdk8s', 'constructs', ...Object.keys(dependencies)]);
    repo.recordOrigin();
    home = join(repo.folder, 'home');
    mkdirSync(home);
    reader = new Reader(home, runOnTerminal, join(repo.folder, 'node_modules/kvorum'));
    project = reader.project;
    kubeconfig = join(home, '.kvorum/prod.conf');

    await lab.up();
    await lab.addStockHosts(HOSTS);
    // The backup needs a quarter of its disk to be free, and the hosts' disk is this machine's.
    for (const host of lab.hosts) await host.exec('mount --mkdir --types tmpfs backups /var/backups/etcd');
  });
  afterAll(async () => {
    await lab.down();
    repo.remove();
  });

  it("kvorum init writes a program, whose README has the tutorial's commands", async () => {
    await reader.follow(PAGE, 'Create the program');
    const readme = readFileSync(join(project, 'README.md'), 'utf8');
    const commands = blocksOf(readme).flatMap(({ text }) => text.trim().split('\n'));
    expect(commands.filter((line) => !commandsOf(PAGE).includes(line))).toEqual(['git add kvorum.lock.json']);
    adaptProgram(reader.program);
    await reader.follow(PAGE, 'Create the keys');
  });

  it('kvorum apply asks, creates the cluster, and leaves a verified backup and a lock', async () => {
    expect(await reader.follow(PAGE, 'Install')).toMatch(/Trust these keys\?[^]*Apply this to prod\?/);
    expect(pathsBelow(join(home, '.kvorum/backups/prod'))).toContainEqual(expect.stringMatching(/\/etcd\.db$/));
    expect(readLock()).toContain('master-2');
  });

  it('the log has no secret', () => {
    const log = readFileSync(join(project, 'kvorum.out/prod/apply.log'), 'utf8');
    expect(log).toContain('master-0: created the cluster');
    expect(log).not.toMatch(/PRIVATE KEY|\b[a-z0-9]{6}\.[a-z0-9]{16}\b/);
  });

  it('the kubeconfig is a private file with the virtual address, and all nodes are Ready', async () => {
    const output = await reader.follow(PAGE, 'Connect');
    for (const node of NODES) expect(output).toMatch(new RegExp(`^${node} +Ready .* v${CI_RELEASE}`, 'm'));
    expect(modeOf(kubeconfig)).toBe('0600');
    expect(readFileSync(kubeconfig, 'utf8')).toContain('https://10.0.0.100:8443');
  });

  it('the second backup is verified, and the commit has the lock and no key', async () => {
    expect(await reader.follow(PAGE, 'Verify the backup')).toContain('No problems found');
    expect(pathsBelow(join(home, '.kvorum/backups/prod')).filter((path) => path.endsWith('/etcd.db'))).toHaveLength(2);
    const output = await reader.follow(PAGE, 'Commit the program and the lock');
    expect(output).toContain('kvorum.lock.json');
    expect(output).not.toMatch(/secrets|kvorum\.out/);
  });

  it('Pods reach each other across nodes, a Service and DNS', async () => {
    await deployEcho(lab, kubeconfig);
    await waitForTraffic(lab, kubeconfig, NODES);
  });

  it('is hardened: file permissions, flags, verified kubelets, seccomp and Pod Security', async () => {
    await expectHardened(lab, kubeconfig, { masters: NODES.slice(0, 3), workers: ['worker-0'] });
  });

  it('CoreDNS runs on two nodes', async () => {
    const { items } = JSON.parse(await kubectl(lab, kubeconfig, '-n kube-system get pods -l k8s-app=kube-dns -o json'));
    const staying = items.filter((pod: any) => pod.metadata.deletionTimestamp === undefined);
    expect(new Set(staying.map((pod: any) => pod.spec.nodeName)).size).toBe(2);
  });

  it('a second kvorum apply changes and restarts nothing', async () => {
    const before = [await readStates(), readLock()];
    expect(await reader.type('npx kvorum apply')).not.toContain('Apply this');
    expect([await readStates(), readLock()]).toEqual(before);
  });

  it('without the lock, kvorum apply creates nothing, and offers to adopt the cluster', async () => {
    const before = await readStates();
    renameSync(join(project, 'kvorum.lock.json'), join(home, 'lock'));
    expect(await reader.type('! npx kvorum apply --yes < /dev/null')).toMatch(/No new cluster is created[^]*--adopt/);
    expect(existsSync(join(project, 'kvorum.lock.json'))).toBe(false);
    expect(await readStates()).toEqual(before);
    renameSync(join(home, 'lock'), join(project, 'kvorum.lock.json'));
  });

  it('the page on workers adds one', async () => {
    await lab.addStockHosts({ 'worker-1': 21 });
    expect(await reader.follow('how-to/workers.md', 'Add a worker node')).toMatch(/^worker-1 +Ready /m);
  });

  it('the scheduled backup from the manifests works', async () => {
    await kubectl(lab, kubeconfig, '-n kube-system create job --from=cronjob/etcd-backup first-backup');
    await kubectl(lab, kubeconfig, '-n kube-system wait --for=condition=complete --timeout=10m job/first-backup');
  });

  it('the traffic check fails if a node drops VXLAN packets', async () => {
    await lab.host('worker-0').exec('iptables --insert INPUT --protocol udp --dport 8472 --jump DROP');
    const { failed, succeeded } = await checkTraffic(lab, kubeconfig, NODES);
    const masters = NODES.filter((node) => node !== 'worker-0');
    const broken = masters.flatMap((master) => [`${master} -> worker-0`, `worker-0 -> ${master}`]);
    expect(failed).toEqual(expect.arrayContaining(broken));
    expect(succeeded).toContain('master-0 -> master-1');
  });

  it('the page on deleting a cluster leaves hosts that a new cluster accepts', async () => {
    const commands = `set -e\n${commandsOf('how-to/delete.md', 'kubeadm on existing hosts')}`;
    await Promise.all(
      lab.hosts.map(async (host) => {
        await host.exec(commands);
        await host.powerOff();
        await host.powerOn();
        await host.exec('systemctl is-system-running --wait; ! pgrep "^(kube|etcd|haproxy|keepalived|flanneld)"');
      }),
    );
    await reader.follow('how-to/delete.md', 'Afterwards');
    await reader.type('npm run synth && kvorum.out/prod/apply.sh --create-cluster --check');
  });
});
