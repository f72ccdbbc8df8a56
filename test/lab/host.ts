/** A host: systemd as process 1 of its own namespaces. Its state is in its folder, so any process can operate it. */
import { existsSync, readFileSync, readlinkSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';

import { must, run, until } from '../judges/run';
import { createCgroups, inCgroups, killInCgroups, removeCgroups } from './cgroups';
import { startDaemon } from './daemon';
import { DataDisks } from './data-disks';
import { write } from './files';
import { inNamespace } from './network';
import type { Network } from './network';

const ENVIRONMENT = [
  'HOME=/root',
  'PATH=/opt/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin',
  'KUBECONFIG=/etc/kubernetes/admin.conf',
];

/** A host that has not shut down after this many ms loses its power. */
const SHUTDOWN_LIMIT = 30_000;

/** What a host is created with. */
interface Hardware {
  readonly address: string;
  /** Whether the lab configures its eth0. */
  readonly assignsAddress: boolean;
  /** The names of its network cards. The first one is on the lab's network. The default is eth0. */
  readonly cards?: readonly string[];
  /** What cloud-init knows it by. The default is the name of its namespace. */
  readonly instanceId?: string;
}

export class Host {
  /** Its root folder, without /usr. */
  public readonly disk: string;
  /** What differs between its /usr and the image's. Write there only while it is off. */
  public readonly usr: string;
  public readonly dataDisks: DataDisks;

  /** @param namespace The name of its network namespace and of its cgroups. */
  public constructor(
    public readonly name: string,
    public readonly folder: string,
    public readonly namespace: string,
    private readonly network: Network,
  ) {
    this.disk = join(folder, 'root');
    this.usr = join(folder, 'usr');
    this.dataDisks = new DataDisks(this);
  }

  public get address(): string {
    return this.read('address');
  }

  public get instanceId(): string {
    return this.read('instance-id') || this.namespace;
  }

  /** The process ID of its systemd; undefined if it is off. */
  public get pid(): number | undefined {
    const pid = this.read('pid');
    // The ID may have been reused.
    const root = statSync(`/proc/${pid}/root`, { throwIfNoEntry: false });
    return root !== undefined && root.ino === statSync(this.disk, { throwIfNoEntry: false })?.ino
      ? Number(pid)
      : undefined;
  }

  public create({ address, assignsAddress, cards, instanceId }: Hardware): void {
    if (existsSync(this.folder)) throw new Error(`the host ${this.name} already exists`);
    write(join(this.folder, 'address'), address);
    if (instanceId !== undefined) write(join(this.folder, 'instance-id'), instanceId);
    if (cards !== undefined) write(join(this.folder, 'cards'), cards.join(' '));
    if (assignsAddress) write(join(this.folder, 'assigns-address'), '');
  }

  /** Boots it, and returns as soon as systemd runs. It boots again after `systemctl reboot`. */
  public async powerOn(): Promise<void> {
    if (this.pid !== undefined) return;
    // A host that has shut itself down still has its cable and its cgroups.
    await this.powerOff();
    const [card, other] = (this.read('cards') || 'eth0').split(' ');
    await this.network.connect(this.namespace, this.address, card);
    if (other !== undefined) await this.network.addUnusedCard(this.namespace, this.address, other);
    if (existsSync(join(this.folder, 'assigns-address')))
      await this.network.assignAddress(this.namespace, this.address);
    await this.dataDisks.attach();
    write(join(this.folder, 'cgroups'), createCgroups(this.namespace).join('\n'));

    const unshare = ['unshare', '--mount', '--uts', '--ipc', '--pid', '--cgroup', '--fork', '--kill-child=KILL'];
    const boot = ['ip', ...inNamespace(this.namespace, ...unshare, 'sh', join(__dirname, 'boot.sh'))];
    const firmware = [join(__dirname, 'firmware.sh'), 'sh', ...inCgroups(this.cgroups, boot)];
    const parent = startDaemon('sh', firmware, join(this.folder, 'console.log'));
    write(join(this.folder, 'firmware'), `${parent.pid}`);
    await until(`${this.name} boots`, () => {
      if (parent.exitCode !== null) throw new Error(`${this.name} did not boot:\n${this.read('console.log')}`);
      const pid = findSystemd(parent.pid!);
      if (pid !== undefined) write(join(this.folder, 'pid'), pid);
      return pid !== undefined;
    });
  }

  /** Cuts its power. */
  public async powerOff(): Promise<void> {
    this.stopFirmware();
    const { pid } = this;
    // The cable goes first: the kernel would otherwise close the host's connections properly.
    await this.network.disconnect(this.namespace, this.address);
    if (pid !== undefined) {
      process.kill(pid, 'SIGKILL');
      await until(`${this.name} stops`, () => !existsSync(`/proc/${pid}`));
    } else {
      // It may still be booting. Its first process ends with the `unshare` that has started it.
      await killInCgroups(this.cgroups);
    }
    await removeCgroups(this.cgroups);
    await this.dataDisks.detach();
    for (const name of ['pid', 'firmware', 'cgroups']) rmSync(join(this.folder, name), { force: true });
  }

  /** Presses its power button, and cuts its power once it has shut down. */
  public async shutDown(): Promise<void> {
    const { pid } = this;
    const end = Date.now() + SHUTDOWN_LIMIT;
    // For systemd, this signal means `systemctl poweroff`.
    if (pid !== undefined) await must('bash', ['-c', `kill -RTMIN+4 ${pid}`]);
    await until(`${this.name} shuts down`, () => this.pid === undefined || Date.now() > end);
    await this.powerOff();
  }

  public async cyclePower(): Promise<void> {
    await this.powerOff();
    await this.powerOn();
  }

  /** Cuts its power, and removes its disk. */
  public async destroy(): Promise<void> {
    await this.powerOff();
    await must('rm', ['-rf', '--one-file-system', this.folder]);
  }

  /** Runs a shell command as root, as on its console, and returns the output. It must succeed. */
  public async exec(command: string): Promise<string> {
    const { code, stdout, stderr } = await run('sh', this.consoleArguments(command));
    if (code !== 0) throw new Error(`${this.name}: ${command}: exit code ${code}\n${stdout}${stderr}`);
    return stdout;
  }

  /** The arguments for `sh` that run a shell command on this host. */
  public consoleArguments(command: string): readonly string[] {
    const { pid } = this;
    if (pid === undefined) throw new Error(`${this.name} is off`);
    const enter = ['nsenter', `--target=${pid}`, '--all', '--root', '--wd', 'env', '-i', ...ENVIRONMENT];
    return inCgroups(this.cgroups, [...enter, 'sh', '-c', command]);
  }

  /** Keeps a host that is rebooting from coming back. During a reboot, the firmware is the process that calls this. */
  private stopFirmware(): void {
    const pid = Number(this.read('firmware'));
    const folder = statSync(`/proc/${pid}/cwd`, { throwIfNoEntry: false });
    if (pid !== process.pid && folder !== undefined && folder.ino === statSync(this.folder).ino)
      process.kill(pid, 'SIGKILL');
  }

  private get cgroups(): readonly string[] {
    return this.read('cgroups').split('\n').filter(Boolean);
  }

  private read(name: string): string {
    const file = join(this.folder, name);
    return existsSync(file) ? readFileSync(file, 'utf8') : '';
  }
}

/** The child of the firmware's `unshare`, once it has become systemd. */
function findSystemd(firmware: number): string | undefined {
  const childOf = (pid: number | string) => readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim();
  try {
    const child = childOf(childOf(firmware));
    return readlinkSync(`/proc/${child}/exe`).endsWith('/systemd') ? child : undefined;
  } catch {
    return undefined;
  }
}
