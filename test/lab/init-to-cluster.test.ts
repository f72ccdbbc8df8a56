/**
 * What a new user does, with the packed package: `kvorum init`, then the commands of its README, on unmodified Debian hosts.
 * Each test starts where the one before has ended.
 */
import { chmodSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { CI_RELEASE } from '../judges/kubernetes/releases';
import { describeConformance } from '../judges/shared';
import { checkout } from '../package/built';
import { EmptyRepo } from '../package/empty-repo';
import { modeOf, pathsBelow } from '../support/folders';
import { tell } from '../support/stderr';
import { link } from './files';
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

/** Sets the Kubernetes version and the mirrors. */
function adaptProgram(file: string): void {
  const { releaseMirror, registryMirrors } = lab.servers;
  const changes = [
    [/KubernetesVersion\.of\('.*'\)/, `KubernetesVersion.of('${CI_RELEASE}')`],
    [/KubernetesPrograms\.release\(\)/, `KubernetesPrograms.release({ mirror: '${releaseMirror}' })`],
    [/containerdPackage\(\)/, `containerdPackage({ mirrors: ${JSON.stringify(registryMirrors)} })`],
  ] as const;
  let program = readFileSync(file, 'utf8');
  for (const [pattern, replacement] of changes) {
    expect(program).toMatch(pattern);
    program = program.replace(pattern, replacement);
  }
  writeFileSync(file, program);
}

describeConformance('the program from kvorum init on stock Debian', { judges: labJudges() }, () => {
  let repo: EmptyRepo;
  let project: string;
  let home: string;
  let kubeconfig: string;
  /** The README's code blocks that have not been run yet. */
  let blocks: string[];
  const exports: string[] = [];
  const readStates = () => Promise.all(lab.hosts.map((host) => host.exec(PRINT_STATE)));
  const readLock = () => readFileSync(join(project, 'kvorum.lock.json'), 'utf8');

  /** Runs commands on a terminal in the project's folder, answers two questions with yes, and returns what the terminal shows. */
  async function type(commands: string): Promise<string> {
    const script = [...exports, commands].join('\n');
    const env = {
      HOME: home,
      CI: '',
      SHELL: '/bin/bash',
      SCRIPT: script,
      npm_config_update_notifier: 'false',
      npm_config_progress: 'false',
    };
    const terminal = `printf 'yes\\nyes\\n' | script --quiet --return --command 'bash -ec "$SCRIPT"' /dev/null`;
    const { code, stdout, stderr } = await lab.run(terminal, { cwd: project, env });
    tell(`${commands}\n${stdout}${stderr}`);
    if (code !== 0) throw new Error(`exit code ${code}:\n${stdout}${stderr}`);
    exports.push(...(commands.match(/^export .*/gm) ?? []));
    return stdout;
  }

  /** Runs the README's next blocks, up to the one with a command. */
  async function followReadme(command: string): Promise<string> {
    const count = blocks.findIndex((block) => block.includes(command)) + 1;
    if (count === 0) throw new Error(`the rest of the README does not have "${command}"`);
    return type(blocks.splice(0, count).join('\n'));
  }

  beforeAll(async () => {
    const { dependencies } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8'));
    const library = ['cdk8s', 'constructs', ...Object.keys(dependencies)];
    repo = new EmptyRepo([...library, 'typescript', '@types/jest', '@types/node', 'undici-types', '.bin/tsc']);
    repo.recordOrigin();
    project = join(repo.folder, 'prod');
    home = join(repo.folder, 'home');
    kubeconfig = join(home, '.kvorum/prod.conf');
    mkdirSync(home);

    const command = join(repo.folder, 'node_modules/kvorum/build/cli/main.js');
    expect(repo.node(command, 'init', 'prod', '--yes', '--distribution', 'kubeadm')).toMatchObject({ status: 0 });
    adaptProgram(join(project, 'cluster.ts'));
    const readme = readFileSync(join(project, 'README.md'), 'utf8');
    blocks = [...readme.matchAll(/^```sh\n([^]*?)\n```$/gm)].map(([, block = '']) => block);

    // In place of `npm install`.
    chmodSync(command, 0o755);
    link(join(repo.folder, 'node_modules/.bin/kvorum'), command);
    link(join(project, 'node_modules'), '../node_modules');

    await lab.up();
    await lab.addStockHosts(HOSTS);
    // The backup needs a quarter of its disk to be free, and the hosts' disk is this machine's.
    for (const host of lab.hosts) await host.exec('mount --mkdir --types tmpfs backups /var/backups/etcd');
  });
  afterAll(async () => {
    await lab.down();
    repo.remove();
  });

  it('kvorum apply asks, creates the cluster, and leaves a verified backup and a lock', async () => {
    expect(await followReadme('kvorum apply')).toMatch(/Trust these keys\?[^]*Apply this to prod\?/);
    expect(pathsBelow(join(home, '.kvorum/backups/prod'))).toContainEqual(expect.stringMatching(/\/etcd\.db$/));
    expect(readLock()).toContain('master-2');
  });

  it('the log has no secret', () => {
    const log = readFileSync(join(project, 'kvorum.out/prod/apply.log'), 'utf8');
    expect(log).toContain('master-0: created the cluster');
    expect(log).not.toMatch(/PRIVATE KEY|\b[a-z0-9]{6}\.[a-z0-9]{16}\b/);
  });

  it('the kubeconfig is a private file with the virtual address, and all nodes are Ready', async () => {
    const output = await followReadme('kubectl get nodes');
    for (const node of NODES) expect(output).toMatch(new RegExp(`^${node} +Ready .* v${CI_RELEASE}`, 'm'));
    expect(modeOf(kubeconfig)).toBe('0600');
    expect(readFileSync(kubeconfig, 'utf8')).toContain('https://10.0.0.100:8443');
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
    expect(await type('npx kvorum apply')).not.toContain('Apply this');
    expect([await readStates(), readLock()]).toEqual(before);
  });

  it('without the lock, kvorum apply creates nothing, and offers to adopt the cluster', async () => {
    const before = await readStates();
    rmSync(join(project, 'kvorum.lock.json'));
    expect(await type('! npx kvorum apply --yes < /dev/null')).toMatch(/No new cluster is created[^]*--adopt/);
    expect(existsSync(join(project, 'kvorum.lock.json'))).toBe(false);
    expect(await readStates()).toEqual(before);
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
});
