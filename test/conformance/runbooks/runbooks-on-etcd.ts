/** The work of operators in the life of an etcd, in turn: by runbooks as they are written, on machines of its own. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { Operation, Plan } from 'kvorum/operations';
import type { ClusterShape } from 'kvorum/operations';

import { singleQuote } from '../../../lib/core/output/bash-word';
import type { EtcdMinor } from '../../judges/etcd/etcd';
import { EtcdHosts, HOSTS } from '../../judges/etcd/etcd-hosts';
import { until } from '../../judges/run';
import { AT_LENGTH } from '../../support/seed';

const OPTIONS = '\n# --- options\n';
const SHORT_PAUSES = readFileSync(join(__dirname, '../../judges/etcd-hosts/short-pauses.sh'), 'utf8');
const THREE = HOSTS.slice(0, 3);
const HASH_LENGTH = 32;
const NAMES = THREE.map(({ name }) => name);

/** Inserts lines before the first step of a runbook can run. */
function insertLines(script: string, lines: string): string {
  if (!script.includes(OPTIONS)) throw new Error('the script is not a runbook');
  return script.replace(OPTIONS, () => `\n${lines}${OPTIONS}`);
}

/** A runbook that checks and retries sooner, and does not wait for a member that is off. The deep tier runs it unchanged. */
export function withShortPauses(script: string): string {
  if (AT_LENGTH) return script;
  return insertLines(script, SHORT_PAUSES).replace(
    /ETCDCTL_ENDPOINTS=\S+\$1:2379 etcdctl get kvorum/,
    'is-listening "$$1" && $&',
  );
}

/** A runbook whose step gives up as soon as it waits for this reason. Steps that wait for another reason keep their time. */
export function givingUpOn(reason: string, script: string): string {
  return insertLines(script, `${SHORT_PAUSES}\nexpected_reason=${singleQuote(reason)}`);
}

/** The script of an operation. */
export function scriptOf(operation: Operation, shape: ClusterShape): string {
  const plan = operation.plan(shape);
  if (Plan.isRefusal(plan)) throw new Error(plan.reason);
  return withShortPauses(plan.script());
}

/** The newest snapshot on the machine of the operator: that of an arbiter, where there is one. */
export function snapshotOf(hosts: EtcdHosts): string {
  const folder = join(hosts.folder, 'operator/.kvorum/backups/judged');
  const snapshots = readdirSync(folder).filter((name) => /Z$|^arbiter-/.test(name));
  return join(folder, snapshots.sort().at(-1)!, 'etcd.db');
}

/** The same data as backups of Deckhouse have them: in an archive, and here without the hash that ends a snapshot. */
function inArchive(snapshot: string): string {
  const folder = dirname(snapshot);
  writeFileSync(join(folder, 'copy'), readFileSync(snapshot).subarray(0, -HASH_LENGTH));
  execFileSync('tar', ['-czf', 'etcd-backup.tar.gz', 'copy'], { cwd: folder });
  return join(folder, 'etcd-backup.tar.gz');
}

/** The state that is the same at the end, however often a run was ended. */
export async function expectWhole(hosts: EtcdHosts, members: readonly string[]): Promise<void> {
  const list = await hosts.etcdctl(members[0]!, 'member', 'list', '-w', 'simple');
  const rows = list
    .trim()
    .split('\n')
    .map((line) => line.split(', '));
  expect(rows.map(([, state, name, , , learner]) => [name, state, learner]).sort()).toEqual(
    members.map((name) => [name, 'started', 'false']),
  );
  for (const name of members) {
    expect([name, await hosts.etcdctl(name, 'get', 'kept', '--print-value-only')]).toEqual([name, 'there\n']);
  }
}

/** The life of one etcd. */
export class EtcdLife {
  /** @param isKilled Whether each run is killed before and after every step, and started again. */
  public static async of(version: EtcdMinor, isKilled: boolean): Promise<void> {
    const hosts = await EtcdHosts.start(version, 1);
    try {
      await new EtcdLife(hosts, version, isKilled).live();
    } finally {
      await hosts.stop();
    }
  }

  private constructor(
    private readonly hosts: EtcdHosts,
    private readonly version: EtcdMinor,
    private readonly isKilled: boolean,
  ) {}

  private async live(): Promise<void> {
    const { hosts } = this;
    await hosts.etcdctl('etcd-1', 'put', 'kept', 'there');
    for (const name of ['etcd-2', 'etcd-3']) await this.newMachine(name);
    await this.run(Operation.scaleMasters({ to: THREE }), 1, { isKilled: true });
    await expectWhole(hosts, NAMES);

    if (AT_LENGTH) await this.replaceMachines();

    await hosts.etcdctl('etcd-1', 'put', 'later', 'lost');
    const snapshot = this.isKilled ? snapshotOf(hosts) : inArchive(snapshotOf(hosts));
    await this.run(Operation.restoreCluster(), 3, { args: ['--snapshot', snapshot], longest: 20_000 });
    await expectWhole(hosts, NAMES);
    expect(await hosts.etcdctl('etcd-1', 'get', 'later')).toBe('');

    await hosts.etcdctl('etcd-1', 'put', 'last', 'word');
    await hosts.powerOff('etcd-1');
    await hosts.powerOff('etcd-3');
    await this.recover();
    expect(await hosts.etcdctl('etcd-2', 'get', 'last', '--print-value-only')).toBe('word\n');
    for (const name of ['etcd-1', 'etcd-3']) {
      await hosts.boot(name);
      await this.run(Operation.replaceMaster(), 3, { args: ['--dead', name], typed: name, isKilled: false });
    }
    await expectWhole(hosts, NAMES);

    await this.run(Operation.scaleMasters({ to: ['etcd-2'] }), 3);
    await expectWhole(hosts, ['etcd-2']);
  }

