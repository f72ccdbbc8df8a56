import { join } from 'node:path';

import type { EtcdMinor } from '../judges/etcd/etcd';
import { etcdJudges, etcdProgram } from '../judges/etcd/etcd';
import { freePorts } from '../judges/loopback';
import { Programs } from '../judges/programs';
import type { Outcome } from '../judges/run';
import { run, until } from '../judges/run';
import { describeConformance } from '../judges/shared';
import { ORDERS } from '../runbooks/etcd-orders';

/** Members know each other for this long before etcd calls them healthy. */
const HEALTHY_AFTER = 5500;

interface Address {
  readonly client: string;
  readonly peer: string;
}

/** An etcd on loopback whose members are changed. */
class Members {
  private readonly programs = new Programs('members');
  private readonly addresses = new Map<string, Address>();

  public constructor(private readonly version: EtcdMinor) {}

  /** The outcome of an order, in the words of the table. */
  public async try(size: number, order: readonly string[]): Promise<string> {
    try {
      const names = Array.from({ length: size }, (_, i) => `m${i + 1}`);
      for (const name of names) await this.addressOf(name);
      const cluster = names.map((name) => `${name}=${this.addresses.get(name)!.peer}`).join(',');
      for (const name of names) this.start(name, cluster, 'new');
      await until('etcd takes writes', async () => (await this.etcdctl(['put', 'a', 'b'])).code === 0);
      await new Promise((resolve) => setTimeout(resolve, HEALTHY_AFTER));
      let standstill = '';
      for (const action of order) {
        const refusal = await this.do(action);
        if (refusal !== undefined) return `${action}: ${refusal}`;
        if (standstill === '' && !(await this.writes())) standstill = `no writes after ${action}`;
      }
      if (standstill !== '') return standstill;
      return (await this.list())
        .map(({ name }) => name)
        .sort()
        .join(' ');
    } finally {
      await this.programs.stop();
    }
  }

  private async do(action: string): Promise<string | undefined> {
    const [word = '', name = ''] = action.split(' ');
    const { peer } = await this.addressOf(name);
    if (word === 'lose') {
      await this.programs.kill(name);
      this.addresses.delete(name);
      return undefined;
    }
    if (word === 'start') {
      this.start(name, this.expected, 'existing');
      await until(`${name} has started`, async () => (await this.list()).some((member) => member.name === name));
      return undefined;
    }
    const id = (await this.list()).find((member) => member.peer === peer)?.id ?? 'abcdef';
    const commands: Readonly<Record<string, readonly string[]>> = {
      add: ['member', 'add', name, `--peer-urls=${peer}`],
      learner: ['member', 'add', name, '--learner', `--peer-urls=${peer}`],
      promote: ['member', 'promote', id],
      remove: ['member', 'remove', id],
    };
    // A member that has just come is neither healthy nor in sync for some seconds.
    for (let tries = 0; ; tries += 1) {
      const { code, stdout, stderr } = await this.etcdctl(commands[word]!);
      // Who adds a member is told with which others it has to start.
      [, this.expected = this.expected] = /^ETCD_INITIAL_CLUSTER="(.*)"$/m.exec(stdout) ?? [];
      if (code === 0) return undefined;
      const [, said = stderr] = /(?:etcdserver: |Error: )((?!etcdserver)[^\n"]+)/.exec(stderr) ?? [];
      if (tries === 7) return said.replace('re-configuration failed due to ', '').trim();
      await new Promise((resolve) => setTimeout(resolve, 1000));
    }
  }

  private async writes(): Promise<boolean> {
    for (let tries = 0; tries < 3; tries += 1) {
      if ((await this.etcdctl(['put', 'a', 'b'])).code === 0) return true;
    }
    return false;
  }

  private async list(): Promise<readonly { readonly id: string; readonly name: string; readonly peer: string }[]> {
    // Without a majority nobody tells, but on 3.4.
    const { stdout } = await this.etcdctl(['member', 'list', '-w', 'simple']);
    this.last = stdout.trim() === '' ? this.last : stdout.trim();
    return this.last.split('\n').map((line) => {
      const [id = '', , name = '', peer = ''] = line.split(/, ?/);
      return { id, name, peer };
    });
  }
  private last = '';
  private expected = '';

  private async addressOf(name: string): Promise<Address> {
    const known = this.peers.get(name);
    if (known !== undefined) return known;
    const [client, peer] = (await freePorts(2)).map((port) => `http://127.0.0.1:${port}`) as [string, string];
    const address = { client, peer };
    this.peers.set(name, address);
    this.addresses.set(name, address);
    return address;
  }
  private readonly peers = new Map<string, Address>();

  private start(name: string, cluster: string, state: string): void {
    const { client, peer } = this.peers.get(name)!;
    this.programs.start(name, etcdProgram(this.version, 'etcd')!, [
      ...[`--name=${name}`, `--data-dir=${join(this.programs.folder, name)}`],
      ...[`--listen-client-urls=${client}`, `--advertise-client-urls=${client}`],
      ...[`--listen-peer-urls=${peer}`, `--initial-advertise-peer-urls=${peer}`],
      ...[`--initial-cluster=${cluster}`, `--initial-cluster-state=${state}`],
    ]);
  }

  private etcdctl(args: readonly string[]): Promise<Outcome> {
    // The first member is never lost here.
    const endpoint = `--endpoints=${this.peers.get('m1')!.client}`;
    return run(etcdProgram(this.version, 'etcdctl')!, [endpoint, '--command-timeout=2s', ...args], {
      env: { ETCDCTL_API: '3' },
    });
  }
}

describeConformance('membership changes', { judges: etcdJudges }, () => {
  // The model of the runbooks says the same of each order: `test/runbooks/etcd-members.test.ts`.
  test.concurrent.each(ORDERS)(
    '%s',
    async (_, size, order, expected) => {
      const results = await Promise.all(
        (['3.4', '3.6'] as const).map((version) => new Members(version).try(size, order)),
      );
      // Whether the client or the server gives up first decides about the words in front.
      const reasons = results.map((result) => result.replace(/rpc error: code = \w+ desc = /, ''));
      for (const reason of reasons) expect(reason).toContain(expected);
    },
    200_000,
  );
});
