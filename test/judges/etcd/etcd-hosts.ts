/** An etcd on machines of its own: each host has its own network, processes and disk, and runs its member by a unit. It needs root. */
import { randomBytes } from 'node:crypto';
import {
  chmodSync,
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';

import { EtcdVersion, ExternalEtcd, MemberForm } from 'kvorum/etcd';
import { ClusterShape } from 'kvorum/operations';
import type { ShapeHost } from 'kvorum/operations';

import { assertNoUnknownCommands } from '../../runbooks/stub-shell';
import { TestCa } from '../certificates';
import { OperatorMachine } from '../operator-machine';
import { Programs } from '../programs';
import type { Outcome } from '../run';
import { must, run, until } from '../run';
import type { EtcdMinor } from './etcd';
import { etcdProgram } from './etcd';

const SCRIPTS = join(__dirname, '../etcd-hosts');
const PKI = 'etc/kubernetes/pki/etcd';
const TOOLS = ['etcd', 'etcdctl', 'etcdutl'];
/** Files that programs of the machine look for in /etc. */
const SYSTEM_FILES = ['passwd', 'group', 'nsswitch.conf', 'ld.so.cache'];

/** The hosts of a test: `etcd-1` to `etcd-9`, of which the first ones are members. */
export const HOSTS: readonly ShapeHost[] = Array.from({ length: 9 }, (_, i) => ({
  name: `etcd-${i + 1}`,
  address: `10.77.0.${i + 11}`,
}));

/** Gives the hosts of this test file the names that dhctl gives to masters. Call it before any host starts. */
export function useCloudNames(prefix: string): void {
  for (const [i, host] of HOSTS.entries()) Object.assign(host, { name: `${prefix}-master-${i}` });
}

/** Hosts with etcd, and the machine of an operator who reaches them. */
export class EtcdHosts extends OperatorMachine {
  /** Boots a cluster of some members. */
  public static async start(version: EtcdMinor, members: number): Promise<EtcdHosts> {
    const made = new EtcdHosts(version);
    try {
      await made.prepare();
      const names = HOSTS.slice(0, members).map(({ name }) => name);
      for (const name of names) await made.install(name, names);
      await Promise.all(names.map((name) => made.boot(name)));
      await made.healthy(names);
      return made;
    } catch (error) {
      await made.stop();
      throw error;
    }
  }

  private readonly programs: Programs;
  private ca: TestCa | undefined;
  private operator = '';

  private constructor(private readonly version: EtcdMinor) {
    super();
    this.programs = new Programs(`hosts-${version}`);
  }

  /** The folder with the disks of the hosts. */
  public get folder(): string {
    return this.programs.folder;
  }

  /** The cluster as runbooks know it, with the version with which it was started unless another one is named. */
  public shape(members: number, version: EtcdMinor = this.version): ClusterShape {
    return ClusterShape.externalEtcd({
      name: 'judged',
      etcd: EtcdVersion.of(version),
      members: HOSTS.slice(0, members),
    });
  }

  /** Writes the unit and the certificates of a host, and enables its etcd where it is one of the first members. */
  public async install(name: string, members: readonly string[] = []): Promise<void> {
    const disk = join(this.folder, name);
    for (const folder of [PKI, 'etc/systemd/system', 'var/lib/etcd', 'opt/bin', 'var/tmp']) {
      mkdirSync(join(disk, folder), { recursive: true });
    }
    for (const file of SYSTEM_FILES) copyFileSync(`/etc/${file}`, join(disk, 'etc', file));
    writeFileSync(join(disk, 'etc/machine-id'), `${randomBytes(16).toString('hex')}\n`);
    cpSync('/etc/alternatives', join(disk, 'etc/alternatives'), { recursive: true, verbatimSymlinks: true });
    for (const file of ['systemctl', 'is-listening']) copyFileSync(join(SCRIPTS, file), join(disk, 'opt/bin', file));
    for (const tool of TOOLS) {
      const program = etcdProgram(this.version, tool);
      if (program !== undefined) symlinkSync(program, join(disk, 'opt/bin', tool));
    }
    const isFirst = members.includes(name);
    const external = new ExternalEtcd({
      version: EtcdVersion.of(this.version),
      members: (isFirst ? members : [name]).map(hostNamed),
      token: 'judged-1',
      form: MemberForm.systemd({ program: '/opt/bin/etcd' }),
    });
    const member = external.members.find((one) => one.name === name)!;
    writeFileSync(join(disk, 'etc/systemd/system/etcd.service'), member.systemdUnit('/opt/bin/etcd'));
    copyFileSync(this.ca!.certificate, join(disk, PKI, 'ca.crt'));
    await this.certify(name, true);
    if (isFirst) writeFileSync(join(disk, 'etc/enabled'), '');
  }

  /** Gives a host certificates: new ones, or such as have ended. */
  public async certify(name: string, isGood: boolean): Promise<void> {
    const folder = join(this.folder, name, PKI);
    for (const file of ['server', 'peer']) {
      await this.ca!.sign(file, [`IP:${hostNamed(name).address}`, 'IP:127.0.0.1'], folder);
      if (!isGood) await this.ca!.end(file, folder);
    }
  }

  /** Gives a host its power. */
  public async boot(name: string): Promise<void> {
    const args = [join(SCRIPTS, 'boot.sh'), this.folder, name, hostNamed(name).address, '24'];
    const { code, stderr } = await run('nsenter', [...this.inOperator, ...args]);
    if (code === 0) return;
    const console = readFileSync(join(this.folder, name, 'console'), 'utf8');
    throw new Error(`${name} does not boot: ${stderr}\n${console}`);
  }

  /** Takes it away. The others hear nothing of it. */
  public async powerOff(name: string, losesDisk = false): Promise<void> {
    const { address } = hostNamed(name);
    const at = join(this.folder, `at-${address}`);
    const link = `p${address.split('.')[3]}`;
    // First the cable: else the others would be told that connections end.
    const command = `ip link set ${link} down; kill -9 ${readFileSync(at, 'utf8').trim()}; ip link del ${link} || true`;
    await must('nsenter', [...this.inOperator, 'sh', '-c', command]);
    rmSync(at);
    if (losesDisk) rmSync(join(this.folder, name), { recursive: true });
  }

  /** Pulls the cable of a host, or plugs it in again. */
  public async cable(name: string, isIn: boolean): Promise<void> {
    const { address } = hostNamed(name);
    const mark = join(this.folder, `cut-${address}`);
    if (isIn) rmSync(mark);
    else writeFileSync(mark, '');
    await must('nsenter', [...this.inOperator, 'ip', 'link', 'set', `p${address.split('.')[3]}`, isIn ? 'up' : 'down']);
  }

  /** Lets each health check on a host wait for the answers of its member. */
  public async delayAnswers(name: string, milliseconds: number): Promise<void> {
    const host = readFileSync(join(this.folder, `at-${hostNamed(name).address}`), 'utf8').trim();
    const ready = join(this.folder, `late-${name}`);
    const relay = [
      process.execPath,
      join(SCRIPTS, 'late-answers.cjs'),
      hostNamed(name).address,
      String(milliseconds),
      ready,
    ];
    this.startProgram(`late-answers-${name}`, 'nsenter', ['-t', host, '-n', ...relay]);
    await until(`answers of ${name} are delayed`, () => existsSync(ready));
    const etcdctl = join(this.folder, name, 'opt/bin/etcdctl');
    const real = etcdProgram(this.version, 'etcdctl');
    const own = `//${hostNamed(name).address}:2379`;
    const late = `ETCDCTL_ENDPOINTS=https://127.0.0.1:12379 ${real} endpoint health 2>&1 | sed 's#//127.0.0.1:12379#${own}#'`;
    const lines = [
      'case $* in',
      `  'endpoint health') ${late} ;;`,
      `  'endpoint health --cluster') ${real} "$@" 2>&1 | grep -vF ${own}; ${late} ;;`,
      `  *) exec ${real} "$@" ;;`,
      'esac',
    ];
    rmSync(etcdctl);
    writeFileSync(etcdctl, `#!/bin/sh\n${lines.join('\n')}\n`, { mode: 0o755 });
  }

  /** A folder with the programs of another version, on the machine of the operator. */
  public programsOf(version: EtcdMinor): string {
    const folder = join(this.folder, 'operator', version);
    mkdirSync(folder, { recursive: true });
    for (const tool of TOOLS) symlinkSync(etcdProgram(version, tool)!, join(folder, tool));
    return folder;
  }

  /** Also throws if the script uses a command that the stand-ins on the hosts do not know. */
  public override async operate(...args: Parameters<OperatorMachine['operate']>): Promise<Outcome> {
    const outcome = await super.operate(...args);
    assertNoUnknownCommands(this.folder);
    return outcome;
  }

  /** Runs a command on a host. */
  public shell(name: string, command: string): Promise<Outcome> {
    return run('nsenter', [...this.inOperator, join(this.folder, 'ssh'), hostNamed(name).address, command]);
  }

  /** The command line of etcdctl with the member of a host, for a shell there. */
  public etcdctlLine(name: string, ...args: readonly string[]): string {
    return etcdctlOn(hostNamed(name), args);
  }

  /** Runs etcdctl with the member of a host. */
  public async etcdctl(name: string, ...args: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await this.shell(name, this.etcdctlLine(name, ...args));
    if (code !== 0) throw new Error(`etcdctl ${args.join(' ')} on ${name}: ${stdout}${stderr}`);
    return stdout;
  }

  /** Waits until the members of some hosts take writes. */
  public async healthy(names: readonly string[]): Promise<void> {
    for (const name of names) {
      const command = etcdctlOn(hostNamed(name), ['get', 'x']);
      await until(`${name} takes part`, async () => (await this.shell(name, command)).code === 0);
    }
  }

  /** Starts a client that keeps writing. The function that it returns ends it: the longest time without a success, in ms. */
  public startWriter(members: readonly string[]): () => Promise<number> {
    const urls = members.map((name) => `https://${hostNamed(name).address}:2379`);
    return this.startClient('writer.sh', [join(this.folder, 'client'), ...urls], (lines) => {
      const times = lines.map(Number);
      return Math.max(...times.slice(1).map((time, i) => time - times[i]!));
    });
  }

  /**
   * Starts a client on the machine of the operator. The function that it returns ends it.
   *
   * @param script Its name. The first argument must be one that no other client has.
   * @param read Makes the result of the lines that it has printed.
   */
  public startClient<T>(
    script: string,
    args: readonly [string, ...string[]],
    read: (lines: readonly string[]) => T,
  ): () => Promise<T> {
    const name = `${script}-${Date.now()}`;
    this.programs.start(name, 'nsenter', [...this.inOperator, join(SCRIPTS, script), ...args]);
    return async () => {
      await this.programs.kill(name);
      await run('pkill', ['-9', '-f', `${script} ${args[0]}`]);
      return read(
        readFileSync(join(this.folder, `${name}.log`), 'utf8')
          .trim()
          .split('\n'),
      );
    };
  }

  /** Starts a program on the machine of the operator. It ends with the hosts. */
  public startProgram(name: string, command: string, args: readonly string[]): void {
    this.programs.start(name, 'nsenter', [...this.inOperator, command, ...args]);
  }

  /** Ends everything. */
  public stop(): Promise<void> {
    return this.programs.stop();
  }

  protected get inOperator(): readonly string[] {
    return ['-t', this.operator, '-m', '-n', '-p'];
  }

  private async prepare(): Promise<void> {
    const { folder } = this;
    this.ca = await TestCa.make(join(folder, 'ca'));
    mkdirSync(join(folder, 'client'));
    copyFileSync(this.ca.certificate, join(folder, 'client/ca.crt'));
    await this.ca.sign('peer', [], join(folder, 'client'));
    copyFileSync(join(SCRIPTS, 'ssh'), join(folder, 'ssh'));
    chmodSync(join(folder, 'ssh'), 0o755);
    const args = ['--mount', '--net', '--pid', '--fork', '--mount-proc', '--kill-child'];
    this.programs.start('network', 'unshare', [...args, join(SCRIPTS, 'network.sh'), folder, '10.77.0.1/24']);
    await until('the network is there', () => existsSync(join(folder, 'ready')));
    this.operator = (await must('pgrep', ['-f', `^/bin/bash .*network.sh ${folder} `])).trim();
  }
}

/** Addresses that hosts have got since. */
const moved = new Map<string, string>();

/** A host, with the address that it has now. */
export function hostNamed(name: string): ShapeHost {
  const host = HOSTS.find((one) => one.name === name)!;
  return { name, address: moved.get(name) ?? host.address };
}

/** The next machine of a host has another address, as in a cloud. */
export function moveHost(name: string, address: string): void {
  moved.set(name, address);
}

function etcdctlOn({ address }: ShapeHost, args: readonly string[]): string {
  const pki = `/${PKI}`;
  const files = `--cacert=${pki}/ca.crt --cert=${pki}/peer.crt --key=${pki}/peer.key`;
  return `etcdctl --endpoints=https://${address}:2379 --command-timeout=3s ${files} ${args.join(' ')}`;
}