  /**
   * Runs a runbook to its end, while a client writes; then once more, which must change nothing.
   *
   * @param longest The longest time without a write, in ms. A run that is killed again and again may do a thing twice.
   */
  private async run(
    operation: Operation,
    masters: number,
    options: {
      readonly args?: readonly string[];
      readonly typed?: string;
      readonly isKilled?: boolean;
      readonly longest?: number;
    } = {},
  ): Promise<void> {
    const { args = [], typed = 'judged', isKilled = this.isKilled, longest = isKilled ? 10_000 : 2500 } = options;
    const path = this.hosts.write(operation.name, scriptOf(operation, this.hosts.shape(masters)));
    const stopWriter = this.hosts.startWriter(NAMES);
    const kills = isKilled ? await this.hosts.operateWithKills(path, args, typed) : 0;
    const outcome = await this.hosts.operate(path, args, typed);
    const pause = await stopWriter();
    if (outcome.code !== 0) {
      const log = readFileSync(path.replace(/sh$/, 'log'), 'utf8').split('\n').slice(-20).join('\n');
      throw new Error(`${operation.name}: exit code ${outcome.code}\n${outcome.stdout}${outcome.stderr}\n${log}`);
    }
    process.stdout.write(`etcd ${this.version}, ${operation.name}: ended ${kills} times, longest pause ${pause} ms\n`);
    expect([operation.name, pause < longest || pause]).toEqual([operation.name, true]);
    const again = await this.hosts.operate(path, args, typed);
    expect([operation.name, again.code, repeatedSteps(again.stdout)]).toEqual([operation.name, 0, []]);
  }

  /** The recovery is followed by replacements, too, so the gate leaves these out. */
  private async replaceMachines(): Promise<void> {
    const { hosts } = this;
    await hosts.powerOff('etcd-2', true);
    await this.newMachine('etcd-2');
    await this.run(Operation.replaceMaster(), 3, { args: ['--dead', 'etcd-2'], typed: 'etcd-2', isKilled: false });
    await expectWhole(hosts, NAMES);

    await Promise.all([this.rebuild(), this.makeMachinesAnew()]);
    await expectWhole(hosts, NAMES);
  }

  private damageLog(name: string): void {
    const folder = join(this.hosts.folder, name, 'var/lib/etcd/member/wal');
    const file = join(
      folder,
      readdirSync(folder)
        .filter((one) => one.endsWith('.wal'))
        .sort()[0]!,
    );
    const bytes = readFileSync(file);
    // Between the records there are bytes that nobody reads: this one is in the first of them that names a member.
    bytes[bytes.indexOf('peerURLs')]! ^= 1;
    writeFileSync(file, bytes);
  }

  private async recover(): Promise<void> {
    const path = this.hosts.write('recover-quorum', scriptOf(Operation.recoverQuorum(), this.hosts.shape(3)));
    if (this.isKilled) {
      await this.hosts.operateWithKills(path, [], 'judged', 'begins end');
      // The last kill comes before or after the end of the recovery. So the next run has that step left, or is refused.
      const { code, stdout } = await this.hosts.operate(path);
      expect([0, 10]).toContain(code);
      expect(repeatedSteps(stdout).filter((line) => /(?<! end): starting/.test(line))).toEqual([]);
    } else {
      // Its log is damaged, too, so that it does not start any more.
      await this.hosts.shell('etcd-2', 'systemctl stop etcd.service');
      this.damageLog('etcd-2');
      const { code, stdout } = await this.hosts.operate(path, ['--survivor', 'etcd-2'], 'judged\ndatabase');
      expect([code, stdout]).toEqual([0, expect.stringContaining('The last writes may be missing')]);
    }
    await expectWhole(this.hosts, ['etcd-2']);
    // There is a majority again: nothing is recovered twice.
    expect((await this.hosts.operate(path)).code).toBe(10);
  }

  /** The first machine stands for all where runs are killed: each of them takes a minute then. */
  private async rebuild(): Promise<void> {
    const args = ['--since', `${Math.floor(Date.now() / 1000)}`];
    await this.run(Operation.rebuildMasters(), 3, { args: [...args, '--until', 'works-etcd-1'] });
    await this.run(Operation.rebuildMasters(), 3, { args, isKilled: false });
  }

  /** Does what a runbook asks a person for: each machine that is no longer a member gets another disk. */
  private async makeMachinesAnew(): Promise<void> {
    for (const name of NAMES) {
      const other = NAMES.find((one) => one !== name)!;
      const hasLeft = async (): Promise<boolean> =>
        !(await this.hosts.etcdctl(other, 'member', 'list').catch(() => name)).includes(name);
      await until(`${name} has left`, hasLeft, 600_000);
      await this.hosts.powerOff(name, true);
      await this.newMachine(name);
      // The new machine has another MAC address, and the old ARP entries would take seconds to expire.
      for (const one of NAMES) await this.hosts.shell(one, 'ip neigh flush all');
    }
  }

  private async newMachine(name: string): Promise<void> {
    await this.hosts.install(name);
    await this.hosts.boot(name);
  }
}

/** The steps that a finished runbook carries out when it is run again, except for the snapshots that every run takes. */
export function repeatedSteps(stdout: string): readonly string[] {
  return stdout.split('\n').filter((line) => /^ {6}(?!(final-)?backup:)/.test(line));
}
