/**
 * A strict stand-in for the commands with which dhctl changes a running cloud cluster: `terraform check`, `config edit` and
 * `converge`. It runs in a container of the docker stand-in. Like dhctl, it never checks the other masters before it removes one.
 */
import { once } from 'node:events';
import { cpSync, readFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

import { dump, load } from 'js-yaml';

import type { InstallerContainer } from './installer-container';
import type { PermanentMachines } from './permanent-machines';

/** The settings of the masters in a provider configuration. */
export interface MasterSettings {
  readonly replicas: number;
  readonly instanceClass: { readonly imageID: string; readonly externalIPAddresses?: readonly string[] };
}

/** A master in the state of dhctl. */
export interface KnownMaster {
  readonly image: string;
  /** Whether the cloud still has its machine. */
  readonly exists: boolean;
}

/** The cluster and the cloud that dhctl works on. */
export interface Cloud {
  /** The provider configuration in the Secret, as YAML. */
  readConfiguration(): Promise<string>;
  writeConfiguration(text: string): Promise<void>;
  /** The settings that are in force. */
  settings(): Promise<MasterSettings>;
  masters(): Promise<ReadonlyMap<string, KnownMaster>>;
  /** The name of the master with an index, from 0. */
  nameOf(index: number): string;
  create(name: string, image: string): Promise<void>;
  /** Removes a master from etcd, and deletes its node and its machine. Its state stays. */
  destroy(name: string): Promise<void>;
  forget(name: string): Promise<void>;
  /** Whether the Lease `d8-converge-lock` is held. */
  isLocked(): Promise<boolean>;
  setLock(isHeld: boolean): Promise<void>;
}

const FIELDS = ['apiVersion', 'kind', 'provider', 'nodeGroups', 'masterNodeGroup', 'zones'];
const SSH_FLAG = /^--ssh-(user|port|host|agent-private-keys|bastion-(host|port|user))=./;

class Interrupted extends Error {}

interface Message {
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly isTerminal?: boolean;
  readonly reply?: string;
  readonly signal?: string;
}

/** One process of dhctl. */
class Session {
  /** A killed process releases nothing. */
  public isKilled = false;
  public isTerminal = false;
  public isSilent = false;
  private readonly lines;

  public constructor(private readonly socket: Socket) {
    this.lines = createInterface({ input: socket })[Symbol.asyncIterator]();
    socket.on('error', () => undefined);
  }

  public send(message: object): void {
    this.socket.write(`${JSON.stringify(message)}\n`);
  }

  public async receive(): Promise<Message> {
    const next = await this.lines.next().catch(() => ({ done: true as const }));
    this.isKilled = next.done === true;
    const message = next.done === true ? { signal: 'SIGKILL' } : (JSON.parse(next.value) as Message);
    if (message.signal !== undefined) throw new Interrupted();
    return message;
  }

  public log(line: string): void {
    if (!this.isSilent) this.send({ print: `${line}\n` });
  }

  /** Without a terminal, every prompt of a converge takes its default, which is no. */
  public async confirm(prompt: string): Promise<boolean> {
    while (this.isTerminal) {
      this.send({ print: `${prompt} [y/n]: `, ask: true });
      const { reply } = await this.receive();
      if (reply === 'y' || reply === 'n') return reply === 'y';
    }
    return false;
  }
}

/** The commands of dhctl in an installer container. */
export class DhctlCommands {
  /** The commands that were run, without their flags. */
  public readonly calls: string[] = [];
  /** What a safe run never causes: a rejected flag, a skipped safeguard, or a change that no runbook plans. */
  public readonly violations: string[] = [];
  /** Further differences that a check finds: a node, `cluster` or `template`, and its status. */
  public drift: Readonly<Record<string, string>> = {};
  /** The next converge hangs before it creates this machine, until it gets a signal. */
  public hangsBefore: string | undefined;
  /** A Pod blocks the drain of this master. */
  public undrainable: string | undefined;
  /** How many drains it blocks. */
  public blockedDrains = Infinity;
  /** The workers and the sizes of machines, if a test changes them. */
  public permanent: PermanentMachines | undefined;
  private readonly server = createServer((socket) => void this.serve(new Session(socket)));

  /** @param minor The minor version of Deckhouse. */
  public constructor(
    private readonly container: InstallerContainer,
    private readonly cloud: Cloud,
    private readonly minor: number,
  ) {
    cpSync(join(__dirname, 'installer/dhctl-client.cjs'), join(container.folder, 'in-image/dhctl-client.cjs'));
    container.write('in-image/dhctl', `#!/bin/sh\nexec '${process.execPath}' "$0-client.cjs" "$@"\n`);
    this.server.listen(join(container.folder, 'dhctl.socket'));
  }

  public async stop(): Promise<void> {
    await once(this.server.close(), 'close');
  }

  private async serve(session: Session): Promise<void> {
    try {
      await this.run(session);
      session.send({ exit: 0 });
    } catch (error) {
      if (!(error instanceof Interrupted)) session.log(`Error: ${(error as Error).message}`);
      session.send({ exit: error instanceof Interrupted ? 0 : 1 });
    }
  }

  private async run(session: Session): Promise<void> {
    const { args = [], env = {}, isTerminal = false } = await session.receive();
    const command = args.filter((word) => !word.startsWith('-')).join(' ');
    const flags = args.filter((word) => word.startsWith('-'));
    const valuesOf = (name: string): readonly string[] =>
      flags.flatMap((flag) => (flag.startsWith(`--${name}=`) ? [flag.slice(name.length + 3)] : []));
    const own = { 'terraform check': /^--output=json$/, 'config edit provider-cluster-configuration': /^--editor=/ };
    const isKnown = (flag: string): boolean =>
      SSH_FLAG.test(flag) || (flag === '--verbose' && this.minor >= 77) || own[command as keyof typeof own]?.test(flag);
    const rejected = [...flags.filter((flag) => !isKnown(flag)), ...Object.keys(env).filter(approves)];
    this.violations.push(...rejected);
    this.calls.push(command);
    session.isTerminal = isTerminal;
    session.isSilent = this.minor >= 77 && !isTerminal && !flags.includes('--verbose');
    if (rejected.length > 0) throw new Error(`not allowed: ${rejected.join(' ')}`);
    if (valuesOf('ssh-host').length === 0 || valuesOf('ssh-user').length === 0) throw new Error('no host or user');
    const [key = env.SSH_AUTH_SOCK] = valuesOf('ssh-agent-private-keys');
    this.outside(key ?? 'a key');
    const needsKeyFile = this.minor >= 77 && env.DHCTL_CLI_USE_AGENT_WITH_NO_PRIVATE_KEYS !== 'true';
    if (key === env.SSH_AUTH_SOCK && needsKeyFile) throw new Error('~/.ssh/id_rsa does not exist');

    if (command === 'terraform check') return this.check(session, valuesOf('output').length > 0);
    if (command in own) return this.edit(session, this.outside(valuesOf('editor')[0] ?? 'an editor'));
    if (command !== 'converge') throw new Error(`unknown command ${command}`);
    if (await this.cloud.isLocked()) throw new Error('cannot acquire the lease d8-converge-lock');
    await this.cloud.setLock(true);
    try {
      await this.converge(session, valuesOf('ssh-host'));
    } finally {
      if (!session.isKilled) await this.cloud.setLock(false);
    }
  }

  /** Where a file of the container is on this machine. */
  private outside(path: string): string {
    const mounts = readFileSync(join(this.container.folder, 'mounts'), 'utf8').split('\n');
    const source = mounts.find((line) => line.startsWith(`${path}:`))?.split(':')[2];
    if (source === undefined) throw new Error(`${path} is not mounted`);
    return source;
  }

  /** The masters that exist or should exist, the first one first, each with its status. */
  private async statuses(): Promise<readonly (readonly [name: string, status: string])[]> {
    const [{ replicas, instanceClass }, masters] = [await this.cloud.settings(), await this.cloud.masters()];
    return Array.from({ length: 7 }, (_, i) => this.cloud.nameOf(i)).flatMap((name, i): [string, string][] => {
      const master = masters.get(name);
      if (i >= replicas) return master === undefined ? [] : [[name, 'abandoned']];
      if (master === undefined) return [[name, 'absent']];
      if (!master.exists) return [[name, 'changed']];
      return [[name, master.image === instanceClass.imageID ? 'ok' : 'destructively_changed']];
    });
  }

  /** Differences do not change the exit code. The result has no line of its own. */
  private async check(session: Session, isJson: boolean): Promise<void> {
    const { cluster = 'ok', template = 'ok', ...others } = this.drift;
    const statuses = {
      ...Object.fromEntries(await this.statuses()),
      ...(await this.permanent?.differences()),
      ...others,
    };
    const result = {
      nodes: Object.entries(statuses).map(([name, status]) => ({ group: 'master', name, status })),
      node_templates: [
        { name: 'master', status: 'ok' },
        { name: 'system', status: template },
      ],
      cluster: { status: cluster },
    };
    session.log('Check started ...\n│ + labels = {"name":"not-a-node","status":"changed"}');
    if (Object.values(this.drift).includes('error')) throw new Error('the cloud does not answer');
    session.send({ print: isJson ? JSON.stringify(result) : dump(result) });
    session.log('Cleaning up {provider}');
  }

  private async edit(session: Session, program: string): Promise<void> {
    session.send({ editor: { program, text: await this.cloud.readConfiguration() } });
    const { reply } = await session.receive();
    const document = load(reply ?? '') as { readonly masterNodeGroup: MasterSettings } | undefined;
    if (document === undefined) throw new Error('the editor has failed, or left an empty file');
    const unknown = Object.keys(document).find((field) => !FIELDS.includes(field));
    if (unknown !== undefined) throw new Error(`${unknown} is a forbidden property`);
    const { replicas, instanceClass } = document.masterNodeGroup;
    if ((instanceClass.externalIPAddresses?.length ?? replicas) < replicas) throw new Error('too few addresses');
    await this.cloud.writeConfiguration(dump(document));
  }

  /** New masters need no confirmation. A declined change or deletion does not keep dhctl from the next master. */
  private async converge(session: Session, addresses: readonly string[]): Promise<void> {
    const { replicas, instanceClass } = await this.cloud.settings();
    const statuses = await this.statuses();
    const having = (...wanted: readonly string[]): string[] =>
      statuses.flatMap(([name, status]) => (wanted.includes(status) ? [name] : []));
    const staying = statuses.slice(0, replicas).map(([name]) => name);
    for (const name of having('absent')) await this.create(session, name, instanceClass.imageID);

    const pairs = addresses.map((address, i) => `${staying[i]} -> ${address}`).join('\n');
    const isPaired = await session.confirm(`Is this mapping of node names to hosts correct?\n${pairs}\n`);
    for (const name of having('changed', 'destructively_changed').reverse()) {
      session.log(`Update Node ${name} in NodeGroup master`);
      if (!(await session.confirm('Do you want to CHANGE objects in the cloud?'))) continue;
      if (having('destructively_changed').includes(name)) {
        if (replicas === 1) {
          const prompt = 'Migrate the single-master cluster to three masters and back?';
          if (await session.confirm(prompt)) this.violations.push(`${name} is taken through three masters`);
          continue;
        }
        if (!isPaired) this.violations.push(`${name} is replaced without leaving etcd`);
        for (const other of isPaired ? staying.filter((one) => one !== name) : []) {
          if (!(await session.confirm(`Wait for node ${other}?`))) this.violations.push(`${other} is not checked`);
        }
        await this.destroy(session, name);
      }
      await this.create(session, name, instanceClass.imageID);
    }

    const leaving = having('abandoned').reverse();
    if (replicas <= statuses.length / 2 && !(await session.confirm(`${replicas} masters can break cluster. Go on?`))) {
      throw new Error('the masters were not deleted');
    }
    const kept: string[] = [];
    for (const name of leaving) {
      session.log(`Destroy ${name}`);
      if (await session.confirm('Do you want to DELETE objects from the cloud?')) {
        if ((await this.cloud.masters()).get(name)!.exists) await this.destroy(session, name);
        await this.cloud.forget(name);
      } else {
        kept.push(name);
      }
    }
    if (kept.length > 0) throw new Error(`the deletion was aborted: ${kept.join(' ')}`);

    await this.permanent?.converge(session);
    if (this.drift.template === 'changed' && (await session.confirm('Node template diff:\n+ taints\n'))) {
      this.violations.push('the node template is changed');
    }
  }

  private async destroy(session: Session, name: string): Promise<void> {
    while (this.undrainable === name && this.blockedDrains-- > 0) {
      if (await session.confirm('The drain has timed out. Retry?')) continue;
      if (!(await session.confirm('Continue without a full drain?'))) throw new Error(`${name} was not drained`);
      this.violations.push(`${name} is deleted without a full drain`);
      break;
    }
    await this.cloud.destroy(name);
  }

  private async create(session: Session, name: string, image: string): Promise<void> {
    if (this.hangsBefore === name) {
      this.hangsBefore = undefined;
      session.log(`Still creating ${name}...`);
      await session.receive();
    }
    await this.cloud.create(name, image);
  }
}

/** Whether a variable answers prompts, as the flag of the same name does. */
function approves(variable: string): boolean {
  return /^DHCTL_CLI_.*(APPROVE|SANITY|YES)/.test(variable);
}
