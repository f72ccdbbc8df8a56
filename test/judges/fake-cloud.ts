/** A fake of Yandex Cloud for real Terraform and the real provider, in a network namespace with only loopback. No machine boots. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { CloudAccount, FAKE_CLOUD_JUDGES } from './fake-cloud/account';
import { Programs } from './programs';
import { until } from './run';
import type { Needs } from './shared';
import { judge } from './shared';

export { BUCKETS, FOLDER_ID } from './fake-cloud/account';
export type { Disk, Instance, Operation, Quotas, Resource, World } from './fake-cloud/world';

/** What a suite lists in its needs. */
export const fakeCloudNeeds: Needs = { judges: FAKE_CLOUD_JUDGES, linux: true, root: true };

export class FakeCloud extends CloudAccount {
  /** Starts an empty cloud without quotas. It ends with `stop`, or with this process. */
  public static async start(): Promise<FakeCloud> {
    const cloud = new FakeCloud(new Programs('fake-cloud'));
    await cloud.startServer();
    return cloud;
  }

  private constructor(private readonly programs: Programs) {
    const readPid = () => readFileSync(join(programs.folder, 'pid'), 'utf8').trim();
    super(programs.folder, (cwd) => ['nsenter', `--target=${readPid()}`, '--net', '--mount', 'env', `--chdir=${cwd}`]);
  }

  public stop(): Promise<void> {
    return this.programs.stop();
  }

  private async startServer(): Promise<void> {
    const { folder, programs } = this;
    await this.writeFiles();
    const script = join(__dirname, 'fake-cloud/start-isolated.sh');
    programs.start('server', 'unshare', ['--net', '--mount', script, judge('fake-cloud'), folder]);
    await until('the fake cloud has its namespaces', () => {
      if (programs.lost !== undefined) throw new Error(`${programs.lost}\n${programs.log('server')}`);
      return existsSync(join(folder, 'pid'));
    });
    await this.waitForServer();
  }
}
